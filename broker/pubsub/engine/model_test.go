package engine

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"pgregory.net/rapid"

	"github.com/eventbroker/eventbroker/broker"
)

// Random calls must have the same results on the engine and on the model. After
// every step the invariants must hold and the journal must have the state of the
// engine, even if calls of the journal fail (PS-15).

func TestWalksAgreeWithTheModel(t *testing.T) {
	checkModel(t, func(*rapid.T) Options { return Options{} })
}

func TestLanesAgreeWithTheModel(t *testing.T) {
	checkModel(t, func(*rapid.T) Options { return Options{Dispatcher: Lanes} })
}

func TestPoolAgreesWithTheModel(t *testing.T) {
	checkModel(t, func(t *rapid.T) Options {
		return Options{
			Dispatcher: Pool, Workers: rapid.IntRange(1, 3).Draw(t, "workers"),
			HandlerTimeout: rapid.SampledFrom([]time.Duration{0, 250 * time.Millisecond}).Draw(t, "timeout"),
		}
	})
}

// checkModel runs in a synctest bubble, where time passes only in stateMachine.wait.
func checkModel(t *testing.T, draw func(*rapid.T) Options) {
	synctest.Test(t, func(t *testing.T) {
		for range 3 {
			rapid.Check(struct{ rapid.TB }{t}, func(t *rapid.T) {
				options := draw(t)
				options.MaxAttempts = rapid.IntRange(1, 3).Draw(t, "max attempts")
				m := newMachine(t, options)
				m.setUp(t)
				t.Repeat(m.actions())
				m.finish(t)
			})
		}
	})
}

// A stateMachine makes the same calls on an engine and on its model.
type stateMachine struct {
	engine  *Engine
	model   *naive
	journal *memoryJournal
	calls   []*naiveCall
	walks   []*naiveWalk
	threads int // number of threads of the pool
	start   time.Time
}

func newMachine(t *rapid.T, options Options) *stateMachine {
	m := &stateMachine{journal: &memoryJournal{}, start: time.Now()}
	options.Journal = m.journal
	m.model = &naive{options: options}
	m.open(t)
	return m
}

func (m *stateMachine) open(t *rapid.T) {
	e, err := New(m.model.options)
	must(t, err)
	m.engine = e
	if pool := e.Pool(); pool != nil {
		m.threads = pool.Threads()
	}
}

// setUp creates a topic with subscriptions and a message.
func (m *stateMachine) setUp(t *rapid.T) {
	m.add(t, "t", rapid.IntRange(0, 3).Draw(t, "retain"))
	for range 3 {
		m.subscribe(t)
	}
	m.publish(t)
}

func (m *stateMachine) actions() map[string]func(*rapid.T) {
	actions := map[string]func(*rapid.T){
		"create": m.create, "subscribe": m.subscribe, "unsubscribe": m.unsubscribe,
		"restart": m.restart, "idle": m.idle, "discard": m.discard, "": m.compare,
	}
	often := map[string]func(*rapid.T){
		"publish": m.publish, "settle": m.settle, "seek": m.seek, "redeliver": m.redeliver,
	}
	if m.engine.hasWorkers() {
		actions["wait"] = m.wait
		often["drain"] = m.resume
		often["work"] = m.work
		often["serve"] = m.serve
	} else {
		actions["drain"] = m.drain
		actions["end"] = m.end
		often["next"] = m.next
		often["walk"] = m.walk
	}
	for name, action := range often {
		for i := range 3 {
			actions[fmt.Sprint(name, i)] = action
		}
	}
	return actions
}

var (
	topics   = rapid.SampledFrom([]string{"t", "u"})
	names    = rapid.SampledFrom([]string{"a", "b", "c"})
	policies = rapid.SampledFrom([]Policy{Keep, Keep, Keep, Drop, Drop, Disconnect, Block})
	outcomes = rapid.SampledFrom([]Outcome{Confirmed, Confirmed, Failed, Failed, Failed, Filtered, NotCalled})
	groupG   = "g"
)

// ended is a context whose deadline is over.
var ended, _ = context.WithTimeout(context.Background(), 0)

// failSometimes makes the journal fail in some of the steps.
func (m *stateMachine) failSometimes(t *rapid.T) {
	m.journal.failOn(rapid.SampledFrom([]int{0, 0, 0, 0, 0, 0, 0, 1, 2}).Draw(t, "failing call of the journal"))
}

// refused reports whether a call of the journal failed for this cursor.
func (m *stateMachine) refused(c *naiveCursor) bool {
	return slices.ContainsFunc(m.journal.calls, func(a journalCall) bool {
		return a.topic == c.topic.name && a.cursor == c.id && !a.kept
	})
}

// failed reports whether the call failed because the journal did.
func failed(t *rapid.T, err error) bool {
	if !errors.Is(err, errDisk) {
		must(t, err)
	}
	return err != nil
}

func (m *stateMachine) create(t *rapid.T) {
	m.failSometimes(t)
	m.add(t, topics.Draw(t, "topic"), rapid.IntRange(0, 3).Draw(t, "retain"))
}

func (m *stateMachine) add(t *rapid.T, name string, retain int) {
	made, err := m.engine.CreateTopic(name, TopicOptions{Retain: retain})
	if failed(t, err) {
		return
	}
	same(t, m.model.find(name) == nil, made)
	if made {
		m.model.topics = append(m.model.topics, &naiveTopic{
			name: name, retain: retain, cursors: map[CursorID]*naiveCursor{}, reasons: map[string]bool{},
		})
	}
}

// drawName draws an existing topic and a name.
func (m *stateMachine) drawName(t *rapid.T) (*naiveTopic, string) {
	return rapid.SampledFrom(m.model.topics).Draw(t, "topic"), names.Draw(t, "name")
}

func (m *stateMachine) subscribe(t *rapid.T) {
	m.failSometimes(t)
	topic, name := m.drawName(t)
	o := SubscribeOptions{Policy: policies.Draw(t, "policy")}
	if rapid.IntRange(0, 2).Draw(t, "in a group") > 0 {
		o.Group = &groupG
	}
	lane, err := m.engine.Subscribe(topic.name, name, name, o)
	argument := topic.invalidArgument(name, o.Group, o.Policy)
	if o.Policy == Block && !m.engine.hasWorkers() {
		argument = "policy"
	}
	same(t, argument, argumentOf(err))
	if argument != "" || failed(t, err) {
		return
	}
	same(t, m.model.options.Dispatcher == Lanes, lane != nil)
	s := topic.subscribe(name, o.Group, o.Policy)
	s.lane = lane
	s.cursor.setKeeps(o.Policy == Keep, m.calls)
}

func (m *stateMachine) unsubscribe(t *rapid.T) {
	m.failSometimes(t)
	topic, name := m.drawName(t)
	ended, err := m.engine.Unsubscribe(topic.name, name)
	if failed(t, err) {
		return
	}
	c := topic.cursor(name)
	same(t, c != nil, ended)
	delete(topic.reasons, name)
	s := topic.sub(name)
	switch {
	case c == nil:
	case s != nil && c.id.Group:
		topic.remove(s)
		c.holds = c.holds && len(c.members) > 0
	default:
		topic.forget(c)
	}
}

func (m *stateMachine) publish(t *rapid.T) {
	m.failSometimes(t)
	topic, _ := m.drawName(t)
	payload := fmt.Sprint(topic.end())
	offset, err := m.engine.TryPublish(topic.name, payload)
	same(t, topic.blocked(), errors.Is(err, broker.ErrTimedOut))
	if topic.blocked() || failed(t, err) {
		return
	}
	same(t, topic.end(), offset)
	topic.log = append(topic.log, payload)
	same(t, topic.firstNeeded(), m.journal.find(topic.name).Earliest, "a message removes the released ones")
}

func (m *stateMachine) seek(t *rapid.T) {
	m.failSometimes(t)
	topic, name := m.drawName(t)
	offset := topic.end() - int64(rapid.SampledFrom([]int{-1, 0, 1, 1, 2, 2, 3, 4}).Draw(t, "back"))
	found, err := m.engine.Seek(topic.name, name, offset)
	c := topic.cursor(name)
	isOutsideLog := c != nil && (offset < c.firstKept() || offset > topic.end())
	if offset < 0 || isOutsideLog {
		same(t, "offset", argumentOf(err))
		return
	}
	if failed(t, err) {
		return
	}
	same(t, c != nil, found)
	if c != nil {
		c.progress.Next = offset
		c.progress.Attempts = 0
		c.waitsUntil = 0
		c.seeks++
	}
}

func (m *stateMachine) redeliver(t *rapid.T) {
	m.failSometimes(t)
	topic, name := m.drawName(t)
	count, err := m.engine.Redeliver(topic.name, name)
	if failed(t, err) {
		return
	}
	c := topic.cursor(name)
	if c == nil || len(c.dead) == 0 {
		same(t, 0, count)
		return
	}
	same(t, len(c.dead), count)
	for _, l := range c.dead {
		l.Attempts = 0
		c.again = append(c.again, &l)
	}
	c.dead = nil
	c.waitsUntil = 0
}

func (m *stateMachine) discard(t *rapid.T) {
	m.failSometimes(t)
	topic, name := m.drawName(t)
	count, err := m.engine.Discard(topic.name, name)
	if failed(t, err) {
		return
	}
	var dead []DeadLetter
	if c := topic.cursor(name); c != nil {
		dead, c.dead = c.dead, nil
	}
	same(t, len(dead), count)
}

// idle asks whether a message is left. Later steps must wake the calls that would wait now; see
// the invariants.
func (m *stateMachine) idle(t *rapid.T) {
	left := func(c *naiveCursor) bool {
		return c.hasMessage() || (len(c.members) > 0 && slices.ContainsFunc(m.calls, func(call *naiveCall) bool {
			return call.of == c && !call.late
		}))
	}
	idle := !slices.ContainsFunc(m.model.topics, func(topic *naiveTopic) bool {
		return slices.ContainsFunc(topic.activeCursors(), left)
	})
	err := m.engine.WaitIdle(ended)
	same(t, idle, err == nil)
	same(t, !idle, errors.Is(err, broker.ErrTimedOut))
}

// settle settles one of the calls.
func (m *stateMachine) settle(t *rapid.T) {
	if len(m.calls) == 0 {
		t.Skip("no call is under way")
	}
	m.failSometimes(t)
	m.settleCall(t, m.calls[rapid.IntRange(0, len(m.calls)-1).Draw(t, "call")])
}

func (m *stateMachine) settleCall(t *rapid.T, call *naiveCall) {
	m.calls = slices.DeleteFunc(m.calls, func(other *naiveCall) bool { return other == call })
	outcome := outcomes.Draw(t, "outcome")
	if outcome == Confirmed && rapid.IntRange(0, 3).Draw(t, "goes on") > 0 {
		m.confirm(t, call)
		return
	}
	stays, err := call.Settle(outcome, "failed in the test")
	m.checkSettled(t, call, outcome, stays, err)
	stays, err = call.Settle(Confirmed, "")
	must(t, err)
	same(t, true, stays, "settling twice does nothing")
}

// confirm checks that Confirm does the same as Settle, and then perhaps as Next.
func (m *stateMachine) confirm(t *rapid.T, call *naiveCall) {
	room := rapid.SampledFrom([]int{1, 1000, 1000, 1000}).Draw(t, "room")
	d := call.Delivery
	before := *d
	call.Delivery = &before // because Confirm may change d
	before.settled = true
	isSaved := !call.late && call.of.topic.cursors[call.of.id] == call.of
	m.journal.calls = nil
	isInMemory := rapid.Bool().Draw(t, "as in memory")
	if isInMemory {
		m.journal.failOn(0)
		m.engine.options.Journal = nil // allows stepForward
	}
	next, stays, err := d.Confirm(room)
	m.engine.options.Journal = m.journal
	if isInMemory && isSaved && len(m.journal.calls) == 0 {
		must(t, m.journal.Save(d.Topic, d.cursor.id, d.cursor.progress, nil, nil))
	}
	m.checkSettled(t, call, Confirmed, stays, err)
	switch {
	case next == nil:
		next, stays, err = d.Confirm(room)
		same(t, true, next == nil && stays && err == nil, "confirming twice does nothing")
	case call.walk != nil:
		expected, _, _ := call.walk.next(room, m.refused)
		m.checkDelivery(t, expected, next)
	default:
		same(t, true, room > 1 && !next.Spare)
		m.checkWork(t, next, m.waiting(func(c *naiveCursor) bool { return c.turn.lane == nil || c.turn == call.sub }))
	}
}

func (m *stateMachine) checkSettled(t *rapid.T, call *naiveCall, outcome Outcome, stays bool, err error) {
	kept := !failed(t, err)
	if call.late {
		same(t, true, kept, "outcomes after the timeout are ignored")
	} else {
		m.model.settle(call, outcome, "failed in the test", kept)
	}
	m.model.release(call)
	if !stays {
		same(t, true, call.late, "only a replaced thread must end")
		m.threads--
	}
}

func (m *stateMachine) drain(t *rapid.T) {
	if len(m.walks) == 3 {
		t.Skip("enough walks")
	}
	w, err := m.engine.Drain()
	must(t, err)
	m.walks = append(m.walks, &naiveWalk{Walk: w, topics: slices.Clone(m.model.topics)})
}

// next continues one of the walks.
func (m *stateMachine) next(t *rapid.T) {
	if len(m.walks) == 0 {
		t.Skip("no walk")
	}
	m.failSometimes(t)
	m.nextOf(t, rapid.SampledFrom(m.walks).Draw(t, "walk"))
}

func (m *stateMachine) nextOf(t *rapid.T, w *naiveWalk) {
	room := rapid.SampledFrom([]int{1, 1000, 1000, 1000}).Draw(t, "room")
	d, err := w.Next(room)
	if w.last != nil && slices.Contains(m.calls, w.last) {
		same(t, "walk", argumentOf(err))
		return
	}
	call, need, lost := w.next(room, m.refused)
	if need > 0 {
		same(t, error(RoomError(need)), err)
		return
	}
	same(t, lost, failed(t, err))
	m.checkDelivery(t, call, d)
	if d == nil && !lost {
		m.walks = slices.DeleteFunc(m.walks, func(other *naiveWalk) bool { return other == w })
	}
}

// walk makes a walk from beginning to end.
func (m *stateMachine) walk(t *rapid.T) {
	m.drain(t)
	m.journal.failOn(0)
	for w := m.walks[len(m.walks)-1]; slices.Contains(m.walks, w); {
		m.nextOf(t, w)
		if w.last != nil && slices.Contains(m.calls, w.last) {
			m.settleCall(t, w.last)
		}
	}
}

// serve takes a delivery and settles it, as a thread of the host does.
func (m *stateMachine) serve(t *rapid.T) {
	before := len(m.calls)
	m.work(t)
	if len(m.calls) > before {
		m.settleCall(t, m.calls[before])
	}
}

// checkDelivery compares a delivery with the model's delivery.
func (m *stateMachine) checkDelivery(t *rapid.T, call *naiveCall, d *Delivery) {
	if call == nil {
		same(t, true, d == nil, "nothing waits")
		return
	}
	same(t, call.Delivery, d, call.of.String(), cmpopts.IgnoreFields(Delivery{}, "Spare"),
		cmpopts.IgnoreUnexported(Delivery{}))
	call.Delivery = d
	m.calls = append(m.calls, call)
}

func (m *stateMachine) end(t *rapid.T) {
	if len(m.walks) == 0 {
		t.Skip("no walk")
	}
	i := rapid.IntRange(0, len(m.walks)-1).Draw(t, "walk")
	w := m.walks[i]
	m.walks = slices.Delete(m.walks, i, i+1)
	w.end()
	w.End()
	w.End()
	d, err := w.Next(1000)
	if w.last == nil || !slices.Contains(m.calls, w.last) {
		must(t, err)
	}
	same(t, true, d == nil, "the walk is over")
}

// work takes a delivery, as a thread of the host does. It may be for any
// subscription that waits; if at least one waits, there must be a delivery.
func (m *stateMachine) work(t *rapid.T) {
	m.failSometimes(t)
	worker := m.engine.Pool()
	mayServe := func(*naiveCursor) bool { return m.running() < m.model.options.Workers }
	ended := func() bool { return false }
	if worker == nil {
		topic, name := m.drawName(t)
		s := topic.sub(name)
		if s == nil {
			t.Skip("no such lane")
		}
		worker = s.lane
		mayServe = func(c *naiveCursor) bool { return c.turn == s }
		ended = func() bool { return topic.sub(name) != s }
	}
	room := rapid.SampledFrom([]int{1, 1000, 1000, 1000}).Draw(t, "room")
	d, err := worker.Next(0, room)
	m.applyJournalCalls(t)
	same(t, ended(), errors.Is(err, broker.ErrClosed))
	if err != nil && ended() {
		return // the policy ended the subscription in this call
	}
	waiting := m.waiting(mayServe)
	if room == 1 && len(waiting) > 0 {
		same(t, true, isRoomError(err))
		return
	}
	must(t, err)
	if d == nil {
		same(t, 0, len(waiting), "no subscription is forgotten")
		return
	}
	m.checkWork(t, d, waiting)
}

// waiting returns the cursors that wait for a worker, if this worker may serve them.
func (m *stateMachine) waiting(mayServe func(*naiveCursor) bool) (waiting []*naiveCursor) {
	for _, topic := range m.model.topics {
		for _, c := range topic.activeCursors() {
			if m.model.free(c) && mayServe(c) {
				waiting = append(waiting, c)
			}
		}
	}
	return waiting
}

// applyJournalCalls applies the policy to the same cursors of the model as the engine
// has done. The calls of the journal show which cursors these are.
func (m *stateMachine) applyJournalCalls(t *rapid.T) {
	for _, a := range m.journal.calls {
		c := m.model.find(a.topic).cursors[a.cursor]
		same(t, true, m.model.free(c) && c.isBehind() && a.forget == (c.policy == Disconnect), a.topic, a.cursor)
		if a.kept {
			c.applyPolicy()
		} else {
			m.model.backOff(c)
		}
	}
}

func (m *stateMachine) checkWork(t *rapid.T, d *Delivery, waiting []*naiveCursor) {
	i := slices.IndexFunc(waiting, func(c *naiveCursor) bool { return c.topic.name == d.Topic && c.turn.name == d.Tag })
	if i < 0 {
		t.Fatalf("%+v is offered, while %v wait", d, waiting)
	}
	call := waiting[i].expected()
	m.checkDelivery(t, &call, d)
	waiting[i].serving = true
	if d.Spare {
		m.threads++
	}
	if limit := m.model.options.HandlerTimeout; limit > 0 {
		call.limit = m.model.now + limit
		m.checkThreads(t)
	}
}

// checkThreads checks that at least one thread is waiting (PS-11).
func (m *stateMachine) checkThreads(t *rapid.T) {
	idle := m.threads - len(m.calls)
	most := m.engine.Pool().Threads() - m.running()
	if idle < 1 || idle > most {
		t.Fatalf("%d threads wait beside %d calls; at least 1 and at most %d should", idle, len(m.calls), most)
	}
}

// running returns how many calls of the pool have not timed out.
func (m *stateMachine) running() (n int) {
	for _, call := range m.calls {
		if !call.late {
			n++
		}
	}
	return n
}

// wait lets time pass, so that backoffs end and calls time out.
func (m *stateMachine) wait(t *rapid.T) {
	m.failSometimes(t)
	time.Sleep(rapid.SampledFrom([]time.Duration{50, 100, 250, 10_000}).Draw(t, "ms") * time.Millisecond)
	synctest.Wait()
	m.model.now = time.Since(m.start)
	for _, call := range m.calls {
		if call.limit > 0 && call.limit <= m.model.now && !call.late {
			call.late = true
			m.model.settle(call, Failed, "the handler took longer than 250ms", !m.refused(call.of))
		}
	}
}

// resume calls Drain, which ends every backoff.
func (m *stateMachine) resume(t *rapid.T) {
	w, err := m.engine.Drain()
	must(t, err)
	same(t, true, w == nil)
	for _, topic := range m.model.topics {
		for _, s := range topic.subs {
			s.cursor.waitsUntil = 0
		}
	}
}

// restart closes the engine and opens another one with the same journal.
func (m *stateMachine) restart(t *rapid.T) {
	if len(m.calls) > 0 {
		t.Skip("calls are under way")
	}
	m.journal.failOn(0)
	m.engine.Close()
	<-m.engine.Done()
	same(t, 1, m.journal.closed)
	m.journal.closed = 0
	m.open(t)
	m.walks = nil
	defer m.subscribe(t)
	for _, topic := range m.model.topics {
		topic.subs = nil
		topic.reasons = map[string]bool{}
		for _, c := range topic.cursors {
			c.members = nil
			c.turn = nil
			c.seeks = 0
			c.serving = false
			c.backoff = 0
			c.waitsUntil = 0
		}
	}
}

// compare compares the state of the engine, the journal and the model.
func (m *stateMachine) compare(t *rapid.T) {
	var underWay []*Delivery
	for _, call := range m.calls {
		underWay = append(underWay, call.Delivery)
	}
	var walks []*Walk
	for _, w := range m.walks {
		walks = append(walks, w.Walk)
	}
	must(t, m.engine.checkIdle(underWay, walks))
	state := m.engine.state()
	same(t, withoutReleased(m.journal.state()), state, cmpopts.EquateEmpty())
	for i, topic := range m.model.topics {
		same(t, topic.firstNeeded(), state[i].Earliest, topic.name)
		for _, name := range []string{"a", "b", "c"} {
			m.compareName(t, topic, name)
		}
	}
}

func (m *stateMachine) compareName(t *rapid.T, topic *naiveTopic, name string) {
	status, err := m.engine.Status(topic.name, name)
	must(t, err)
	offset, err := m.engine.Offset(topic.name, name)
	must(t, err)
	deadLetters, err := m.engine.DeadLetters(topic.name, name)
	must(t, err)
	same(t, topic.reasons[name], status.Reason != "", name)
	status.Reason = ""
	want := Status{Offset: Absent}
	var dead []DeadLetter
	if c := topic.cursor(name); c != nil {
		p := c.progress
		want = Status{Subscribed: topic.sub(name) != nil, Offset: p.Next, Attempts: p.Attempts, Lost: p.Lost}
		dead = c.dead
	}
	same(t, want, status, name)
	same(t, want.Offset, offset, name)
	same(t, dead, deadLetters, name, cmpopts.EquateEmpty(), cmpopts.IgnoreFields(DeadLetter{}, "ID"))
}

// finish closes the engine and settles the remaining calls.
func (m *stateMachine) finish(t *rapid.T) {
	m.journal.failOn(0)
	m.engine.Close()
	for _, call := range m.calls {
		same(t, !call.late && m.journal.closed > 0, false, "a call is under way")
		_, err := call.Settle(Confirmed, "")
		must(t, err)
	}
	<-m.engine.Done()
	same(t, 1, m.journal.closed)
}

func argumentOf(err error) string {
	var invalid *broker.ArgumentError
	if errors.As(err, &invalid) {
		return invalid.Argument
	}
	return ""
}

func must(t *rapid.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// same fails if the values differ. others are options of cmp and values to
// print.
func same(t *rapid.T, want, got any, others ...any) {
	t.Helper()
	var options []cmp.Option
	var about []any
	for _, other := range others {
		if o, is := other.(cmp.Option); is {
			options = append(options, o)
		} else {
			about = append(about, other)
		}
	}
	if reflect.DeepEqual(want, got) { // much faster than cmp, and nearly always true
		return
	}
	if diff := cmp.Diff(want, got, options...); diff != "" {
		t.Fatalf("%v the model has (-), the engine has (+):\n%s", about, diff)
	}
}
