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

// An overfiller makes the rounds of one service.
type overfiller struct {
	state  *state
	limits *limits
	group  Group

	// A stop waits for a round; otherwise a send that follows the stop could still exceed the limits.
	isInRound bool // guarded by the state's lock
}

// run returns when the stop no longer waits for the user's code. The service must have stopped.
func (o *overfiller) run(member OverfillingMember) {
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		defer cancel()
		o.state.await(ctx, func() bool { return !o.isNeeded() })
	}()
	hasWarned := false
	for pause := longOverfillPause; !member.Closed(); {
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return
		}
		switch hadSends, someWait := o.makeRound(ctx, member); {
		case someWait:
			pause = overfillRetry
			if !hasWarned && ctx.Err() == nil {
				advice := slog.String("advice", overfillAdvice)
				o.state.notify(o.group.warning("a send still waits for room during a stop", advice))
			}
			hasWarned = true
		case hadSends:
			pause = shortOverfillPause
		default:
			pause = min(2*pause, longOverfillPause)
		}
	}
}

// isNeeded reports whether the stop waits for the user's code. The caller holds the lock.
func (o *overfiller) isNeeded() bool {
	runsUserCode := o.state.holdings.isBusy() || o.limits.hasOverdueBody() || !o.state.callbacks.done
	return runsUserCode && !o.state.life.abandonsHandlers()
}

// makeRound overfills once, unless the user's code has just finished.
func (o *overfiller) makeRound(ctx context.Context, member OverfillingMember) (hadSends, someWait bool) {
	o.state.locked(func() { o.isInRound = o.isNeeded() })
	if !o.isInRound { // only this goroutine writes it
		return false, false
	}
	defer o.state.locked(func() { o.isInRound = false })
	return member.Overfill(ctx)
}
