//go:build linux

package released_test

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

const fileClient = "ci/suites/released/testdata/fileclient/main.go"

// A fileRig has a file, and the paths of testdata/fileclient in two versions. The test itself has today's version.
type fileRig struct {
	t           *testing.T
	path        string
	today, next string
}

// The file of an event broker is a promise at each level that has samples, also before a release.
func TestFileLevels(t *testing.T) {
	t.Parallel()
	for _, release := range releaseTrees(t) {
		if release.has("broker/file") {
			assert.DirExists(t, fmt.Sprint("testdata/file-", levelOf(t, release)), "see codectest.Record")
		}
	}
	today := todaysTree(t).buildAlone(t, fileClient)
	next := todaysTree(t).buildAlone(t, fileClient, "-overlay="+nextLevel(t))
	for name, test := range map[string]func(*fileRig){
		"a newer version reads and waits":     (*fileRig).readAndWait,
		"a newer version recovers the file":   (*fileRig).recoverFile,
		"a newer version appends a call":      func(r *fileRig) { r.upgrade(1) },
		"a newer version writes a checkpoint": func(r *fileRig) { r.upgrade(broker.MaxMaxPayload / 2) }, // longer than a journal
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(&fileRig{t, filepath.Join(t.TempDir(), "orders.db"), today, next})
		})
	}
}

// Versions may wait in different places of the lock file, so a made-up next level cannot stand for a release here.
func TestFileLevels_AWorkerOfTheLastReleaseWaits(t *testing.T) {
	t.Parallel()
	last := lastRelease(t)
	older := last.buildAlone(t, todaysTree(t).path(fileClient))
	for _, order := range []string{"partition", "key"} {
		t.Run(order, func(t *testing.T) {
			t.Parallel()
			r := &fileRig{t: t, path: filepath.Join(t.TempDir(), "orders.db")}
			r.shareWithWorker(older, order, levelOf(t, last) < levelOf(t, todaysTree(t)))
		})
	}
}

// shareWithWorker waits and reads beside an idle worker of an older version, and then publishes.
func (r *fileRig) shareWithWorker(older, order string, raisesLevel bool) {
	worker := todaysTree(r.t).command(r.t, older, r.path, "work", order)
	output, err := worker.StdoutPipe()
	require.NoError(r.t, err)
	require.NoError(r.t, worker.Start())
	r.t.Cleanup(func() { _ = worker.Wait() }) // the end of the test kills it
	lines := bufio.NewScanner(output)
	nextLine := func() string {
		require.True(r.t, lines.Scan(), "the worker has ended")
		return lines.Text()
	}
	require.Equal(r.t, "waiting", nextLine())

	b, err := file.Open(r.path, file.Options{Timeout: time.Minute})
	require.NoError(r.t, err)
	r.t.Cleanup(func() { _ = b.Close() })
	ctx, cancel := context.WithTimeout(r.t.Context(), 2*time.Minute)
	defer cancel()
	for size := 1; size <= 3; size++ { // each publisher dies, and either version may end its session
		r.run(older, "publish", strconv.Itoa(size))
		require.NoError(r.t, b.WaitIdle(ctx, "orders", "work"))
		require.Equal(r.t, strings.Repeat("x", size), nextLine())
	}

	_, err = b.Publish("orders", 0, "new")
	require.NoError(r.t, err)
	if !raisesLevel {
		require.Equal(r.t, "new", nextLine())
		return
	}
	require.Contains(r.t, nextLine(), "was written by a newer version of the library")
	service, err := b.Serve("orders", "work", func(context.Context, *event.HeldRecord) error { return nil },
		event.ServeOptions{Order: map[string]event.Order{"partition": event.ByPartition, "key": event.ByKey}[order]})
	require.NoError(r.t, err)
	require.NoError(r.t, b.WaitIdle(ctx, "orders", "work"))
	require.NoError(r.t, service.Close())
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

// create returns a connection to a new file with numbered records.
func (r *fileRig) create(records int) *event.Broker {
	b, err := file.Open(r.path, file.Options{Timeout: time.Minute})
	require.NoError(r.t, err)
	r.t.Cleanup(func() { _ = b.Close() })
	_, err = b.Create("orders", 1)
	require.NoError(r.t, err)
	_, err = b.CreateGroup("orders", "work")
	for n := 0; n < records && err == nil; n++ {
		_, err = b.Publish("orders", 0, strconv.Itoa(n))
	}
	require.NoError(r.t, err)
	return b
}

func (r *fileRig) run(version string, args ...string) string {
	r.t.Helper()
	return todaysTree(r.t).run(r.t, version, append([]string{r.path}, args...)...)
}

// readAndWait has a service of today's version handle all records, while the next version follows its calls.
func (r *fileRig) readAndWait() {
	const records = 3000 // their calls fill several journals
	b := r.create(records)
	require.Equal(r.t, "members [] committed 0 lag 3000 attempts 0 dead []\n", r.run(r.next, "look"))
	waiter := todaysTree(r.t).command(r.t, r.next, r.path, "wait")
	waiter.Stderr = r.t.Output()
	output, err := waiter.StdoutPipe()
	require.NoError(r.t, err)
	require.NoError(r.t, waiter.Start())
	line, _ := bufio.NewReader(output).ReadString('\n')
	require.Equal(r.t, "waiting\n", line)

	service, err := b.Serve("orders", "work", func(context.Context, *event.HeldRecord) error { return nil }, event.ServeOptions{Member: "older"})
	require.NoError(r.t, err)
	require.NoError(r.t, waiter.Wait())
	const idle = "members [older] committed 3000 lag 0 attempts 0 dead []\n"
	assert.Equal(r.t, idle, r.run(r.next, "look"))
	assert.Equal(r.t, idle, r.run(r.today, "look"))
	assert.True(r.t, service.Running())
	assert.NoError(r.t, service.Close())
}

// recoverFile has the next version end the session of a dead process, and write a checkpoint and a backup.
func (r *fileRig) recoverFile() {
	require.NoError(r.t, r.create(3).Close())
	r.run(r.today, "die")
	const want = "members [] committed 1 lag 2 attempts 1 dead [orders/0/0 \"0\"]\n"
	assert.Equal(r.t, want, r.run(r.next, "look"))
	assert.Equal(r.t, want, todaysTree(r.t).run(r.t, r.today, r.path+".backup", "look"))
	assert.Equal(r.t, want, r.run(r.today, "look"))
}

// upgrade has the next version publish a record of this size, while today's version publishes and has a service.
func (r *fileRig) upgrade(size int) {
	const handled = 5
	b, holding := r.create(2*handled), make(chan struct{})
	service, err := b.Serve("orders", "work", func(ctx context.Context, record *event.HeldRecord) error {
		if record.Offset == handled {
			close(holding)
			<-ctx.Done()
		}
		return nil
	}, event.ServeOptions{})
	require.NoError(r.t, err)
	ctx, cancel := context.WithTimeout(r.t.Context(), 2*time.Minute)
	defer cancel()
	select {
	case <-holding:
	case <-ctx.Done():
		require.FailNow(r.t, "the service has not taken its records")
	}
	published, refusal := 2*handled, make(chan error, 1)
	go func() {
		for ; ctx.Err() == nil; published++ {
			if _, err := b.Publish("orders", 0, strconv.Itoa(published)); err != nil {
				refusal <- err
				return
			}
			time.Sleep(time.Millisecond)
		}
		refusal <- ctx.Err()
	}()

	r.run(r.next, "publish", strconv.Itoa(size))
	r.requireNewer(<-refusal)
	r.requireNewer(service.Wait(ctx))
	_, err = b.Topics()
	r.requireNewer(err)
	r.requireRefusedOpen()

	// The older connection is not closed, but its member must leave.
	r.run(r.next, "publish", "2")
	var want strings.Builder
	for n := handled; n < published; n++ {
		fmt.Fprintln(&want, n)
	}
	want.WriteString("first#\nxx##\n") // see nextLevel
	require.Equal(r.t, want.String(), strings.Replace(r.run(r.next, "drain"), strings.Repeat("x", size), "first", 1))
	require.NoError(r.t, b.Close())
	r.requireRefusedOpen()
}

func (r *fileRig) requireNewer(err error) {
	r.t.Helper()
	require.ErrorIs(r.t, err, broker.ErrInvalidArgument)
	require.ErrorContains(r.t, err, "was written by a newer version of the library")
}

func (r *fileRig) requireRefusedOpen() {
	r.t.Helper()
	before, err := os.ReadFile(r.path)
	require.NoError(r.t, err)
	_, err = file.Open(r.path, file.Options{})
	r.requireNewer(err)
	after, err := os.ReadFile(r.path)
	require.NoError(r.t, err)
	require.True(r.t, bytes.Equal(before, after), "open has changed the file")
}
