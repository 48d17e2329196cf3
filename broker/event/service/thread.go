package service

import (
	"context"

	"github.com/eventbroker/eventbroker/broker/holder"
)

// A thread must never wait for the hand-over of a record that it holds itself, so the record is taken from it instead
// (SV-14).

// threadBit hashes the thread to a single bit. If Service.threads lacks this bit, the thread has held no record there.
func threadBit(thread holder.Thread) uint64 { return 1 << (uint64(thread) * 0x9e3779b97f4a7c15 >> 58) }

// Thread returns the thread that holds the record.
func (d *Delivery) Thread() holder.Thread { return d.thread }

// of returns the deliveries that the thread holds.
func (list deliveries) of(thread holder.Thread) (found deliveries) {
	for _, d := range list {
		if d.thread == thread {
			found = append(found, d)
		}
	}
	return found
}

// mayHold reports whether the thread may hold a record of the service, or run its callback. It needs no lock.
func (s *Service) mayHold(thread holder.Thread) bool { return s.threads.Load()&threadBit(thread) != 0 }

// heldBy takes the lock, and returns the records that the thread holds.
func (s *Service) heldBy(thread holder.Thread) deliveries {
	if !s.mayHold(thread) {
		return nil
	}
	s.state.mu.Lock()
	defer s.state.mu.Unlock()
	return s.state.holdings.held.of(thread)
}

// A holding is a record that a thread holds for another service.
type holding struct {
	service  *Service
	delivery *Delivery
}

// heldBy returns the records that the thread holds in these services. It skips the service except.
func (family *siblings) heldBy(thread holder.Thread, except *Service) (found []holding) {
	for _, other := range *family.list.Load() {
		if other != except {
			for _, d := range other.heldBy(thread) {
				found = append(found, holding{other, d})
			}
		}
	}
	return found
}

// isHandingOver reports whether the record's partition has moved away from its holder, in the group of me.
// With toMe, me must be the new owner. The time of the delivery tells a cluster from its clone.
func (h holding) isHandingOver(ctx context.Context, me Member, toMe bool) bool {
	i := h.delivery.Partition
	theirs, err := h.service.member.Backlog(ctx)
	if err != nil || i >= len(theirs.Partitions) || theirs.Partitions[i].Owned {
		return false
	}
	mine, err := me.Backlog(ctx)
	if err != nil || len(mine.Partitions) != len(theirs.Partitions) {
		return false
	}
	p := mine.Partitions[i]
	isSameDelivery := p.InFlight > 0 && p.Since.Equal(theirs.Partitions[i].Since)
	return isSameDelivery && (p.Owned || !toMe)
}

// revoke takes the record from its holder, and counts no attempt.
func (h holding) revoke() {
	h.service.settler.revoke([]*Delivery{h.delivery}, Settlement{Outcome: Release}, nil)
}

// takeOver takes the records from their holder as soon as this loop owns their partitions, until the
// caller calls stop.
func (s *Service) takeOver(outer []holding) (stop func()) {
	ctx, stop := context.WithCancel(s.state.taking)
	revokeMoved := func() <-chan struct{} {
		moved := s.member.WatchDeliveries(ctx) // before the checks, so that no change is missed
		for _, h := range outer {
			if ctx.Err() == nil && h.isHandingOver(ctx, s.member, true) && ctx.Err() == nil {
				h.revoke()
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
	for _, h := range s.siblings.heldBy(caller.Thread, s) {
		if !h.service.options.Loop { // the caller names its handler
			continue
		}
		if h.isHandingOver(ctx, s.member, false) {
			h.revoke()
		} else if h.service.settler.check(ctx, []*Delivery{h.delivery}) > late {
			caller.Service = h.service
			caller.Delivery = h.delivery.Delivery
		}
	}
	return caller
}
