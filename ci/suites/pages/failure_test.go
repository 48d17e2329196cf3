package pages_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/ci/suites/released/shell"
)

// Reproduces each error message that a page quotes. In the pages, … stands for any
// text. testdata/failures.sh has what the scripts share.
func TestFailures(t *testing.T) {
	t.Parallel()
	app := buildApp(t)
	for _, b := range allBlocks(t) {
		if b.entry.Fails != "" {
			t.Run(b.where(), func(t *testing.T) {
				t.Parallel()
				checkFailure(t, app, b)
			})
		}
	}
}

// script returns a command that runs the script in a new folder.
func script(t *testing.T, text string) call {
	c := command(t, "bash", "-c", "source \"$ROOT/ci/suites/pages/testdata/failures.sh\"\n"+text)
	c.Dir = t.TempDir()
	c.Env = append(c.Env, "ROOT="+root(t), "LIB="+libraryFolder(t), "PYTHON="+python())
	return c
}

// buildApp builds the program that several scripts start.
func buildApp(t *testing.T) string {
	c := script(t, `program | cpp -L"$LIB" -leventbroker`)
	require.NoError(t, c.quietly())
	return filepath.Join(c.Dir, "app")
}

// checkFailure checks that all scripts of the block fail, and that one of them prints each of its lines.
func checkFailure(t *testing.T, app string, b block) {
	words := func(text string) string { return strings.Join(strings.Fields(text), " ") } // CMake breaks lines
	printed := ""
	for _, text := range append([]string{b.entry.Fails}, b.entry.Also...) {
		c := script(t, text)
		c.Env = append(c.Env, "APP="+app)
		out, err := c.CombinedOutput()
		require.Error(t, err, "the script did not fail, but printed:\n%s", out)
		printed += words(string(out)) + "\n"
	}
	for line := range strings.Lines(b.text) {
		assert.Regexp(t, shell.QuotedPattern(words(line)), printed)
	}
}
