//go:build linux || darwin || windows

package crash

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"os"
	"os/exec"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/stretchr/testify/require"
)

// A task is a program in Go that runs until it is killed. After the end of its input, it kills itself at the
// worst point: when its next call has had its effect, and before the task has reported or acknowledged that.
type task struct {
	Role    string // a key of roles
	Key     string // of a sender or planner, or the group of a reader or replayer; it is the same after a restart
	Batches bool   // a sender calls SendMany
	Stage   int    // of a worker
	IDs     bool   // a sender or worker gives its records ids

	// The rig sets the rest at each start.
	Path, Name string
	Done       int // N of the last line "NAME sent KEY N", with which a task reports its progress
}

var roles = map[string]func(task, *event.Broker) error{
	"sender":   task.sendAll,
	"worker":   task.forward,
	"planner":  task.plan,
	"notifier": task.notify,
	"recorder": task.record,
	"reader":   task.read,
	"replayer": task.replay,
	"operator": task.operate,
	"buyer":    task.buy,
	"biller":   task.bill,
	"mender":   task.mend,
}

// inputEnded is only set in the process of a task.
var inputEnded atomic.Bool

func runTask(text string) error {
	var t task
	if err := json.Unmarshal([]byte(text), &t); err != nil {
		return err
	}
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		inputEnded.Store(true)
	}()
	// The ledger would complain of warnings, but lost processes and leases are expected.
	slog.SetLogLoggerLevel(slog.LevelError)
	lease := shortLease
	if t.Role == "reader" || t.Role == "replayer" { // they fail if they lose their member, and need no lease to end
		lease = time.Hour
	}
	b, err := connect(t.Path, lease, chance(25))
	if err == nil {
		err = roles[t.Role](t, b)
	}
	return fmt.Errorf("%s: %w", t.Name, err)
}

// worstPoint marks the point at which a task may kill itself.
func worstPoint() {
	if inputEnded.Load() {
		killSelf()
	}
}

// serve handles the records of a group. Without a limit of attempts, no kill makes a dead letter.
func (t task) serve(b *event.Broker, topic, group string, handler event.Handler) error {
	s, err := b.Serve(topic, group, handler, event.ServeOptions{
		Workers:     handlers,
		Prefetch:    pick(prefetches),
		Order:       orderOf(group),
		MaxAttempts: event.NoLimit,
		Backoff:     time.Millisecond,
		MaxBackoff:  time.Millisecond,
		OnError:     func(_ *event.HeldRecord, err error) { fmt.Println(t.Name, "failed:", err) },
	})
	if err != nil {
		return err
	}
	return s.Wait(context.Background())
}

// A job is a task and its current process.
type job struct {
	task
	process    *process
	lines      int // the most lines that a process may print before the wait for its random kill begins
	worstKills int // kills at the worst point
}

// progress returns the progress that the killed processes of a key have reported.
func (r *rig) progress(key string) (n int) {
	r.ledger.locked(func() { n = r.ledger.sent[key] })
	return n
}

// startJob starts a new process for the job, which continues where the last one was.
func (r *rig) startJob(j *job) {
	r.started++
	j.Path, j.Name, j.Done = r.path, fmt.Sprint(j.Role, r.started), r.progress(j.Key)
	text, err := json.Marshal(j.task)
	require.NoError(r.t, err)
	j.process = &process{name: j.Name, cmd: exec.Command(os.Args[0], "task", string(text))}
	r.launch(j.process)
}

// killJobs starts the jobs. It then kills and restarts each job once in each pass, and returns the number of kills.
// The first and every fifth pass kill at the worst point. There are at least two passes.
func (r *rig) killJobs(jobs []*job, atLeast int) (kills int) {
	for _, j := range jobs {
		r.startJob(j)
	}
	for pass := 0; kills < max(atLeast, 2*len(jobs)); pass++ {
		left := map[*job]func() bool{}
		for _, j := range jobs {
			if pass%5 == 0 {
				left[j] = r.atWorstPoint(j)
			} else {
				left[j] = r.atRandomMoment(j.process, rand.N(j.lines+1))
			}
		}
		r.await(func() error {
			var names []string
			for j, isDue := range left {
				if !isDue() {
					names = append(names, j.Name)
					continue
				}
				r.kill(j.process)
				r.startJob(j)
				delete(left, j)
				kills++
			}
			return expect(len(names) == 0, fmt.Sprint(names, " stand still"))
		})
	}
	return kills
}

// atWorstPoint makes the job kill itself. The result reports whether that has happened.
func (r *rig) atWorstPoint(j *job) (isDue func() bool) {
	j.worstKills++
	_ = j.process.input.Close() // fails if the process has ended by itself, which kill reports
	return j.process.hasExited
}

// atRandomMoment returns a function that reports whether it is time to kill the process. Mostly that is soon after the
// process has printed more than this many lines, so that it is busy.
// Sometimes it may still be connecting.
func (r *rig) atRandomMoment(p *process, lines int) (isDue func() bool) {
	before, hasty := r.account(p).records+lines, chance(10)
	var due time.Time
	return func() bool {
		if due.IsZero() && (hasty || r.account(p).records > before) {
			due = time.Now().Add(rand.N(40 * time.Millisecond))
		}
		return !due.IsZero() && time.Now().After(due)
	}
}
