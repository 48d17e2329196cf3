package history

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// withoutRefusals leaves out the sends that have failed as full while a batch may have waited for their topic. The model
// has no calls that wait, so it knows no reservations (EX-34). Such a send has had no effect.
func (h History) withoutRefusals() History {
	batches := slices.DeleteFunc(slices.Clone(h.Ops), func(o Op) bool { return !o.mayReserve() })
	h.Ops = slices.DeleteFunc(slices.Clone(h.Ops), func(o Op) bool {
		return o.Error == surface.Full && slices.ContainsFunc(batches, func(batch Op) bool {
			return !batch.same(o) && batch.topic() == o.topic() && batch.From <= o.To && o.From <= batch.To
		})
	})
	return h
}

// mayReserve reports whether the call is a send_many with a timeout.
func (o Op) mayReserve() bool {
	if o.Call.Op != "send_many" {
		return false
	}
	options, _ := o.Call.Args[2].(map[string]any)
	timeout, _ := options["timeout"].(int64)
	return timeout > 0
}
