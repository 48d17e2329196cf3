package service

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/conformance/kit/bubble"
)

// SV-35.
func TestOverfill_PausesByTheResultOfItsLastRound(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		roundsIn := func(d time.Duration, hadSends, someWait bool) int {
			before := len(r.m.made("overfill"))
			r.m.set(func() { r.m.overfill = [2]bool{hadSends, someWait} })
			pass(d)
			return len(r.m.made("overfill")) - before
		}
		r.begin()
		r.Stop()
		assert.Equal(t, 10, roundsIn(longOverfillPause+9*shortOverfillPause, true, false))
		assert.Equal(t, 5, roundsIn(31*shortOverfillPause, false, false), "the pause doubles")
		assert.Equal(t, 3, roundsIn(3*overfillRetry, true, true))
		assert.Equal(t, []string{"a send still waits for room during a stop"}, r.logged())
	})
}

// SV-35.
func TestOverfill_GoesOnWhileTheStopWaitsForTheUsersCode(t *testing.T) {
	for name, test := range map[string]struct {
		options      Options
		holds, wants bool
	}{
		"a callback":          {Options{Callbacks: true}, false, true},
		"an overdue body":     {Options{Loop: true, HandlerTimeout: tick}, true, true},
		"an overdue handler":  {Options{HandlerTimeout: tick}, true, false},
		"a loop with no body": {Options{Loop: true}, false, false},
	} {
		withRig(t, test.options, func(t *testing.T, r rig) {
			if test.holds {
				r.begin()
				pass(tick)
			}
			r.Stop()
			pass(time.Second)
			r.overfiller.makeRound(t.Context(), r.m) // as if the last code had ended just before a round
			assert.Equal(t, test.wants, len(r.m.made("overfill")) > 0, name)
		})
	}
}

// SV-35. Otherwise a send after the stop could exceed the limits.
func TestOverfill_AStopWaitsForTheLastRound(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.begin()
		r.m.set(func() { r.m.overfill[1] = true })
		r.m.during("overfill", func() {
			r.Finish(1, Ack, "")
			time.Sleep(time.Minute)
		})
		assert.Equal(t, longOverfillPause+time.Minute, took(func() { r.StopAndWait(t.Context(), false, Caller{}) }))
	})
}

// SV-35. A destructor follows a stop with a limit, and one stop may reach its limit while another waits.
func TestOverfill_LastsWhileAnyStopWaits(t *testing.T) {
	for _, beginsEarly := range []bool{false, true} {
		withRig(t, Options{}, func(t *testing.T, r rig) {
			stop := func() Stopped { return r.StopAndWait(t.Context(), false, Caller{}) }
			roundsFollow := func() bool {
				before := len(r.m.made("overfill"))
				pass(time.Second)
				return len(r.m.made("overfill")) > before
			}
			r.begin()
			if beginsEarly {
				start(stop)
			}
			assert.True(t, r.StopAndWait(expired(), true, Caller{}).GaveUp)
			assert.Equal(t, beginsEarly, roundsFollow())
			stopped := start(stop)
			assert.True(t, roundsFollow())
			r.Finish(1, Ack, "")
			<-stopped
			assert.False(t, roundsFollow())
		})
	}
}

// A fullBroker counts its rounds.
type fullBroker struct {
	isStalled bool
	rounds    atomic.Int32
}

func (b *fullBroker) Overfill(context.Context) (hadSends, someWait bool) {
	b.rounds.Add(1)
	return true, false
}

func (b *fullBroker) IsStalled(string) bool { return b.isStalled }

// addSend lists a send that waits until the test ends.
func addSend(t *testing.T, b FullBroker, topic string) {
	done := make(chan struct{})
	t.Cleanup(func() { close(done) })
	RoomWait{b, topic}.Add(done)
}

func newFullBroker(t *testing.T, isStalled bool, topic string) *fullBroker {
	b := &fullBroker{isStalled: isStalled}
	addSend(t, b, topic)
	return b
}

// withRoomWaits runs a test in a bubble whose clock has the real date, so that it counts as the whole process.
func withRoomWaits(t *testing.T, test func(*testing.T)) {
	bubble.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(processStart) + time.Second)
		test(t)
	})
}

// SV-35.
func TestOverfill_ReachesOtherBrokersLate(t *testing.T) {
	withRoomWaits(t, func(t *testing.T) {
		r := newRig(t, Options{}, Group{}).join()
		served := newFullBroker(t, false, "u")
		stalled := newFullBroker(t, true, "u")
		ofRun := newFullBroker(t, true, "u")
		r.overfiller.brokers[ofRun] = ofRun
		r.begin()
		stopFor := func(limit time.Duration) {
			ctx, cancel := context.WithTimeout(t.Context(), limit)
			defer cancel()
			r.StopAndWait(ctx, true, Caller{})
			pass(0)
		}
		stopFor(lateOverfillDelay - time.Second)
		assert.Zero(t, served.rounds.Load()+stalled.rounds.Load())
		ofRun.rounds.Store(0)
		stopFor(3900 * time.Millisecond) // the time counts from the first stop
		assert.EqualValues(t, 3, served.rounds.Load())
		assert.InDelta(t, 2600, stalled.rounds.Load(), 5)
		assert.InDelta(t, 3800, ofRun.rounds.Load(), 5, "it has rounds already")
	})
}

// SV-35.
func TestOverfill_KeepsTheBackPressureOfADrain(t *testing.T) {
	withRoomWaits(t, func(t *testing.T) {
		r := newRig(t, Options{}, Group{Topic: "t"}).join()
		served := newFullBroker(t, false, "t")
		stalled := newFullBroker(t, true, "u")
		setLag := func(lag int) { r.m.set(func() { r.m.backlog.Partitions = []Partition{{Lag: lag}} }) }
		setLag(100)
		addSend(t, r.m, "u")
		start(func() error { return r.Drain(t.Context(), false, Caller{}) })
		for i := range 10 {
			setLag(99 - i)
			pass(lateOverfillDelay)
		}
		assert.Zero(t, stalled.rounds.Load(), "the drain makes progress")
		pass(2*lateOverfillDelay - time.Second)
		assert.InDelta(t, 900, stalled.rounds.Load(), 5)
		assert.Empty(t, r.m.made("overfill"))

		addSend(t, r.m, "t")
		pass(lateOverfillDelay)
		assert.Len(t, r.m.made("overfill"), 1, "its own topic")
		assert.Zero(t, served.rounds.Load())

		r.m.fails("backlog", errOutage)
		pass(time.Minute)
		assert.Len(t, r.m.made("overfill"), 1, "an outage is no lack of room")
	})
}

func TestOverfill_LeavesTheSendsOfOtherBubblesAlone(t *testing.T) {
	outside := newFullBroker(t, true, "u")
	isListed := func() bool { return listRoomWaits()[RoomWait{outside, "u"}] }
	require.Eventually(t, isListed, time.Minute, time.Millisecond)
	withRig(t, Options{}, func(t *testing.T, r rig) {
		inside := newFullBroker(t, true, "u")
		r.begin()
		r.Stop()
		pass(time.Minute)
		assert.Zero(t, outside.rounds.Load())
		for _, w := range roomWaits.Range {
			assert.NotSame(t, inside, w.(RoomWait).Broker)
		}
	})
}
