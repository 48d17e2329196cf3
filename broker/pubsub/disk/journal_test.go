package disk_test

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// newPath returns a path without links, as errors show it. On macOS, the temporary folder is behind a link.
func newPath(t testing.TB) string {
	return filepath.Join(must(filepath.EvalSymlinks(t.TempDir())), "journal")
}

func open(t require.TestingT, path string, options disk.Options) *disk.Journal {
	j, err := disk.Open(path, options)
	require.NoError(t, err)
	return j
}

// reopen closes the journal, opens it again and loads its state.
func reopen(t require.TestingT, j *disk.Journal, path string) (*disk.Journal, []engine.KeptTopic) {
	require.NoError(t, j.Close())
	j = open(t, path, disk.Options{})
	kept, err := j.Load()
	require.NoError(t, err)
	return j, kept
}

func same(t require.TestingT, want, got []engine.KeptTopic) {
	require.Empty(t, difference(want, got))
}

func difference(want, got []engine.KeptTopic) string {
	if reflect.DeepEqual(want, got) { // much faster than cmp, and nearly always true
		return ""
	}
	return cmp.Diff(want, got, cmpopts.EquateEmpty())
}

// A journal that is opened again has the state of the model (PS-15).
func TestJournalAgreesWithMemory(t *testing.T) {
	folder := t.TempDir()
	rapid.Check(t, func(t *rapid.T) {
		path := filepath.Join(folder, "journal")
		defer func() { require.NoError(t, os.Remove(path)) }()
		m := newMemory()
		j := must(new(fakeDisk).openSmall(path, disk.Options{}))
		defer func() { _ = j.Close() }()
		t.Repeat(map[string]func(*rapid.T){
			"call": func(t *rapid.T) {
				c := m.next(func(below int) int { return rapid.IntRange(0, below-1).Draw(t, "draw") })
				require.NoError(t, c.make(m))
				require.NoError(t, c.make(j), c.name)
			},
			"reopen": func(t *rapid.T) {
				if rapid.IntRange(0, 3).Draw(t, "not now") > 0 {
					t.Skip()
				}
				require.NoError(t, j.Close())
				j = must(new(fakeDisk).openSmall(path, disk.Options{}))
				same(t, must(m.Load()), must(j.Load()))
			},
		})
	})
}

// Repeats TestJournalAgreesWithMemory with a larger file, and with calls during long compactions.
func TestLargeJournalAgreesWithMemory(t *testing.T) {
	path := newPath(t)
	var d fakeDisk
	s := newScript(rand.Uint64())
	for range 4 {
		j := must(d.openSmall(path, disk.Options{NoSync: true}))
		require.Empty(t, s.diff(must(j.Load())))
		for range 600 {
			require.NoError(t, s.step().make(j))
		}
		require.NoError(t, j.Close())
	}
	require.Empty(t, s.diff(must(loadFile(path, must(os.ReadFile(path))))))
	require.Positive(t, compactions(d.events))
}

// A change that no broker can make is refused, because the file could not be opened with it.
func TestWrongChange(t *testing.T) {
	path := newPath(t)
	j := open(t, path, disk.Options{})
	require.NoError(t, j.CreateTopic("t", engine.TopicOptions{}))
	require.NoError(t, j.Append("t", 5, "a topic may begin at any offset", 5))
	for why, err := range map[string]error{
		"a topic twice":          j.CreateTopic("t", engine.TopicOptions{}),
		"an unknown topic":       j.Append("u", 0, "", 0),
		"a gap":                  j.Append("t", 7, "", 5),
		"a cursor after the end": j.Save("t", engine.CursorID{Name: "s"}, engine.Progress{Next: 7}, nil, nil),
	} {
		require.ErrorIs(t, err, broker.ErrInvalidArgument, why)
	}
	require.NoError(t, j.Close())
	require.ErrorIs(t, j.Append("t", 6, "", 5), broker.ErrClosed)
	j, kept := reopen(t, j, path)
	same(t, []engine.KeptTopic{{Name: "t", Earliest: 5, Payloads: []string{"a topic may begin at any offset"}}}, kept)
	require.NoError(t, j.Close())
}
