package event

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A record that has failed cannot join a batch. It must begin one soon, although other partitions always have records.
func TestConsumeBatches_AFailedRecordDoesNotStarve(t *testing.T) {
	for order, size := range map[Order]int{ByPartition: 3, ByKey: 6} {
		synctest.Test(t, func(t *testing.T) {
			b := must(New(100, Options{}))
			must(b.Create("t", 3))
			for n := range 300 {
				must(b.Publish("t", n%3, "x"))
			}
			batches := 0
			options := ConsumeOptions{Order: order, Backoff: time.Millisecond}
			assert.ErrorIs(t, b.ConsumeBatches(t.Context(), "t", "g", func(_ context.Context, batch Batch) error {
				batches++
				if batches == 1 {
					batch[1].RetryBecause("")
				} else if batch[0].Attempt == 2 {
					return errNo
				}
				time.Sleep(time.Second)
				return nil
			}, options, BatchOptions{Size: size}), errNo)
			assert.LessOrEqual(t, batches, 3, order)
		})
	}
}

// SV-20.
func TestConsumeBatches_ABatchThatWaitsDoesNotBeginInAPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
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
		assert.ErrorIs(t, b.ConsumeBatches(t.Context(), "t", "g", func(_ context.Context, batch Batch) error {
			assert.Equal(t, 1, batch[0].Attempt)
			return errNo
		}, ConsumeOptions{}, options), errNo)
		assert.Equal(t, time.Hour+time.Minute, time.Since(began))
	})
}

func serveBatches(t *testing.T, b *Broker, handler BatchHandler, o ServeOptions, batches BatchOptions) *Service {
	o.Order = ByKey
	s, err := b.ServeBatches("t", "g", handler, o, batches)
	require.NoError(t, err)
	return s
}

// SV-33.
func TestServeBatches_RejectsOnlyARecordThatIsAlone(t *testing.T) {
	text := logged(t)
	synctest.Test(t, func(t *testing.T) {
		b := newKeys(t, 3)
		s := serveBatches(t, b, func(_ context.Context, batch Batch) error {
			if slices.ContainsFunc(batch, func(r *HeldRecord) bool { return r.Offset == 1 }) {
				return ErrReject
			}
			return nil
		}, ServeOptions{}, BatchOptions{})
		require.NoError(t, s.WaitIdle(t.Context()), "a rejection is no failure")
		letters := failures(t, b)
		require.Len(t, letters, 1)
		assert.EqualValues(t, 1, letters[0].Record.Offset)
		require.NoError(t, s.Close())
	})
	assert.Equal(t, 1, strings.Count(text.String(), "handler failed"))
	assert.Contains(t, text.String(), " batch=3 ")
}

// SV-16, SV-30.
func TestServeBatches_CountsHandlersAndNotRecords(t *testing.T) {
	text := logged(t)
	synctest.Test(t, func(t *testing.T) {
		s := serveBatches(t, newKeys(t, 500), func(_ context.Context, batch Batch) error {
			if len(batch) > 1 {
				time.Sleep(time.Hour)
			} else if batch[0].Offset == 0 {
				time.Sleep(time.Second)
			}
			return nil
		}, ServeOptions{HandlerTimeout: time.Minute}, BatchOptions{Size: 500})
		require.NoError(t, s.Drain(t.Context()))
		time.Sleep(time.Hour)

		s = serveBatches(t, newKeys(t, 500), func(context.Context, Batch) error {
			time.Sleep(time.Minute)
			return nil
		}, ServeOptions{Workers: 2}, BatchOptions{})
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		require.NoError(t, Run(ctx, s))
	})
	assert.Equal(t, 1, strings.Count(text.String(), "handler timed out"))
	assert.Equal(t, 2, strings.Count(text.String(), "run waits for a handler"))
	assert.NotContains(t, text.String(), "left out")
}

// SV-29. The batch is the first of the three hung handlers of its records.
func TestServeBatches_SkipsTheAttemptsOfARecordThatHangs(t *testing.T) {
	logged(t)
	synctest.Test(t, func(t *testing.T) {
		var attempts atomic.Int64 // a set
		s := serveBatches(t, newKeys(t, 2), func(_ context.Context, batch Batch) error {
			last := batch[len(batch)-1]
			if last.Offset == 0 {
				return nil
			}
			attempts.Or(1 << last.Attempt)
			if last.Attempt <= 3 {
				time.Sleep(time.Hour)
			}
			return nil
		}, ServeOptions{HandlerTimeout: time.Second}, BatchOptions{})
		require.NoError(t, s.Drain(t.Context()))
		assert.EqualValues(t, 1<<1|1<<2|1<<3|1<<8, attempts.Load())
		time.Sleep(time.Hour)
	})
}

// A handler that returns nil when its context ends must not acknowledge the records that it still has.
func TestServeBatches_CancelsAHandlerOnlyWhenItHasNoRecordLeft(t *testing.T) {
	logged(t)
	synctest.Test(t, func(t *testing.T) {
		b := newTopic(t, 2)
		var took time.Duration
		s, err := b.ServeBatches("t", "g", func(ctx context.Context, _ Batch) error {
			began := time.Now()
			<-ctx.Done()
			took = time.Since(began)
			return nil
		}, ServeOptions{}, BatchOptions{})
		require.NoError(t, err)
		for partition := range 2 {
			time.Sleep(time.Second)
			must(b.Seek("t", "g", partition, 1))
		}
		require.NoError(t, s.Close())
		assert.Equal(t, 2*time.Second, took)
	})
}
