//go:build linux

package outage

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
	"github.com/stretchr/testify/require"
)

const (
	workerPartitions = 12
	killer           = "killer"  // the key of a record that kills its process
	stopper          = "stopper" // the key of a record that stops its process in the first attempt
	lastWords        = "goodbye" // a worker prints this before it kills or stops itself
)

// A worker is a service of the topic t and the group g. The payloads of each key are 1, 2, 3 and so on.
type worker struct {
	URL, Member string
	Journal     string // a file to which all handlers append when they begin and end
	MaxAttempts int
	Lease       time.Duration
	Slow        int  // percentage of the handlers that take 100 ms
	Prefetch    bool // the service has one worker, and its other handlers take no time; otherwise none would be ahead
}

func newJournal(t *testing.T) string {
	path := filepath.Join(t.TempDir(), "journal")
	require.NoError(t, os.WriteFile(path, nil, 0o600))
	return path
}

// newWorkerRig starts one server and one replica, and returns a connection.
func newWorkerRig(t *testing.T) (*rig, *event.Broker) {
	r := &rig{Cluster: natstest.New(t, 1, natstest.Options{}), t: t}
	natstest.Create(t, r.URL(), ledgerLog)
	replica := r.start(replicaProgram(t), "--server", r.URL(), "--name", ledgerLog)
	r.await(func() error {
		return expect(strings.Contains(replica.Output(), "INFO ready"), "the replica is not ready")
	})
	return r, r.connect()
}

func createGroup(t *testing.T, b *event.Broker) {
	_, err := b.Create("t", workerPartitions)
	require.NoError(t, err)
	_, err = b.CreateGroup("t", "g")
	require.NoError(t, err)
}

func expect(holds bool, otherwise string) error {
	if holds {
		return nil
	}
	return errors.New(otherwise)
}

// startWorker starts a process, and does not wait until it has joined.
func (r *rig) startWorker(w worker) *natstest.Process {
	w.URL = r.URL()
	text, err := json.Marshal(w)
	require.NoError(r.t, err)
	return r.start(os.Args[0], "worker", string(text))
}

// runWorker is a worker process. It ends in an orderly way at SIGTERM.
func runWorker(text string) error {
	var w worker
	if err := json.Unmarshal([]byte(text), &w); err != nil {
		return err
	}
	terminated, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	b, err := connectToLedger(context.Background(), w.URL, w.Lease)
	if err != nil {
		return err
	}
	s, err := w.serve(b)
	if err != nil {
		return err
	}
	<-terminated.Done()
	ctx, cancel := context.WithTimeout(context.Background(), longTimeout)
	defer cancel()
	return errors.Join(expect(len(s.Stop(ctx)) == 0, "handlers are late"), b.Close())
}

func (w worker) serve(b *event.Broker) (*event.Service, error) {
	o := event.ServeOptions{Workers: workerPartitions, Member: w.Member, MaxAttempts: w.MaxAttempts}
	if w.Prefetch {
		o.Workers, o.Prefetch = 1, workerPartitions
	}
	return b.Serve("t", "g", w.handle, o)
}

// inFlight returns the records that a member of the group g has in flight.
func inFlight(b *event.Broker, topic, member string) (records []event.ConsumerRecord, err error) {
	pending, err := b.Pending(topic, "g", event.MaxPage)
	for _, p := range pending {
		if p.Member == member {
			records = append(records, p.Record)
		}
	}
	return records, err
}

// stopSelf stops this process until SIGCONT. The signal goes to this thread, which could otherwise run on for a moment.
func stopSelf() error {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	return syscall.Tgkill(os.Getpid(), syscall.Gettid(), syscall.SIGSTOP)
}

// handle ignores its context, like a write to a database that is under way.
func (w worker) handle(_ context.Context, r *event.HeldRecord) error {
	if r.Key() == killer {
		if !w.Prefetch { // a service would release its records ahead meanwhile
			time.Sleep(50 * time.Millisecond) // so that the other workers have records
		}
		fmt.Println(lastWords)
		_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
		select {}
	}
	if r.Key() == stopper && r.Attempt == 1 {
		fmt.Println(lastWords)
		return stopSelf()
	}
	journal, err := os.OpenFile(w.Journal, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	_, began := fmt.Fprintln(journal, "begin", r.Key(), r.Payload)
	if !w.Prefetch {
		time.Sleep(rand.N(2 * time.Millisecond))
	}
	if rand.N(100) < w.Slow {
		time.Sleep(100 * time.Millisecond)
	}
	_, ended := fmt.Fprintln(journal, "end", r.Key(), r.Payload)
	return errors.Join(began, ended, journal.Close())
}

// A tally counts what a journal shows.
type tally struct {
	Handled    int // different records
	Twice      int // handlers that began for a record that had had one before
	Overlaps   int // handlers that began while another one had their key
	WrongOrder int // handlers that ended after one for a later record of their key
}

func readJournal(t *testing.T, path string) (total tally) {
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	count := func(counter *int, happened bool) {
		if happened {
			*counter++
		}
	}
	seen, running, newest := map[string]bool{}, map[string]int{}, map[string]int{}
	for line := range strings.Lines(string(text)) {
		words := strings.Fields(line)
		n, err := strconv.Atoi(words[2])
		require.NoError(t, err)
		if key := words[1]; words[0] == "begin" {
			count(&total.Twice, seen[line])
			count(&total.Overlaps, running[key] > 0)
			running[key]++
		} else {
			count(&total.Handled, !seen[line])
			count(&total.WrongOrder, n < newest[key])
			running[key], newest[key] = running[key]-1, max(newest[key], n)
		}
		seen[line] = true
	}
	return total
}
