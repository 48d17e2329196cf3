package eventbroker_test

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// EX-47
func TestStart_MayBeNowButNotTheFuture(t *testing.T) {
	for _, address := range []string{"memory:", filepath.Join(t.TempDir(), "b.db")} {
		b := open(t, address, eventbroker.Options{})
		must(b.CreateWith("t", event.CreateOptions{Groups: []string{"g"}}))
		must(b.Send(t.Context(), "t", "waits", event.SendOptions{Time: time.Now().Add(-time.Minute)}))

		later := time.Now().Add(15 * time.Minute).UTC().Truncate(time.Second) // the least that zones differ by
		_, notMoved := b.SeekTo("t", "g", event.StartAt(later))
		_, notCreated := b.CreateGroup("t", "h", event.StartAt(later))
		for _, err := range []error{notMoved, notCreated} {
			require.ErrorIs(t, err, broker.ErrInvalidArgument)
			assert.ErrorContains(t, err, "start: "+later.Format(time.DateTime)+" UTC is in the future")
			assert.ErrorContains(t, err, `write "end"`)
		}
		assert.EqualValues(t, 1, must(b.SeekTo("t", "g", event.Oldest)))

		assert.True(t, must(b.CreateGroup("t", "h", event.StartAt(time.Now())+1)), "rounded up")
		assert.Zero(t, must(b.SeekTo("t", "g", event.StartAt(time.Now().Add(time.Second)))), "another clock")

		require.NoError(t, b.Close())
		_, err := b.SeekTo("t", "g", event.StartAt(later))
		assert.ErrorIs(t, err, broker.ErrClosed)
	}
}
