package core

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/sleep"
)

// newMember returns a broker with the topic t, and the member m of its group g.
func newMember(t *testing.T, partitions int) (*Broker, *Consumer) {
	b := &Broker{}
	require.NoError(t, b.Init(1, broker.Options{}))
	_, err := b.Create("t", partitions)
	require.NoError(t, err)
	c, err := b.Consumer("t", "g", "m")
	require.NoError(t, err)
	_, err = c.Join(partitions)
	require.NoError(t, err)
	return b, &c
}

// A call may find its topic just before Close, and begin to wait only after Close has woken all
// waiters. Nothing would wake this call any more, so it must not begin to wait. The same is true
// if the topic is deleted or the member leaves.
func TestWaiter_DoesNotBeginToWaitTooLate(t *testing.T) {
	for name, end := range map[string]func(*Broker, *Consumer){
		"close":        func(b *Broker, _ *Consumer) { b.Close() },
		"delete_topic": func(b *Broker, _ *Consumer) { _, _ = b.DeleteTopic("t") },
		"leave":        func(_ *Broker, c *Consumer) { _, _ = c.Leave() },
	} {
		b, c := newMember(t, 1)
		topic, m, err := c.lockMember(nil)
		require.NoError(t, err)
		topic.mu.Unlock()
		end(b, c)
		w := waiter{ctx: t.Context(), consumer: c, topic: topic, member: m, want: demand{limit: 1}}
		_, _, over := w.tryToTake(nil, b.now(), sleep.Endless, false)
		assert.True(t, over, name)
	}
}

// A context that panics leaves the topic usable.
func TestNext_WithoutContext(t *testing.T) {
	_, c := newMember(t, 1)
	assert.Panics(t, func() {
		_, _ = c.Next(nil, base.Taken{}, nil, 1, &base.NextOptions{}, &base.Batch{}) //nolint:staticcheck // the mistake
	})
	require.True(t, c.topic.state.mu.TryLock())
}

// Its caller may be gone, and then the record would stay in flight.
func TestWaiter_TakesNoRecordAfterItsContextHasEnded(t *testing.T) {
	b, c := newMember(t, 1)
	topic, m, err := c.lockMember(nil)
	require.NoError(t, err)
	topic.mu.Unlock()
	_, err = c.topic.Publish(0, "x")
	require.NoError(t, err)
	w := waiter{ctx: t.Context(), consumer: c, topic: topic, member: m, want: demand{limit: 1, room: math.MaxInt}}
	records, _, over := w.tryToTake(nil, b.now(), sleep.Endless, true)
	assert.True(t, over)
	assert.Empty(t, records)
	records, _, _ = w.tryToTake(nil, b.now(), sleep.Endless, false)
	assert.Len(t, records, 1)
}
