package main

import (
	"os"
	"path"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSince_TakesChangedFilesAndEntries(t *testing.T) {
	const list = "a.py: [{what: one, at: «a», to: '0'}]\nb.py: [{what: two, at: «b», to: '0'}]\n"
	t.Chdir(t.TempDir())
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	write := func(name, text string) {
		require.NoError(t, os.MkdirAll(path.Dir(name), 0o755))
		require.NoError(t, os.WriteFile(name, []byte(text), 0o644))
	}
	commit := func() {
		for _, args := range [][]string{{"init"}, {"add", "."}, {"-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "-m", "test"}} {
			_, err := git(t.Context(), args...)
			require.NoError(t, err)
		}
	}
	changed := func() (names []string) {
		all, err := readList("python")
		require.NoError(t, err)
		faults, err := changedSince(t.Context(), "HEAD", "python", all)
		require.NoError(t, err)
		for _, f := range faults {
			names = append(names, f.What)
		}
		return names
	}
	write("a.py", "a")
	write("b.py", "b")
	commit()
	write(listOf("python"), list)
	assert.Equal(t, []string{"one", "two"}, changed())

	commit()
	assert.NoError(t, run(t.Context(), []string{"python"}, "HEAD", false), "nothing has changed, so it needs no build")
	assert.ErrorContains(t, run(t.Context(), []string{"python"}, "missing", false), "missing")

	write(listOf("python"), "0.py: [{what: new, at: «c», to: '0'}]\n"+list)
	assert.Equal(t, []string{"new"}, changed())

	write(listOf("python"), list)
	write("b.py", "c")
	assert.Equal(t, []string{"two"}, changed())
	assert.ErrorContains(t, run(t.Context(), []string{"python"}, "HEAD", false), `"two": "«b»" occurs 0 times`)
}
