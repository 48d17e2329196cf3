package service

import (
	"context"
	"log/slog"
	"time"
)

// A stop waits for the running handlers, and a handler may wait for room. That wait never ends if the next stage of its
// pipeline has stopped, too. No order of the stops helps in a cycle, or if that stage is another process. So during a
// stop, the broker publishes waiting sends beyond its limits (SV-35).
//
// The broker cannot tell a handler's send from the other sends of its process. It therefore publishes them all, but
// only in rounds. A thread that sends without end then adds one record or batch in each round.

const (
	shortOverfillPause = time.Millisecond       // after a round that has found sends
	longOverfillPause  = 100 * time.Millisecond // most stops are over before the first round, and so exceed no limit
	overfillRetry      = time.Second            // after an outage, or while the broker is too full even for a stop
)

const overfillAdvice = "the broker is far beyond its max_bytes, or does not answer; if a handler waits, start the " +
	"workers of the next topic, or kill this process, which costs no attempt"

// An OverfillingMember is a [Member] whose broker can publish records that have no room.
type OverfillingMember interface {
	Member
	// Overfill publishes the process's sends that wait for room. It reports whether there may have been any, and
	// whether some are left. If no send has had to wait since the last round, it makes no call.
	Overfill(ctx context.Context) (hadSends, someWait bool)
}

// overfillDuringStop returns when the stop no longer waits for the user's code. The service must have stopped.
func (s *Service) overfillDuringStop(member OverfillingMember) {
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		defer cancel()
		s.await(ctx, func() bool { return !s.needsOverfill() })
	}()
	hasWarned := false
	for pause := longOverfillPause; !s.member.Closed(); {
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return
		}
		switch hadSends, someWait := s.overfillOnce(ctx, member); {
		case someWait:
			pause = overfillRetry
			if !hasWarned && ctx.Err() == nil {
				s.notify(s.warning("a send still waits for room during a stop", slog.String("advice", overfillAdvice)))
			}
			hasWarned = true
		case hadSends:
			pause = shortOverfillPause
		default:
			pause = min(2*pause, longOverfillPause)
		}
	}
}

// needsOverfill reports whether the stop waits for the user's code. The caller holds the lock.
func (s *Service) needsOverfill() bool {
	hasOverdueBody := s.options.Loop && len(s.limits.overdue) > 0 // a loop cannot end without its body
	runsUserCode := s.isBusy() || hasOverdueBody || !s.callback.done
	return !s.gaveUp && !s.closed && runsUserCode
}

// overfillOnce makes a round, unless the user's code has just finished. A stop waits for the round; otherwise a send
// that follows the stop could still exceed the limits.
func (s *Service) overfillOnce(ctx context.Context, member OverfillingMember) (hadSends, someWait bool) {
	var isNeeded bool
	s.locked(func() {
		isNeeded = s.needsOverfill()
		s.overfills = isNeeded
	})
	if !isNeeded {
		return false, false
	}
	defer s.locked(func() { s.overfills = false })
	return member.Overfill(ctx)
}
