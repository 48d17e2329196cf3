package service

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"sync"
	"time"
)

// A stop waits for the running handlers, and a handler may wait for room. That wait never ends if the next stage of its
// pipeline has stopped, too. No order of the stops helps in a cycle, or if that stage is another process. So during a
// stop, the broker publishes waiting sends beyond its limits (SV-35).
//
// The broker cannot tell a handler's send from the other sends of its process. It therefore publishes them all, but
// only in rounds. A thread that sends without end then adds one record or batch in each round.
//
// A handler may also send to a broker that is not part of its run. But such a broker may as well be unrelated, and a
// drain, which may last for hours, must keep the back pressure. So in these cases the rounds begin late, and are
// frequent only where no worker will make room.

const (
	shortOverfillPause = time.Millisecond       // after a round that has found sends
	longOverfillPause  = 100 * time.Millisecond // most stops are over before the first round, and so exceed no limit
	lateOverfillDelay  = 5 * time.Second        // how long a stop must have lasted, or a drain have made no progress
	overfillRetry      = time.Second            // after an outage, or while the broker is too full even for a stop
)

const overfillAdvice = "the broker is far beyond its max_bytes, or does not answer; if a handler waits, start the " +
	"workers of the next topic, or kill this process, which costs no attempt"

// An Overfillable is a broker that can publish records that have no room.
type Overfillable interface {
	// Overfill publishes the process's sends that wait for room. It reports whether there may have been any, and
	// whether some are left. If no send has had to wait since the last round, it makes no call.
	Overfill(ctx context.Context) (hadSends, someWait bool)
}

// An OverfillingMember is a [Member] whose broker is an [Overfillable].
type OverfillingMember interface {
	Member
	Overfillable
}

// An overfiller makes the rounds of one service.
type overfiller struct {
	state   *state
	limits  *limits
	group   Group
	warning sync.Once

	// The state's lock guards these.
	brokers map[any]Overfillable // by Group.Broker: the service's own broker, and the brokers of its runs
	lateAt  time.Duration        // when a stop begins to overfill the other brokers, by state.now
	stops   int                  // calls that wait for the end of the service, perhaps after another has given up
	running job
	rounds  int // in progress; a stop waits for them, because a send after the stop must not exceed the limits
}

// add makes a later stop overfill the broker of this member. The caller holds the lock.
func (o *overfiller) add(member Member, group Group) {
	if m, overfills := member.(OverfillingMember); overfills {
		o.brokers[group.Broker] = m
	}
}

// start overfills until no stop waits for the user's code. The service must have stopped. The caller holds the lock.
func (o *overfiller) start() {
	o.lateAt = cmp.Or(o.lateAt, o.state.now()+lateOverfillDelay) // a program may repeat a stop with a short limit
	o.state.request(&o.running, func() {
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		o.state.mu.Lock()
		brokers := maps.Clone(o.brokers)
		delay := max(o.lateAt-o.state.now(), longOverfillPause)
		o.state.mu.Unlock()
		for _, b := range brokers { // side by side, because a cluster may not answer
			go o.makeRounds(ctx, b)
		}
		go func() {
			for pause := delay; sleep(ctx, pause); pause = time.Second {
				o.overfillLate(ctx, brokers)
			}
		}()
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

// followDrain overfills whenever the number of unsettled records has not changed for a while, until ctx ends.
func (o *overfiller) followDrain(ctx context.Context, member Member, last Backlog) {
	for sleep(ctx, lateOverfillDelay) {
		backlog, err := member.Backlog(ctx)
		if err == nil && backlog.count(Partition.unsettled) == last.count(Partition.unsettled) {
			o.overfillLate(ctx, nil)
		}
		last = backlog
	}
}

// overfillLate makes rounds for a second in the brokers with a stalled topic, apart from these brokers. In a stop, the
// other waiting sends get one round. In a drain, only those to its own topic do, for which a handler waits for itself.
func (o *overfiller) overfillLate(ctx context.Context, except map[any]Overfillable) {
	for w := range listRoomWaits() {
		go func() {
			ctx, cancel := context.WithTimeout(ctx, time.Second)
			defer cancel()
			switch {
			case except[w.Broker] != nil:
			case w.Broker.IsStalled(w.Topic):
				o.makeRounds(ctx, w.Broker)
			case o.state.isStopping() || (w.Broker == o.group.Broker && w.Topic == o.group.Topic):
				o.makeRound(ctx, w.Broker)
			}
		}()
	}
}

func (o *overfiller) makeRounds(ctx context.Context, b Overfillable) {
	for pause := longOverfillPause; sleep(ctx, pause); {
		switch hadSends, someWait := o.makeRound(ctx, b); {
		case someWait:
			pause = overfillRetry
			if ctx.Err() == nil {
				e := o.group.warning("a send still waits for room during a stop", slog.String("advice", overfillAdvice))
				o.warning.Do(func() { o.state.notify(e) })
			}
		case hadSends:
			pause = shortOverfillPause
		default:
			pause = min(2*pause, longOverfillPause)
		}
	}
}

// isNeeded reports whether a stop waits for the user's code. The caller holds the lock.
func (o *overfiller) isNeeded() bool {
	runsUserCode := o.state.holdings.isBusy() || o.limits.hasOverdueBody() || !o.state.callbacks.done
	return runsUserCode && (o.stops > 0 || !o.state.life.abandonsHandlers())
}

// makeRound overfills once, unless the user's code has just finished.
func (o *overfiller) makeRound(ctx context.Context, b Overfillable) (hadSends, someWait bool) {
	var isDue bool
	o.state.locked(func() {
		isDue = !o.state.isStopping() || o.isNeeded() // before the stop, the round belongs to a drain
		o.rounds++
	})
	defer o.state.locked(func() { o.rounds-- })
	if !isDue {
		return false, false
	}
	return b.Overfill(ctx)
}

// sleep returns false if ctx ends before the time is over.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}
