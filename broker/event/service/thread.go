package service

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
)

// A Thread identifies a thread, coroutine or task of this process. It must never wait for the hand-over of
// a record that it holds itself, so the record is taken from it instead (SV-14).
type Thread uint64

// bit hashes the thread to a single bit. If Service.threads lacks this bit, the thread has held no record there.
func (t Thread) bit() uint64 { return 1 << (uint64(t) * 0x9e3779b97f4a7c15 >> 58) }

// siblings are the services and loops of this process that are in the same group.
type siblings struct{ list atomic.Pointer[[]*Service] }

var families = struct {
	sync.Mutex
	byGroup map[Group]*siblings // the key is the result of Group.family
}{byGroup: map[Group]*siblings{}}

// addSibling registers the service after its join. It must precede the phase joined, because later calls read
// s.siblings without a lock.
func (s *Service) addSibling() {
	families.Lock()
	defer families.Unlock()
	list := []*Service{s}
	s.siblings = families.byGroup[s.group.family()]
	if s.siblings == nil {
		s.siblings = &siblings{}
		families.byGroup[s.group.family()] = s.siblings
	} else {
		list = append(list, *s.siblings.list.Load()...)
	}
	s.siblings.list.Store(&list)
}

// removeSibling unregisters the service. Call it once, after the leave.
func (s *Service) removeSibling() {
	families.Lock()
	defer families.Unlock()
	list := slices.DeleteFunc(slices.Clone(*s.siblings.list.Load()), func(other *Service) bool { return other == s })
	s.siblings.list.Store(&list)
	if len(list) == 0 {
		delete(families.byGroup, s.group.family())
	}
}

// A holding is a record that a thread holds for another service.
type holding struct {
	service  *Service
	delivery *Delivery
}

// holdings returns what the thread holds for the siblings of the service.
func (s *Service) holdings(thread Thread) (found []holding) {
	for _, other := range *s.siblings.list.Load() {
		if other == s || other.threads.Load()&thread.bit() == 0 {
			continue
		}
		other.mu.Lock()
		for _, d := range other.held {
			if d.thread == thread {
				found = append(found, holding{other, d})
			}
		}
		other.mu.Unlock()
	}
	return found
}

// isHandingOver reports whether the record's partition has moved away from its holder, in the group of s.
// With toMe, s must be the new owner. The time of the delivery tells a cluster from its clone.
func (s *Service) isHandingOver(ctx context.Context, h holding, toMe bool) bool {
	i := h.delivery.Partition
	theirs, err := h.service.member.Backlog(ctx)
	if err != nil || i >= len(theirs.Partitions) || theirs.Partitions[i].Owned {
		return false
	}
	mine, err := s.member.Backlog(ctx)
	if err != nil || len(mine.Partitions) != len(theirs.Partitions) {
		return false
	}
	p := mine.Partitions[i]
	isSameDelivery := p.InFlight > 0 && p.Since.Equal(theirs.Partitions[i].Since)
	return isSameDelivery && (p.Owned || !toMe)
}

// takeOver takes the records from their holder as soon as this loop owns their partitions, until the
// caller calls stop.
func (s *Service) takeOver(holdings []holding) (stop func()) {
	ctx, stop := context.WithCancel(s.taking)
	revokeMoved := func() <-chan struct{} {
		moved := s.member.WatchDeliveries(ctx) // before the checks, so that no change is missed
		for _, h := range holdings {
			if ctx.Err() == nil && s.isHandingOver(ctx, h, true) && ctx.Err() == nil {
				h.service.revoke(h.delivery, Release, "", nil)
			}
		}
		return moved
	}
	go func(moved <-chan struct{}) {
		for ctx.Err() == nil {
			select {
			case <-moved:
				moved = revokeMoved()
			case <-ctx.Done():
			}
		}
	}(revokeMoved())
	return stop
}

// beforeGroupWait prepares a wait for all records of the group. If the caller is the body of a loop, it
// loses the records that it is handing over. If it still holds a record, the result names that loop.
func (s *Service) beforeGroupWait(ctx context.Context, caller Caller) Caller {
	for _, h := range s.holdings(caller.Thread) {
		if !h.service.options.Loop { // the caller names its handler
			continue
		}
		if s.isHandingOver(ctx, h, false) {
			h.service.revoke(h.delivery, Release, "", nil)
		} else if h.service.check(ctx, h.delivery) > late {
			caller.Service = h.service
			caller.Delivery = h.delivery.Delivery
		}
	}
	return caller
}
