package mutation

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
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

func TestFind_ReadsReasons(t *testing.T) {
	source := strings.Replace(small, "b.n += by", "// mutation: first\n\t\tb.n += by // mutation: second", 1)
	source = strings.Replace(source, "if by > b.n {", "if by > b.n { // mutation: third", 1)
	got := map[string]bool{}
	for _, m := range found(t, source) {
		got[m.Reason] = true
	}
	assert.Equal(t, map[string]bool{"second": true, "third": true, "": true}, got)
	assert.Empty(t, found(t, strings.Replace(small, "package small\n\n", "package small\n\n// mutation: all of it\n", 1)))
}

func TestScore(t *testing.T) {
	mutants := found(t, strings.NewReplacer(
		"if by > b.n {", "if by > b.n { // mutation: stale", "b.n += by", "b.n += by // mutation: needed").Replace(small))
	require.Len(t, mutants, 6)
	var results []Result
	for i, fate := range []Fate{Killed, TimedOut, Stillborn, Survived, Killed, Survived} {
		results = append(results, Result{Mutant: mutants[i], Fate: fate})
	}
	s := NewScore("small", results, true)
	assert.Equal(t, 1, s.Equivalent)
	assert.InDelta(t, 75, s.Percent(), 1e-9, "3 of 4")
	var text strings.Builder
	s.Text(&text)
	assert.Contains(t, text.String(), "no case detects this change: small/box.go:19 box.refuse")
	assert.Contains(t, text.String(), "small/box.go:6: remove the comment")
	assert.NotContains(t, text.String(), "small/box.go:7: remove the comment")
	assert.Empty(t, NewScore("small", results[:3], false).Stale, "another change of the line may survive")
}

func TestControl_Errors(t *testing.T) {
	assert.NoError(t, Result{Fate: Survived}.due(Survived, nil))
	assert.EqualError(t, Result{Fate: TimedOut, By: "go: a-case"}.due(Survived, nil), "timed out, by go: a-case")
	assert.EqualError(t, Result{Fate: Survived}.due(Killed, nil), "survived")
	assert.EqualError(t, Result{}.due(Killed, errors.New("no gcc")), "could not run: no gcc")
}
