package core

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// withDueRecord returns a replica whose only record is due.
func withDueRecord(t *testing.T, level codec.Level) *replica {
	r := newMixedReplica(t, 4, 1)
	r.level = level
	r.sendLater(3000)
	r.now = 3000
	return r
}

// EX-28
func TestSend_OvertakesADueRecordOnlyInAReplay(t *testing.T) {
	assert.EqualValues(t, 0, withDueRecord(t, codec.DueFirst-1).sendWith(base.SendOptions{}).Position.Offset)
	assert.EqualValues(t, 1, withDueRecord(t, codec.DueFirst).sendWith(base.SendOptions{}).Position.Offset)
}

// EX-28
func TestSend_KeepsItsPlaceInTheQueueAfterARestart(t *testing.T) {
	r := newReplica(t, 2, 1)
	r.send(0, "ann")
	r.sendLater(3000)
	r.now = 4000
	require.EqualValues(t, base.Delayed, r.sendWith(base.SendOptions{}).Position.Offset)
	r.restart()
	r.sendLater(3000)
	assert.Equal(t, time.UnixMilli(4000), r.Broker.topics.lookUp("t").delays.firstDue())
}

// FI-10
func TestSend_DoesNotWaitForADamagedDueRecord(t *testing.T) {
	r := withDueRecord(t, codec.Latest)
	r.call(1, func() { r.Quarantine(BlockUse{Topic: "t"}) })
	assert.EqualValues(t, 0, r.sendWith(base.SendOptions{}).Position.Offset)
}

// FI-06
func TestSend_MovesNoDueRecordAfterAFullDisk(t *testing.T) {
	r := withDueRecord(t, codec.Latest)
	r.call(1, func() { block.Must(new(block.Must(r.Broker.Topic("t"))).Publish(0, "retained")) })
	r.HoldMoves(r.Replicated.call.Time)
	assert.EqualValues(t, base.Delayed, r.sendWith(base.SendOptions{}).Position.Offset)
	assert.Equal(t, 2, r.topic.delays.len())
}

// SV-41
func TestRunnable_EndsAfterASendThatIsQueued(t *testing.T) {
	var b Broker
	require.NoError(t, b.Init(1, broker.Options{}))
	block.Must(b.Create("t", 1))
	topic := block.Must(b.Topic("t"))
	for _, o := range []base.SendOptions{{NotBefore: time.UnixMilli(1)}, {}} {
		receipt, _, err := topic.StartSend("a", &o)
		require.NoError(t, err)
		require.EqualValues(t, base.Delayed, receipt.Offset)
	}
	c := block.Must(topic.Consumer("g", "m"))
	block.Must(c.Join(1))
	_, ends := c.Runnable(0)
	assert.Equal(t, []int64{2}, ends)
}

// SV-41
func TestRunnable_HasTheMembersRecordsInFlightAndThoseThatItCouldTake(t *testing.T) {
	for _, order := range bothOrders {
		var b Broker
		require.NoError(t, b.Init(1, broker.Options{}))
		block.Must(b.Create("t", 3))
		topic := block.Must(b.Topic("t"))
		m, other := block.Must(topic.Consumer("g", "m")), block.Must(topic.Consumer("g", "other"))
		block.Must(m.JoinNew(&base.Rules{Order: order}))
		block.Must(other.JoinNew(&base.Rules{Order: order}))
		next := func(c *Consumer, limit int, settlements ...base.Settlement) []base.ConsumerRecord {
			taken, err := c.Next(t.Context(), base.Taken{}, settlements, limit, &base.NextOptions{}, &base.Batch{})
			require.NoError(t, err)
			return taken.Records
		}
		var taken []base.ConsumerRecord
		for partition, c := range []*Consumer{&m, &other, &m} {
			block.Must(topic.Publish(partition, "a"))
			taken = append(taken, next(c, 1)...)
		}
		require.Len(t, taken, 3)
		next(&m, 0, taken[2].Settle(base.Retry))

		records, _ := m.Runnable(0)
		var got [][3]int64 // partition, attempt and delivery
		for _, r := range records {
			got = append(got, [3]int64{int64(r.Partition), int64(r.Attempt), r.Delivery})
		}
		assert.Equal(t, [][3]int64{{0, 1, taken[0].Delivery}, {2, 2, 0}}, got, order)
	}
}
