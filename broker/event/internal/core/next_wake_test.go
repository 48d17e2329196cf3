package core

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// newTopic returns a broker in memory and its topic t, which has one partition.
func newTopic(t *testing.T) (*Broker, *Topic) {
	b := &Broker{}
	require.NoError(t, b.Init(2, broker.Options{}))
	block.Must(b.Create("t", 1))
	return b, new(block.Must(b.Topic("t")))
}

func joinNew(topic *Topic, name string, order base.Order) *Consumer {
	c := block.Must(topic.Consumer("g", name))
	block.Must(c.JoinNew(&base.Rules{Order: order}))
	return &c
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// Otherwise a handler would go on with a record that was taken away.
func TestSeek_WakesTheHolderOfTheDelivery(t *testing.T) {
	for _, order := range bothOrders {
		b, topic := newTopic(t)
		holder := joinNew(topic, "m", order)
		block.Must(b.CreateGroup("t", "keeps-the-records", base.ByPartition))
		block.Must(topic.Publish(0, "x"))
		taken := block.Must(holder.Next(t.Context(), base.Taken{}, nil, 1, &base.NextOptions{}, &base.Batch{}))
		require.Len(t, taken.Records, 1)
		joinNew(topic, "a", order) // by partition, a hand-over begins
		ended := holder.WatchDeliveries()
		require.False(t, isClosed(ended))
		block.Must(b.Seek("t", "g", 0, 0))
		assert.True(t, isClosed(ended), order)
	}
}

func TestWaitIdle_LearnsOfADelayedRecord(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, topic := newTopic(t)
		block.Must(b.CreateGroup("t", "g", base.ByPartition))
		block.Must(topic.Publish(0, "x"))
		var ended error
		go func() { ended = b.WaitIdle(t.Context(), "t", "g", base.Blockers{Delayed: true}) }()
		synctest.Wait()
		_, _, err := topic.StartSend("later", &base.SendOptions{Delay: time.Hour})
		require.NoError(t, err)
		synctest.Wait()
		assert.ErrorIs(t, ended, base.ErrBlocker)
	})
}

// EX-23
func TestNext_IsWokenByTheNextRecordOfAKey(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, topic := newTopic(t)
		first := joinNew(topic, "first", base.ByKey)
		second := joinNew(topic, "second", base.ByKey)
		next := func(c *Consumer, settlements []base.Settlement, limit int, timeout time.Duration) base.Taken {
			o := &base.NextOptions{Timeout: timeout}
			return block.Must(c.Next(t.Context(), base.Taken{}, settlements, limit, o, &base.Batch{}))
		}
		send := func() {
			_, _, err := topic.StartSend("x", &base.SendOptions{Key: "a"})
			require.NoError(t, err)
		}
		send()
		rejected := next(first, nil, 1, 0).Records[0]
		next(first, []base.Settlement{rejected.Settle(base.Reject)}, 0, 0)
		send()
		head := next(first, nil, 1, 0).Records[0]
		block.Must(b.Redeliver("t", "g", []int64{rejected.Delivery}))
		var taken base.Taken
		go func() { taken = next(second, nil, 1, base.Forever) }()
		synctest.Wait()
		next(first, []base.Settlement{head.Settle(base.Ack)}, 0, 0)
		synctest.Wait()
		assert.Len(t, taken.Records, 1)
	})
}

// A call that checked again could find the next record, and so miss that the group was idle.
func TestWaitIdle_EndsIfTheGroupIsIdleForAMoment(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{})
	r.send(0, "a")
	state, g, err := r.Broker.lockGroup("t", "g")
	require.NoError(t, err)
	wait := state.watchIdle(g)
	state.mu.Unlock()
	r.settle(m, r.take(m, 1)[0], base.Ack)
	assert.Nil(t, g.idle, "the wait has ended")
	assert.False(t, wait.repeat)
}

func TestSetPaused_EndsAWaitThatAsksForIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, topic := newTopic(t)
		block.Must(b.CreateGroup("t", "g", base.ByPartition))
		block.Must(topic.Publish(0, "x"))
		time.AfterFunc(time.Second, func() { block.Must(b.SetPaused("t", "g", true)) })
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		assert.ErrorIs(t, b.WaitIdle(ctx, "t", "g", base.Blockers{Paused: true}), base.ErrBlocker)
	})
}

// waitFor starts a call of Next, and returns when it waits. The call sets the records when it ends.
func waitFor(ctx context.Context, c *Consumer) (records *[]base.ConsumerRecord) {
	records = new([]base.ConsumerRecord)
	o := &base.NextOptions{Timeout: base.Forever}
	go func() { *records = block.Must(c.Next(ctx, base.Taken{}, nil, 1, o, &base.Batch{})).Records }()
	synctest.Wait()
	return records
}

// EX-23
func TestNext_IsWokenWhenAFullWindowOpens(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, topic := newTopic(t)
		busy := joinNew(topic, "busy", base.ByKey)
		block.Must(topic.Publish(0, "a"))
		block.Must(topic.Publish(0, "b"))
		taken := block.Must(busy.Next(t.Context(), base.Taken{}, nil, 2, &base.NextOptions{}, &base.Batch{}))
		block.Must(topic.Publish(0, "c"))
		records := waitFor(t.Context(), joinNew(topic, "idle", base.ByKey))
		require.Empty(t, *records)
		ack := []base.Settlement{taken.Records[0].Settle(base.Ack)}
		block.Must(busy.Next(t.Context(), base.Taken{}, ack, 0, &base.NextOptions{}, &base.Batch{}))
		synctest.Wait()
		assert.Len(t, *records, 1)
	})
}
