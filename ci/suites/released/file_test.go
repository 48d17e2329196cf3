//go:build linux

package released_test

import (
	"bufio"
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const fileClient = "ci/suites/released/testdata/fileclient/main.go"

// The errors of a version that meets the other.
const (
	usedByOlder    = "is used by an older version of the library; stop all its processes"
	writtenByNewer = "was written by a newer version of the library"
)

// A fileRig has a file with three records, and the paths of testdata/fileclient in two versions.
type fileRig struct {
	t            *testing.T
	path         string
	older, newer string
}

func newFileRig(t *testing.T, older, newer string) *fileRig {
	r := &fileRig{t, filepath.Join(t.TempDir(), "orders.db"), older, newer}
	r.run(older, "create")
	return r
}

// The file of an event broker is a promise at each level that has samples, also before a release.
func TestFileLevels(t *testing.T) {
	t.Parallel()
	for _, release := range releaseTrees(t) {
		if release.has("broker/file") {
			assert.DirExists(t, fmt.Sprint("testdata/file-", levelOf(t, release)), "see codectest.Record")
		}
	}
	last := lastRelease(t)
	older := last.buildAlone(t, todaysTree(t).path(fileClient))
	newer := todaysTree(t).buildAlone(t, fileClient)
	if levelOf(t, last) == levelOf(t, todaysTree(t)) {
		r := newFileRig(t, older, newer)
		_, nextLine := r.startWorker()
		r.run(newer, "publish", "shared")
		require.Equal(t, "shared", nextLine(), "two versions of one level share a file")
		return
	}
	testFileUpgrade(t, older, newer)
}

// A later version must be able to upgrade today's file in the same way.
func TestFileLevels_NextLevel(t *testing.T) {
	t.Parallel()
	if !everyWay() {
		t.Skip("only with ci/released --all, because it compiles the broker again")
	}
	today := todaysTree(t).buildAlone(t, fileClient)
	next := todaysTree(t).buildAlone(t, fileClient, "-overlay="+nextLevel(t))
	testFileUpgrade(t, today, next)

	r := newFileRig(t, today, next)
	r.run(today, "publish", "old")
	r.run(next, "publish", "new")
	r.run(next, "publish", "new")
	assert.Equal(t, "0\n1\n2\nold\nnew#\nnew##\n", r.run(next, "drain"), "see nextLevel")
}

// A made-up next level must read each sample by the sample's own level.
func TestFileLevels_TheNextLevelOpensTheSamples(t *testing.T) {
	t.Parallel()
	if !everyWay() {
		t.Skip("only with ci/released --all, because it compiles the tests of the file again")
	}
	output := todaysTree(t).run(t, "go", "test", "-overlay="+nextLevel(t), "-vet=off", "-count=1", "-v",
		"-run=^TestFileFormat_(Layout|Samples)$", "./broker/file")
	assert.Contains(t, output, "--- PASS: TestFileFormat_Samples")
}

func testFileUpgrade(t *testing.T, older, newer string) {
	for name, test := range map[string]func(*fileRig){
		"an older worker runs":        (*fileRig).meetWorker,
		"an older process was killed": (*fileRig).upgradeKilled,
		"both versions start at once": (*fileRig).startAtOnce,
		"the disk is full":            (*fileRig).drainFull,
	} {
		t.Run(name, func(t *testing.T) { test(newFileRig(t, older, newer)) })
	}
}

func (r *fileRig) try(version string, args ...string) (string, error) {
	return standardOutput(todaysTree(r.t).command(r.t, version, append([]string{r.path}, args...)...))
}

func (r *fileRig) run(version string, args ...string) string {
	r.t.Helper()
	output, err := r.try(version, args...)
	require.NoError(r.t, err)
	return output
}

// withoutChange fails if the steps change a byte of the file.
func (r *fileRig) withoutChange(steps func()) {
	r.t.Helper()
	before, err := os.ReadFile(r.path)
	require.NoError(r.t, err)
	steps()
	after, err := os.ReadFile(r.path)
	require.NoError(r.t, err)
	require.True(r.t, bytes.Equal(before, after), "the file has changed")
}

// requireRefused requires that the version can neither read nor open the file.
func (r *fileRig) requireRefused(version, reason string) {
	r.t.Helper()
	r.withoutChange(func() {
		for _, verb := range []string{"look", "open"} {
			_, err := r.try(version, verb)
			require.ErrorContains(r.t, err, reason, verb)
		}
	})
}

// startWorker returns a worker of the older version that has handled the three records.
func (r *fileRig) startWorker() (_ *os.Process, nextLine func() string) {
	worker := todaysTree(r.t).command(r.t, r.older, r.path, "work")
	output, err := worker.StdoutPipe()
	require.NoError(r.t, err)
	require.NoError(r.t, worker.Start())
	r.t.Cleanup(func() { _ = worker.Wait() }) // the end of the test kills it
	lines := bufio.NewScanner(output)
	nextLine = func() string {
		require.True(r.t, lines.Scan(), "the worker has ended")
		return lines.Text()
	}
	require.ElementsMatch(r.t, []string{"waiting", "0", "1", "2"},
		[]string{nextLine(), nextLine(), nextLine(), nextLine()})
	return worker.Process, nextLine
}

// meetWorker starts the newer version beside a worker of the older version, and again after that worker's end.
func (r *fileRig) meetWorker() {
	worker, nextLine := r.startWorker()
	require.NoError(r.t, worker.Signal(syscall.SIGSTOP)) // otherwise its own maintenance would change the file
	_, err := syscall.Wait4(worker.Pid, nil, syscall.WUNTRACED, nil)
	require.NoError(r.t, err)
	r.requireRefused(r.newer, usedByOlder)
	require.NoError(r.t, worker.Signal(syscall.SIGCONT))
	r.run(r.older, "publish", "later")
	require.Equal(r.t, "later", nextLine())

	require.NoError(r.t, worker.Kill())
	_, err = worker.Wait()
	require.NoError(r.t, err)
	assert.Contains(r.t, r.run(r.newer, "open"), "members [] ")
	r.requireRefused(r.older, writtenByNewer)
}

func (r *fileRig) upgradeKilled() {
	r.run(r.older, "die")
	const want = "members [] committed 1 lag 2 attempts 1 dead [orders/0/0 \"0\"]\n"
	r.withoutChange(func() {
		assert.Equal(r.t, want, r.run(r.newer, "look"))
		assert.Equal(r.t, want, r.run(r.older, "look"))
	})
	assert.Equal(r.t, want, r.run(r.newer, "open"))
	r.requireRefused(r.older, writtenByNewer)
	assert.Equal(r.t, "1\n2\n", r.run(r.newer, "drain"))
}

// startAtOnce lets processes of both versions publish. Each must succeed, or name the other version and store nothing.
func (r *fileRig) startAtOnce() {
	results := make([]error, 12)
	var publishers sync.WaitGroup
	for i := range results {
		publishers.Go(func() { _, results[i] = r.try([]string{r.older, r.newer}[i%2], "publish", fmt.Sprint("p", i)) })
	}
	publishers.Wait()
	want := []string{"0", "1", "2"}
	for i, err := range results {
		if err == nil {
			want = append(want, fmt.Sprint("p", i))
		} else {
			assert.ErrorContains(r.t, err, []string{writtenByNewer, usedByOlder}[i%2])
		}
	}
	assert.Greater(r.t, len(want), 3)
	drained := strings.ReplaceAll(r.run(r.newer, "drain"), "#", "") // see nextLevel
	assert.ElementsMatch(r.t, want, strings.Fields(drained))
}

// drainFull has the newer version upgrade and drain a file that cannot grow.
func (r *fileRig) drainFull() {
	limited := func(version, verb string) string {
		return todaysTree(r.t).run(r.t, "sh", "-c", `ulimit -f 6000 && exec "$@"`, "sh", version, r.path, verb)
	}
	published, err := strconv.Atoi(strings.TrimSpace(limited(r.older, "fill")))
	require.NoError(r.t, err)
	require.Greater(r.t, published, 500, "several journals")
	assert.Equal(r.t, 3+published, strings.Count(limited(r.newer, "drain"), "\n"))
}
