//go:build linux || darwin || windows

package crash

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/stretchr/testify/require"
)

const (
	partitions  = 6
	ownKeys     = 24              // to which the test itself sends
	longTimeout = 3 * time.Minute // for a busy machine
	switches    = "EVENTBROKER_TEST_FILE"
	flushMark   = "<flush>"
)

// firstSeed is 0 unless ci/soak sets it, so that its short rounds begin with different mixes.
var firstSeed, _ = strconv.Atoi(os.Getenv("EVENTBROKER_SEED"))

// rounds returns the rounds of the long form, or 0 for the short form.
func rounds(t *testing.T) int {
	n, err := strconv.Atoi(cmp.Or(os.Getenv("EVENTBROKER_ROUNDS"), "0"))
	require.NoError(t, err)
	return n
}

// A rig is a broker and its processes. It keeps no connection, so that a process can be the only one.
type rig struct {
	t       *testing.T
	path    string // of the file, or the URLs of a cluster
	groups  []string
	delays  bool // send delays its records
	ledger  *ledger
	output  *os.File // a pipe that all processes share; it keeps their lines whole and in order
	flushed chan struct{}
	running []*process
	started int
}

// A program says how to start a process.
type program struct {
	language    language
	role        string
	sync        string // syncAll, syncSends, or empty for syncOff
	small       bool   // adds "small" to the switches of the test
	maxAttempts int    // the default is no limit
	prefetch    int
}

type process struct {
	program
	name   string
	cmd    *exec.Cmd
	input  io.Closer
	exited chan struct{}
}

// newRig creates a file with the topic and its groups in folder. It must be called by the goroutine of the test.
func newRig(t *testing.T, folder string, capacity int, groups ...string) *rig {
	r := newEmptyRig(t, filepath.Join(folder, "broker"))
	r.groups = groups
	b := r.open(file.Options{Capacity: capacity})
	_, err := b.Create(topic, partitions)
	require.NoError(t, err)
	for _, group := range groups {
		_, err = b.CreateGroup(topic, group, orderOf(group))
		require.NoError(t, err)
	}
	require.NoError(t, b.Close())
	return r
}

// newEmptyRig is like newRig, but creates no broker.
func newEmptyRig(t *testing.T, path string) *rig {
	if testing.Short() {
		t.Skip("slow")
	}
	runtime.LockOSThread() // Linux kills a child when the thread that started it ends
	lines, output, err := pipe()
	require.NoError(t, err)
	r := &rig{t: t, path: path, ledger: newLedger(), output: output, flushed: make(chan struct{})}
	go r.readOutput(lines)
	t.Cleanup(func() {
		defer runtime.UnlockOSThread()
		defer func() { _ = output.Close() }()
		r.kill(r.running...)
		if problems := r.problems(); problems != "" {
			t.Error(problems)
		}
	})
	return r
}

// readOutput passes each line to the ledger, and answers flush. A process that panics may write a very long line, or
// leave one unfinished.
func (r *rig) readOutput(lines io.ReadCloser) {
	defer func() { _ = lines.Close() }()
	scanner := bufio.NewScanner(lines)
	scanner.Buffer(nil, math.MaxInt)
	for scanner.Scan() {
		line, isFlush := strings.CutSuffix(scanner.Text(), flushMark)
		if line != "" || !isFlush {
			r.ledger.enter(line)
		}
		if isFlush {
			r.flushed <- struct{}{}
		}
	}
}

// open opens the test's own connection. Only the processes draw a value of sync, because the test fills disks with
// single sends, and must act right after a send has woken a worker.
func (r *rig) open(o file.Options) *event.Broker {
	o.Timeout, o.NoSync = longTimeout, true
	b, err := file.Open(r.path, o)
	require.NoError(r.t, err)
	r.t.Cleanup(func() { _ = b.Close() })
	return b
}

// start starts a process, and does not wait until it is ready.
func (r *rig) start(with program) *process {
	r.started++
	if with.language.name == "" {
		with.language = golang
	}
	p := &process{program: with, name: fmt.Sprint(with.language.name, r.started)}
	p.cmd = exec.Command(p.language.command[0], p.language.command[1:]...)
	p.cmd.Args = append(p.cmd.Args, r.path, p.name, p.role, cmp.Or(p.sync, syncOff),
		fmt.Sprint(cmp.Or(p.maxAttempts, event.NoLimit)), fmt.Sprint(p.prefetch))
	if p.small {
		p.cmd.Env = append(os.Environ(), switches+"="+strings.TrimSuffix("small,"+os.Getenv(switches), ","))
	}
	r.launch(p)
	return p
}

// launch opens an account for the process, and starts its command.
func (r *rig) launch(p *process) {
	r.ledger.locked(func() { r.ledger.accounts[p.name] = &account{role: p.role, prefetch: p.prefetch} })
	p.exited = make(chan struct{})
	p.cmd.Stdout, p.cmd.Stderr = r.output, r.output
	var err error
	p.input, err = p.cmd.StdinPipe()
	require.NoError(r.t, err)
	require.NoError(r.t, startChild(p.cmd))
	go func() {
		defer close(p.exited)
		_ = p.cmd.Wait()
	}()
	r.running = append(r.running, p)
}

func (p *process) hasExited() bool {
	select {
	case <-p.exited:
		return true
	default:
		return false
	}
}

// doom tells the ledger that others may get the records of the process.
func (r *rig) doom(p *process) {
	r.ledger.locked(func() { r.ledger.accounts[p.name].doomed = true })
}

// kill kills all victims, and waits until the ledger has their last lines. A late line could otherwise undo what the
// test enters next.
func (r *rig) kill(victims ...*process) {
	victims = slices.Clone(victims)
	for _, p := range victims {
		r.doom(p)
		kill(p.cmd.Process)
	}
	for _, p := range victims {
		<-p.exited
		if !wasKilled(p.cmd.ProcessState) {
			r.ledger.locked(func() { r.ledger.complain("%s has ended by itself: %v", p.name, p.cmd.ProcessState) })
		}
	}
	r.running = slices.DeleteFunc(r.running, func(p *process) bool { return slices.Contains(victims, p) })
	r.flush()
}

// terminate lets a worker in Go finish its handlers and end. The ledger allows no repetition of its records.
func (r *rig) terminate(p *process) {
	require.NoError(r.t, p.input.Close())
	r.await(func() error { return expect(p.hasExited(), p.name+" does not end") })
	r.running = slices.DeleteFunc(r.running, func(other *process) bool { return other == p })
	require.Zero(r.t, p.cmd.ProcessState.ExitCode())
}

func (r *rig) account(p *process) (a account) {
	r.ledger.locked(func() { a = *r.ledger.accounts[p.name] })
	return a
}

// flush waits until the ledger has all lines that were written before.
func (r *rig) flush() {
	_, err := fmt.Fprintln(r.output, flushMark)
	require.NoError(r.t, err)
	<-r.flushed
}

func (r *rig) problems() (text string) {
	r.ledger.locked(func() { text = strings.Join(r.ledger.problems, "\n") })
	return text
}

// check ends the test if the ledger has found a problem. The clean-up prints it.
func (r *rig) check() {
	if r.problems() != "" {
		r.t.FailNow()
	}
}

// await waits until the condition returns nil.
func (r *rig) await(condition func() error) {
	r.t.Helper()
	for deadline := time.Now().Add(longTimeout); ; time.Sleep(2 * time.Millisecond) {
		r.check()
		err := condition()
		if err == nil {
			return
		}
		require.True(r.t, time.Now().Before(deadline), "after %v: %v", longTimeout, err)
	}
}

func expect(holds bool, otherwise string) error {
	if holds {
		return nil
	}
	return errors.New(otherwise)
}

// awaitRecords waits until the process is ready, and has sent or handled at least n records.
func (r *rig) awaitRecords(p *process, n int) {
	r.t.Helper()
	r.await(func() error {
		a := r.account(p)
		return expect(a.ready && a.records >= n, fmt.Sprintf("%s stands still: %+v", p.name, a))
	})
}

// awaitAhead keeps a worker with prefetch busy until it is seen with records ahead. All groups must have workers.
func (r *rig) awaitAhead(b *event.Broker, p *process) {
	r.t.Helper()
	r.awaitRecords(p, 0)
	r.await(func() error {
		r.sendBurst(b)
		for range 20 { // without a pause, because a burst may take less than a millisecond
			if inFlight(b, p.role, p.name) > handlers {
				return nil
			}
			runtime.Gosched()
		}
		return errors.New(p.name + " takes no record ahead")
	})
}

// sendBurst sends ten more records to each of the test's own keys, which reach all partitions. It skips a key without
// room, because due records could keep a batch waiting for long (EX-34).
func (r *rig) sendBurst(b *event.Broker) {
	for i := range ownKeys {
		key, records := fmt.Sprint("k", i), make([]event.ProducerRecord, 10)
		var sent int
		r.ledger.locked(func() { sent = r.ledger.sent[key] })
		for j := range records {
			records[j] = event.ProducerRecord{Key: key, Payload: payload(key, sent+1+j)}
		}
		if _, err := b.SendMany(r.t.Context(), topic, records, event.SendManyOptions{}); err != nil {
			require.ErrorIs(r.t, err, broker.ErrFull)
			continue
		}
		r.ledger.locked(func() { r.ledger.sent[key] += len(records) })
	}
}

// send sends the nth record of the key, and enters it into the ledger if it is accepted.
func (r *rig) send(b *event.Broker, key string, n int) error {
	o := event.SendOptions{Key: key}
	if r.delays {
		delay(&o)
	}
	_, err := b.Send(r.t.Context(), topic, payload(key, n), o)
	if err == nil {
		r.ledger.locked(func() { r.ledger.sent[key] = n })
	}
	return err
}

func (r *rig) describe(b *event.Broker, topic, group string) event.GroupDescription {
	d, err := b.Describe(topic)
	require.NoError(r.t, err)
	return d.Groups[slices.IndexFunc(d.Groups, func(g event.GroupDescription) bool { return g.Name == group })]
}

// lag returns the number of records that the group has not settled, including the delayed ones. It may count a
// record twice while that is published.
func (r *rig) lag(b *event.Broker, topic, group string) int {
	status, err := b.Inspect(topic)
	require.NoError(r.t, err)
	records := status.Delayed
	for _, p := range r.describe(b, topic, group).Partitions {
		records += p.Lag
	}
	return records
}

// drain lets new workers settle all records, kills them, and balances the ledger. It then discards every second
// dead letter, and returns how many there were.
func (r *rig) drain() (letters int) {
	for _, group := range r.groups {
		r.start(program{role: group})
	}
	for _, p := range r.running {
		r.awaitRecords(p, 0)
	}
	b := r.open(file.Options{})
	for _, group := range r.groups {
		r.await(func() error {
			lag := r.lag(b, topic, group)
			return expect(lag == 0, fmt.Sprintf("%d records are left in group %s", lag, group))
		})
	}
	r.kill(r.running...)
	for _, group := range r.groups {
		list, err := b.Failures(topic, group)
		require.NoError(r.t, err)
		letters += len(list)
		r.ledger.balance(group, list)
		var deliveries []int64
		for i := 0; i < len(list); i += 2 {
			deliveries = append(deliveries, list[i].Record.Delivery)
			r.ledger.locked(func() { delete(r.ledger.letters, letterOf(group, list[i].Record)) })
		}
		discarded, err := b.Discard(topic, group, deliveries)
		require.NoError(r.t, err)
		require.Len(r.t, deliveries, discarded)
	}
	require.NoError(r.t, b.Close())
	r.check()
	return letters
}
