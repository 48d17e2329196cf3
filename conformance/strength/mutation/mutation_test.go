package mutation

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const small = `package small

type box struct{ n int }

func (b *box) grow(by int) {
	if by > b.n {
		b.n += by
	}
	mu.Lock()
}

func read() (int, error) { return 7, broker.ErrClosed }

func (b *box) Close() { b.n = 0 }

func (b *box) String() string { return "box " + b.name }

func (b *box) refuse() {
	b.fail("full")
	return
}
`

// folderOf writes one source file to the folder small of a new root.
func folderOf(t *testing.T, source string) (root string) {
	root = t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(root, "small"), 0o700))
	for _, name := range []string{"box.go", "box_test.go"} { // tests are not mutated
		require.NoError(t, os.WriteFile(filepath.Join(root, "small", name), []byte(source), 0o600))
	}
	return root
}

func found(t *testing.T, source string) []Mutant {
	mutants, err := Find(folderOf(t, source), "small")
	require.NoError(t, err)
	return mutants
}

func TestFind(t *testing.T) {
	var got []string
	for _, m := range found(t, small) {
		got = append(got, m.String())
	}
	assert.Equal(t, []string{
		"small/box.go:6 box.grow: by > b.n => !(by > b.n)",
		"small/box.go:6 box.grow: > => >=",
		"small/box.go:6 box.grow: > => <=",
		"small/box.go:7 box.grow: b.n += by => if false { b.n += by }",
		"small/box.go:7 box.grow: += => -=",
		"small/box.go:19 box.refuse: b.fail(\"full\") => if false { b.fail(\"full\") }",
	}, got, "no mutants of locks, results before an error, Close, String, and the return after a call of fail")
}

func TestFind_SyntaxError(t *testing.T) {
	_, err := Find(folderOf(t, "package small; func"), "small")
	assert.ErrorContains(t, err, "small/box.go")
}

func TestFind_SearchesSubfolders(t *testing.T) {
	root := folderOf(t, "package small")
	writeFiles(t, root, map[string]string{
		"small/internal/core/a.go": "package core\n\nfunc (pair[K, V]) size() int { return 2 }",
		"small/internal/core/b.go": "//go:build ignore\n\npackage core\n\nfunc other() int { return 2 }",
		"small/internal/core/c.go": "package core\n\nfunc deferred() { _ = recover() }",
		"small/testdata/d.go":      small,
	})
	mutants, err := Find(root, "small")
	require.NoError(t, err)
	require.Len(t, mutants, 1)
	assert.Equal(t, "small/internal/core/a.go:3 pair.size: 2 => 3", mutants[0].String())
}

func TestFind_SkipsOnlyTheCheckerOfTheCore(t *testing.T) {
	root := t.TempDir()
	source := "package core\n\nfunc size() int { return 2 }"
	other := "broker/event/invariants.go"
	writeFiles(t, root, map[string]string{checkerFile: source, other: source})
	mutants, err := Find(root, "broker/event")
	require.NoError(t, err)
	require.Len(t, mutants, 1)
	assert.Equal(t, other, mutants[0].File)
}

func writeFiles(t *testing.T, root string, files map[string]string) {
	for name, content := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(root, name)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(root, name), []byte(content), 0o600))
	}
}

func TestControl_Errors(t *testing.T) {
	assert.NoError(t, Result{Fate: Survived}.due(Survived, nil))
	assert.EqualError(t, Result{Fate: TimedOut, By: "go: a-case"}.due(Survived, nil), "timed out, by go: a-case")
	assert.EqualError(t, Result{Fate: Survived}.due(Killed, nil), "survived")
	assert.EqualError(t, Result{}.due(Killed, errors.New("no gcc")), "could not run: no gcc")
}
