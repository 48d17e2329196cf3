package pubsub

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

func TestPublishDelivers_PS11(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		b := open(t, o)
		a := record(t, b, "a", nil)
		c := record(t, b, "c", nil)
		publish(t, b, "x", "y")
		require.Zero(t, drain(t, b))
		synctest.Wait()
		assert.Equal(t, "x1 y1", a.String())
		assert.Equal(t, "x1 y1", c.String())
	})
}

// The backoff is 100 ms, then twice as long each time, at most 10 s, and 100 ms
// again after a confirmation.
func TestBackoff_PS11(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		o.MaxAttempts = NoLimit
		b := open(t, o)
		var waits []time.Duration
		last := time.Now()
		record(t, b, "a", func(_ context.Context, m Message) error {
			waits = append(waits, time.Since(last))
			last = time.Now()
			if (m.Payload == "x" && m.Attempt <= 9) || m.Attempt == 1 {
				return errNo
			}
			return nil
		})
		publish(t, b, "x", "y")
		time.Sleep(time.Minute)
		synctest.Wait()
		assert.Equal(t, []time.Duration{
			0, 100e6, 200e6, 400e6, 800e6, 1600e6, 3200e6, 6400e6, 10e9, 10e9, // x, which succeeds last
			0, 100e6, // y
		}, waits)
	})
}

func TestDrainEndsBackoff_PS11(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		b := open(t, o)
		a := record(t, b, "a", failFirst("x", 2))
		publish(t, b, "x")
		for range 2 {
			synctest.Wait()
			require.Zero(t, drain(t, b))
		}
		synctest.Wait()
		require.Equal(t, "x1 x2 x3", a.String(), "without waiting")
	})
}

func TestSeekAndRedeliverEndBackoff_PS09_PS17(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		o.MaxAttempts = 2
		b := open(t, o)
		a := record(t, b, "a", fail)
		publish(t, b, "x")
		synctest.Wait()
		_, err := b.Seek("t", "a", 0)
		require.NoError(t, err)
		synctest.Wait()
		require.Equal(t, "x1 x1", a.String(), "without waiting")
		require.Zero(t, drain(t, b))
		synctest.Wait()
		publish(t, b, "y")
		synctest.Wait()
		require.Equal(t, "x1 x1 x2 y1", a.String(), "x is a dead letter, and y waits")
		count, err := b.Redeliver("t", "a")
		require.True(t, count == 1 && err == nil)
		synctest.Wait()
		require.Equal(t, "x1 x1 x2 y1 x1", a.String())
	})
}

// A handler that hangs occupies its worker only until the timeout.
func TestHandlerPastItsTimeout_PS11(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := open(t, Options{Dispatcher: Pool, Workers: 1, HandlerTimeout: time.Second})
		release := make(chan struct{})
		slow := record(t, b, "slow", func(context.Context, Message) error {
			<-release
			return nil
		})
		other := record(t, b, "other", nil)
		publish(t, b, "x")
		time.Sleep(999 * time.Millisecond)
		synctest.Wait()
		require.Empty(t, other.String(), "the only worker is busy")
		time.Sleep(time.Millisecond)
		synctest.Wait()
		require.Equal(t, "x1", other.String(), "another worker has replaced it")
		time.Sleep(time.Hour)
		require.Equal(t, "x1", slow.String(), "the subscription gets nothing while its handler runs")
		status, err := b.Status("t", "slow")
		require.NoError(t, err)
		require.Equal(t, Status{Subscribed: true, Attempts: 1}, status)

		close(release) // its result is ignored, and the backoff begins
		time.Sleep(99 * time.Millisecond)
		require.Equal(t, "x1", slow.String())
		time.Sleep(time.Millisecond)
		synctest.Wait()
		require.Equal(t, "x1 x2", slow.String())
		status, err = b.Status("t", "slow")
		require.NoError(t, err)
		require.Equal(t, Status{Subscribed: true, Offset: 1}, status)
	})
}

// More handlers hang than there are workers.
func TestTimedOutWorkersAreReplaced_PS11(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := open(t, Options{Dispatcher: Pool, Workers: 2, HandlerTimeout: time.Second, MaxAttempts: 1})
		before := len(b.allWorkers())
		var recorders []*recorder
		for i := range 7 {
			recorders = append(recorders, record(t, b, fmt.Sprint("hangs", i), func(context.Context, Message) error {
				time.Sleep(time.Hour)
				return nil
			}))
		}
		last := record(t, b, "last", nil)
		publish(t, b, "x")
		time.Sleep(5 * time.Second)
		synctest.Wait()
		require.Equal(t, "x1", last.String())
		for _, hangs := range recorders {
			require.Equal(t, "x1", hangs.String())
			deadLetters, err := b.DeadLetters("t", "hangs0")
			require.NoError(t, err)
			require.Equal(t, []DeadLetter{{"t", 0, "x", 1, "the handler took longer than 1s"}}, deadLetters)
		}
		time.Sleep(2 * time.Hour)
		synctest.Wait()
		require.Len(t, b.allWorkers(), before, "workers whose handler returned have ended")
	})
}

// If a delivery times out before its worker calls the handler, the handler is
// not called: Close may already wait for the worker.
func TestTimedOutBeforeItsHandler_PS11(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, err := engine.New(engine.Options{Dispatcher: Pool, HandlerTimeout: time.Second})
		require.NoError(t, err)
		_, err = e.CreateTopic("t", engine.TopicOptions{})
		require.NoError(t, err)
		handler := func(context.Context, Message) error {
			t.Error("the handler is called")
			return nil
		}
		_, err = e.Subscribe("t", "a", &subscriber{handler: handler, ctx: t.Context(), cancel: func() {}},
			engine.SubscribeOptions{})
		require.NoError(t, err)
		_, err = e.TryPublish("t", "x")
		require.NoError(t, err)
		d, err := e.Pool().Next(0, 100)
		require.NoError(t, err)
		time.Sleep(time.Second)
		synctest.Wait()
		var c call
		c.run(d, time.Second)
		require.True(t, d.Settled())
		e.Close()
		<-e.Done()
	})
}

func TestAGroupGetsTheMessageOfAMemberThatHasLeft_PS08(t *testing.T) {
	b := open(t, Options{MaxAttempts: 1})
	leaves := record(t, b, "leaves", nil, InGroup("g"))
	stays := record(t, b, "stays", nil, InGroup("g"))
	publish(t, b, "x")
	walk, err := b.engine.Drain()
	require.NoError(t, err)
	d, err := walk.Next(100)
	require.NoError(t, err)
	d.Tag.(*subscriber).filter = func(Message) bool { return assert.Fail(t, "a filter is called") }
	_, err = b.Unsubscribe("t", "leaves")
	require.NoError(t, err)
	new(call).run(d, 0)
	walk.End()
	assert.Equal(t, 1, drain(t, b))
	assert.Equal(t, []string{"", "x1"}, []string{leaves.String(), stays.String()})
}

// A worker that goes on with the next message must not keep the other subscriptions waiting, and each message has the
// whole timeout.
func TestSubscriptionsOfAPoolTakeTurns_PS11(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := open(t, Options{Dispatcher: Pool, Workers: 1, HandlerTimeout: time.Second})
		var order []string
		subscribe := func(name string) {
			record(t, b, name, func(_ context.Context, m Message) error {
				time.Sleep(900 * time.Millisecond)
				order = append(order, fmt.Sprint(name, m.Payload))
				return nil
			})
		}
		subscribe("a")
		publish(t, b, "1", "2", "3")
		subscribe("b")
		publish(t, b, "4", "5", "6")
		require.NoError(t, b.WaitIdle(t.Context()))
		assert.Equal(t, "a1 b4 a2 b5 a3 b6 a4 a5 a6", strings.Join(order, " "))
	})
}

// The second message follows the first one at once, and its handler hangs.
func TestAMessageThatFollowsAtOnceMakesRoomAndTimesOut_PS11_PS13(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := Options{Dispatcher: Pool, HandlerTimeout: time.Minute, BlockTimeout: time.Hour, MaxAttempts: 1}
		b := open(t, o, Retain(2))
		hang := make(chan struct{})
		defer close(hang)
		record(t, b, "a", func(_ context.Context, m Message) error {
			time.Sleep(time.Second)
			if m.Offset == 1 {
				<-hang
			}
			return nil
		}, WithPolicy(Block))
		start := time.Now()
		publish(t, b, "1", "2", "3")
		assert.Equal(t, time.Second, time.Since(start))
		publish(t, b, "4")
		assert.Equal(t, time.Second+time.Minute, time.Since(start))
	})
}

// A group has one call at a time, even if its members have different workers.
func TestGroupTakesTurns_PS10_PS14(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		b := open(t, o)
		var order []string
		for _, name := range []string{"a", "b", "c"} {
			record(t, b, name, func(_ context.Context, m Message) error {
				time.Sleep(time.Millisecond) // so that calls would overlap
				order = append(order, name+m.Payload)
				return nil
			}, InGroup("g"))
		}
		publish(t, b, "1", "2", "3", "4")
		synctest.Wait()
		ended, err := b.Unsubscribe("t", "a") // while its handler runs
		require.True(t, ended && err == nil)
		time.Sleep(time.Second)
		synctest.Wait()
		assert.Equal(t, []string{"a1", "b2", "c3", "b4"}, order)
	})
}

func TestFallingBehindEndsALane_PS13(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		b := open(t, o, Retain(1))
		a := record(t, b, "a", func(context.Context, Message) error {
			time.Sleep(time.Second)
			return nil
		}, WithPolicy(Disconnect))
		publish(t, b, "1")
		synctest.Wait()
		publish(t, b, "2", "3")
		time.Sleep(2 * time.Second)
		synctest.Wait()
		assert.Equal(t, "11", a.String())
		status, err := b.Status("t", "a")
		require.NoError(t, err)
		require.False(t, status.Subscribed)
		require.NotEmpty(t, status.Reason)
	})
}
