package private

import (
	"testing"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// brokerWithRecords has a record in two of three partitions, and the member m.
func brokerWithRecords(t *testing.T) *event.Broker {
	b, err := event.New(4, event.Options{})
	require.NoError(t, err)
	_, err = b.Create("t", 3)
	require.NoError(t, err)
	_, err = b.Join("t", "g", "m")
	require.NoError(t, err)
	_, err = b.PublishMany("t", []event.Message{msg(0, "zero"), msg(2, "two")})
	require.NoError(t, err)
	return b
}

func msg(partition int, payload string) event.Message {
	return event.Message{Partition: partition, Payload: payload}
}

func pos(partition int, offset int64) event.Position {
	return event.Position{Partition: partition, Offset: offset}
}

func TestBatchesAppendToTheirDestination(t *testing.T) {
	b := brokerWithRecords(t)
	offsets, err := PublishMany(b, []int64{7}, "t", []event.Message{msg(0, "a"), msg(1, "b")})
	require.NoError(t, err)
	require.Equal(t, []int64{7, 1, 0}, offsets)
	offsets, err = PublishMany(b, []int64{7}, "t", []event.Message{msg(3, "a")})
	require.Error(t, err)
	require.Equal(t, []int64{7}, offsets)

	_, err = b.Join("t", "g", "m")
	require.NoError(t, err)
	_, err = b.Poll("t", "g", "m", 64)
	require.NoError(t, err)
	acked, err := AckMany(b, []bool{true}, "t", "g", "m", []event.Position{pos(2, 0), pos(2, 0), pos(0, 1)})
	require.NoError(t, err)
	require.Equal(t, []bool{true, true, false, false}, acked)
	acked, err = AckMany(b, []bool{true}, "t", "g", "m", []event.Position{pos(2, -1)})
	require.Error(t, err)
	require.Equal(t, []bool{true}, acked)
}

// Batches allocate nothing if the destination has room and the log does not
// grow.
func TestBatchesAllocateNothing(t *testing.T) {
	b := brokerWithRecords(t)
	positions := []event.Position{pos(0, 9), pos(2, 9)}
	acked := make([]bool, 0, len(positions))
	assert.Zero(t, testing.AllocsPerRun(100, func() { _, _ = AckMany(b, acked, "t", "g", "m", positions) }))
	full := []event.Message{msg(0, "a"), msg(0, "b"), msg(0, "c"), msg(0, "d"), msg(0, "e")}
	offsets := make([]int64, 0, len(full))
	_, _ = PublishMany(b, offsets, "t", full)
	assert.Zero(t, testing.AllocsPerRun(100, func() { _, _ = PublishMany(b, offsets, "t", full) }))
}

func TestPollKeepsWhatWasThere(t *testing.T) {
	b := brokerWithRecords(t)
	first := event.Record{Topic: "mine"}
	records, _, err := Poll(b, []event.Record{first}, "t", "g", "m", 64, 1000)
	require.NoError(t, err)
	require.Equal(t, []event.Record{
		first,
		{Topic: "t", Partition: 0, Offset: 0, Payload: "zero"},
		{Topic: "t", Partition: 2, Offset: 0, Payload: "two"},
	}, records)

	records, _, err = Poll(b, []event.Record{first}, "t", "g", "m", 65, 1000)
	require.Error(t, err)
	require.Equal(t, []event.Record{first}, records)
}

func TestPollReservesNothingWithoutRoom(t *testing.T) {
	b := brokerWithRecords(t)
	const exact = 2*base.RecordOverhead + len("zero") + len("two")
	for room := range exact {
		records, need, err := Poll(b, nil, "t", "g", "m", 64, room)
		require.NoError(t, err)
		require.Equal(t, exact, need)
		require.Empty(t, records)
	}
	records, need, err := Poll(b, nil, "t", "g", "m", 64, exact)
	require.NoError(t, err)
	require.Equal(t, exact, need)
	require.Len(t, records, 2)
}

func TestJoinDoesNothingWithoutRoom(t *testing.T) {
	b := brokerWithRecords(t)
	partitions, need, err := Join(b, "t", "g", "new", 2)
	require.NoError(t, err)
	require.Equal(t, 3, need)
	require.Nil(t, partitions)
	left, err := b.Leave("t", "g", "new")
	require.NoError(t, err)
	require.False(t, left, "it did not join")
}

// The public Poll allocates only its result, and this one nothing.
func TestAllocations(t *testing.T) {
	b := brokerWithRecords(t)
	retry := func(records []event.Record) {
		for _, r := range records {
			_, _ = b.Retry("t", "g", "m", r.Partition, r.Offset)
		}
	}
	assert.LessOrEqual(t, testing.AllocsPerRun(100, func() {
		records, _ := b.Poll("t", "g", "m", 64)
		retry(records)
	}), 1.0)
	dst := make([]event.Record, 0, 64)
	assert.Zero(t, testing.AllocsPerRun(100, func() {
		records, _, _ := Poll(b, dst, "t", "g", "m", 64, 1000)
		retry(records)
	}))
	assert.Zero(t, testing.AllocsPerRun(100, func() {
		_, _ = b.Ack("t", "g", "m", 0, 99)
	}))
}
