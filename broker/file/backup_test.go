package file

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// restored replaces a backup with a broker that has its content, and returns the path. It leaves other files alone.
func restored(t testing.TB, path string) string {
	if IsBackup(path) {
		require.NoError(t, ReadInstant(path, quietly, noMeter, func(i *Instant) error {
			must(i.Machine.Fit(i.Settings))
			return i.Write(path+".restored", i.Settings, false, noMeter)
		}))
		require.NoError(t, os.Rename(path+".restored", path))
	}
	return path
}

// FI-17
func TestBackup_OpensReadOnly(t *testing.T) {
	b := openQuietly(t, tempPathWithTopic(t))
	path := tempPath(t)
	require.NoError(t, b.Backup(path))
	before := snapshot(filepath.Dir(path))

	backup := must(Open(path, Options{}))
	defer backup.Close() //nolint:errcheck // always nil
	assert.Equal(t, []string{"t"}, must(backup.Topics()))
	for name, change := range map[string]func() (any, error){
		"create": func() (any, error) { return backup.Create("t", 1) },
		"send":   func() (any, error) { return backup.Send(t.Context(), "t", "x", event.SendOptions{}) },
		"join":   func() (any, error) { return backup.Join("t", "g", "m") },
		"delete": func() (any, error) { return backup.DeleteTopic("t") },
		"consume": func() (any, error) {
			handle := func(context.Context, *event.HeldRecord) error { return nil }
			return nil, backup.Consume(t.Context(), "t", "g", handle, event.ConsumeOptions{})
		},
	} {
		_, err := change()
		require.ErrorIs(t, err, broker.ErrInvalidArgument, name)
		require.ErrorContains(t, err, "restore it first", name)
	}
	assert.Equal(t, before, snapshot(filepath.Dir(path)))

	must(b.Create("u", 1))
	require.NoError(t, b.Backup(path), "a reader does not hold up the next backup")
	locked := must(os.Open(path)) // as by another reader, or by the next backup
	defer locked.Close()          //nolint:errcheck // it was only read
	require.True(t, must(lockFile(locked, false)))
	assert.Equal(t, []string{"t", "u"}, must(backup.Topics()))
}

// An earlier version could change a backup, and be killed before it wrote the header.
func TestBackup_ThatWasChangedIsABroker(t *testing.T) {
	path := tempPathWithTopic(t)
	b, c := connect(t, path, Options{}, manual(&fakeDisk{}))
	h := must(c.store.readHeaders())[0]
	must(b.Publish("t", 0, "x"))
	h.IsBackup = true
	require.NoError(t, c.store.setHeader(h))
	kill(b, c)
	assert.EqualValues(t, 1, must(openQuietly(t, path).Publish("t", 0, "y")))
}

func tempPathWithTopic(t *testing.T) string {
	path := tempPath(t)
	b := must(Open(path, Options{}))
	must(b.Create("t", 1))
	require.NoError(t, b.Close())
	return path
}
