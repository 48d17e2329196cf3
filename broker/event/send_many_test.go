package event

import (
	"context"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

const anyPartition = -1

// recordsFor returns a record for each partition, which may be anyPartition.
func recordsFor(partitions ...int) []ProducerRecord {
	records := make([]ProducerRecord, len(partitions))
	for i := range records {
		if partitions[i] != anyPartition {
			records[i].Partition = &partitions[i]
		}
	}
	return records
}

// A line is a topic with senders, whose only member acknowledges a record when the test says so.
type line struct {
	*Topic
	t *testing.T
	b *Broker
}

// newLine returns a topic with records in these partitions.
func newLine(t *testing.T, b *Broker, name string, partitions int, filled ...int) line {
	must(b.Create(name, partitions))
	must(b.Join(name, "g", "m"))
	for _, partition := range filled {
		require.NotEqual(t, int64(Full), must(b.Publish(name, partition, "")))
	}
	return line{must(b.Topic(name)), t, b}
}

func (l line) start(partitions ...int) *Sender {
	return must(l.b.StartSendMany(l.Name(), recordsFor(partitions...), Forever))
}

func (l line) startOne(partition int) *Sender {
	return must(l.b.StartSend(l.Name(), "", SendOptions{Partition: recordsFor(partition)[0].Partition}, Forever))
}

func (l line) ack(partition int) {
	l.t.Helper()
	must(l.b.Poll(l.Name(), "g", "m", MaxPartitions))
	offset := must(l.b.Describe(l.Name())).Partitions[partition].Earliest
	require.True(l.t, must(l.b.Ack(l.Name(), "g", "m", partition, offset)))
}

func waits(s *Sender) bool { return s.Wait(ended) != nil }

// requirePublished stops a sender whose wait has ended.
func requirePublished(t *testing.T, s *Sender, want ...Receipt) {
	t.Helper()
	require.False(t, waits(s))
	got, err := s.Stop()
	require.NoError(t, err)
	require.Equal(t, want, got)
}

func TestSendMany_ReservesOnlyTheRoomThatItNeeds(t *testing.T) {
	l := newLine(t, newBroker(t, 2), "t", 3, 0, 0)
	batch := l.start(0, 1, 0)
	l.ack(0)
	assert.EqualValues(t, Full, must(l.Publish(0, "")))
	offsets := must(l.b.PublishMany("t", []Message{msg(1, ""), msg(1, "")}))
	assert.Equal(t, []int64{0, Full}, offsets, "the batch needs room for one record of two")
	assert.Equal(t, Receipt{Partition: 2}, must(l.Send(t.Context(), "", SendOptions{})), "the turn skips reserved room")
	_, err := l.Send(t.Context(), "", SendOptions{Partition: new(0)})
	require.ErrorContains(t, err, "keeps its room")
	_, err = l.SendMany(t.Context(), recordsFor(2, 1), SendManyOptions{})
	require.ErrorContains(t, err, "keeps its room")
	assert.Empty(t, must(l.SendMany(t.Context(), nil, SendManyOptions{})))
	require.True(t, waits(batch))
	l.ack(0)
	requirePublished(t, batch, Receipt{Offset: 2}, Receipt{Partition: 1, Offset: 1}, Receipt{Offset: 3})
}

func TestSendMany_AReservationSaysWhichGroupIsBehind(t *testing.T) {
	l := newLine(t, newBroker(t, 1), "t", 5, 0, 1)
	l.start(0)
	l.start(1, 2)
	l.start(2, 3) // waits only for the batch before it
	for _, partitions := range [][]int{{2}, {3}, {4, anyPartition}} {
		_, err := l.SendMany(t.Context(), recordsFor(partitions...), SendManyOptions{})
		require.ErrorContains(t, err, `full: topic "t" keeps its room for an earlier batch that waits: `+
			`room for 0 of 1 records in partition 1 of topic "t": `+
			`group "g" has not acknowledged offset 0 of partition 1`, "%v", partitions)
	}
}

func TestSendMany_ReservesRoomForRecordsWithoutKeys(t *testing.T) {
	l := newLine(t, newBroker(t, 2), "t", 3, 0, 0, 1, 1)
	batch := l.start(0, anyPartition, anyPartition)
	assert.EqualValues(t, Full, must(l.Publish(2, "")))
	l.ack(1)
	assert.EqualValues(t, 0, must(l.Publish(2, "")), "the batch leaves room for one record of three")
	assert.EqualValues(t, Full, must(l.Publish(1, "")))
	l.ack(0)
	requirePublished(t, batch, Receipt{Offset: 2}, Receipt{Partition: 1, Offset: 2}, Receipt{Partition: 2, Offset: 1})
}

func TestSendMany_WaitsInTheOrderOfArrival(t *testing.T) {
	l := newLine(t, newBroker(t, 2), "t", 1, 0, 0)
	senders := []*Sender{
		l.startOne(0),
		l.start(0, 0),
		l.startOne(anyPartition),
		l.start(anyPartition, 0),
		l.startOne(0),
	}
	isDone := func(s *Sender) bool { return !waits(s) }
	next := int64(2)
	for i, size := range []int{1, 2, 1, 2, 1} {
		var want []Receipt
		for range size {
			require.False(t, slices.ContainsFunc(senders[i:], isDone), "before sender %d", i)
			l.ack(0)
			want = append(want, Receipt{Partition: 0, Offset: next})
			next++
		}
		requirePublished(t, senders[i], want...)
	}
}

func TestSendMany_AStoppedBatchFreesItsRoom(t *testing.T) {
	l := newLine(t, newBroker(t, 2), "t", 2, 0)
	first := l.start(0, 0, 1, 1)
	single := l.startOne(0)
	second := l.start(1, 1)
	require.True(t, waits(single) && waits(second))
	_, err := first.Stop()
	require.ErrorContains(t, err, `full: room for 1 of 2 records in partition 0 of topic "t": `+
		`group "g" has not acknowledged offset 0 of partition 0`)
	requirePublished(t, single, Receipt{Partition: 0, Offset: 1})
	requirePublished(t, second, Receipt{Partition: 1, Offset: 0}, Receipt{Partition: 1, Offset: 1})
}

func TestSendMany_InAFullBroker(t *testing.T) {
	b := must(New(4, Options{MaxBytes: 2 * broker.RecordBytes}))
	l := newLine(t, b, "t", 3, 0)
	other := newLine(t, b, "u", 2, 0)
	batch := l.start(0, 1)
	later := other.startOne(0)
	assert.EqualValues(t, Full, must(l.Publish(2, "")), "the batch reserves the whole topic")
	assert.EqualValues(t, 0, must(other.Publish(1, "")), "but no other topic")
	other.ack(1)
	require.True(t, waits(batch))
	other.ack(0)
	requirePublished(t, batch, Receipt{Partition: 0, Offset: 1}, Receipt{Partition: 1, Offset: 0})
	requirePublished(t, later, Receipt{Partition: 0, Offset: 1})
}

func TestSendMany_DueRecordsIgnoreReservations(t *testing.T) {
	l := newLine(t, newBroker(t, 2), "t", 1, 0)
	batch := l.start(0, 0)
	must(l.Send(t.Context(), "", SendOptions{NotBefore: time.UnixMilli(1)}))
	l.ack(0)
	require.True(t, waits(batch))
	l.ack(0)
	requirePublished(t, batch, Receipt{Partition: 0, Offset: 2}, Receipt{Partition: 0, Offset: 3})
}

// Random senders keep the topics full. Each batch must still get its room before later records have taken more
// than a topic holds.
func TestSendMany_IsNotStarved(t *testing.T) {
	const capacity, partitions = 4, 3
	for seed := range uint64(40) {
		r := rand.New(rand.NewPCG(seed, 0))
		draw := func() int { return r.IntN(partitions+1) - 1 } // a partition, or anyPartition
		b := must(New(capacity, Options{MaxBytes: []int64{0, 300, 900}[r.IntN(3)]}))
		lines := []line{newLine(t, b, "t", partitions), newLine(t, b, "u", partitions)}
		for range 20 {
			var batch *Sender
			for round := 0; batch == nil || waits(batch); round++ {
				require.LessOrEqual(t, round, 2*capacity, "seed %d", seed)
				var senders []*Sender
				for _, l := range lines {
					for p, state := range must(b.Describe(l.Name())).Partitions {
						if state.Retained > 0 {
							l.ack(p)
						}
						must(l.Publish(p, ""))
						senders = append(senders, l.startOne(draw()), l.start(draw(), draw()))
						require.NoError(t, b.check(), "seed %d", seed)
					}
				}
				for _, s := range senders {
					_, _ = s.Stop()
					require.NoError(t, b.check(), "seed %d", seed)
				}
				if batch == nil {
					batch = lines[0].start(0, 0, 0, 1, anyPartition, anyPartition)
				}
			}
			assert.Len(t, must(batch.Stop()), 6)
		}
	}
}

func TestSendMany_DoesNotWaitInVain(t *testing.T) {
	for name, end := range map[string]struct {
		do   func(l line, cancel func())
		want []error
		took time.Duration
	}{
		"room":    {func(l line, _ func()) { l.ack(0) }, []error{nil}, time.Second},
		"close":   {func(l line, _ func()) { _ = l.b.Close() }, []error{broker.ErrClosed}, time.Second},
		"cancel":  {func(_ line, cancel func()) { cancel() }, []error{broker.ErrFull, context.Canceled}, time.Second},
		"timeout": {func(line, func()) {}, []error{broker.ErrFull}, time.Minute},
		"delete": {func(l line, _ func()) {
			must(l.b.DeleteTopic("t"))
		}, []error{broker.ErrInvalidArgument}, time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l := newLine(t, newBroker(t, 1), "t", 2, 0)
				ctx, cancel := context.WithCancel(t.Context())
				defer cancel()
				began := time.Now()
				time.AfterFunc(time.Second, func() { end.do(l, cancel) })
				positions, err := l.SendMany(ctx, recordsFor(1, 0), SendManyOptions{Timeout: time.Minute})
				for _, want := range end.want {
					require.ErrorIs(t, err, want)
				}
				assert.Equal(t, end.took, time.Since(began))
				assert.Equal(t, err == nil, positions != nil)
			})
		})
	}
}

func TestSendMany_Errors(t *testing.T) {
	l := newLine(t, must(New(2, Options{MaxBytes: 1000})), "t", 2, 1)
	large := ProducerRecord{Payload: strings.Repeat("x", 500)}
	refuses := func(records []ProducerRecord, want string) {
		t.Helper()
		_, err := l.SendMany(t.Context(), records, SendManyOptions{Timeout: Forever})
		require.ErrorIs(t, err, broker.ErrInvalidArgument)
		assert.ErrorContains(t, err, want)
	}
	refuses(recordsFor(0, 2), "records: partition of record 1: 2 is outside 0 through 1")
	refuses([]ProducerRecord{{}, {Key: "\xff"}}, "records: key of record 1: is not valid UTF-8 at byte 0")
	refuses([]ProducerRecord{{Headers: []Header{{}, {Name: "\xff"}}}},
		"records: headers of record 0: name of header 1: is not valid UTF-8 at byte 0")
	refuses(recordsFor(0, 0, 0), "records: can never fit: 3 are for partition 0, but capacity_per_partition is 2")
	refuses(make([]ProducerRecord, 5),
		`records: can never fit: they are 5, but all partitions of topic "t" together hold 4`)
	refuses([]ProducerRecord{large, large, {}},
		"records: can never fit: the first 2 of 3 count as 1112 bytes, but the option max_bytes is 10")
	refuses(make([]ProducerRecord, MaxBatch+1), "records: has 1025")
	_, err := l.SendMany(t.Context(), make([]ProducerRecord, 4), SendManyOptions{})
	require.ErrorContains(t, err, `full: room for 3 of 4 records in the partitions of topic "t": `+
		`group "g" has not acknowledged offset 0 of partition 1`)
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	_, err = l.SendMany(ended, recordsFor(0), SendManyOptions{})
	require.ErrorIs(t, err, context.Canceled)
	assert.Zero(t, must(l.b.Describe("t")).Partitions[0].Next)
}

// The C interface reuses the memory of the arguments while the batch waits.
func TestSendMany_CopiesItsRecordsAndTakesTheTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLine(t, newBroker(t, 2), "t", 1, 0)
		records := []ProducerRecord{
			{Payload: "a", Headers: []Header{{Name: "h", Value: "v"}}, Partition: new(0)},
			{Time: time.UnixMilli(5)},
		}
		began := time.Now()
		batch := must(l.b.StartSendMany(l.Name(), records, Forever))
		records[0].Payload = "changed"
		records[0].Headers[0].Value = "changed"
		*records[0].Partition = 9
		time.Sleep(time.Minute)
		l.ack(0)
		requirePublished(t, batch, Receipt{Partition: 0, Offset: 1}, Receipt{Partition: 0, Offset: 2})
		got := must(l.b.Peek("t", "", 0, 0, 2))
		assert.Equal(t, "a", got[0].Payload)
		assert.Equal(t, NewAttributes("", []Header{{Name: "h", Value: "v"}}, began), got[0].Attributes)
		assert.Equal(t, time.UnixMilli(5), got[1].Time())
	})
}
