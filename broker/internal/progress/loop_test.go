package progress

import (
	"context"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// Four processes are killed after a stop, and three without. Each successor already waits in its loop.
func TestLoops_TellAStopFromACrash(t *testing.T) {
	for _, kind := range homeKinds[1:] {
		t.Run(kind.name, func(t *testing.T) {
			var log strings.Builder
			defer slog.SetDefault(slog.Default())
			slog.SetDefault(slog.New(slog.NewTextHandler(&log, nil)))
			synctest.Test(t, func(t *testing.T) {
				h := kind.open(t, eventbroker.Options{})
				attempts := make(chan int, 9)
				b, stop := startLoop(t, h, attempts)
				_, err := b.Send(t.Context(), "t", "long", event.SendOptions{Key: "ann", ID: "j-1"})
				require.NoError(t, err)
				for i, want := range []int{1, 1, 1, 1, 2, 3, 4} {
					assert.Equal(t, want, <-attempts)
					next, stopNext := startLoop(t, h, attempts)
					if i < 4 {
						stop()
					}
					time.Sleep(time.Second)
					h.kill(b)
					b, stop = next, stopNext
				}
				time.Sleep(2 * kind.detection)
				synctest.Wait()
				assert.Empty(t, attempts)
			})
			assert.Equal(t, 3, strings.Count(log.String(), `key=ann id=j-1 detail="the process was stopping, so`))
			assert.Equal(t, 1, strings.Count(log.String(), `has used up its three free returns`))
			assert.Equal(t, 2, strings.Count(log.String(), `key=ann id=j-1 detail="the process had only`))
			assert.Equal(t, 1, strings.Count(log.String(), `key=ann id=j-1 reason="the process was lost"`))
		})
	}
}

// startLoop starts a process whose loop reports the attempt of its first record, and keeps that record.
func startLoop(t *testing.T, h home, attempts chan<- int) (b *event.Broker, stop func()) {
	b, err := h.connect()
	require.NoError(t, err)
	_, err = b.Create("t", 1)
	require.NoError(t, err)
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = b.ConsumeBatches(ctx, "t", "g", func(_ context.Context, batch event.Batch) error { // it fails after a kill
			attempts <- batch[0].Attempt
			<-t.Context().Done()
			return nil
		}, event.ConsumeOptions{}, event.BatchOptions{Size: 5})
	}()
	t.Cleanup(func() {
		<-ended
		if err := b.Close(); err != nil { // a file reports the simulated kill
			assert.ErrorContains(t, err, "the process was killed")
		}
	})
	return b, stop
}
