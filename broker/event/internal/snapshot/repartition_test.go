package snapshot

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// The old history has 4 partitions with 4 segments each. Its records have no times, so each partition stays together.
func TestRepartitioning_MakesSegmentsOfASensibleSize(t *testing.T) {
	const periods, records = 4, 160
	record := stored.Record{Text: strings.Repeat("x", 100)}
	bytes := int64(records * record.Size())
	topic := stored.Topic{History: &stored.History{MaxBytes: 1 << 30, Period: stored.HistoryPeriod{Number: periods}}}
	for range 4 {
		var segments []stored.Segment
		for n := int64(1); n <= periods; n++ {
			p := stored.Segment{End: n * records, Bytes: bytes, Latest: base.Never, Entered: n, Period: n}
			segments = append(segments, p)
		}
		topic.History.Partitions = append(topic.History.Partitions, segments)
		log := stored.Partition{Records: slices.Repeat([]stored.Record{record}, periods*records)}
		topic.Partitions = append(topic.Partitions, log)
	}
	file := &stored.File{Image: &stored.State{Topics: map[string]stored.Topic{"t": topic}}}
	require.NoError(t, (&Repartitioning{Partitions: map[string]int{"t": 1}}).Apply(file, nil))
	segments := file.Image.Topics["t"].History.Partitions[0]
	require.Len(t, segments, stored.PeriodsPerHistory)
	for i, p := range segments {
		assert.EqualValues(t, min(i+1, periods), p.Entered, "no record gets older")
		assert.Equal(t, bytes, p.Bytes)
		assert.Zero(t, p.Latest)
	}
}

// Package transfer tests the rest, but only a killed process would give it a suspect.
func TestRepartitioning_KeepsSuspects(t *testing.T) {
	redelivery := base.ConsumerRecord{Topic: "t", Partition: 3, Attempt: 1, Delivery: 1}
	g := stored.Group{Places: make([]stored.Progress, 4), Suspects: base.Bit(2), SuspectLetters: base.Bit(3)}
	g.Places[2].Failures = 1
	g.Places[3] = stored.Progress{Committed: 1, Offered: []base.ConsumerRecord{redelivery}}
	topic := stored.Topic{
		Partitions: []stored.Partition{2: {Records: []stored.Record{{Text: "x"}}}, 3: {Base: 1}},
		Groups:     map[string]stored.Group{"g": g},
	}
	file := &stored.File{Image: &stored.State{Deliveries: 1, Topics: map[string]stored.Topic{"t": topic}}}
	r := Repartitioning{Partitions: map[string]int{"t": 2}, Capacity: 1}
	require.NoError(t, r.Apply(file, nil))
	g = file.Image.Topics["t"].Groups["g"]
	assert.Equal(t, []uint64{base.Bit(0), base.Bit(1)}, []uint64{g.Suspects, g.SuspectLetters})
}

// The replicas of an earlier version could not load such a window.
func TestRepartitioning_JoinsLargeWindowsOnlyForAWidenedGroup(t *testing.T) {
	const half = base.MaxEntries/2 + 1
	for _, isWidened := range []bool{false, true} {
		g := stored.Group{Places: make([]stored.Progress, 2), Windows: make([]stored.Window, 2), Widened: isWidened}
		topic := topicWith(g)
		for i := range 2 {
			topic.Partitions[i].Base = half
			g.Places[i].Committed = half
			for offset := range int64(half) {
				entry := stored.Entry{State: stored.EntryState{Offset: offset}, Record: recordAt(offset)}
				g.Windows[i].Slots = append(g.Windows[i].Slots, entry)
			}
		}
		file := &stored.File{Image: &stored.State{Topics: map[string]stored.Topic{"t": topic}}}
		r := Repartitioning{Partitions: map[string]int{"t": 1}, Capacity: 2 * half}
		if err := r.Apply(file, nil); isWidened {
			require.NoError(t, err)
			assert.Len(t, file.Image.Topics["t"].Groups["g"].Windows[0].Slots, 2*half)
		} else {
			assert.ErrorContains(t, err, `group "g" would need 1026 keys and redeliveries, but holds 1024; `+
				`let that group catch up, or choose a multiple of 2`)
		}
	}
}

// A back-off can outlast its record, and then holds back the next record of the partition.
func TestRepartitioning_KeepsTheBackoffOfAnEmptyPartition(t *testing.T) {
	topic := topicWith(stored.Group{Places: []stored.Progress{3: {Rests: 5000}}, Resting: base.Bit(3)})
	file := &stored.File{Image: &stored.State{Topics: map[string]stored.Topic{"t": topic}}}
	require.NoError(t, (&Repartitioning{Partitions: map[string]int{"t": 2}}).Apply(file, nil))
	g := file.Image.Topics["t"].Groups["g"]
	assert.Equal(t, base.Bit(1), g.Resting)
	assert.EqualValues(t, 5000, g.Places[1].Rests)
}
