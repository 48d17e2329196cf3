package service

import "context"

// watch notices what happens while the workers are busy: that the member is gone, that deliveries have
// ended without their handlers, or that the group is paused. When the workers have finished, it leaves the group.
func (s *Service) watch() {
	var scans job // beside the watch, because a call for each handler would keep it from hearing of the next change
	for {
		moved := s.member.WatchDeliveries(s.state.membership) // before the checks, so that no change is missed
		s.prefetcher.interrupt()                              // for the changes between two watches
		if moved == nil {
			s.settler.checkMember(context.Background())
		}
		s.limits.repeatOverdue()
		s.limits.replaceRejected()
		s.unlogged.check()
		if s.options.NewDelivery != nil { // otherwise there is no handler to cancel
			s.state.locked(func() { s.state.request(&scans, s.settler.cancelRevoked) })
		}
		select {
		case <-moved:
			s.prefetcher.interrupt() // at once, because the next watch begins with a round trip
		case <-s.state.membership.Done():
			return
		case <-s.state.mayLeave:
			s.leave()
			return
		}
	}
}

// watchLoop notices the dead letters that a loop must log, until its member is gone.
func (s *Service) watchLoop() {
	for !s.state.hasLeft() {
		changed := s.member.WatchDeliveries(s.state.membership)
		if changed == nil {
			return
		}
		s.unlogged.check()
		select {
		case <-changed:
		case <-s.state.membership.Done():
		}
	}
}
