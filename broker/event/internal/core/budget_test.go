package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// OP-03
func TestBudget_ADeletedTopicMakesRoomForTheSendersOfOthers(t *testing.T) {
	b := &Broker{}
	require.NoError(t, b.Init(1000, broker.Options{MaxPayload: 100, MaxBytes: 10_000}))
	block.Must(b.Create("deleted", 1))
	block.Must(b.Create("other", 1))
	deleted := block.Must(b.Topic("deleted"))
	other := block.Must(b.Topic("other"))
	require.Same(t, deleted.state.mu, other.state.mu, "a call on one topic changes the other")
	block.Must(other.Publish(0, "x"))
	for !b.budget.isFull() {
		require.NotEqualValues(t, base.Full, block.Must(deleted.Publish(0, "x")))
	}
	_, sender, err := other.StartSend("waits", &base.SendOptions{})
	require.NoError(t, err)
	require.NotNil(t, sender)
	block.Must(b.DeleteTopic("deleted"))
	assert.Equal(t, []base.Receipt{{Offset: 1}}, block.Must(sender.Stop()))
}

// OP-03
func TestBudget_ADeletedTopicFreesItsIDsAndItsHistory(t *testing.T) {
	r := newHistoryReplica(t, 9*kib)
	r.retain("t", base.Retention{MaxBytes: 1 << 30})
	r.pass("t", 1, kib)
	r.sendWith(base.SendOptions{ID: "a"})
	assert.ErrorContains(t, r.topic.budgetError(), "in remembered ids")
	r.call(1, func() { block.Must(r.Broker.DeleteTopic("t")) })
	assert.Zero(t, r.Broker.budget.usage)
	assert.Empty(t, r.Broker.budget.histories)
}

// OP-03
func TestBudget_TheSendersOfAllTopicsWaitInOneLine(t *testing.T) {
	b := &Broker{}
	require.NoError(t, b.Init(1, broker.Options{MaxBytes: 10_000}))
	var last int64
	for _, name := range []string{"a", "b"} {
		block.Must(b.Create(name, 1))
		topic := block.Must(b.Topic(name))
		block.Must(topic.Publish(0, "x"))
		_, sender, err := topic.StartSend("waits", &base.SendOptions{})
		require.NoError(t, err)
		assert.Greater(t, sender.number, last)
		last = sender.number
	}
}

// CL-13
func TestSetMaxBytes_MustExceedWhatIsStored(t *testing.T) {
	r := newHistoryReplica(t, 100*kib)
	set := func(limit int64) (err error) {
		r.call(1, func() { _, err = r.SetMaxBytes(limit) })
		return err
	}
	r.retain("t", base.Retention{MaxBytes: 50 * kib})
	r.pass("t", 1, 1000)
	r.sendWith(base.SendOptions{})
	assert.ErrorContains(t, set(56), "would make the broker full")
	assert.ErrorContains(t, set(1056), "would cut the histories short, because the broker stores 1056 bytes")
	assert.NoError(t, set(1057))
}

// CL-13
func TestSetMaxBytes_MakesRoomForSenders(t *testing.T) {
	r := newEmptyReplica(t, 9, broker.Options{MaxBytes: 1})
	r.call(1, func() { block.Must(r.Broker.Create("t", 1)) })
	r.send(0, "a")
	r.sendWith(base.SendOptions{})
	r.call(1, func() { block.Must(r.SetMaxBytes(1)) })
	assert.Equal(t, 1, block.Must(r.Broker.WaitingSends("other")))
	assert.Zero(t, block.Must(r.Broker.WaitingSends("t")))
	assert.ErrorContains(t, r.topic.budgetError(), "`eventbroker replica --max-bytes`")
	r.call(1, func() { block.Must(r.SetMaxBytes(kib)) })
	assert.Zero(t, block.Must(r.Broker.WaitingSends("other")))
}

// All replicas must give the same text.
func TestBudgetError_NamesTheFirstOfTheLargest(t *testing.T) {
	b := &newEmptyReplica(t, 9, broker.Options{MaxBytes: kib}).Broker
	payloads := map[string]string{"a": "", "b": "x", "c": "x"}
	for topic, payload := range payloads {
		block.Must(b.Create(topic, 1))
		for _, group := range []string{"h", "g", "i"} {
			block.Must(b.CreateGroup(topic, group, base.ByPartition))
		}
		handle := block.Must(b.Topic(topic))
		block.Must(handle.Publish(0, payload))
	}
	for topic := range payloads {
		err := block.Must(b.topics.find(topic)).budgetError()
		assert.ErrorContains(t, err, `topic "b" takes the most, and its group "g" has not settled 1 `)
	}
}
