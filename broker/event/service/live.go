package service

import (
	"sync"

	"github.com/eventbroker/eventbroker/broker/holder"
)

// live has the services and loops of the process that have joined, until none of the user's code runs in them. Unlike
// families, it keeps a service that has left without its handlers, because a later stop waits for these again.
var live = liveSet{all: map[*state]*Service{}}

// The lock of a liveSet comes after the locks of the states.
type liveSet struct {
	mu  sync.Mutex
	all map[*state]*Service
}

func (set *liveSet) add(s *Service) {
	set.mu.Lock()
	defer set.mu.Unlock()
	set.all[s.state] = s
}

func (set *liveSet) remove(st *state) {
	set.mu.Lock()
	defer set.mu.Unlock()
	delete(set.all, st)
}

// list returns the services that match. The function must take no lock.
func (set *liveSet) list(matches func(*Service) bool) (found []*Service) {
	set.mu.Lock()
	defer set.mu.Unlock()
	for _, s := range set.all {
		if matches(s) {
			found = append(found, s)
		}
	}
	return found
}

// mayHold returns the services in which the thread may hold a record, or run a callback.
func (set *liveSet) mayHold(thread holder.Thread) []*Service {
	return set.list(func(s *Service) bool { return s.mayHold(thread) })
}
