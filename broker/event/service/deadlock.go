package service

import (
	"sync"

	"github.com/eventbroker/eventbroker/broker/holder"
)

// A Caller says which code of a service makes a call. Service is nil for all other code. The binding determines the
// caller, because a thread of the system says nothing about coroutines or virtual threads.
type Caller struct {
	Service  *Service
	Delivery int64         // the delivery of the handler; 0 for a callback
	Thread   holder.Thread // the thread that makes the call
}

// holding reports whether the caller holds a record, and whether that record is in flight.
func (c Caller) holding() (holds, inFlight bool) {
	if c.Service == nil {
		return false, false
	}
	c.Service.state.mu.Lock()
	defer c.Service.state.mu.Unlock()
	d := c.Service.state.holdings.held.find(c.Delivery)
	if d == nil || d.handlerState == handlerLate {
		return false, false
	}
	return true, d.isInFlight()
}

// A wait is a call that waits for a service.
type wait struct {
	caller   Caller
	target   *Service
	forEnd   bool // waits for all handlers and callbacks of the target
	forGroup bool // waits for all records of the target's group

	holds, inFlight bool // the results of caller.holding

	// Only a drain has these.
	refused chan struct{} // gets a value when a record of the group has found no room among the dead letters
	full    map[int]int64 // partition => offset of that record; guarded by the lock of waits
}

// waitsFor reports whether w cannot end before the caller of other goes on.
func (w *wait) waitsFor(other *wait) bool {
	caller := other.caller.Service
	if caller == nil {
		return false
	}
	needsItsEnd := w.forEnd && caller == w.target
	return needsItsEnd || (w.forGroup && other.blocks(w.target.group))
}

// blocks reports whether the group cannot become idle during the wait. In the caller's own connection, that is assumed
// even if it has settled its record, because the next record may need its thread (SV-05, CL-01).
func (w *wait) blocks(group Group) bool {
	own := w.caller.Service.group
	holdsInSameConnection := w.holds && own == group
	return holdsInSameConnection || (w.inFlight && own.family() == group.family())
}

// waits has the waits of all services of the process, because handlers may wait for services of any broker.
var waits = waitSet{all: map[*wait]bool{}}

type waitSet struct {
	mu  sync.Mutex
	all map[*wait]bool
}

// begin adds the wait, or returns false if its caller would wait for itself, also through other waits.
func (set *waitSet) begin(w *wait) bool {
	w.holds, w.inFlight = w.caller.holding()
	set.mu.Lock()
	defer set.mu.Unlock()
	if w.caller.Service != nil && set.leadsTo(w, w, map[*wait]bool{}) {
		return false
	}
	set.all[w] = true
	return true
}

func (set *waitSet) leadsTo(from, goal *wait, visited map[*wait]bool) bool {
	if from.waitsFor(goal) {
		return true
	}
	visited[from] = true
	for next := range set.all {
		if !visited[next] && from.waitsFor(next) && set.leadsTo(next, goal, visited) {
			return true
		}
	}
	return false
}

func (set *waitSet) end(w *wait) {
	set.mu.Lock()
	defer set.mu.Unlock()
	delete(set.all, w)
}

// reportNoRoom tells the drains of the group that a record has found no room among the dead letters.
func (set *waitSet) reportNoRoom(group Group, partition int, offset int64) {
	set.mu.Lock()
	defer set.mu.Unlock()
	for w := range set.all {
		if w.refused == nil || w.target.group != group {
			continue
		}
		if w.full == nil {
			w.full = map[int]int64{}
		}
		w.full[partition] = offset
		select {
		case w.refused <- struct{}{}:
		default:
		}
	}
}

// isBlocked reports whether, since the drain began, the first record of every partition that has records
// has found no room among the dead letters. By key, the broker knows that.
func (set *waitSet) isBlocked(w *wait, backlog Backlog) bool {
	set.mu.Lock()
	defer set.mu.Unlock()
	for i, p := range backlog.Partitions {
		offset, full := w.full[i]
		if w.target.isByKey() {
			full = p.Refused
		} else {
			full = full && offset == p.Committed
		}
		if p.Lag > 0 && !full {
			return false
		}
	}
	return true
}
