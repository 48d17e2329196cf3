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

// notices is the queue of the supervisor. The state's lock guards it.
type notices struct {
	queue    []Notice
	taken    *Notice // the notice that the supervisor is handling, or nil
	expected int     // calls of limits.expire that will add a notice
}

// add is for a caller that knows that the supervisor has not ended. Others call [state.addNotice].
func (ns *notices) add(n Notice) { ns.queue = append(ns.queue, n) }

func (ns *notices) areDealtWith() bool {
	return ns.expected == 0 && len(ns.queue) == 0 && ns.taken == nil
}

// Supervise records that the last notice is dealt with, and waits at most for the slice until a handler
// has run for too long, or there is an entry to log. One thread repeats it for each service and loop.
func (s *Service) Supervise(slice time.Duration) (next Notice) {
	st := s.state
	ns := &st.notices
	st.awaitAtMost(context.Background(), slice, func() bool {
		if done := ns.taken; done != nil { // only this call proves that the last entry is logged
			ns.taken = nil
			st.finishFailure(done.failure)
			st.update()
		}
		if st.hasEnded() && st.life.takeUnlogged() { // no worker has logged it, because all are overdue
			ns.add(Notice{Entry: s.group.describeEnd(st.life.reason)})
		}
		for len(ns.queue) > 0 {
			first := ns.queue[0]
			ns.queue = slices.Delete(ns.queue, 0, 1)
			if first.isReached == nil {
				next = first
				ns.taken = new(next)
				return true
			}
			*first.isReached = true
			st.update()
		}
		next.End = st.noticesAreOver()
		if next.End && s.limits.timer != nil {
			s.limits.timer.Stop()
		}
		return next.End
	})
	return next
}

// notify takes the lock, and gives the supervisor an entry to log, unless the entry is nil.
func (st *state) notify(entry *notice.Entry) {
	if entry != nil {
		st.locked(func() { st.addNotice(Notice{Entry: entry}) })
	}
}

// notifyAndWait is notify for several entries. It reports whether the supervisor has logged them before ctx has ended.
func (st *state) notifyAndWait(ctx context.Context, entries ...*notice.Entry) (isLogged bool) {
	for _, entry := range entries {
		st.notify(entry)
	}
	isDone := false
	st.locked(func() { st.addNotice(Notice{isReached: &isDone}) })
	st.await(ctx, func() bool {
		isLogged = isDone
		return isDone || st.noticesAreOver()
	})
	return isLogged
}

// addNotice does nothing if the supervisor may have ended. The caller holds the lock.
func (st *state) addNotice(n Notice) {
	if !st.noticesAreOver() {
		st.notices.add(n)
		st.update()
	}
}

// noticesAreOver reports whether no handler can cause another notice. The caller holds the lock.
func (st *state) noticesAreOver() bool {
	return st.notices.expected == 0 && (st.life.closed || st.hasEnded())
}

// NoticeReady returns when [Service.Supervise] need not wait, or ctx has ended.
func (s *Service) NoticeReady(ctx context.Context) {
	s.state.await(ctx, func() bool { return len(s.state.notices.queue) > 0 || s.state.noticesAreOver() })
}

// AwaitNotices returns when the supervisor has dealt with all notices, so that a program that then ends has
// logged them. It waits at most a second, because the caller may be the supervisor, in the user's logger.
func (s *Service) AwaitNotices(ctx context.Context) {
	s.state.awaitAtMost(ctx, time.Second, s.state.notices.areDealtWith)
}
