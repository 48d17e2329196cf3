package event

import (
	"context"

	"github.com/eventbroker/eventbroker/broker/event/service"
)

var _ service.OverfillingMember = (*serviceMember)(nil)

func (m *serviceMember) Overfill(ctx context.Context) (hadSends, someWait bool) {
	if n := m.broker.remote; n != nil {
		return n.Overfill(ctx)
	}
	return m.broker.local.Overfill()
}
