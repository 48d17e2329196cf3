package service

// If a process ends while its handlers run, the group counts a failed attempt for their records, because one of them
// may have crashed it. But a deployment also ends processes, and should not turn slow, healthy records into dead
// letters. So a service tells its group when it is told to stop (CL-12).
//
// For example, a process gets SIGTERM, and SIGKILL 30 seconds later, while a handler needs a minute. The service
// announces its stop at the first signal. After the kill, another process gets the record, and logs why it comes again.
// The broker has counted a return, and the first returns of a record cost no attempt (CL-18).
//
// Invariants:
//
//   - A service announces its stop at most once, and only in a file or on a cluster.
//   - A service that has failed announces nothing, because the cause of its failure may yet crash the process.

// announceStop tells the group that a kill may follow, if handlers run. The caller holds the lock.
func (s *Service) announceStop() {
	runsHandlers := len(s.state.holdings.held)+len(s.limits.overdue) > 0
	if s.group.Home == "" || !s.state.life.tellToStop(runsHandlers) {
		return
	}
	go func() { // because a stop returns at once
		_ = s.member.SetStopping(s.state.membership) // the workers' own calls report errors
		s.state.locked(func() { s.state.life.announcement = announced })
	}()
}
