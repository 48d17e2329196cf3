package cluster

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/internal/simulated"
)

// longestWatch is how long a replica keeps a watch. The client then asks again; otherwise it
// would not notice that the replica has died.
const longestWatch = time.Second

// A watch is a request that waits for a condition, for example for a record. It takes nothing, so
// nothing is lost if its client or its replica dies.
type watch struct {
	pending
	condition protocol.Condition
	timer     *time.Timer

	machine remote.Machine   // the state machine that status reads
	status  remote.Condition // nil until the replica has reached the position of the condition
	entry   remote.IndexEntry[*watch]
}

// A watchList is the part of a replica that keeps the watches. The caller of its methods holds mu.
type watchList struct {
	*shared
	all   map[*watch]bool
	index remote.WatchIndex[*watch]
	early map[*watch]bool // the watches whose client has seen a later entry than this replica
	timed map[*watch]bool // the watches that wait for a time
	// firstDue is at most the earliest of these times.
	firstDue int64
	// machines are the state machines at the last entry, by system.
	machines map[string]remote.Machine
}

func newWatchList(s *shared) *watchList {
	return &watchList{shared: s, all: map[*watch]bool{}, early: map[*watch]bool{}, timed: map[*watch]bool{}}
}

// checkChanged follows an entry. It checks the watches whose subjects have changed, or whose time is near.
func (l *watchList) checkChanged() {
	var concerned []*watch
	concernsAll := !maps.Equal(l.machines, l.state.Machines) // after a reset or a snapshot
	for _, m := range l.state.Machines {
		changes := m.TakeChanges()
		concernsAll = concernsAll || changes.All
		for _, subject := range changes.Subjects {
			concerned = l.index.AppendConcerned(concerned, subject)
		}
	}
	if concernsAll {
		l.machines = maps.Clone(l.state.Machines)
		concerned = slices.AppendSeq(concerned[:0], maps.Keys(l.all))
	}
	if len(l.early) > 0 {
		concerned = slices.AppendSeq(concerned, maps.Keys(l.early))
	}
	if l.timeUntil(l.firstDue) < l.tickAfter.Milliseconds() {
		l.firstDue = remote.Never
		concerned = slices.AppendSeq(concerned, maps.Keys(l.timed))
	}
	for _, w := range concerned {
		if l.all[w] {
			l.check(w)
		}
	}
}

// timeUntil returns the milliseconds from the last entry to this time.
func (l *watchList) timeUntil(due int64) int64 { return due - max(l.state.Time.UnixMilli(), 0) }

func (l *watchList) add(p pending) {
	w := &watch{pending: p}
	if p.level.Decode(p.request.Data, &w.condition) != nil {
		return
	}
	l.all[w] = true
	w.timer = time.AfterFunc(min(w.condition.Wait, cmp.Or(simulated.WatchInterval, longestWatch)), func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.end(w, protocol.Answer{More: true})
	})
	l.check(w)
}

// check answers if the condition holds. If the condition waits for the end of a back-off,
// check orders an entry for that time, because only entries tell the log's time.
func (l *watchList) check(w *watch) {
	if l.state.Position < w.condition.Position {
		l.early[w] = true
		return
	}
	delete(l.early, w)
	c := l.state.Find(&w.request)
	if c == nil || c.System == "" {
		l.end(w, protocol.Answer{Forgotten: true})
		return
	}
	if m := l.state.Machines[c.System]; w.machine != m {
		w.machine = m
		w.status = m.Watch(w.level, w.condition.Data)
	}
	var status remote.Status
	_, _ = l.state.Query(pages.Lenient, func() { status = w.status() }) // the client's next call finds a missing page
	left := l.timeUntil(status.Due)
	if left <= 0 {
		l.end(w, protocol.Answer{})
		return
	}
	l.index.Put(w, &w.entry, &status)
	if status.Due == remote.Never {
		delete(l.timed, w)
		return
	}
	l.timed[w] = true
	l.firstDue = min(l.firstDue, status.Due)
	if left < l.tickAfter.Milliseconds() {
		l.setTick(time.Duration(left) * time.Millisecond)
	}
}

func (l *watchList) end(w *watch, a protocol.Answer) {
	if l.all[w] {
		delete(l.all, w)
		delete(l.early, w)
		delete(l.timed, w)
		l.index.Remove(&w.entry)
		w.timer.Stop()
		w.answer(&a)
	}
}
