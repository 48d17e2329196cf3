package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// overfill publishes the waiting sends of session 1.
func (r *replica) overfill() { r.call(1, func() { require.False(r.t, r.Overfill()) }) }

// receiptOf stops a sender of session 1 that has published, and returns its first receipt.
func (r *replica) receiptOf(sent base.Sent) base.Receipt {
	var receipts []base.Receipt
	var err error
	r.call(1, func() { receipts, _, err = r.StopSend(sent.Waiting) })
	require.NoError(r.t, err)
	return receipts[0]
}

func TestOverfill_PublishesOnlyTheSessionsSendsInTheirOrder(t *testing.T) {
	r := newReplica(t, 2, 1)
	r.send(0, "a", "b")
	other := r.waitWith(2, 1, 0)
	var own []base.Sent
	for range 20 {
		own = append(own, r.waitWith(1, 1, 0))
	}
	r.overfill()
	r.restart()
	for i, sent := range own {
		assert.Equal(t, base.Receipt{Offset: int64(2 + i)}, r.receiptOf(sent))
	}
	assert.True(t, r.senders[other.Waiting].isWaiting())
}

func TestOverfill_PublishesAnIDOnce(t *testing.T) {
	r := newReplica(t, 1, 1)
	r.send(0, "a")
	first := r.sendWith(base.SendOptions{ID: "b"})
	second := r.sendWith(base.SendOptions{ID: "b"})
	r.overfill()
	assert.Equal(t, base.Receipt{Offset: 1}, r.receiptOf(first))
	assert.Equal(t, base.Receipt{Offset: 1, Duplicate: true}, r.receiptOf(second))
}
