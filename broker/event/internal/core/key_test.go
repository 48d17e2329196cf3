package core

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// EX-47. Only the window has the records, so the seek keeps them.
func TestRestartWindow_DeliversEachHeadOnce(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey, MaxAttempts: 2, Backoff: time.Hour, MaxBackoff: time.Hour})
	r.send(0, "a", "b")
	r.settle(m, r.take(m, 2)[0], base.Retry)
	r.lose() // b becomes a suspect
	r.rewind(1)
	assert.Equal(t, "ab", payloadsOf(r.take(m, 2)))
	assert.Equal(t, never, r.RecordDue(m))
}

func TestRestartWindow_LeavesARedeliveryInFlight(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a", "b")
	dead := r.take(m, 2)[0]
	r.settle(m, dead, base.Reject)
	r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", []int64{dead.Delivery})) })
	r.take(m, 1)
	r.rewind(1)
	assert.Equal(t, "b", r.take(m, 1)[0].Payload)
}

func TestRestartWindow_ForgetsThatADeadLetterFoundNoRoom(t *testing.T) {
	r := newReplica(t, 1, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	for range 2 {
		r.send(0, "a")
		r.settle(m, r.take(m, 1)[0], base.Reject)
	}
	require.NotZero(t, block.Must(r.Broker.Progress("t", "g")).Refused)
	r.rewind(1)
	assert.Zero(t, block.Must(r.Broker.Progress("t", "g")).Refused)
}

func TestByKey_AnOperatorWakesTheHolderOfTheDelivery(t *testing.T) {
	for name, end := range map[string]func(*Broker){
		"seek":   func(b *Broker) { block.Must(b.SeekTo("t", "g", 1)) },
		"reject": func(b *Broker) { block.Must(b.Reject("t", "g", 0, 0)) },
	} {
		b, topic := newTopic(t)
		holder := joinNew(topic, "m", base.ByKey)
		block.Must(topic.Publish(0, "x"))
		block.Must(holder.Next(t.Context(), base.Taken{}, nil, 1, &base.NextOptions{}, &base.Batch{}))
		ended := holder.WatchDeliveries()
		require.False(t, isClosed(ended))
		end(b)
		assert.True(t, isClosed(ended), name)
	}
}

// EX-49, EX-54
func TestByKey_TheHistoryExpiresWhenAReplayedRecordIsRejected(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.call(1, func() { block.Must(r.Broker.Retain("t", base.Retention{Duration: time.Second, MaxBytes: kib})) })
	r.send(0, "a")
	r.settle(m, r.take(m, 1)[0], base.Ack)
	r.rewind(1)
	r.take(m, 1)
	r.expireAt(5000)
	require.Equal(t, []int64{1}, r.kept("t"))
	r.call(1, func() { block.Must(r.Broker.Reject("t", "g", 0, 0)) })
	assert.Zero(t, block.Must(r.Broker.topics.find("t")).history.bytes)
}
