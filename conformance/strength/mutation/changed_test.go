package mutation

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestChangesSince(t *testing.T) {
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	root := t.TempDir()
	run := func(args ...string) {
		_, err := git(t.Context(), root, append([]string{"-c", "user.name=test", "-c", "user.email=test"}, args...)...)
		require.NoError(t, err)
	}
	write := func(name, functions string) {
		writeFiles(t, root, map[string]string{name: "package p\n" + functions})
	}
	changed := func(commit string) (names []string) {
		changes, err := ChangesSince(t.Context(), root, "top", commit)
		require.NoError(t, err)
		mutants, err := Find(root, "top")
		require.NoError(t, err)
		for _, m := range mutants {
			if changes.Has(m) {
				names = append(names, m.Function)
			}
		}
		return names
	}
	write("top/a.go", "func (box) size() int { return 1 }\nfunc (bag) size() int { return 1 }")
	write("top/b.go", "func commented() int { return 1 }\nfunc edited() int { return 1 }")
	write("top/gone.go", "func moved() int { return 1 }\nfunc inOtherPackage() int { return 1 }")
	run("init")
	run("add", ".")
	run("commit", "-m", "first")
	assert.Empty(t, changed("HEAD"))

	write("top/a.go", "func (box) size() int { return 2 }\nfunc (bag) size() int { return 1 }")
	run("commit", "-am", "second")
	write("top/b.go", "// Why.\nfunc commented() int { return /* why */ 1 }\nfunc edited() uint { return 1 }")
	write("top/c.go", "func staged() int { return 1 }")
	run("add", "top/c.go")
	write("top/d.go", "func moved() int { return 1 }\nfunc untracked() int { return 1 }")
	write("top/sub/e.go", "func inOtherPackage() int { return 1 }")
	require.NoError(t, os.Remove(filepath.Join(root, "top", "gone.go")))
	assert.Equal(t, []string{"edited", "staged", "untracked", "inOtherPackage"}, changed("HEAD"))
	assert.Equal(t, []string{"box.size", "edited", "staged", "untracked", "inOtherPackage"}, changed("HEAD~"))

	for _, unknown := range []string{"typo", "--all", "HEAD:top", "0123456789012345678901234567890123456789"} {
		_, err := ChangesSince(t.Context(), root, "top", unknown)
		assert.ErrorContains(t, err, `cannot find the commit "`+unknown)
	}
}
