package event

import (
	"context"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/event/service"
)

var _ service.OverfillingMember = (*serviceMember)(nil)

func (m *serviceMember) Overfill(ctx context.Context) (hadSends, someWait bool) {
	return overfillable{m.broker}.Overfill(ctx)
}

// An overfillable is a Broker as a [service.FullBroker].
type overfillable struct{ *Broker }

func (b overfillable) Overfill(ctx context.Context) (hadSends, someWait bool) {
	if b.remote != nil {
		return b.remote.Overfill(ctx)
	}
	return b.local.Overfill()
}

func (b overfillable) IsStalled(topic string) bool {
	status, err := b.Inspect(topic)
	lagging := slices.DeleteFunc(status.Groups, func(g GroupStatus) bool { return g.Lag == 0 })
	isStalled := func(g GroupStatus) bool { return len(g.Members) == 0 || !g.PausedSince.IsZero() }
	return err == nil && (len(lagging) == 0 || slices.ContainsFunc(lagging, isStalled))
}

// listWait lets the stops of the process know the sender if it waits for room. It returns the sender.
func (t *Topic) listWait(s queuedSender) queuedSender {
	if done := s.Done(); done != nil {
		name := strings.Clone(t.name) // the C interface reuses its memory
		service.RoomWait{Broker: overfillable{t.broker}, Topic: name}.Add(done)
	}
	return s
}
