package snapshot

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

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
