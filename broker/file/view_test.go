package file

import (
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

func TestView_FollowsTheFileAndLeavesNothingBehind(t *testing.T) {
	path := tempPath(t)
	publish := func(isKilled bool) {
		b, c := connect(t, path, Options{}, ledgerTuning())
		must(b.Create("t", 1))
		must(b.Join("t", "g", "m"))
		must(b.Publish("t", 0, "x"))
		if isKilled {
			kill(b, c)
		}
		require.NoError(t, b.Close())
		require.NoError(t, os.Remove(path+"-lock"))
	}
	publish(false)
	view := must(View(path, Options{}))
	defer view.Close() //nolint:errcheck // always nil
	assert.Equal(t, "file", view.Home())
	require.ErrorContains(t, view.Backup(path+".backup"), "has no backup")
	for i, isKilled := range []bool{true, true, false} {
		publish(isKilled)
		before := snapshot(filepath.Dir(path))
		assert.Len(t, must(view.Peek("t", "g", 0, 0, 10)), i+2)
		assert.Empty(t, must(view.Inspect("t")).Groups[0].Members)
		assert.Equal(t, before, snapshot(filepath.Dir(path)))
	}

	b := openTuned(t, path, Options{}, ledgerTuning())
	must(b.Join("t", "g", "alive"))
	assert.Equal(t, []string{"alive"}, must(view.Inspect("t")).Groups[0].Members)
	require.NoError(t, b.Close())
	require.NoError(t, view.Close())
	_, err := view.Topics()
	require.ErrorIs(t, err, broker.ErrClosed)

	view = must(View(path, Options{}))
	assert.True(t, must(view.DeleteTopic("t")), "a change connects")
	require.NoError(t, view.Close())
}

// FI-10. The second death of a worker would make the record a dead letter.
func TestView_OfAKilledFileWhoseRecordInFlightIsDamaged(t *testing.T) {
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		take := func(b *event.Broker) {
			must(b.JoinWith("jobs", "g", "m", event.Rules{Order: order, MaxAttempts: 2, HandOver: time.Minute}))
			require.Len(t, must(b.NextAt("jobs", "g", "m", nil, 1, time.Now())).Records, 1)
		}
		path := killedFile(t, Options{}, func(b *event.Broker, c *client) {
			must(b.Create("jobs", 1))
			must(b.Publish("jobs", 0, fmt.Sprintf("%2000s", "needle")))
			checkpointNow(t, c)
			require.NoError(t, c.advanceHeader(c.lockedUntil(t.Context())))
			first, firstClient := connect(t, c.path, Options{}, ledgerTuning())
			take(first)
			kill(first, firstClient)
			c.shared.reaped.Store(0)
			take(b)
		}, "noodle")
		viewer, err := View(path, Options{Logger: slog.New(slog.DiscardHandler)})
		require.NoError(t, err)
		seen := must(viewer.Inspect("jobs"))
		require.NoError(t, viewer.Close())
		assert.Equal(t, 1, seen.Groups[0].Damaged)
		assert.Equal(t, must(openQuietly(t, path).Inspect("jobs")), seen)
	}
}
