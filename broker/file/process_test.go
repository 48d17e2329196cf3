package file

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// SV-38. The first connection takes the killer, and the second a healthy record.
func TestProcess_OnlyTheKillerBecomesADeadLetter(t *testing.T) {
	path := tempPath(t)
	o := Options{NoSync: true}
	topics := []string{"killer", "healthy"}
	start := func() (taken []event.ConsumerRecord, crash func()) {
		first, firstClient := connect(t, path, o, newTuning())
		second, secondClient := connect(t, path, o, newTuning())
		for i, b := range []*event.Broker{first, second} {
			if must(b.Create(topics[i], 1)) {
				must(b.Publish(topics[i], 0, topics[i]))
			}
			must(b.JoinWith(topics[i], "g", "m", event.Rules{MaxAttempts: 3, HandOver: time.Hour}))
			taken = append(taken, must(b.NextAt(topics[i], "g", "m", nil, 1, time.Now())).Records...)
		}
		return taken, func() {
			kill(first, firstClient)
			kill(second, secondClient)
		}
	}
	for _, want := range []int{2, 2, 1} { // two suspects run apart
		taken, crash := start()
		require.Len(t, taken, want)
		crash()
	}
	taken, _ := start()
	require.Len(t, taken, 1)
	assert.Equal(t, "healthy", taken[0].Payload)
	assert.Equal(t, 1, taken[0].Attempt)
}
