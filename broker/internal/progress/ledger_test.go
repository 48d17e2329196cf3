package progress

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

// A ledger has what the senders, the handlers and the operator have seen. Any number of goroutines may use it.
type ledger struct {
	plan
	began     time.Time
	detection time.Duration // see [homeKind]

	mu       sync.Mutex
	tasks    []*task
	current  [][maxStages]*task // by the number in the payload
	attempts []*attempt
	events   []delayingEvent
	ends     []string // of services and loops
	crashes  []*crash
	stops    map[*process]span // of deployments
	excesses []string          // the topics that have exceeded their limits
}

// A delayingEvent is a pause, a burst, a crash or a restart.
type delayingEvent struct {
	at           time.Duration
	standstill   time.Duration
	work         time.Duration // for each worker
	isThirdCrash bool          // for some record
}

func newLedger(p plan, detection time.Duration) *ledger {
	return &ledger{plan: p, began: time.Now(), detection: detection, stops: map[*process]span{}}
}

func (l *ledger) now() time.Duration { return time.Since(l.began) }

func (l *ledger) trace(format string, arguments ...any) {
	if *eventsFlag {
		fmt.Printf("%12v %s\n", l.now().Round(time.Millisecond), fmt.Sprintf(format, arguments...))
	}
}

// tasksOf needs the lock.
func (l *ledger) tasksOf(payload string) *[maxStages]*task {
	digits, _, _ := strings.Cut(payload, " ")
	number, _ := strconv.Atoi(digits) // beginSend has written it
	return &l.current[number]
}

// beginSend adds a task for each group of the record's topic, and returns the payload.
func (l *ledger) beginSend(r record) string {
	l.mu.Lock()
	defer l.mu.Unlock()
	var tasks [maxStages]*task
	for stage := range l.stages {
		if stage.topic() != r.stage.topic() {
			continue
		}
		k := newTask(r, l.now())
		if stage != r.stage {
			k.stage = stage
			k.behavior = healthy
			k.takes = l.job
		}
		tasks[stage] = k
		l.tasks = append(l.tasks, k)
	}
	l.current = append(l.current, tasks)
	return strconv.Itoa(len(l.current)-1) + strings.Repeat(" ", r.padding)
}

func (l *ledger) endSend(payload string, sent event.Receipt, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, k := range l.tasksOf(payload) {
		switch {
		case k == nil || k.due != never: // a handler may come first
		case err != nil, l.has(fullBroker) && l.now() < l.startOf(k.stage): // a full broker drops its history
			k.offered = never
		default:
			k.position = event.Position{Partition: sent.Partition, Offset: sent.Offset}
			k.due = max(l.now()+k.delay, l.startOf(k.stage))
		}
	}
}

func (l *ledger) beginAttempt(p *process, stage stage, records []*event.HeldRecord) *attempt {
	l.mu.Lock()
	defer l.mu.Unlock()
	a := &attempt{process: p, stage: stage, began: l.now(), ended: never}
	if p.life.Err() != nil {
		return a
	}
	for _, r := range records {
		k := l.tasksOf(r.Payload)[stage]
		k.position = event.Position{Partition: r.Partition, Offset: r.Offset}
		k.due = min(k.due, l.now())
		k.handled = never // a crash may have lost its acknowledgement
		a.tasks = append(a.tasks, k)
		a.numbers = append(a.numbers, r.Attempt)
		a.takes = max(a.takes, k.takes)
		l.trace("%p begins attempt %d of %v", p, r.Attempt, k)
	}
	l.attempts = append(l.attempts, a)
	return a
}

func (l *ledger) endAttempt(a *attempt, hasFailed bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	a.ended = l.now()
	a.hasFailed = hasFailed
	for _, k := range a.tasks {
		if hasFailed {
			k.failures++
		} else if k.behavior == healthy {
			k.handled = a.ended
		}
	}
}

// giveBack ends an attempt whose records are neither handled nor have failed.
func (l *ledger) giveBack(a *attempt) {
	l.mu.Lock()
	defer l.mu.Unlock()
	a.ended = l.now()
	l.trace("%p gives back %d records", a.process, len(a.tasks))
}

// addCrash records a crash. held has the records that the process has in flight, also outside its handlers.
func (l *ledger) addCrash(p *process, killer *task, held [maxStages][]string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	lost := l.tasksIn(held)
	e := delayingEvent{at: l.now(), standstill: max(l.restart, l.detection)}
	for _, a := range l.endProcess(p) {
		for _, k := range a.tasks {
			lost[k] = true
			k.lostAfter = a.ended - a.began
			e.isThirdCrash = e.isThirdCrash || len(k.losses) >= 2
		}
	}
	c := &crash{at: l.now().Truncate(time.Millisecond), killer: killer, lost: slices.Collect(maps.Keys(lost))}
	for _, k := range c.lost {
		k.losses = append(k.losses, c)
	}
	l.events = append(l.events, e)
	l.crashes = append(l.crashes, c)
	l.trace("%p crashes with %d records; the killer is %v", p, len(lost), killer)
}

// addExit records the end of a process that has closed its connection, or was stopping. held is as in addCrash.
func (l *ledger) addExit(p *process, held [maxStages][]string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	waiting := l.tasksIn(held) // the records that the process has taken for a later handler
	attempts := l.endProcess(p)
	e := delayingEvent{at: l.now()}
	for _, a := range attempts {
		a.isReturn = true
		e.work += l.attemptTime(a.ended-a.began) / time.Duration(l.workersFor(a.stage))
		for _, k := range a.tasks {
			k.returns = append(k.returns, l.now())
			if !a.leavesLoop { // otherwise another loop of the process may have taken the record again
				delete(waiting, k)
			}
		}
	}
	for k := range waiting {
		k.returns = append(k.returns, l.now())
	}
	l.events = append(l.events, e)
	l.trace("%p exits with %d handlers", p, len(attempts))
}

// addBreak notes that the attempt leaves its loop, so that its records return just before the exit.
func (l *ledger) addBreak(a *attempt) {
	l.mu.Lock()
	defer l.mu.Unlock()
	a.leavesLoop = true
}

// tasksIn returns the tasks with these payloads. It needs the lock.
func (l *ledger) tasksIn(held [maxStages][]string) map[*task]bool {
	tasks := map[*task]bool{}
	for stage, payloads := range held {
		for _, payload := range payloads {
			tasks[l.tasksOf(payload)[stage]] = true
		}
	}
	return tasks
}

// endProcess ends the stop and the running attempts of the process, and returns these attempts. It needs the lock.
func (l *ledger) endProcess(p *process) (running []*attempt) {
	if stop, found := l.stops[p]; found {
		l.stops[p] = span{stop.from, l.now()}
	}
	for _, a := range l.attempts {
		if a.process == p && a.ended == never {
			a.ended = l.now()
			running = append(running, a)
		}
	}
	return running
}

func (l *ledger) addStop(p *process) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !p.isEnding.Load() {
		l.stops[p] = span{l.now(), never}
		l.trace("%p stops", p)
	}
}

// addRestart records that processes have taken no records since this time, and are now replaced.
func (l *ledger) addRestart(since time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.events = append(l.events, delayingEvent{at: since, standstill: l.now() - since + max(l.restart, l.detection)})
	slices.SortStableFunc(l.events, func(a, b delayingEvent) int { return cmp.Compare(a.at, b.at) })
}

func (l *ledger) addEnd(stage stage, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.ends = append(l.ends, fmt.Sprintf("a member of %s has ended by %v: %v", stage.group(), rounded(l.now()), err))
}

func (l *ledger) addPause(length time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.events = append(l.events, delayingEvent{at: l.now(), standstill: length})
}

// addBurst records the work of these records in the group where it is longest.
func (l *ledger) addBurst(count int, r record) {
	l.mu.Lock()
	defer l.mu.Unlock()
	var each time.Duration
	for stage := range l.stages {
		takes := l.job
		if stage == r.stage && l.attemptTime(r.takes) != forever {
			takes = l.attemptTime(r.takes)
		}
		each = max(each, takes/time.Duration(l.workersFor(stage)))
	}
	l.events = append(l.events, delayingEvent{at: l.now(), work: time.Duration(count) * each})
}

func (l *ledger) addReplay(stage stage) {
	l.mu.Lock()
	defer l.mu.Unlock()
	e := delayingEvent{at: l.now()}
	for _, k := range l.tasks {
		if k.stage == stage {
			e.work += k.takes / time.Duration(l.workersFor(stage))
		}
	}
	l.events = append(l.events, e)
}

func (l *ledger) addDeadLetters(stage stage, failures []event.Failure) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, f := range failures {
		if k := l.tasksOf(f.Record.Payload)[stage]; k.dead == never {
			k.dead = f.Time.Sub(l.began)
			k.reason = f.Reason
			l.trace("%v is a dead letter since %v: %s", k, k.dead, k.reason)
		}
	}
}

// addRedeliveries returns the deliveries of the sick dead letters that only fail. They will fail again.
func (l *ledger) addRedeliveries(stage stage, failures []event.Failure) (deliveries []int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	e := delayingEvent{at: l.now()}
	for _, f := range failures {
		tasks := l.tasksOf(f.Record.Payload)
		old := tasks[stage]
		if old.behavior == healthy || old.behavior == killing || old.behavior.quits() || old.takes == forever {
			continue
		}
		k := newTask(old.record, l.now())
		k.behavior = failing
		k.position = old.position
		k.isRedelivery = true
		k.due = l.now()
		tasks[stage] = k
		l.tasks = append(l.tasks, k)
		e.work += k.takes / time.Duration(l.workersFor(stage))
		deliveries = append(deliveries, f.Record.Delivery)
	}
	l.events = append(l.events, e)
	l.trace("%d dead letters of %s are redelivered", len(deliveries), stage.group())
	return deliveries
}

func (l *ledger) addReject(k *task) {
	l.mu.Lock()
	defer l.mu.Unlock()
	k.isRejected = true
	l.trace("the operator rejects %v", k)
}

// findFailing returns the group's first record that fails or hangs, or nil.
func (l *ledger) findFailing(stage stage) (*task, event.Position) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, k := range l.tasks {
		if k.stage == stage && k.behavior == failing && k.due != never {
			return k, k.position
		}
	}
	return nil, event.Position{}
}
