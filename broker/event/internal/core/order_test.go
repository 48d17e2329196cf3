package core

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// EX-54
func TestRemovePending_WakesTheWorkerForTheNextRecord(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, topic := newTopic(t)
		c := joinNew(topic, "m", base.ByPartition)
		next := func(settlements ...base.Settlement) []base.ConsumerRecord {
			o := &base.NextOptions{Timeout: time.Minute}
			return block.Must(c.Next(t.Context(), base.Taken{}, settlements, 1, o, &base.Batch{})).Records
		}
		block.Must(topic.Publish(0, "a"))
		block.Must(topic.Publish(0, "b"))
		retry := next()[0].Settle(base.Retry)
		retry.Rest = time.Hour
		start := time.Now()
		time.AfterFunc(time.Second, func() { block.Must(b.Reject("t", "g", 0, 0)) })
		assert.Equal(t, "b", payloadsOf(next(retry)))
		assert.Equal(t, time.Second, time.Since(start))
	})
}

// EX-54
func TestRemovePending_KeepsTheOrderOfTheOtherBackoffs(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a", "b", "c")
	var retries []base.Settlement
	for i, record := range r.take(m, 3) {
		retries = append(retries, record.Settle(base.Retry))
		retries[i].Rest = []time.Duration{time.Second, time.Hour, time.Minute}[i]
	}
	r.call(1, func() {
		block.Must(r.Next(base.Taken{}, m, retries, 0, base.NextOptions{}, base.Batch{}))
		block.Must(r.Broker.Reject("t", "g", 0, 0))
	})
	r.now += 2 * time.Minute.Milliseconds()
	assert.Equal(t, "c", r.take(m, 1)[0].Payload)
}
