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

// The old history has 4 partitions and 640 periods, each with one record in each partition.
func TestRepartitioning_MakesPiecesOfASensibleSize(t *testing.T) {
	const periods = 640
	record := stored.Record{Text: strings.Repeat("x", 100)}
	size := int64(record.Size())
	for _, c := range []struct{ partitions, duration, pieces int }{
		{partitions: 1, pieces: 64},
		{partitions: 8, pieces: 4 * 64},
		{partitions: 8, duration: 16 * 5, pieces: 4 * periods / 5},
	} {
		h := &stored.History{Duration: int64(c.duration), MaxBytes: 1 << 30}
		h.Period.Number = periods
		var topic stored.Topic
		for range 4 {
			var pieces []stored.Piece
			for n := int64(1); n <= periods; n++ {
				pieces = append(pieces, stored.Piece{End: n, Bytes: size, Latest: base.Never, Entered: n, Period: n})
			}
			h.Partitions = append(h.Partitions, pieces)
			log := stored.Partition{Records: slices.Repeat([]stored.Record{record}, periods)}
			topic.Partitions = append(topic.Partitions, log)
		}
		topic.History = h
		file := &stored.File{Image: &stored.State{Topics: map[string]stored.Topic{"t": topic}}}
		require.NoError(t, (&Repartitioning{Partitions: map[string]int{"t": c.partitions}}).Apply(file, nil))
		partitions := file.Image.Topics["t"].History.Partitions
		require.Len(t, slices.Concat(partitions...), c.pieces, "%+v", c)
		for i, p := range partitions[0] {
			assert.Equal(t, int64((i+1)*periods/len(partitions[0])), p.Entered)
			assert.Equal(t, 4*periods*size/int64(c.pieces), p.Bytes)
			assert.Zero(t, p.Latest)
		}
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
