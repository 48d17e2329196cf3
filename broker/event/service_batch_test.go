package event

import (
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/bubble"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A record that has failed cannot join a batch. It must begin one soon, although other partitions always have records.
func TestConsumeBatches_AFailedRecordDoesNotStarve(t *testing.T) {
	for order, size := range map[Order]int{ByPartition: 3, ByKey: 6} {
		bubble.Test(t, func(t *testing.T) {
			b := must(New(100, Options{}))
			must(b.Create("t", 3))
			for n := range 300 {
				must(b.Publish("t", n%3, "x"))
			}
			batches := 0
			options := ConsumeOptions{Order: order, Backoff: time.Millisecond}
			for batch, err := range b.ConsumeBatches(t.Context(), "t", "g", options, BatchOptions{Size: size}) {
				require.NoError(t, err)
				batches++
				if batches == 1 {
					batch[1].Retry()
				} else if batch[0].Attempt == 2 {
					break
				}
				time.Sleep(time.Second)
			}
			assert.LessOrEqual(t, batches, 3, order)
		})
	}
}

// SV-20.
func TestConsumeBatches_ABatchThatWaitsDoesNotBeginInAPause(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		b := must(New(100, Options{}))
		must(b.Create("t", 2))
		must(b.Publish("t", 0, "x"))
		began := time.Now()
		time.AfterFunc(time.Second, func() { must(b.Pause("t", "g")) })
		time.AfterFunc(time.Hour, func() {
			assert.Zero(t, must(b.Inspect("t")).Groups[0].InFlight)
			must(b.Resume("t", "g"))
		})
		options := BatchOptions{Size: 2, Wait: time.Minute}
		for batch, err := range b.ConsumeBatches(t.Context(), "t", "g", ConsumeOptions{}, options) {
			require.NoError(t, err)
			assert.Equal(t, 1, batch[0].Attempt)
			break
		}
		assert.Equal(t, time.Hour+time.Minute, time.Since(began))
	})
}
