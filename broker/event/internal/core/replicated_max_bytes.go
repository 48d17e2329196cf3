package core

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// SetMaxBytes changes the limit of a cluster's broker (CL-13). It cannot add a limit, because a broker without one has
// not counted its bytes. It cannot remove the limit, because a history may have no other bound.
func (r *Replicated) SetMaxBytes(limit int64) (remote.LimitChange, error) {
	if err := r.checkMaxBytes(limit); err != nil {
		return remote.LimitChange{}, err
	}
	b := r.Broker.budget
	before := b.max
	b.max = limit
	r.Broker.limits.MaxBytes = limit
	b.sendWaiting()
	return remote.LimitChange{Before: before, Used: b.usage.all, Capacity: r.Broker.capacity}, nil
}

func (r *Replicated) checkMaxBytes(limit int64) error {
	b := r.Broker.budget
	var histories int64
	for _, h := range r.histories() {
		if !h.keepsOnlyUnsettled() {
			histories += h.bytes
		}
	}
	switch {
	case r.isFile():
		return base.Invalid("max_bytes", "a file keeps the limit that it was created with")
	case b == nil:
		return base.Invalid("max_bytes", "the broker was created without this limit; to give it one, "+
			"move it with `eventbroker copy --max-bytes`")
	case limit >= b.max:
	// A mistyped unit must neither stop the senders nor delete a history.
	case limit <= b.usage.all:
		return base.Invalid("max_bytes", "%d would make the broker full, because it stores %d bytes; "+
			"work them off first", limit, b.usage.all)
	case limit <= b.usage.all+histories:
		return base.Invalid("max_bytes", "%d would cut the histories short, because the broker stores %d bytes with "+
			"them; make them smaller with `eventbroker retain` first", limit, b.usage.all+histories)
	}
	return nil
}
