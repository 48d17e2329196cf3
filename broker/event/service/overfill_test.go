package service

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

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
type fullBroker struct{ rounds atomic.Int32 }

func (b *fullBroker) Overfill(context.Context) (hadSends, someWait bool) {
	b.rounds.Add(1)
	return false, false
}

// beginSend lists a send that waits until the caller closes the result.
func (b *fullBroker) beginSend(t *testing.T) chan struct{} {
	done := make(chan struct{})
	AddRoomWait(done, b)
	t.Cleanup(func() { RemoveRoomWait(done) })
	return done
}

// withRoomWaits is withRig, but its clock has the real date, so that its bubble counts as the whole process.
func withRoomWaits(t *testing.T, o Options, test func(*testing.T, rig)) {
	bubble.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(processStart) + time.Second)
		test(t, newRig(t, o, Group{}).join())
	})
}

// SV-35.
func TestOverfill_ReachesAnotherBrokerOnlyIfItsSendsAreStuck(t *testing.T) {
	withRoomWaits(t, Options{Callbacks: true}, func(t *testing.T, r rig) { // the stop waits for a callback
		var moving, stuck fullBroker
		var queue []chan struct{}
		for range 4 {
			queue = append(queue, moving.beginSend(t))
		}
		stuck.beginSend(t)
		r.Stop()
		for _, done := range queue {
			pass(stuckAfter - time.Second)
			close(done)
		}
		pass(stuckAfter)
		assert.Zero(t, stuck.rounds.Load())
		pass(time.Second)
		assert.Positive(t, stuck.rounds.Load())
		assert.Zero(t, moving.rounds.Load())

		var next fullBroker
		next.beginSend(t)
		pass(stuckAfter + time.Second)
		assert.Positive(t, next.rounds.Load(), "the first broker does not hide it")
	})
}

// SV-35.
func TestOverfill_InADrainNeedsAStuckSendAndASlowHandler(t *testing.T) {
	withRoomWaits(t, Options{}, func(t *testing.T, r rig) {
		r.m.during("idle", func() { <-r.state.taking.Done() })
		var stuck fullBroker
		stuck.beginSend(t)
		start(func() Stopped { return r.Drain(t.Context(), false, Caller{}) })
		for range 20 {
			d := r.begin()
			pass(time.Second)
			r.Finish(d.Delivery, Ack, "")
		}
		assert.Zero(t, stuck.rounds.Load())
		d := r.begin()
		pass(2*stuckAfter + time.Second)
		assert.Positive(t, stuck.rounds.Load())
		assert.Empty(t, r.m.made("overfill"), "its own broker is not stuck")
		r.Finish(d.Delivery, Ack, "")
	})
}

func TestOverfill_LeavesTheSendsOfOtherBubblesAlone(t *testing.T) {
	var outside, inside fullBroker
	outside.beginSend(t)
	withRig(t, Options{}, func(t *testing.T, r rig) {
		inside.beginSend(t)
		assert.Len(t, roomWaits.all, 1)
		r.begin()
		r.Stop()
		pass(time.Minute)
		assert.Zero(t, outside.rounds.Load())
	})
}
