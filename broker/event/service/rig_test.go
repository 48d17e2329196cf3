package service

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/holder"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/notice"
)

const tick = time.Millisecond

var errOutage = broker.ErrUnknownOutcome

// A scriptMember is a listMember with the calls of a cluster. A test can fail or delay each kind of its
// calls, or act inside it. A settlement's kind is its outcome. The cases check the same rules with real brokers, but
// cannot meet these moments.
type scriptMember struct {
	*listMember
	rebalances chan []int // the partitions that it gets

	// The lock of listMember guards these.
	script   map[string]func() error
	calls    []string
	changed  chan struct{}
	backlog  Backlog
	overdue  []int64 // the deliveries in the last call of SetOverdue
	rejected []int64
	sends    int
	unlogged []Unlogged
	answered time.Time
	warning  *notice.Entry
}

// call runs the script for this kind of call, and then lists the call.
func (m *scriptMember) call(kind string) (err error) {
	if run := read(m, &m.script)[kind]; run != nil {
		err = run()
	}
	m.set(func() { m.calls = append(m.calls, kind) })
	return err
}

func read[T any](m *scriptMember, field *T) T {
	m.mu.Lock()
	defer m.mu.Unlock()
	return *field
}

func (m *scriptMember) set(change func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	change()
}

// on sets the script for a kind of call.
func (m *scriptMember) on(kind string, run func() error) {
	m.set(func() {
		m.script = maps.Clone(m.script)
		m.script[kind] = run
	})
}

// during acts inside the next call of this kind.
func (m *scriptMember) during(kind string, act func()) {
	m.on(kind, func() error {
		m.on(kind, nil)
		act()
		return nil
	})
}

func (m *scriptMember) fails(kind string, err error) { m.on(kind, func() error { return err }) }

func (m *scriptMember) delays(kind string, by time.Duration) {
	m.during(kind, func() { time.Sleep(by) })
}

// made returns the calls of these kinds, in the order of their ends.
func (m *scriptMember) made(kinds ...string) []string {
	synctest.Wait()
	return slices.DeleteFunc(slices.Clone(read(m, &m.calls)), func(c string) bool { return !slices.Contains(kinds, c) })
}

// change makes a change that the service's watch hears of.
func (m *scriptMember) change(change func()) {
	m.set(func() {
		change()
		close(m.changed)
		m.changed = make(chan struct{})
	})
	synctest.Wait()
}

// callOrRefuse is call for a call that always needs to wait.
func (m *scriptMember) callOrRefuse(ctx context.Context, kind string) error {
	if !remote.MayWait(ctx) {
		return broker.ErrWouldWait
	}
	return m.call(kind)
}

func (m *scriptMember) Join(ctx context.Context) (int, error) { return 64, m.callOrRefuse(ctx, "join") }

func (m *scriptMember) Hurry()                                    { _ = m.call("hurry") }
func (m *scriptMember) Leave() error                              { return m.call("leave") }
func (m *scriptMember) Closed() bool                              { return m.call("closed") != nil }
func (m *scriptMember) IsPaused(context.Context) bool             { return m.call("is paused") != nil }
func (m *scriptMember) SetStopping(context.Context) error         { return m.call("stopping") }
func (m *scriptMember) Rejected() []int64                         { return read(m, &m.rejected) }
func (m *scriptMember) LongestBackoff(int64) time.Duration        { return time.Minute }
func (m *scriptMember) BackoffAfter(int, int64) time.Duration     { return time.Second }
func (m *scriptMember) JoinWarning(context.Context) *notice.Entry { return m.warning }
func (m *scriptMember) OtherGroups(context.Context) string        { return "" }
func (m *scriptMember) HasUnlogged() bool                         { return len(read(m, &m.unlogged)) > 0 }
func (m *scriptMember) Contact() (time.Time, error)               { return read(m, &m.answered), m.call("contact") }
func (m *scriptMember) WaitingSends(context.Context) (int, error) {
	return read(m, &m.sends), m.call("sends")
}
func (m *scriptMember) Backlog(context.Context) (Backlog, error) {
	return read(m, &m.backlog), m.call("backlog")
}

func (m *scriptMember) WatchDeliveries(context.Context) <-chan struct{} {
	_ = m.call("watch")
	return read(m, &m.changed)
}

func (m *scriptMember) Paused(context.Context, int, int64) (time.Duration, error) {
	return 0, m.call("paused")
}

// Settle returns the Result with which its script fails.
func (m *scriptMember) Settle(ctx context.Context, s Settlement) (Result, error) {
	if s.Outcome == "" {
		return settled, m.callOrRefuse(ctx, "check")
	}
	err := m.call(string(s.Outcome))
	if result, isResult := errors.AsType[answer](err); isResult {
		return Result(result), nil
	} else if err != nil {
		return late, err
	}
	return m.listMember.Settle(ctx, s)
}

type answer Result

func (answer) Error() string { return "no error, but the result of a settlement" }

func (m *scriptMember) Next(ctx context.Context, done, taken *Record, timeout time.Duration) error {
	if err := m.call("next"); err != nil {
		return err
	}
	return m.listMember.Next(ctx, done, taken, timeout)
}

func (m *scriptMember) NextBatch(
	ctx context.Context, done []Settlement, maxRecords int, begun bool, timeout time.Duration,
) ([]Result, []Record, error) {
	kind := "batch"
	if maxRecords == 0 {
		kind = "settle batch"
	}
	if err := m.call(kind); err != nil {
		return nil, nil, err
	}
	return m.listMember.NextBatch(ctx, done, maxRecords, begun, timeout)
}

func (m *scriptMember) NextRebalance(ctx context.Context) (revoked, assigned []int, err error) {
	if err := m.call("rebalance"); err != nil {
		return nil, nil, err
	}
	select {
	case assigned = <-m.rebalances:
		return nil, assigned, nil
	case <-ctx.Done():
		return nil, nil, ctx.Err()
	}
}

// WaitIdle waits for ctx if the backlog has records.
func (m *scriptMember) WaitIdle(ctx context.Context) error {
	if err := m.callOrRefuse(ctx, "idle"); err != nil || read(m, &m.backlog).count(Partition.unsettled) == 0 {
		return err
	}
	<-ctx.Done()
	return cause(ctx)
}

func (m *scriptMember) WaitIdleUnless(ctx context.Context, unless Holdups) (bool, error) {
	return unless.Delayed && m.call("delayed") != nil, m.WaitIdle(ctx)
}

func (m *scriptMember) SetOverdue(_ context.Context, records []Record) error {
	if err := m.call("overdue"); err != nil {
		return err
	}
	m.set(func() {
		m.overdue = nil
		for _, r := range records {
			m.overdue = append(m.overdue, r.Delivery)
		}
	})
	return nil
}

// TakeUnlogged removes the first part if it is confirmed, even in a call that then fails.
func (m *scriptMember) TakeUnlogged(_ context.Context, logged int) (list Unlogged, err error) {
	m.set(func() {
		m.unlogged = m.unlogged[min(logged, 1):]
		if len(m.unlogged) > 0 {
			list = m.unlogged[0]
		}
	})
	return list, m.call("unlogged")
}

// A rig is a service on a scriptMember, whose workers and supervisor the test plays.
type rig struct {
	*Service
	t *testing.T
	m *scriptMember
}

// newRig returns a service that has not joined. It must be in a bubble, and is closed with the test.
func newRig(t *testing.T, o Options, group Group) rig {
	m := &scriptMember{
		listMember: &listMember{records: make(chan Record, 2*maxSettlements)},
		rebalances: make(chan []int, 2), script: map[string]func() error{}, changed: make(chan struct{}),
	}
	o.SetDefaults()
	group.Broker = cmp.Or[any](group.Broker, m)
	r := rig{New(m, group, o), t, m}
	// The service's ticker keeps the bubble from noticing a deadlock.
	watchdog := time.AfterFunc(24*time.Hour, func() { panic(t.Name() + " hangs") })
	t.Cleanup(func() {
		defer watchdog.Stop()
		r.Close()
		time.Sleep(time.Hour) // for the scripts that delay a call
	})
	return r
}

func (r rig) join() rig {
	_, err := r.Join(remote.WithoutWaiting(r.t.Context())) // which Join must undo (FI-13)
	require.NoError(r.t, err)
	synctest.Wait()
	return r
}

// withRig runs a test with a fake clock on a service of a cluster that has joined.
func withRig(t *testing.T, o Options, test func(*testing.T, rig)) {
	synctest.Test(t, func(t *testing.T) { test(t, newRig(t, o, Group{Topic: "t", Home: "cluster"}).join()) })
}

// begin lets a worker take a new record. The deliveries count from 1.
func (r rig) begin() *Delivery {
	r.m.add(1)
	d := r.Next(holder.Thread(r.m.added), 0, Forever, Forever).Delivery
	require.NotNil(r.t, d)
	return d
}

// notices deals with the notices that wait, and returns them.
func (r rig) notices() (list []Notice) {
	for empty := 0; empty < 2; empty++ { // a call without a notice may still let the service add another
		synctest.Wait()
		if n := r.Supervise(0); n.Entry != nil || n.Overdue != 0 {
			list = append(list, n)
			empty = -1
		}
	}
	synctest.Wait()
	return list
}

// logged returns the messages of the notices that wait.
func (r rig) logged() (messages []string) {
	for _, n := range r.notices() {
		if n.Entry != nil {
			messages = append(messages, n.Entry.Message)
		}
	}
	return messages
}

// pass lets the time pass, and then lets the service do all that is due.
func pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

// start makes a call in a goroutine, and returns when that has returned or waits. The channel gets its result.
func start[T any](call func() T) <-chan T {
	result := make(chan T, 1)
	go func() { result <- call() }()
	synctest.Wait()
	return result
}

// waitsStill reports whether a call of start has not returned.
func waitsStill[T any](result <-chan T) bool {
	synctest.Wait()
	return len(result) == 0
}

// took returns for how long the call waits.
func took(call func()) time.Duration {
	began := time.Now()
	call()
	return time.Since(began)
}

func abandoned() context.Context {
	ctx, cancel := context.WithCancelCause(context.Background())
	cancel(ErrAbandoned)
	return ctx
}

// A cancelCounter is a Handler.
type cancelCounter struct{ atomic.Int32 }

func (*cancelCounter) Prepare()       {}
func (c *cancelCounter) Cancel(error) { c.Add(1) }

func withHandler() *Delivery { return &Delivery{Handler: &cancelCounter{}} }

func isCanceled(d *Delivery) bool { return d.Handler.(*cancelCounter).Load() > 0 }

// attribute returns the value of an attribute as text, or "".
func attribute(e *notice.Entry, key string) string {
	for _, a := range e.Attributes {
		if a.Key == key {
			return a.Value.String()
		}
	}
	return ""
}
