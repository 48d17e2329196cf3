package released_test

import (
	"bytes"
	"errors"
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

const (
	commandFolder = "broker/cmd/eventbroker"
	replicaFolder = "broker/cluster/cmd/eventbroker-replica"
	conformFolder = "conformance/cmd/conform"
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

// releaseLines returns the commit and the version of each release in releases.txt, oldest first.
func releaseLines(t *testing.T) (lines [][]string) {
	for line := range strings.Lines(todaysTree(t).read(t, "ci/suites/released/releases.txt")) {
		if words := strings.Fields(line); len(words) > 0 && line[0] != '#' {
			lines = append(lines, words)
		}
	}
	require.NotEmpty(t, lines)
	return lines
}

// releaseNames returns the short commits of the releases, oldest first.
func releaseNames(t *testing.T) (names []string) {
	for _, line := range releaseLines(t) {
		names = append(names, line[0][:7])
	}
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

// lastRelease returns the newest release. It skips the test if the releases are not unpacked.
func lastRelease(t *testing.T) tree {
	releases := releaseTrees(t)
	return releases[len(releases)-1]
}

// everyWay reports whether ci/released has the option --all.
func everyWay() bool { return os.Getenv("EVENTBROKER_RELEASES_ALL") != "" }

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

// command returns a command that runs in the tree, with today's library and Python package.
func (tr tree) command(t *testing.T, name string, args ...string) *exec.Cmd {
	today := todaysTree(t)
	c := exec.CommandContext(t.Context(), name, args...)
	c.Dir = tr.root
	// Some programs open the address in BROKER, which may be a broker of the contributor.
	c.Env = slices.DeleteFunc(c.Environ(), func(variable string) bool { return strings.HasPrefix(variable, "BROKER=") })
	c.Env = append(c.Env, "LD_LIBRARY_PATH="+today.path("build/lib"), "EVENTBROKER_LIBRARY="+today.path("build/lib/libeventbroker.so"),
		"PYTHONPATH="+today.path("bindings/python/src"), "PYTHONUNBUFFERED=1", "PYTHONDONTWRITEBYTECODE=",
		"PYTHONPYCACHEPREFIX="+filepath.Join(os.Getenv("EVENTBROKER_RELEASES"), "pycache"))
	return c
}

// venvPython returns the path of the interpreter for which ci/released has installed pytest and dramatiq.
func venvPython(t *testing.T) string { return todaysTree(t).path("build/venv/bin/python") }

// run returns the standard output of a command that must succeed.
func (tr tree) run(t *testing.T, name string, args ...string) string {
	t.Helper()
	output, err := standardOutput(tr.command(t, name, args...))
	if err != nil {
		t.Fatal(err) // testify would cut a long output, whose end has the cause
	}
	return output
}

// builds maps a path to the function that builds it once.
var builds sync.Map

// buildOnce builds a file or folder that all tests share, and returns its path.
func buildOnce(t *testing.T, name string, build func(path string) error) string {
	path := filepath.Join(os.Getenv("EVENTBROKER_RELEASES"), "built", name)
	once, _ := builds.LoadOrStore(path, sync.OnceValue(func() error { return errors.Join(os.RemoveAll(path), build(path)) }))
	require.NoError(t, once.(func() error)())
	return path
}

// build builds the Go program in a folder of the tree, and returns its path. All tests share it.
func (tr tree) build(t *testing.T, folder string) string {
	return buildOnce(t, filepath.Join(tr.name, folder), func(path string) error {
		_, err := standardOutput(tr.command(t, "go", "build", "-buildvcs=false", "-ldflags=-s", "-o", path, "./"+folder))
		return err
	})
}

// buildAlone builds a Go file or package with the tree's packages, and returns the path of a program for one test.
func (tr tree) buildAlone(t *testing.T, source string, flags ...string) string {
	program, err := compileGo(t, tr, append(flags, source)...)
	require.NoError(t, err)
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

// writeFiles writes the files, a map from path to text, into a new folder and returns the folder.
func writeFiles(t *testing.T, files map[string]string) string {
	folder := t.TempDir()
	for name, text := range files {
		path := filepath.Join(folder, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	}
	return folder
}
