package engine

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// beginWalk returns a new walk and its first delivery, which may be nil.
func beginWalk(t *testing.T, e *Engine) (*Walk, *Delivery) {
	t.Helper()
	w, err := e.Drain()
	require.NoError(t, err)
	d, err := w.Next(100)
	require.NoError(t, err)
	return w, d
}

func TestWalkKeepsItsCursorUntilItEnds(t *testing.T) {
	e := open(t, Options{})
	subscribe(t, e, "a")
	publish(t, e, "x")
	publish(t, e, "y")
	first, d := beginWalk(t, e)
	settle(t, d, Confirmed)
	_, d = beginWalk(t, e)
	require.Nil(t, d, "the turn of the first walk goes on")

	first.End()
	_, d = beginWalk(t, e)
	require.NotNil(t, d)
	first.End()
	_, d = beginWalk(t, e)
	assert.Nil(t, d, "the second End must not free the cursor of another walk")
}

func TestEndedWalkGetsNoDelivery(t *testing.T) {
	e := open(t, Options{})
	subscribe(t, e, "a")
	publish(t, e, "x")
	publish(t, e, "y")
	unused, err := e.Drain()
	require.NoError(t, err)
	unused.End()
	d, err := unused.Next(100)
	require.NoError(t, err)
	require.Nil(t, d)

	w, held := beginWalk(t, e)
	w.End()
	_, d = beginWalk(t, e)
	require.Nil(t, d, "the call is still running")
	d, _, err = held.Confirm(100)
	require.NoError(t, err)
	require.Nil(t, d)
	_, d = beginWalk(t, e)
	assert.NotNil(t, d)
}

func TestWalkOverIdleTopicsFailsAfterClose(t *testing.T) {
	e := open(t, Options{})
	completed, _ := beginWalk(t, e)
	unused, err := e.Drain()
	require.NoError(t, err)
	e.Close()
	_, err = unused.Next(100)
	require.ErrorIs(t, err, broker.ErrClosed)
	_, err = completed.Next(100)
	assert.NoError(t, err, "this walk has reached its end before")
}

func TestConfirmPassesOverTheCursorOfAnotherWalk(t *testing.T) {
	e := open(t, Options{})
	subscribe(t, e, "a")
	subscribe(t, e, "b")
	publish(t, e, "x")
	_, ofA := beginWalk(t, e)
	_, ofB := beginWalk(t, e)
	require.NotNil(t, ofB)
	next, _, err := ofA.Confirm(100)
	require.NoError(t, err)
	assert.Nil(t, next)
}
