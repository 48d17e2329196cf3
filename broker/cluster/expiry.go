package cluster

import (
	"context"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/random"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A state machine reads no clock, and drops what has expired only when it gets a call. If no client makes a call, a
// replica connects like a client and makes one. So replicas of the last release apply it, too.

const (
	// expiryCheck is the mean time between two checks of a replica. The times are random, so one replica mostly comes
	// first, and the others then find nothing to do.
	expiryCheck = time.Second
	// expiryDelay is how long expired data waits for the call of a client.
	expiryDelay = 500 * time.Millisecond
)

// An expiry is a call that makes a broker drop what has expired.
type expiry struct {
	system string
	level  codec.Level
	call   []byte
}

// expire makes the calls that are due, and checks for a drain, until ctx ends.
func (r *Replica) expire(ctx context.Context) {
	for ctx.Err() == nil {
		for _, e := range r.dueExpiries() {
			r.sendExpiry(ctx, e)
		}
		r.checkDrain()
		sleep(ctx, expiryCheck/2+time.Duration(random.System.Int64N(int64(expiryCheck))))
	}
}

func (r *Replica) dueExpiries() (due []expiry) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.Healthy() {
		return nil
	}
	level := r.ownLevel()
	overdue := r.now().Add(-expiryDelay).UnixMilli()
	for system, m := range r.state.Machines {
		if expirer, ok := m.(remote.Expirer); ok && expirer.ExpiryDue() <= overdue {
			due = append(due, expiry{system, level, expirer.ExpiryCall(level)})
		}
	}
	return due
}

// sendExpiry makes the call in a session of its own. If it fails, the next check repeats it.
func (r *Replica) sendExpiry(ctx context.Context, e expiry) {
	h := protocol.Hello{System: e.system, Lease: state.ExpiryLease, Existing: true}
	sender := &requestSender{transport: ownTransport{r}, level: e.level, hello: h}
	ctx, cancel := context.WithTimeout(ctx, defaultTimeout)
	defer cancel()
	if sender.open(ctx) != nil {
		return
	}
	if _, err := sender.send(ctx, [][]byte{e.call}); err == nil {
		_ = sender.end(ctx, protocol.CloseRequest) // if it fails, the end of the lease does the same
	}
}

// An ownTransport is the [Transport] from a replica to itself.
type ownTransport struct{ replica *Replica }

func (t ownTransport) Request(ctx context.Context, request []byte) ([]byte, error) {
	answers := make(chan []byte, 1)
	t.replica.Handle(request, func(answer []byte) { answers <- answer })
	select {
	case answer := <-answers:
		return answer, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (ownTransport) Close() {}
