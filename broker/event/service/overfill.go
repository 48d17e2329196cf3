package service

import (
	"context"
	"log/slog"
	"slices"
	"time"
)

// A stop waits for the running handlers, and a handler may wait for room. That wait never ends if the next stage of its
// pipeline has stopped, too. No order of the stops helps in a cycle, or if that stage is another process. So during a
// stop, the broker publishes waiting sends beyond its limits (SV-35).
//
// The broker cannot tell a handler's send from the other sends of its process. It therefore publishes them all, but
// only in rounds. A thread that sends without end then adds one record or batch in each round.
//
// For the same reason, a stop at first overfills only its own broker and the brokers of its run. Any other broker may
// be unrelated, so it follows only when its sends are stuck; see room_wait.go. A drain may last long and must keep the
// back pressure, so it overfills only stuck brokers.

const (
	shortOverfillPause = time.Millisecond       // after a round that has found sends
	longOverfillPause  = 100 * time.Millisecond // most stops are over before the first round, and so exceed no limit
	overfillRetry      = time.Second            // after an outage, or while the broker is too full even for a stop
)

const overfillAdvice = "the broker is far beyond its max_bytes, or does not answer; if a handler waits, start the " +
	"workers of the next topic, or kill this process, which costs no attempt"

// An Overfillable is a broker that can publish records that have no room. Equal values are the same broker.
type Overfillable interface {
	// Overfill publishes the process's sends that wait for room. It reports whether there may have been any, and
	// whether some are left. If no send has had to wait since the last round, it makes no call.
	Overfill(ctx context.Context) (hadSends, someWait bool)
}

// An overfiller makes the rounds of one service.
type overfiller struct {
	state  *state
	limits *limits
	group  Group

	// The state's lock guards these.
	brokers []Overfillable // the service's own broker, and the brokers of its runs
	stops   int            // calls that wait for the end of the service, perhaps after another has given up
	running job
	rounds  int // in progress; a stop waits for them, because a send after the stop must not exceed the limits
}

// add makes a later stop overfill the broker, unless that is nil. The caller holds the lock.
func (o *overfiller) add(b Overfillable) {
	if b != nil && !slices.Contains(o.brokers, b) {
		o.brokers = append(o.brokers, b)
	}
}

// start overfills until no stop waits for the user's code. The service must have stopped. The caller holds the lock.
func (o *overfiller) start() {
	o.state.request(&o.running, func() {
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		var brokers []Overfillable
		o.state.locked(func() { brokers = slices.Clone(o.brokers) })
		go o.overfill(ctx, brokers)
		o.state.await(ctx, func() bool { return !o.isNeeded() })
	})
}

// beginStop keeps the rounds going for a stop that waits, until it calls end.
func (o *overfiller) beginStop() (end func()) {
	o.state.locked(func() {
		o.stops++
		o.start()
	})
	return func() { o.state.locked(func() { o.stops-- }) }
}

// overfill makes rounds in these brokers, and in each broker that turns out to be stuck, until ctx ends.
func (o *overfiller) overfill(ctx context.Context, brokers []Overfillable) {
	for _, b := range brokers { // side by side, because a cluster may not answer
		go o.makeRounds(ctx, b)
	}
	for b := roomWaits.awaitStuck(ctx, brokers); b != nil; b = roomWaits.awaitStuck(ctx, brokers) {
		if o.state.isStopping() || o.hasSlowHandler() { // otherwise the stuck send does not hold up this drain
			brokers = append(brokers, b)
			go o.makeRounds(ctx, b)
		}
	}
}

func (o *overfiller) hasSlowHandler() bool {
	o.state.mu.Lock()
	defer o.state.mu.Unlock()
	isSlow := func(d *Delivery) bool { return o.state.now()-d.began >= stuckAfter }
	return slices.ContainsFunc(o.state.holdings.held, isSlow)
}

func (o *overfiller) makeRounds(ctx context.Context, b Overfillable) {
	hasWarned := false
	for pause := longOverfillPause; sleep(ctx, pause); {
		switch hadSends, someWait := o.makeRound(ctx, b); {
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

// isNeeded reports whether a stop or drain waits for the user's code. The caller holds the lock.
func (o *overfiller) isNeeded() bool {
	runsUserCode := o.state.holdings.isBusy() || o.limits.hasOverdueBody() || !o.state.callbacks.done
	return runsUserCode && (o.stops > 0 || !o.state.life.abandonsHandlers())
}

// makeRound overfills once, unless the user's code has just finished.
func (o *overfiller) makeRound(ctx context.Context, b Overfillable) (hadSends, someWait bool) {
	var isDue bool
	o.state.locked(func() {
		isDue = o.isNeeded()
		o.rounds++
	})
	defer o.state.locked(func() { o.rounds-- })
	if !isDue {
		return false, false
	}
	return b.Overfill(ctx)
}
