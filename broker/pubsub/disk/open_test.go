package disk_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/bbolt"

	"github.com/eventbroker/eventbroker/broker"
	eventfile "github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// A wrongPath is a path that Open refuses, with the end of the reason.
type wrongPath struct{ path, reason string }

func TestOpen_Path(t *testing.T) {
	folder := t.TempDir()
	file := filepath.Join(folder, "file")
	require.NoError(t, os.WriteFile(file, []byte("text"), 0o600))
	for _, c := range append(wrongPaths(t, file), []wrongPath{
		{"", "is empty"},
		{folder, "is a folder"},
		{filepath.Join(folder, "none", "file"), "is in a folder that does not exist"},
		{"memory:", "must name a file, not memory or a cluster"},
		{"~/state.db", "put ./ before it."},
		{"a\x00b", "first create it as an empty file."},
	}...) {
		_, err := disk.Open(c.path, disk.Options{})
		var argument *broker.ArgumentError
		if assert.ErrorAs(t, err, &argument, "%q", c.path) {
			assert.Equal(t, "path", argument.Argument)
			assert.True(t, strings.HasSuffix(argument.Reason, c.reason), "%q: %s", c.path, argument.Reason)
		}
	}
}

// The name leaves no room for the suffix of a backup's temporary file.
func TestOpen_LongName(t *testing.T) {
	path := filepath.Join(t.TempDir(), strings.Repeat("x", 250))
	require.NoError(t, open(t, path, disk.Options{}).Close())
	require.NoError(t, disk.Backup(newScript(1), path))
}

func TestOpen_InUse(t *testing.T) {
	path := newPath(t)
	j := open(t, path, disk.Options{})
	_, err := disk.Open(path, disk.Options{})
	require.ErrorIs(t, err, broker.ErrInUse)
	require.EqualError(t, err, "in use: "+path)
	require.NoError(t, j.Close())
	require.NoError(t, open(t, path, disk.Options{}).Close(), "after Close")
}

func TestOpen_InUseByAnEventBroker(t *testing.T) {
	path := newPath(t)
	b := must(eventfile.Open(path, eventfile.Options{}))
	_, err := disk.Open(path, disk.Options{})
	require.NoError(t, b.Close())
	require.ErrorIs(t, err, broker.ErrInUse)
}

func TestOpen_InUseElsewhere(t *testing.T) {
	path := newPath(t)
	p := startCaller(t, path, 1, 0, 1_000_000, false)
	for range 3 { // the third byte is written after a call, so the file is open
		_, err := p.output.ReadByte()
		require.NoError(t, err)
	}
	_, err := disk.Open(path, disk.Options{})
	require.ErrorIs(t, err, broker.ErrInUse)
	killAfter(t, p, 0)
	require.NoError(t, open(t, path, disk.Options{}).Close())
}

// waysToTake returns the ways in which another program may try to take the open file away.
func waysToTake(content []byte) map[string]func(path string) error {
	return map[string]func(path string) error{
		"removed":               os.Remove,
		"renamed":               func(path string) error { return os.Rename(path, path+"-") },
		"its folder is removed": func(path string) error { return os.RemoveAll(filepath.Dir(path)) },
		"its folder is renamed": func(path string) error {
			return os.Rename(filepath.Dir(path), filepath.Dir(path)+"-")
		},
		"replaced": func(path string) error {
			return errors.Join(os.WriteFile(path+"-", content, 0o600), os.Rename(path+"-", path))
		},
		"truncated":   func(path string) error { return os.Truncate(path, 0) },
		"overwritten": func(path string) error { return os.WriteFile(path, content, 0o600) },
	}
}

// If another program removes or replaces the open file, calls fail. They do not change the new
// file (PS-15). Windows protects the name of the open file instead.
func TestOpen_TakenAway(t *testing.T) {
	replacement := newPath(t)
	j := open(t, replacement, disk.Options{})
	require.NoError(t, j.CreateTopic("other", engine.TopicOptions{}))
	require.NoError(t, j.Close())
	content := must(os.ReadFile(replacement))
	for why, take := range waysToTake(content) {
		t.Run(why, func(t *testing.T) {
			skipUnguarded(t, why)
			path := newPath(t)
			j := open(t, path, disk.Options{NoSync: true})
			require.NoError(t, j.CreateTopic("mine", engine.TopicOptions{})) // as many changes as the replacement had
			if refusesToTake && why != "truncated" && why != "overwritten" {
				require.Error(t, take(path))
				require.NoError(t, j.CreateTopic("t", engine.TopicOptions{}))
				j, kept := reopen(t, j, path)
				same(t, []engine.KeptTopic{{Name: "mine"}, {Name: "t"}}, kept)
				require.NoError(t, j.Close())
				return
			}
			require.NoError(t, take(path))
			after, _ := os.ReadFile(path)
			err := j.Append("mine", 0, "lost", 0)
			require.ErrorIs(t, err, broker.ErrStorage)
			require.Equal(t, err, j.CreateTopic("u", engine.TopicOptions{}), "and all later calls")
			require.Equal(t, err, j.Close())
			unchanged, _ := os.ReadFile(path)
			require.Equal(t, after, unchanged)
			if len(after) > 0 {
				j, kept := reopen(t, open(t, path, disk.Options{}), path)
				same(t, []engine.KeptTopic{{Name: "other"}}, kept)
				require.NoError(t, j.Close())
			}
		})
	}
}

// An earlier copy of the file has the same header and the same size. Close notices it without a call.
func TestOpen_OverwrittenWithItsCopy(t *testing.T) {
	for _, publishes := range []bool{false, true} {
		path := newPath(t)
		j := must(new(fakeDisk).openQuiet(path, disk.Options{NoSync: true}))
		require.NoError(t, j.CreateTopic("t", engine.TopicOptions{}))
		require.NoError(t, j.Append("t", 0, "in the copy", 0))
		content := must(os.ReadFile(path))
		require.NoError(t, j.Append("t", 1, "lost", 0))
		overwrite(t, path, content, 0)
		if publishes {
			require.ErrorIs(t, j.Append("t", 2, "refused", 0), broker.ErrStorage)
		}
		require.ErrorContains(t, j.Close(), "overwritten")
		require.Equal(t, content, must(os.ReadFile(path)))
	}
}

func overwrite(t *testing.T, path string, data []byte, offset int64) {
	file := must(os.OpenFile(path, os.O_WRONLY, 0))
	must(file.WriteAt(data, offset))
	require.NoError(t, file.Close())
}

// Several goroutines open a path without a file at the same time: only one
// creates the journal, and all use it, one after the other.
func TestOpen_Race(t *testing.T) {
	const many = 8
	for range rounds(t, 6) {
		path := newPath(t)
		var wait sync.WaitGroup
		for range many {
			wait.Go(func() {
				j, err := disk.Open(path, disk.Options{})
				for errors.Is(err, broker.ErrInUse) {
					j, err = disk.Open(path, disk.Options{})
				}
				if !assert.NoError(t, err) {
					return
				}
				kept, err := j.Load()
				assert.NoError(t, err)
				assert.NoError(t, j.CreateTopic(fmt.Sprint("topic-", len(kept)), engine.TopicOptions{}))
				assert.NoError(t, j.Close())
			})
		}
		wait.Wait()
		j := open(t, path, disk.Options{})
		kept, err := j.Load()
		require.NoError(t, err)
		require.Len(t, kept, many)
		require.NoError(t, j.Close())
	}
}

// Open creates a journal in place of an empty file.
func TestOpen_New(t *testing.T) {
	path := newPath(t)
	require.NoError(t, os.WriteFile(path, nil, 0o600))
	checkNew(t, path, path)
}

func TestOpen_NewBehindLink(t *testing.T) {
	path := newPath(t)
	link := newPath(t)
	symlink(t, path, link)
	checkNew(t, link, path)
}

// checkNew creates a journal through the name, and checks that its file is at the path, with nothing beside it.
func checkNew(t *testing.T, name, path string) {
	j := open(t, name, disk.Options{Sync: true})
	require.NoError(t, j.CreateTopic("t", engine.TopicOptions{}))
	j, kept := reopen(t, j, name)
	same(t, []engine.KeptTopic{{Name: "t"}}, kept)
	require.NoError(t, j.Close())
	require.Equal(t, []string{path}, must(filepath.Glob(path+"*")))
}

// Paths may have spaces and any letters, and be longer than the 260 characters of older programs for Windows.
func TestOpen_OddPaths(t *testing.T) {
	t.Chdir(t.TempDir())
	deep := filepath.Join(strings.Repeat("a", 120), strings.Repeat("b", 120), strings.Repeat("c", 120))
	for _, folder := range []string{"with space", "größe-日本語-😀", deep, filepath.Join(t.TempDir(), deep)} {
		require.NoError(t, os.MkdirAll(folder, 0o700))
		path := filepath.Join(folder, "données 1.db")
		checkNew(t, path, path)
		require.NoError(t, disk.Backup(newScript(1), path))
	}
}

// otherFiles returns the content of files that are not journals.
func otherFiles(t *testing.T) map[string][]byte {
	return map[string][]byte{
		"a text":             []byte("not a journal\n"),
		"one byte":           {0},
		"zeros":              make([]byte, 1<<16),
		"another's":          boltFile(t, bbolt.Options{}, "theirs", "key"),
		"without free pages": boltFile(t, bbolt.Options{NoFreelistSync: true}, "theirs", "key"),
		"another page size":  boltFile(t, bbolt.Options{PageSize: 8192}, "theirs", "key"),
		"an empty one":       boltFile(t, bbolt.Options{}),
		"no checksums":       boltFile(t, bbolt.Options{}, "format", "topics", "messages", "cursors", "letters"),
	}
}

// Open refuses a file that is not a journal and does not change it (PS-15).
func TestOpen_OtherFile(t *testing.T) {
	for why, content := range otherFiles(t) {
		path := newPath(t)
		require.NoError(t, os.WriteFile(path, content, 0o600))
		for _, sync := range []bool{false, true} {
			_, err := disk.Open(path, disk.Options{Sync: sync})
			require.ErrorIs(t, err, broker.ErrDamaged, why)
			require.ErrorContains(t, err, path, why)
			after, err := os.ReadFile(path)
			require.NoError(t, err)
			require.Equal(t, content, after, why)
		}
	}
}

// Each broker says whose file it refuses, and leaves the file as it is.
func TestOpen_FileOfTheOtherBroker(t *testing.T) {
	path := newPath(t)
	require.NoError(t, must(eventfile.Open(path, eventfile.Options{})).Close())
	requireRefused(t, path, "an event broker's")
	_, err := disk.Open(path, disk.Options{})
	require.ErrorContains(t, err, "is the file of an event broker, not of pub-sub")
	require.ErrorContains(t, disk.Backup(newScript(1), path), "is the file of an event broker, not of pub-sub")

	path = newPath(t)
	require.NoError(t, open(t, path, disk.Options{}).Close())
	before := must(os.ReadFile(path))
	_, err = eventfile.Open(path, eventfile.Options{})
	require.ErrorIs(t, err, broker.ErrDamaged)
	require.ErrorContains(t, err, "is not the file of an event broker, but of pub-sub")
	require.Equal(t, before, must(os.ReadFile(path)))
}

// A file of a newer version is refused as such, and is not changed (PS-15).
func TestOpen_NewerFormat(t *testing.T) {
	path := newPath(t)
	require.NoError(t, open(t, path, disk.Options{}).Close())
	content := must(os.ReadFile(path))
	copy(content[wal.PageSize:], wal.EncodeHeader(wal.PubSubMagic, 10, new(int64))) // one copy is enough
	require.NoError(t, os.WriteFile(path, content, 0o600))
	_, openErr := disk.Open(path, disk.Options{})
	for _, err := range []error{openErr, disk.Backup(newScript(1), path)} {
		require.Equal(t, "path", argumentOf(err), err)
		require.Regexp(t, "newer version .* format 10, .* upgrade", err.Error())
	}
	require.Equal(t, content, must(os.ReadFile(path)))
}

// boltFile returns the content of a bbolt database with these buckets.
func boltFile(t *testing.T, options bbolt.Options, buckets ...string) []byte {
	path := newPath(t)
	db, err := bbolt.Open(path, 0o600, &options)
	require.NoError(t, err)
	require.NoError(t, db.Update(func(tx *bbolt.Tx) error {
		for _, name := range buckets {
			require.NoError(t,
				must(tx.CreateBucket([]byte(name))).Put([]byte("version"), []byte("eventbroker pubsub 2")))
		}
		return nil
	}))
	require.NoError(t, db.Close())
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	return content
}
