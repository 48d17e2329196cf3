package engine

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// take returns a delivery that must be ready.
func take(t *testing.T, w *Worker) *Delivery {
	t.Helper()
	d, err := w.Next(0, 100)
	require.NoError(t, err)
	require.NotNil(t, d)
	return d
}

func settle(t *testing.T, d *Delivery, outcome Outcome) {
	t.Helper()
	_, err := d.Settle(outcome, "")
	require.NoError(t, err)
}

// The queue wakes its last idle thread. So a thread that has stopped looking must not stay in that list.
func TestPublishWakesTheThreadThatStillWaits(t *testing.T) {
	for name, leave := range map[string]func(*testing.T, *Worker, *Delivery){
		"its wait has ended": func(t *testing.T, pool *Worker, held *Delivery) {
			settle(t, held, Confirmed)
			d, err := pool.Next(time.Second, 100)
			require.NoError(t, err)
			require.Nil(t, d)
		},
		"it has confirmed the last message": func(t *testing.T, _ *Worker, held *Delivery) {
			next, _, err := held.Confirm(100)
			require.NoError(t, err)
			require.Nil(t, next)
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				e := open(t, Options{Dispatcher: Pool, Workers: 2})
				subscribe(t, e, "a")
				publish(t, e, "x")
				held := take(t, e.Pool())
				taken := make(chan *Delivery)
				go func() {
					d, _ := e.Pool().Next(time.Hour, 100)
					taken <- d
				}()
				synctest.Wait()
				leave(t, e.Pool(), held)
				publish(t, e, "y")
				assert.NotNil(t, <-taken)
			})
		})
	}
}

func TestWaitsThatEndLeaveNothingInTheQueue(t *testing.T) {
	e := open(t, Options{Dispatcher: Pool})
	_, err := e.Pool().Next(time.Nanosecond, 100)
	require.NoError(t, err)
	assert.Empty(t, e.pool.idle)
}

func TestMessageMovesToTheLaneOfTheNextMember(t *testing.T) {
	for _, isTaken := range []bool{false, true} {
		e := open(t, Options{Dispatcher: Lanes})
		group := SubscribeOptions{Group: new("g")}
		first, err := e.Subscribe("t", "a", nil, group)
		require.NoError(t, err)
		second, err := e.Subscribe("t", "b", nil, group)
		require.NoError(t, err)
		publish(t, e, "x")
		var held *Delivery
		if isTaken {
			held = take(t, first)
		}
		_, err = e.Unsubscribe("t", "a")
		require.NoError(t, err)
		if isTaken {
			settle(t, held, NotCalled)
		}
		assert.Equal(t, "x", take(t, second).Payload)
	}
}

// Confirm has a short way for a message that is followed by another one.
func TestConfirmationResetsAttemptsAndBackoff(t *testing.T) {
	for _, hasBacklog := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			e := open(t, Options{Dispatcher: Lanes})
			lane := subscribe(t, e, "a")
			retry := func(d *Delivery) *Delivery {
				settle(t, d, Failed)
				began := time.Now()
				d, err := lane.Next(time.Hour, 100)
				require.NoError(t, err)
				assert.Equal(t, shortestBackoff, time.Since(began))
				return d
			}
			publish(t, e, "x")
			d := retry(take(t, lane))
			if hasBacklog {
				publish(t, e, "y")
			}
			d, _, err := d.Confirm(100)
			require.NoError(t, err)
			if !hasBacklog {
				publish(t, e, "y")
				d = take(t, lane)
			}
			assert.False(t, d.Spare)
			status, err := e.Status("t", "a")
			require.NoError(t, err)
			assert.Zero(t, status.Attempts)
			retry(d)
		})
	}
}

func TestThreadsOfAWorker(t *testing.T) {
	assert.Equal(t, 1, subscribe(t, open(t, Options{Dispatcher: Lanes}), "a").Threads())
	assert.Equal(t, 3, open(t, Options{Dispatcher: Pool, Workers: 3}).Pool().Threads())
	assert.Equal(t, 4, open(t, Options{Dispatcher: Pool, Workers: 3, HandlerTimeout: time.Second}).Pool().Threads())
}
