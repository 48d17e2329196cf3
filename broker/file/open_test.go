package file

import (
	"bytes"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

// snapshot returns the files of a folder, without those of the portable locks.
func snapshot(folder string) map[string]string {
	files := map[string]string{}
	for _, e := range must(os.ReadDir(folder)) {
		if data, err := os.ReadFile(filepath.Join(folder, e.Name())); err == nil {
			files[e.Name()] = string(data)
		}
	}
	return files
}

func TestOpen_Refuses(t *testing.T) {
	quiet := small(&fakeDisk{})
	quiet.delay = time.Hour
	write := func(suffix string, content []byte) func(*testing.T, string) string {
		return func(t *testing.T, path string) string {
			require.NoError(t, os.WriteFile(path+suffix, content, 0o600))
			return path
		}
	}
	at := func(other string) func(*testing.T, string) string {
		return func(_ *testing.T, path string) string { return filepath.Join(filepath.Dir(path), other) }
	}
	closed := func(t *testing.T, path string) string {
		require.NoError(t, openTuned(t, path, Options{Capacity: 5}, quiet).Close())
		return path
	}
	for name, test := range map[string]struct {
		prepare func(t *testing.T, path string) string
		options Options
		is      error
		says    string
	}{
		"no path": {func(*testing.T, string) string { return "" }, Options{},
			broker.ErrInvalidArgument, "path: is empty"},
		"home folder": {func(*testing.T, string) string { return "~/q" }, Options{},
			broker.ErrInvalidArgument, "a path that only a shell expands"},
		"folder":         {at("."), Options{}, broker.ErrInvalidArgument, "is a folder"},
		"missing folder": {at("missing/q"), Options{}, broker.ErrInvalidArgument, "is in a folder that does not exist"},
		"NUL":            {at("a\x00b"), Options{}, broker.ErrInvalidArgument, `a\x00b" looks like`},
		"missing":        {at("q"), Options{NoCreate: true}, broker.ErrInvalidArgument, "does not exist"},
		"empty":          {write("", nil), Options{NoCreate: true}, broker.ErrInvalidArgument, "is empty"},
		"capacity": {at("q"), Options{Capacity: 1001, KafkaLimits: new(false)}, broker.ErrInvalidArgument,
			"capacity_per_partition: 1001 is outside"},
		"timeout": {at("q"), Options{Timeout: -1}, broker.ErrInvalidArgument, "timeout: -1ns is outside"},
		"sync":    {at("q"), Options{Sync: true, NoSync: true}, broker.ErrInvalidArgument, "NoSync: cannot be"},
		"foreign": {write("", []byte("SQLite format 3\x00")), Options{}, broker.ErrDamaged,
			"is not the file of an event broker"},
		"zeros": {write("", make([]byte, 1<<16)), Options{}, broker.ErrDamaged,
			"is not the file of an event broker"},
		"other options": {closed, Options{Capacity: 6}, broker.ErrInvalidArgument,
			"capacity_per_partition: is 6, but the file"},
		"name of the lock file": {func(t *testing.T, path string) string {
			return write("-lock", make([]byte, 1<<16))(t, closed(t, path))
		},
			Options{}, broker.ErrInvalidArgument, "another file has it"},
		"notes with the name of the lock file": {func(t *testing.T, path string) string {
			return write("-lock", []byte("notes\n"))(t, closed(t, path))
		}, Options{}, broker.ErrInvalidArgument, "another file has it"},
		"newer format": {func(t *testing.T, path string) string {
			file := must(os.ReadFile(closed(t, path)))
			file[len(magic)]++
			le.PutUint32(file[headerSize-4:], wal.Checksum(0, file[:headerSize-4]))
			return write("", file)(t, path)
		}, Options{}, broker.ErrInvalidArgument, "newer version of the library: it has the format 2"},
		"newer level": {func(t *testing.T, path string) string {
			b, c := connect(t, path, Options{}, quiet)
			require.NoError(t, c.local.append(&entry{callFrame, remote.Entry{Level: codec.Latest + 1}}))
			kill(b, c)
			return path
		}, Options{}, broker.ErrInvalidArgument, "newer version of the library: it has the level"},
		"deleted lock file": {func(t *testing.T, path string) string {
			if !osfile.RenamesOpenFiles {
				t.Skip("this system deletes no open file")
			}
			openTuned(t, path, Options{}, quiet)
			require.NoError(t, os.Remove(path+"-lock"))
			return path
		}, Options{}, broker.ErrInUse, `without the lock file "orders.db-lock"`},
		"hard link": {func(t *testing.T, path string) string {
			openTuned(t, path, Options{}, quiet)
			require.NoError(t, os.Link(path, path+"2"))
			return path + "2"
		}, Options{}, broker.ErrInUse, "second name"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if !isSupported {
				t.Skip("this system has no file")
			}
			folder := t.TempDir()
			path := test.prepare(t, filepath.Join(folder, "orders.db"))
			before := snapshot(folder)
			_, err := Open(path, test.options)
			require.ErrorIs(t, err, test.is)
			require.ErrorContains(t, err, test.says)
			after := snapshot(folder)
			if name == "other options" {
				after["orders.db-lock"] = before["orders.db-lock"]
			}
			assert.True(t, assert.ObjectsAreEqual(before, after), "open has changed or created a file")
		})
	}
}

func TestOpen_ManyAtOnce(t *testing.T) {
	path := tempPath(t)
	tuned := small(&fakeDisk{})
	var all sync.WaitGroup
	for range 8 {
		all.Go(func() {
			for range 10 {
				c, err := open(path, Options{}, tuned)
				if !assert.NoError(t, err) {
					return
				}
				b := c.broker()
				must(b.Create("t", 1))
				must(b.Publish("t", 0, "x"))
				assert.NoError(t, b.Close())
			}
		})
	}
	all.Wait()
	assert.Equal(t, 80, must(openTuned(t, path, Options{}, tuned).Describe("t")).Partitions[0].Retained)
}

func TestOpen_GivesTheLockFileThePermissionsOfTheFile(t *testing.T) {
	path := tempPath(t)
	require.NoError(t, os.WriteFile(path, []byte{}, 0o600))
	require.NoError(t, os.Chmod(path, 0o660))
	openTuned(t, path, Options{}, small(&fakeDisk{}))
	assert.Equal(t, must(os.Stat(path)).Mode(), must(os.Stat(path+"-lock")).Mode())
}

func TestOpen_FollowsLinks(t *testing.T) {
	path := tempPath(t)
	tuned := small(&fakeDisk{})
	must(openTuned(t, path, Options{}, tuned).Create("t", 1))
	t.Chdir(t.TempDir())
	symlink(t, path, "link")
	b := openTuned(t, "link", Options{}, tuned)
	t.Chdir(t.TempDir())
	assert.False(t, must(b.Create("t", 1)))
}

// A tool that only reads must neither wear the disk nor shut out an older version.
func TestCallsWithoutAnEffectWriteNothing(t *testing.T) {
	path := tempPath(t)
	b := openTuned(t, path, Options{Capacity: 1}, small(&fakeDisk{}))
	must(b.Create("t", 2))
	must(b.Publish("t", 0, "x"))
	require.NoError(t, b.Close())
	before := must(os.ReadFile(path))

	b = openTuned(t, path, Options{}, small(&fakeDisk{}))
	must(b.Describe("t"))
	must(b.Create("t", 2))
	must(b.Poll("t", "g", "m", 1))
	must(b.Ack("t", "g", "m", 0, 0))
	assert.EqualValues(t, event.Full, must(b.Publish("t", 0, "x")))
	must(b.SendMany(t.Context(), "t", nil, event.SendManyOptions{}))
	_, err := b.SendMany(t.Context(), "t", make([]event.ProducerRecord, 2), event.SendManyOptions{})
	require.ErrorIs(t, err, broker.ErrFull)
	require.NoError(t, b.Backup(path+".backup"))
	require.NoError(t, b.Close())
	assert.True(t, bytes.Equal(before, must(os.ReadFile(path))))
}

func TestOpen_CreatesNoFileAtAMistypedPath(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, path := range []string{":memory:", "memory", "file:x", "x.db?a=1", " x", "None", "nats://127.0.0.1:1/x"} {
		_, err := Open(path, Options{})
		var wrong *broker.ArgumentError
		require.ErrorAs(t, err, &wrong, path)
		assert.Equal(t, "path", wrong.Argument)
	}
	files, err := os.ReadDir(".")
	require.NoError(t, err)
	assert.Empty(t, files)

	b, err := Open("./None", Options{})
	require.NoError(t, err)
	assert.NoError(t, b.Close())
}
