package event

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// handlesWithRecords returns the broker of brokerWithRecords. The member has its two records in flight.
func handlesWithRecords(t *testing.T) (*Broker, *Topic, *Consumer) {
	t.Helper()
	b := brokerWithRecords(t)
	topic, err := b.Topic("t")
	require.NoError(t, err)
	consumer, err := topic.Consumer("g", "m")
	require.NoError(t, err)
	_, err = consumer.Poll(2)
	require.NoError(t, err)
	return b, topic, consumer
}

func TestDeprecatedBatchesAreAtomic(t *testing.T) {
	_, topic, consumer := handlesWithRecords(t)
	offsets, err := topic.AppendPublishMany([]int64{7}, []Message{msg(0, "a"), msg(3, "b"), msg(1, "c")})
	require.EqualError(t, err, "invalid argument: messages: partition of message 1: 3 is outside 0 through 2")
	assert.Equal(t, []int64{7}, offsets)
	offsets, err = topic.PublishMany([]Message{msg(0, "a"), msg(1, "c")})
	require.NoError(t, err)
	assert.Equal(t, []int64{1, 0}, offsets)

	acked, err := consumer.AppendAckMany([]bool{true}, []Position{pos(0, 0), pos(0, -1), pos(2, 0)})
	require.EqualError(t, err, "invalid argument: positions: offset of position 1: -1 is negative")
	assert.Equal(t, []bool{true}, acked)
	acked, err = consumer.AckMany([]Position{pos(0, 0), pos(0, 0), pos(2, 0)})
	require.NoError(t, err)
	assert.Equal(t, []bool{true, false, true}, acked)
}

func TestDeprecatedBatchesAfterDeleteAndClose(t *testing.T) {
	b, topic, consumer := handlesWithRecords(t)
	requireBoth := func(want error) {
		t.Helper()
		_, err := topic.PublishMany([]Message{msg(0, "a")})
		require.ErrorIs(t, err, want)
		_, err = consumer.AckMany([]Position{pos(0, 0)})
		require.ErrorIs(t, err, want)
	}
	_, err := b.DeleteTopic("t")
	require.NoError(t, err)
	requireBoth(broker.ErrInvalidArgument)
	_, err = b.Create("t", 1)
	require.NoError(t, err)
	requireBoth(nil)
	require.NoError(t, b.Close())
	requireBoth(broker.ErrClosed)
	topic = new(Topic)
	consumer = new(Consumer)
	requireBoth(broker.ErrClosed)
}

func TestDeprecatedAckManyRefusesAConsumerOfJoinNew(t *testing.T) {
	_, topic, _ := handlesWithRecords(t)
	consumer, err := topic.JoinNew("g", "new")
	require.NoError(t, err)
	_, err = consumer.AckMany([]Position{pos(0, 0)})
	assert.Equal(t, "consumer", argumentOf(err))
}
