package service

import "context"

// watch notices what happens while the workers are busy: that the member is gone, that deliveries have
// ended without their handlers, or that the group is paused. When the workers have finished, it leaves the group.
func (s *Service) watch() {
	scanDue := make(chan struct{}, 1)
	if s.options.NewDelivery != nil {
		go s.scan(scanDue)
	}
	for {
		moved := s.member.WatchDeliveries(s.membership) // before the checks, so that no change is missed
		s.prefetcher.interrupt()                        // for the changes between two watches
		if moved == nil {
			s.checkMember(context.Background())
		}
		s.repeatOverdue()
		s.replaceRejected()
		s.checkUnlogged()
		select {
		case scanDue <- struct{}{}:
		default:
		}
		select {
		case <-moved:
			s.prefetcher.interrupt() // at once, because the next watch begins with a round trip
		case <-s.membership.Done():
			return
		case <-s.mayLeave:
			s.leave()
			return
		}
	}
}

// watchLoop notices the dead letters that a loop must log, until its member is gone.
func (s *Service) watchLoop() {
	for !s.hasLeft() {
		changed := s.member.WatchDeliveries(s.membership)
		if changed == nil {
			return
		}
		s.checkUnlogged()
		select {
		case <-changed:
		case <-s.membership.Done():
		}
	}
}

// scan cancels the handlers of revoked records whenever that is due, until the member has left. It makes a call for
// each handler, so it would keep watch from hearing of the next change in time.
func (s *Service) scan(due <-chan struct{}) {
	for {
		select {
		case <-due:
		case <-s.membership.Done():
			return
		}
		for checked := false; !checked && !s.hasLeft(); {
			checked = s.cancelRevoked()
		}
	}
}

// cancelRevoked reports whether it has checked all records. It stops if a cluster does not answer.
func (s *Service) cancelRevoked() bool {
	s.mu.Lock()
	s.scans++
	handling := s.handling()
	s.mu.Unlock()
	for _, d := range handling {
		switch s.check(context.Background(), d) {
		case unanswered:
			return false
		case late:
			d.Handler.Cancel(nil)
		}
	}
	return true
}
