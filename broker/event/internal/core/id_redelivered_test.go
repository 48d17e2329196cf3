package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// sendAndReject makes a dead letter with the id "a", and returns a function that redelivers it.
func (r *replica) sendAndReject(m base.Member) (redeliver func()) {
	r.sendWith(base.SendOptions{ID: "a"})
	record := r.take(m, 1)[0]
	r.settle(m, record, base.Reject)
	return func() {
		r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", []int64{record.Delivery})) })
	}
}

// EX-35, EX-36
func TestRedelivery_EndsTheWaitOfItsDuplicate(t *testing.T) {
	r := newReplica(t, 1, 1)
	r.setIDWindow(0)
	redeliver := r.sendAndReject(r.join(1, "g", "m", base.Rules{}))
	r.send(0, "fills the partition")
	sender := r.sendWith(base.SendOptions{ID: "a"}).Waiting
	require.Equal(t, never, r.SenderDue(sender))
	redeliver()
	assert.Zero(t, r.SenderDue(sender))
}

// EX-36
func TestRedelivery_OfSeveralGivesAWaitingDuplicateTheLowestPosition(t *testing.T) {
	for level, partition := range map[codec.Level]int{codec.LowestHolder - 1: 2, codec.LowestHolder: 1} {
		r := newMixedReplica(t, 1, 3)
		r.setIDWindow(0)
		m := r.join(1, "g", "m", base.Rules{})
		for _, i := range []int{2, 1} {
			r.sendWith(base.SendOptions{ID: "a", Partition: &i})
			r.settle(m, r.take(m, 1)[0], base.Reject)
		}
		r.send(0, "fills the partition")
		sender := r.senders[r.sendWith(base.SendOptions{ID: "a", Partition: new(0)}).Waiting]
		r.atLevel(level, func() {
			r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", []int64{1, 2})) })
		})
		assert.Equal(t, base.Receipt{Partition: partition, Duplicate: true}, sender.receipt[0], "level %d", level)
	}
}

// EX-36
func TestRedelivery_HoldsItsIDInAGroupOfAnOldClient(t *testing.T) {
	r := newMixedReplica(t, 1, 1)
	r.setIDWindow(0)
	var m base.Member
	r.atLevel(codec.Find-1, func() { m = r.join(1, "g", "m", base.Rules{}) })
	r.sendAndReject(m)()
	assert.True(t, r.sendWith(base.SendOptions{ID: "a"}).Position.Duplicate)
	r.settle(m, r.take(m, 1)[0], base.Ack)
	assert.False(t, r.sendWith(base.SendOptions{ID: "a"}).Position.Duplicate)
}

// EX-52
func TestRedelivery_WhoseIDIsForgottenEndsNoOtherHold(t *testing.T) {
	r := newReplica(t, 4, 1)
	r.setIDWindow(0)
	m := r.join(1, "g", "m", base.Rules{})
	first, second, third := r.sendAndReject(m), r.sendAndReject(m), r.sendAndReject(m)
	first()
	r.call(1, func() { block.Must(r.Broker.Forget("t", "a")) })
	second()
	third()
	r.settle(m, r.take(m, 1)[0], base.Ack)
	assert.Equal(t, base.Receipt{Offset: 1, Duplicate: true}, r.sendWith(base.SendOptions{ID: "a"}).Position)
}
