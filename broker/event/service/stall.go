package service

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker/holder"
)

// A handler may wait for room that nobody makes, because the next stage of its pipeline has stopped, too. A stop ends
// that wait through package holder. A drain or a closing has not stopped yet, so it looks for such handlers itself.

// A handler is *stalled* after this many checks in a row. Less would not outlast the restart of a worker in another
// process.
const (
	stallChecks   = 5
	stallInterval = time.Second
)

const errStalled earlyEnd = "a handler waits for room that nobody makes"

// A Broker is the broker of a send that waits for room. It is equal to the Group.Broker of its services.
type Broker interface {
	// Slowest returns the group of the topic that is furthest behind. It returns false if the broker does not answer.
	Slowest(topic string) (slowest Slowest, answers bool)
}

// Slowest describes the group for which the sends to a topic wait. It is zero if no group has records.
type Slowest struct {
	Name     string
	InFlight int  // the number of records
	Retries  bool // a member will take a record that has failed
}

// A RoomWait is the wait of a handler's send for room.
type RoomWait struct {
	Topic  string
	Broker Broker
	HomeID uint64          // as in Group
	Done   <-chan struct{} // closed when the wait has ended
}

// roomWaits has the waits of the process: *RoomWait => the deliveries of its handler.
var roomWaits sync.Map

// Begin lets the time limits, drains and closings of the process know the wait of the thread, until the caller calls
// end.
func (w *RoomWait) Begin(thread holder.Thread) (end func()) {
	var held deliveries // and not the thread, because a send may outlast its handler
	var resumes []func()
	for _, s := range live.mayHold(thread) {
		own := s.heldBy(thread)
		held = append(held, own...)
		if s.options.HandlerTimeout != 0 && !w.isInTopicOf(s.group) {
			for _, d := range heads(own) {
				resumes = append(resumes, s.limits.pause(d, w))
			}
		}
	}
	roomWaits.Store(w, held)
	return func() {
		roomWaits.Delete(w)
		for _, resume := range resumes {
			resume()
		}
	}
}

// AwaitStall returns true when the wait is stalled, and false if it ends first. The records of the thread closer make
// no room, because it waits for the handler.
func (w *RoomWait) AwaitStall(closer holder.Thread) bool {
	watch := stallWatch{caller: closer}
	for checks := 0; checks < stallChecks; {
		select {
		case <-w.Done:
			return false
		case <-time.After(stallInterval):
		}
		if checks++; watch.getsRoom(w, nil) {
			checks = 0
		}
	}
	return true
}

func (w *RoomWait) isInTopicOf(g Group) bool {
	return w.Topic == g.Topic && w.HomeID == g.HomeID && (w.HomeID != 0 || w.Broker == g.Broker)
}

func (w *RoomWait) isOver() bool {
	select {
	case <-w.Done:
		return true
	default:
		return false
	}
}

// listHeld returns the records that the handlers of the services hold, each with the wait of its handler, or nil.
func listHeld(services []*Service) map[*Delivery]*RoomWait {
	held := map[*Delivery]*RoomWait{}
	for _, s := range services {
		s.state.mu.Lock()
		for _, d := range s.state.holdings.held {
			held[d] = nil
		}
		s.state.mu.Unlock()
	}
	for key, list := range roomWaits.Range {
		for _, d := range list.(deliveries) {
			if _, isHeld := held[d]; isHeld && !key.(*RoomWait).isOver() {
				held[d] = key.(*RoomWait)
			}
		}
	}
	return held
}

// A stallWatch finds the stalled handlers of some services. One goroutine uses it.
type stallWatch struct {
	services  []*Service
	caller    holder.Thread // it waits for the services, so the records that it holds make no room
	isPatient bool          // a group that will retry a record still makes room

	held   map[*Delivery]*RoomWait // at the last check
	checks map[*RoomWait]int       // at how many checks in a row nobody has made room for the wait
}

// await returns true when the services have running handlers, and all of them are stalled. It returns false if ctx ends
// first.
func (sw *stallWatch) await(ctx context.Context) bool {
	for sleep(ctx, stallInterval) {
		sw.check()
		areStalled := len(sw.held) > 0
		for d := range sw.held {
			areStalled = areStalled && sw.has(d)
		}
		if areStalled {
			return true
		}
	}
	return false
}

// check must be called once in each stallInterval.
func (sw *stallWatch) check() {
	sw.held = listHeld(sw.services)
	checks := map[*RoomWait]int{}
	for _, w := range sw.held {
		if _, isChecked := checks[w]; w != nil && !isChecked {
			checks[w] = 0
			if !sw.getsRoom(w, nil) {
				checks[w] = sw.checks[w] + 1
			}
		}
	}
	sw.checks = checks
}

// has reports whether the handler of the delivery is stalled.
func (sw *stallWatch) has(d *Delivery) bool {
	w := sw.held[d]
	return sw.checks[w] >= stallChecks && !w.isOver()
}

// getsRoom reports whether a worker of any process is making room for the send. The workers of this process may wait
// for room themselves, also in a cycle, so it follows their waits. visited has the groups on the way there.
func (sw *stallWatch) getsRoom(w *RoomWait, visited []Group) bool {
	slowest, answers := w.Broker.Slowest(w.Topic)
	group := Group{Broker: w.Broker, HomeID: w.HomeID, Topic: w.Topic, Name: slowest.Name}.family()
	if !answers || slices.Contains(visited, group) {
		return !answers
	}
	held := listHeld(live.list(func(s *Service) bool {
		own := s.group.family()
		own.Home, own.Address = "", ""
		return own == group
	}))
	blocked := 0
	followed := map[RoomWait]bool{} // by their topics
	for d, next := range held {
		if next != nil || d.thread == sw.caller {
			blocked++
		}
		if next == nil {
			continue
		}
		if target := (RoomWait{Topic: next.Topic, Broker: next.Broker}); !followed[target] {
			followed[target] = true
			if sw.getsRoom(next, append(visited, group)) {
				return true
			}
		}
	}
	return slowest.InFlight > blocked || (sw.isPatient && slowest.Retries && blocked == 0)
}

// sleep returns false if ctx ends before the time is over.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}
