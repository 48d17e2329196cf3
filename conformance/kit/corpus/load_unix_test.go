//go:build unix

package corpus_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Load must not read a pipe, because it would wait forever, or /dev/zero, which has no end.
// Windows has neither in a folder.
func TestLoad_SpecialFiles(t *testing.T) {
	for what, place := range map[string]func(string) error{
		"pipe":   func(path string) error { return exec.Command("mkfifo", path).Run() },
		"device": func(path string) error { return os.Symlink("/dev/zero", path) },
	} {
		folder := t.TempDir()
		require.NoError(t, place(filepath.Join(folder, "a.yaml")))
		_, err := corpus.Load(os.DirFS(folder))
		assert.ErrorContains(t, err, "a.yaml: not a regular file", what)
	}
}
