package file

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// stopWhileWaiting opens a connection whose batch of two records waits for room, and stops the connection as Ctrl-Z
// would. resume continues it, and returns the error of the batch.
func stopWhileWaiting(t *testing.T, path string) (resume func() error) {
	b, c := connect(t, path, Options{}, ledgerTuning())
	o := event.SendManyOptions{Timeout: 300 * time.Millisecond}
	for {
		result := make(chan error, 1)
		go func() {
			_, err := b.SendMany(t.Context(), "t", batchOf(2, 1), o)
			result <- err
		}()
		for len(result) == 0 { // if the timeout is over first, the outer loop tries again
			c.mu.Lock()
			if len(c.watchers.all) > 0 {
				return func() error {
					c.mu.Unlock()
					return <-result
				}
			}
			c.mu.Unlock()
			time.Sleep(time.Millisecond)
		}
	}
}

func TestSendMany_OfAStoppedProcessEndsWithItsTimeout(t *testing.T) {
	path := tempPath(t)
	b := openTuned(t, path, Options{Capacity: 2}, ledgerTuning())
	must(b.Create("t", 1))
	must(b.Publish("t", 0, ""))
	resume := stopWhileWaiting(t, path)
	position, err := b.Send(t.Context(), "t", "behind", event.SendOptions{Timeout: time.Hour})
	assert.ErrorIs(t, resume(), broker.ErrFull)
	require.NoError(t, err)
	assert.Equal(t, event.Receipt{Offset: 1}, position)
	assert.EqualValues(t, 2, must(openTuned(t, path, Options{}, ledgerTuning()).Inspect("t")).Sent)
}
