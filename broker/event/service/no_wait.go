package service

import (
	"errors"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/holder"
)

// TryNext is [Service.Next] for an event loop: its slice, the time limit for one call, is 0. It sets WouldWait in place
// of waiting for a file or a cluster (FI-13). The worker must then repeat the call with Next, on a thread that may
// wait.
func (s *Service) TryNext(thread holder.Thread, last int64, timeout time.Duration) Step {
	if s.group.Home == "" {
		return s.Next(thread, last, timeout, 0)
	}
	needsThread := timeout == 0 || !s.isPlain(last)
	if needsThread || (s.options.Loop && s.siblings.heldBy(thread, s) != nil) {
		return Step{WouldWait: true}
	}
	return s.next(thread, last, timeout, 0, false)
}

// TryAck is [Service.Finish] with [Ack], for an event loop. It returns false in place of waiting for a file or a
// cluster, and for a batch or a record that has failed. The worker then still holds the delivery.
func (s *Service) TryAck(number int64) bool {
	if !s.isPlain(number) {
		return false
	}
	s.state.mu.Lock()
	s.state.holdings.beginCall()
	s.limits.removeOverdue(number)
	done, _ := s.state.beginAck(number, true)
	s.state.mu.Unlock()
	defer s.state.locked(s.state.endCall)
	var isRefused bool
	if s.prefetcher.mayGather(done) {
		s.prefetcher.gather(done)
	} else if done != nil {
		_, err := s.member.Settle(s.notWaiting, done.settlement(Ack))
		isRefused = errors.Is(err, broker.ErrWouldWait)
	}
	s.state.endAck(done, isRefused)
	return !isRefused
}

// isPlain reports whether finishing the delivery needs no call except its acknowledgement, and waits for no other.
func (s *Service) isPlain(number int64) bool {
	s.state.mu.Lock()
	defer s.state.mu.Unlock()
	if !s.state.life.hasJoined() || s.batches.used {
		return false
	}
	d := s.state.holdings.held.find(number)
	if d == nil {
		return len(s.state.holdings.unsynced) == 0
	}
	return d.failure == nil && !d.isSettling()
}
