package core

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// EX-23
func TestWindow_ARedeliveryThatBecomesTheHeadHoldsBackItsKey(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a", "a")
	rejected := r.take(m, 1)[0]
	r.settle(m, rejected, base.Reject)
	head := r.take(m, 1)[0]
	r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", []int64{rejected.Delivery})) })
	r.take(m, 0)
	r.settle(m, head, base.Ack)
	assert.Equal(t, rejected.Offset, r.take(m, 1)[0].Offset)
	r.send(0, "a")
	r.take(m, 0)
	r.restart()
}

func TestNext_TakesOnlyRecordsThatFitTheRoom(t *testing.T) {
	for _, order := range bothOrders {
		r := newReplica(t, 4, 3)
		m := r.join(1, "g", "m", base.Rules{Order: order})
		r.send(0, "a")
		size := r.take(m, 1)[0].Size()
		r.send(1, "b")
		r.send(2, "c")
		for _, want := range []string{"b", "c"} {
			assert.Empty(t, r.next(m, 2, base.NextOptions{Room: size - 1}, base.Batch{}).Records)
			records := r.next(m, 2, base.NextOptions{Room: size}, base.Batch{}).Records
			if assert.Len(t, records, 1) {
				assert.Equal(t, want, records[0].Payload)
			}
		}
	}
}

func TestNext_ABatchGoesOnBehindARecordThatCannotJoinIt(t *testing.T) {
	for _, order := range bothOrders {
		r := newReplica(t, 4, 2)
		m := r.join(1, "g", "m", base.Rules{Order: order})
		r.send(0, "failed")
		r.send(1, "first", "behind")
		first := r.next(m, 2, base.NextOptions{}, base.Batch{}).Records // then partition 0 has the turn again
		r.settle(m, first[0], base.Retry)
		r.settle(m, first[1], base.Ack)
		records := r.next(m, 3, base.NextOptions{}, base.Batch{State: base.BegunBatch}).Records
		if assert.Len(t, records, 1) {
			assert.Equal(t, "behind", records[0].Payload)
		}
	}
}

// EX-24
func TestWindow_ASeekKeepsTheRedeliveriesOfAKeyInOrder(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a", "a", "a")
	var deliveries []int64
	for range 3 {
		rejected := r.take(m, 1)[0]
		r.settle(m, rejected, base.Reject)
		deliveries = append(deliveries, rejected.Delivery)
	}
	r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", deliveries)) })
	r.settle(m, r.take(m, 1)[0], base.Release) // all three have entered the window
	r.seekTo(0, 3)
	for offset := range int64(3) {
		again := r.take(m, 1)[0]
		assert.Equal(t, offset, again.Offset)
		r.settle(m, again, base.Ack)
	}
	r.take(m, 0)
}

// EX-23
func TestWindow_NewKeysLeaveARedeliveryThatHasBecomeTheHead(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a", "a")
	rejected := r.take(m, 1)[0]
	r.settle(m, rejected, base.Reject)
	head := r.take(m, 1)[0]
	r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", []int64{rejected.Delivery})) })
	r.take(m, 0)
	r.settle(m, head, base.Ack)
	r.send(0, "b", "c") // they reuse entries
	assert.Equal(t, "abc", payloadsOf(r.take(m, 3)))
}

// EX-23
func TestWindow_ARedeliveredHeadDoesNotCountAsHeldBack(t *testing.T) {
	r := newReplica(t, 2*maxMovedRecords, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a")
	rejected := r.take(m, 1)[0]
	r.settle(m, rejected, base.Reject)
	r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", []int64{rejected.Delivery})) })
	r.send(0, slices.Repeat([]string{"a"}, maxMovedRecords-1)...)
	r.send(0, "b")
	assert.Equal(t, "ab", payloadsOf(r.take(m, 2)))
}

func TestWindow_IsNotFullBecauseOfOneBackoff(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey, Backoff: time.Second})
	r.send(0, "a")
	r.settle(m, r.take(m, 1)[0], base.Fail)
	r.send(0, "b")
	assert.False(t, r.topic.groups["g"].keys.hasFullWindow(0))
}

// EX-24, EX-54. The invariants check the counts of the window and of the budget.
func TestWindow_RejectsARecordThatARedeliveryHasDisplaced(t *testing.T) {
	r := newEmptyReplica(t, 9, broker.Options{MaxBytes: kib})
	r.call(1, func() { block.Must(r.Broker.Create("t", 1)) })
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a", "a", "a")
	first := r.take(m, 1)[0]
	r.settle(m, first, base.Reject)
	r.fail(m)
	r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", []int64{first.Delivery})) })
	redelivery := r.take(m, 1)[0]
	require.Zero(t, redelivery.Offset)

	r.call(1, func() { assert.True(t, block.Must(r.Broker.Reject("t", "g", 0, 1))) })
	r.settle(m, redelivery, base.Ack)
	assert.EqualValues(t, 2, r.take(m, 1)[0].Offset)
}

// EX-24
func TestWindow_ADisplacedRecordStaysBehindALaterRedeliveryAfterARestart(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a", "a", "a")
	first := r.take(m, 1)[0]
	r.settle(m, first, base.Reject)
	second := r.take(m, 1)[0]
	r.settle(m, second, base.Reject)
	r.settle(m, r.take(m, 1)[0], base.Release)
	r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", []int64{first.Delivery})) })
	redelivery := r.take(m, 1)[0] // it displaces offset 2
	require.Zero(t, redelivery.Offset)
	r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", []int64{second.Delivery})) })
	r.take(m, 0)
	r.settle(m, redelivery, base.Ack)
	redelivery = r.take(m, 1)[0]
	require.EqualValues(t, 1, redelivery.Offset)

	r.restart()
	r.take(m, 0)
	r.settle(m, redelivery, base.Ack)
	assert.EqualValues(t, 2, r.take(m, 1)[0].Offset)
}
