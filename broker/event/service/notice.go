package service

import (
	"context"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/notice"
)

// A Notice is the result of [Service.Supervise]. It may be empty; then repeat the call.
type Notice struct {
	Entry   *notice.Entry // an entry that the supervisor must log, or nil
	Overdue int64         // if not 0: interrupt the handler of this delivery, and start another worker
	End     bool

	failure *Failure
	// If not nil, this is only a mark, which Supervise sets under the lock when all earlier notices are dealt with.
	isReached *bool
}

// Supervise records that the last notice is dealt with, and waits at most for the slice until a handler
// has run for too long, or there is an entry to log. One thread repeats it for each service and loop.
func (s *Service) Supervise(slice time.Duration) (next Notice) {
	ctx, cancel := within(context.Background(), slice)
	defer cancel()
	l := &s.limits
	s.await(ctx, func() bool {
		// Only this call proves that the last entry is logged. If WaitIdle returned the failure earlier, the program
		// might exit without that entry.
		if done := l.taken; done != nil {
			l.taken = nil
			if done.failure != nil {
				s.finishFailure(done.failure)
			}
			s.update()
		}
		if s.endEntry != nil && s.hasEnded() { // every worker may be overdue
			l.notices = append(l.notices, Notice{Entry: s.endEntry})
			s.endEntry = nil
		}
		for len(l.notices) > 0 && l.notices[0].isReached != nil {
			*l.notices[0].isReached = true
			l.notices = slices.Delete(l.notices, 0, 1)
			s.update()
		}
		if len(l.notices) > 0 {
			next = l.notices[0]
			l.taken = new(next)
			l.notices = slices.Delete(l.notices, 0, 1)
			return true
		}
		next.End = s.noticesAreOver()
		if next.End && l.timer != nil {
			l.timer.Stop()
		}
		return next.End
	})
	return next
}

// notify gives the supervisor an entry to log, unless the entry is nil or the supervisor may have ended.
func (s *Service) notify(entry *notice.Entry) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if entry != nil {
		s.addNotice(Notice{Entry: entry})
	}
}

// notifyAndWait is notify for several entries. It reports whether the supervisor has logged them before ctx has ended.
func (s *Service) notifyAndWait(ctx context.Context, entries ...*notice.Entry) (isLogged bool) {
	for _, entry := range entries {
		s.notify(entry)
	}
	isDone := false
	s.locked(func() { s.addNotice(Notice{isReached: &isDone}) })
	s.await(ctx, func() bool {
		isLogged = isDone
		return isDone || s.noticesAreOver()
	})
	return isLogged
}

// addNotice does nothing if the supervisor may have ended. The caller holds the lock.
func (s *Service) addNotice(n Notice) {
	if !s.noticesAreOver() {
		s.limits.notices = append(s.limits.notices, n)
		s.update()
	}
}

// noticesAreOver reports whether no handler can cause another notice. The caller holds the lock.
func (s *Service) noticesAreOver() bool { return s.limits.expiring == 0 && (s.closed || s.hasEnded()) }

// NoticeReady returns when [Service.Supervise] need not wait, or ctx has ended.
func (s *Service) NoticeReady(ctx context.Context) {
	s.await(ctx, func() bool { return len(s.limits.notices) > 0 || s.noticesAreOver() })
}

// AwaitNotices returns when the supervisor has dealt with all notices, so that a program that then ends has
// logged them. It waits at most a second, because the caller may be the supervisor, in the user's logger.
func (s *Service) AwaitNotices(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	s.await(ctx, func() bool { return s.limits.expiring == 0 && len(s.limits.notices) == 0 && s.limits.taken == nil })
}
