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
	return s.next(s.notWaiting, thread, last, timeout, 0)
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
	d := s.state.drop(number)
	s.state.mu.Unlock()
	defer s.state.locked(s.state.endCall)
	if d == nil || s.prefetcher.gather(d) || !d.markSettled() {
		return true
	}
	if _, err := s.member.Settle(s.notWaiting, d.settlement(Ack)); errors.Is(err, broker.ErrWouldWait) {
		s.state.holdAgain(d, true)
		return false
	}
	return true
}

// isPlain reports whether finishing the delivery needs no call except its acknowledgement, and no busy lock.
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
	if d.failure != nil || !d.mu.TryLock() {
		return false
	}
	d.mu.Unlock()
	return true
}
