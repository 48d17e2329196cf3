package disk_test

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/bbolt"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

func TestOpen_Path(t *testing.T) {
	folder := t.TempDir()
	file := filepath.Join(folder, "file")
	pipe := filepath.Join(folder, "pipe")
	loop := filepath.Join(folder, "loop")
	require.NoError(t, os.WriteFile(file, []byte("text"), 0o600))
	require.NoError(t, exec.Command("mkfifo", pipe).Run())
	require.NoError(t, os.Symlink(loop, loop))
	for _, c := range []struct{ path, reason string }{
		{"", "is empty"},
		{folder, "is a folder"},
		{pipe, "is not a regular file"},
		{"/dev/null", "is not a regular file"},
		{filepath.Join(folder, "none", "file"), "is in a folder that does not exist"},
		{filepath.Join(file, "file"), "cannot be opened: not a directory"},
		{loop, "cannot be opened: too many levels of symbolic links"},
		{filepath.Join(folder, strings.Repeat("x", 256)), "cannot be opened: file name too long"},
		{"a\x00b", "cannot be opened: invalid argument"},
		{"/proc/journal", "is in a folder that does not exist"}, // no file can be created there
	} {
		_, err := disk.Open(c.path, disk.Options{})
		var argument *broker.ArgumentError
		if assert.ErrorAs(t, err, &argument, "%q", c.path) {
			assert.Equal(t, "path", argument.Argument)
			assert.True(t, strings.HasSuffix(argument.Reason, c.reason), "%q: %s", c.path, argument.Reason)
		}
	}
}

// The name leaves no room for the suffix of the temporary file.
func TestOpen_LongName(t *testing.T) {
	j, err := disk.Open(filepath.Join(t.TempDir(), strings.Repeat("x", 250)), disk.Options{})
	require.NoError(t, err)
	require.NoError(t, j.Close())
}

func TestOpen_InUse(t *testing.T) {
	path := newPath(t)
	j := open(t, path, disk.Options{})
	link := filepath.Join(t.TempDir(), "link")
	require.NoError(t, os.Symlink(path, link))
	for _, name := range []string{path, link} {
		_, err := disk.Open(name, disk.Options{})
		require.ErrorIs(t, err, broker.ErrInUse)
		require.EqualError(t, err, "in use: "+path)
	}
	require.NoError(t, j.Close())
	require.NoError(t, open(t, path, disk.Options{}).Close(), "after Close")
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

// If another program removes or replaces the open file, calls fail. They do not change the new
// file (PS-15).
func TestOpen_TakenAway(t *testing.T) {
	replacement := newPath(t)
	j := open(t, replacement, disk.Options{})
	require.NoError(t, j.CreateTopic("other", engine.TopicOptions{}))
	require.NoError(t, j.Close())
	content := must(os.ReadFile(replacement))
	for why, take := range map[string]func(path string) error{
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
	} {
		t.Run(why, func(t *testing.T) {
			path := newPath(t)
			j := open(t, path, disk.Options{})
			require.NoError(t, j.CreateTopic("mine", engine.TopicOptions{})) // as many changes as the replacement had
			require.NoError(t, take(path))
			after, _ := os.ReadFile(path)
			err := j.CreateTopic("t", engine.TopicOptions{})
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

// The kernel follows a link before it goes to the parent folder.
func TestOpen_ParentOfALink(t *testing.T) {
	folder := t.TempDir()
	require.NoError(t, os.MkdirAll(filepath.Join(folder, "real", "deep"), 0o700))
	require.NoError(t, os.Symlink(filepath.Join("real", "deep"), filepath.Join(folder, "link")))
	t.Chdir(filepath.Join(folder, "link"))
	for _, path := range []string{"../one", folder + "/link/../two"} {
		j := open(t, path, disk.Options{})
		require.NoError(t, j.CreateTopic("t", engine.TopicOptions{}))
		require.NoError(t, disk.Backup(newScript(1), path+"-copy"))
		require.NoError(t, j.Close())
	}
	require.Len(t, must(os.ReadDir(filepath.Join(folder, "real"))), 5)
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

// Open creates a journal in place of an empty file, and where a link leads.
func TestOpen_New(t *testing.T) {
	path := newPath(t)
	link := newPath(t)
	require.NoError(t, os.WriteFile(path, nil, 0o600))
	require.NoError(t, os.Symlink(path+"-target", link))
	for _, name := range []string{path, link} {
		j := open(t, name, disk.Options{Sync: true})
		require.NoError(t, j.CreateTopic("t", engine.TopicOptions{}))
		j, kept := reopen(t, j, name)
		same(t, []engine.KeptTopic{{Name: "t"}}, kept)
		require.NoError(t, j.Close())
	}
	left := must(filepath.Glob(path + "*"))
	require.Equal(t, []string{path, path + "-target"}, left)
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
