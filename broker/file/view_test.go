package file

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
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
