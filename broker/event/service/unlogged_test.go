package service

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/notice"
)

func twoParts() []Unlogged {
	return []Unlogged{{Taken: 1, DeadLetters: []DeadLetter{{}}}, {Taken: 1, LeftOut: 2}}
}

// SV-31.
func TestUnlogged_ConfirmsEachPartOnceAndOnlyWhenItIsLogged(t *testing.T) {
	for _, loop := range []bool{false, true} {
		withRig(t, Options{Loop: loop}, func(t *testing.T, r rig) {
			assert.Empty(t, r.m.made("unlogged"))
			r.m.change(func() { r.m.unlogged = twoParts() })
			assert.Len(t, r.m.made("unlogged"), 1)
			r.m.fails("unlogged", errOutage) // the confirmation counts, but gets no answer
			assert.Equal(t, []string{"new dead letter"}, r.logged())
			r.m.fails("unlogged", nil)
			pass(retryInterval)
			assert.Equal(t, []string{"lines were left out"}, r.logged())
			assert.False(t, r.m.HasUnlogged())
		})
	}
}

// SV-31.
func TestUnlogged_AServiceThatStopsAtOnceLogsTheListBeforeItLeaves(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, Options{}, Group{})
		r.m.unlogged = twoParts()
		r.Stop()
		assert.Empty(t, r.join().m.made("leave"))
		assert.Len(t, r.logged(), 2)
		assert.False(t, r.m.HasUnlogged())
		assert.Len(t, r.m.made("leave"), 1)
	})
}

func TestUnlogged_CloseWaitsOnceForASupervisorThatIsGone(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.m.delays("unlogged", time.Minute)
		r.m.change(func() { r.m.unlogged = twoParts() })
		assert.Equal(t, time.Second, took(r.Close))
	})
}

func TestUnlogged_GivesUpOnAnErrorOrWithoutASupervisor(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.m.fails("unlogged", errFirst)
		r.m.change(func() { r.m.unlogged = twoParts() })
		assert.Empty(t, r.logged())
		r.Close()
		assert.False(t, r.state.notifyAndWait(t.Context(), &notice.Entry{}))
	})
}
