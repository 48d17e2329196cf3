package service

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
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
