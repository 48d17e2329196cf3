package service

import (
	"errors"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// TryNext is [Service.Next] for an event loop: its slice, the time limit for one call, is 0. It sets WouldWait in place
// of waiting for a file or a cluster (FI-13). The worker then still holds the delivery last, and repeats the call with
// Next on a thread that may wait.
func (s *Service) TryNext(thread Thread, last int64, timeout time.Duration) Step {
	if s.group.Home == "" {
		return s.Next(thread, last, timeout, 0)
	}
	needsThread := timeout == 0 || !s.isPlain(last)
	if needsThread || (s.options.Loop && s.holdings(thread) != nil) {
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
	s.mu.Lock()
	s.calls++
	s.removeOverdue(number)
	d := s.drop(number)
	s.mu.Unlock()
	defer s.locked(s.endCall)
	if d == nil || s.prefetcher.gather(d) || !d.markSettled() {
		return true
	}
	if _, err := s.member.Settle(s.notWaiting, d.settlement(Ack)); errors.Is(err, broker.ErrWouldWait) {
		s.holdAgain(d, true)
		return false
	}
	return true
}

// isPlain reports whether finishing the delivery needs no call except its acknowledgement, and no busy lock.
func (s *Service) isPlain(number int64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.phase < joined || s.batches.used {
		return false
	}
	d := s.find(number)
	if d == nil {
		return true
	}
	if d.failure != nil || !d.mu.TryLock() {
		return false
	}
	d.mu.Unlock()
	return true
}

// holdAgain undoes drop, and also markSettled if wasMarked is true. d may be nil.
func (s *Service) holdAgain(d *Delivery, wasMarked bool) {
	if d == nil {
		return
	}
	if wasMarked {
		d.mu.Lock()
		d.settled = false
		d.mu.Unlock()
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	d.returned = true // so it cannot become overdue
	s.held = append(s.held, d)
}
