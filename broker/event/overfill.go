package event

import (
	"context"

	"github.com/eventbroker/eventbroker/broker/event/internal/core"
	"github.com/eventbroker/eventbroker/broker/event/service"
)

type overfillableMemory struct{ broker *core.Broker }

func (m overfillableMemory) Overfill(context.Context) (hadSends, someWait bool) {
	return m.broker.Overfill()
}

func (b *Broker) overfillable() service.Overfillable {
	if b.remote != nil {
		return b.remote
	}
	return overfillableMemory{&b.local}
}

// listWait lets the stops of the process know the sender if it waits for room. It returns the sender.
func (t *Topic) listWait(s queuedSender) queuedSender {
	switch {
	case s.Done() == nil:
	case t.remote != nil:
		service.AddRoomWait(s.Done(), t.remote)
	default:
		service.AddRoomWait(s.Done(), overfillableMemory{t.local.Broker()})
	}
	return s
}
