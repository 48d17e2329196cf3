package released_test

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// A tree is the source of an unpacked release, or of this checkout.
type tree struct {
	name string // the short commit of a release, or "today"
	root string
}

// todaysTree returns this checkout. ci/released has built its library and its Java classes.
func todaysTree(t *testing.T) tree {
	root, err := filepath.Abs("../../..")
	require.NoError(t, err)
	return tree{"today", root}
}

// releaseNames returns the short commits of the releases in releases.txt, oldest first.
func releaseNames(t *testing.T) (names []string) {
	for line := range strings.Lines(todaysTree(t).read(t, "ci/suites/released/releases.txt")) {
		if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
			names = append(names, line[:7])
		}
	}
	require.NotEmpty(t, names)
	return names
}

// releaseTrees returns the unpacked releases, oldest first. It skips the test if they are not unpacked.
func releaseTrees(t *testing.T) []tree {
	folder := os.Getenv("EVENTBROKER_RELEASES")
	if folder == "" {
		t.Skip("EVENTBROKER_RELEASES is not set: ci/released unpacks the releases and runs this test")
	}
	var all []tree
	for _, name := range releaseNames(t) {
		all = append(all, tree{name, filepath.Join(folder, name)})
	}
	return all
}

// runsOwnCode reports whether the tests run the release's cases, commands and bindings, which takes most of a minute.
func runsOwnCode(t *testing.T, release tree) bool {
	return slices.Contains(comparedReleases(t), release)
}

func (tr tree) path(name string) string { return filepath.Join(tr.root, name) }

func (tr tree) has(name string) bool {
	_, err := os.Stat(tr.path(name))
	return err == nil
}

func (tr tree) read(t *testing.T, name string) string {
	data, err := os.ReadFile(tr.path(name))
	require.NoError(t, err)
	return string(data)
}

// command returns a command that runs in the tree, with its Python package and today's library.
func (tr tree) command(t *testing.T, name string, args ...string) *exec.Cmd {
	library := todaysTree(t).path("build/lib")
	c := exec.CommandContext(t.Context(), name, args...)
	c.Dir = tr.root
	c.Env = append(c.Environ(), "LD_LIBRARY_PATH="+library, "EVENTBROKER_LIBRARY="+library+"/libeventbroker.so.1",
		"PYTHONPATH="+tr.path("bindings/python/src"), "PYTHONUNBUFFERED=1", "PYTHONDONTWRITEBYTECODE=",
		"PYTHONPYCACHEPREFIX="+filepath.Join(os.Getenv("EVENTBROKER_RELEASES"), "pycache"))
	return c
}

// run returns the standard output of a command that must succeed.
func (tr tree) run(t *testing.T, name string, args ...string) string {
	t.Helper()
	output, err := standardOutput(tr.command(t, name, args...))
	if err != nil {
		t.Fatal(err) // testify would cut a long output, whose end has the cause
	}
	return output
}

// builds maps the path of a program to the function that builds it once.
var builds sync.Map

// build builds the Go program in a folder of the tree, and returns its path. All tests share it.
func (tr tree) build(t *testing.T, folder string) string {
	program := filepath.Join(os.Getenv("EVENTBROKER_RELEASES"), "programs", tr.name, folder)
	once, _ := builds.LoadOrStore(program, sync.OnceValue(func() error {
		_, err := standardOutput(tr.command(t, "go", "build", "-buildvcs=false", "-ldflags=-s", "-o", program, "./"+folder))
		return err
	}))
	require.NoError(t, once.(func() error)())
	return program
}

// buildAlone builds a Go file or package with the tree's packages, and returns the path of a program for one test.
func (tr tree) buildAlone(t *testing.T, source string, flags ...string) string {
	program := filepath.Join(t.TempDir(), "program")
	tr.run(t, "go", slices.Concat([]string{"build", "-buildvcs=false", "-ldflags=-s", "-o", program}, flags, []string{source})...)
	return program
}

// goCommand lets one go command run at a time. Otherwise two of them would compile the same packages, because
// Go's cache has a package only when it is done.
var goCommand sync.Mutex

// standardOutput runs the command. An error contains all that the command has printed.
func standardOutput(c *exec.Cmd) (string, error) {
	if c.Args[0] == "go" {
		goCommand.Lock()
		defer goCommand.Unlock()
	}
	var stderr bytes.Buffer
	c.Stderr = &stderr
	output, err := c.Output()
	if err != nil {
		err = fmt.Errorf("%s in %s: %w\n%s%s", filepath.Base(c.Path), c.Dir, err, output, &stderr)
	}
	return string(output), err
}

// temporaryFile writes a file into a new folder and returns its path.
func temporaryFile(t *testing.T, name, text string) string {
	path := filepath.Join(t.TempDir(), name)
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}
