package service

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func (r rig) nextCallback() Callback {
	next, err := r.NextCallback(1, time.Minute)
	require.NoError(r.t, err)
	return next
}

func TestCallbacks_EndWithTheMemberAndNotWithAWait(t *testing.T) {
	withRig(t, Options{Callbacks: true}, func(t *testing.T, r rig) {
		assert.Zero(t, r.nextCallback(), "the slice is over")
		r.CallbackReady(abandoned())
		assert.True(t, r.Running())

		time.AfterFunc(time.Second, func() { r.m.rebalances <- []int{3} })
		assert.Equal(t, time.Second, took(func() {
			r.CallbackReady(t.Context())
			r.CallbackReady(t.Context())
		}))
		assert.Equal(t, Callback{Partitions: []int{3}}, r.nextCallback())

		r.m.fails("rebalance", errFirst)
		assert.Equal(t, Callback{Partitions: []int{3}, Revoked: true}, r.nextCallback())
		calls := r.m.made("rebalance")
		r.CallbackReady(t.Context())
		assert.True(t, r.nextCallback().End)
		assert.Equal(t, calls, r.m.made("rebalance"))
		assert.Equal(t, errFirst, r.WaitEnd(t.Context(), Caller{}))
	})
}

func TestCallbacks_FailOnceAndOnlyWhileTheyRun(t *testing.T) {
	withRig(t, Options{Callbacks: true}, func(t *testing.T, r rig) {
		verdict := func() Verdict {
			verdict, _ := r.FailCallback(errFirst)
			return verdict
		}
		r.m.rebalances <- []int{0}
		r.nextCallback()
		assert.Equal(t, CountedFirst, verdict())
		assert.Equal(t, Ignored, verdict())
		r.nextCallback()
		assert.Equal(t, Ignored, verdict())
	})
}

func TestCallbacks_AStopWaitsForThemUnlessTheyAreItsCaller(t *testing.T) {
	withRig(t, Options{Callbacks: true}, func(t *testing.T, r rig) {
		r.m.rebalances <- []int{0}
		r.nextCallback()
		assert.Zero(t, r.StopAndWait(t.Context(), false, Caller{Service: r.Service}))
		assert.True(t, r.StopAndWait(expired(), true, Caller{}).GaveUp)
		assert.True(t, r.nextCallback().Revoked, "the member has left")
	})
}

func TestCallbacks_NeedNoWaitAfterTheirThreadHasFailed(t *testing.T) {
	withRig(t, Options{Callbacks: true}, func(t *testing.T, r rig) {
		r.begin() // keeps the member from leaving
		r.FailWorker(CallbackThread, errFirst)
		r.CallbackReady(t.Context())
		assert.True(t, r.nextCallback().End)
	})
}
