package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// EX-52
func TestForget_GivesTheBytesOfTheIDToAWaitingSender(t *testing.T) {
	r := newEmptyReplica(t, 4, broker.Options{MaxBytes: 64})
	r.call(1, func() { block.Must(r.Broker.Create("t", 1)) })
	m := r.join(1, "g", "m", base.Rules{})
	r.sendWith(base.SendOptions{ID: "a"})
	r.settle(m, r.take(m, 1)[0], base.Ack)
	sent := r.waitWith(1, 1, base.Forever)
	require.NotZero(t, sent.Waiting)
	r.call(1, func() { block.Must(r.Broker.Forget("t", "a")) })
	assert.Zero(t, r.SenderDue(sent.Waiting))
}
