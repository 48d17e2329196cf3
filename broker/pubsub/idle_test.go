package pubsub

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// idleAfter requires that WaitIdle waits for this time of a fake clock.
func idleAfter(t *testing.T, b *Broker, want time.Duration) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
	defer cancel()
	began := time.Now()
	require.NoError(t, b.WaitIdle(ctx))
	require.Equal(t, want, time.Since(began))
}

// Every message is handled before Close, also after failures.
func TestWaitIdleBeforeClose_PS18(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		b := open(t, o)
		a := record(t, b, "a", failFirst("2", 1))
		dead := record(t, b, "dead", fail)
		publish(t, b, "1", "2", "3")
		idleAfter(t, b, 6300*time.Millisecond)
		require.NoError(t, b.Close())
		assert.Equal(t, "11 21 22 31", a.String())
		assert.Equal(t, "11 12 13 21 22 23 31 32 33", dead.String())
	})
}

// Each of these calls ends the wait, because the only message is gone. The dispatcher is
// Synchronous, so nothing else can wake WaitIdle.
func TestWaitIdleEndsWithTheLastMessage_PS18(t *testing.T) {
	for name, end := range map[string]func(*Broker) error{
		"drain": func(b *Broker) error {
			_, err := b.Drain()
			return err
		},
		"seek": func(b *Broker) error {
			_, err := b.Seek("t", "a", 1)
			return err
		},
		"unsubscribe": func(b *Broker) error {
			_, err := b.Unsubscribe("t", "a")
			return err
		},
		"disconnect": func(b *Broker) error {
			_, err := b.Publish("t", "2")
			_, lost := b.Drain()
			return errors.Join(err, lost)
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				b := open(t, Options{}, Retain(1))
				record(t, b, "a", nil, WithPolicy(Disconnect))
				publish(t, b, "1")
				idle := waitIdle(t, b)
				require.NoError(t, end(b))
				require.NoError(t, <-idle)
			})
		})
	}
}

// waitIdle returns a channel with the result of a WaitIdle that already waits.
func waitIdle(t *testing.T, b *Broker) <-chan error {
	result := make(chan error, 1)
	go func() { result <- b.WaitIdle(t.Context()) }()
	synctest.Wait()
	require.Empty(t, result, "it waits")
	return result
}

func TestCloseEndsWaitIdle_PS18(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := open(t, Options{Journal: &faultyJournal{}})
		record(t, b, "a", nil)
		publish(t, b, "1")
		idle := waitIdle(t, b)
		require.NoError(t, b.Close())
		require.ErrorIs(t, <-idle, broker.ErrClosed)
	})
}

// While WaitIdle waits for one subscription, others get messages.
func TestWaitIdleWaitsForNewMessages_PS18(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := open(t, Options{MaxAttempts: 1})
		record(t, b, "dead", fail)
		record(t, b, "leaves", nil, InGroup("g"))
		publish(t, b, "1")
		drain(t, b)
		_, err := b.Unsubscribe("t", "leaves")
		require.NoError(t, err)
		_, err = b.Seek("t", "dead", 0)
		require.NoError(t, err)
		idle := waitIdle(t, b)

		publish(t, b, "2")
		_, err = b.Redeliver("t", "dead")
		require.NoError(t, err)
		record(t, b, "joins", nil, InGroup("g"))
		_, err = b.Seek("t", "dead", 2)
		require.NoError(t, err)
		synctest.Wait()
		require.Empty(t, idle, "a dead letter is offered again, and the group has a message")
		drain(t, b)
		require.NoError(t, <-idle)
	})
}

func TestWaitIdleSaysWhatIsLeft_PS18(t *testing.T) {
	b := open(t, Options{}, Retain(3))
	ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	require.NoError(t, b.WaitIdle(ctx), "nothing is left")
	for _, test := range []struct{ name, want string }{
		{"billing", "timed out: t/billing has 1 message"},
		{"shipping", "timed out: t/billing has 2 messages, and there are more in 1 other subscription"},
		{"audit", "timed out: t/billing has 3 messages, and there are more in 2 other subscriptions"},
		{"late", "timed out: t/billing has 3 messages, and there are more in 3 other subscriptions"},
	} {
		record(t, b, test.name, nil, WithPolicy(Drop))
		publish(t, b, "x")
		err := b.WaitIdle(ctx)
		require.EqualError(t, err, test.want+"; with the synchronous dispatcher, call drain")
		require.ErrorIs(t, err, broker.ErrTimedOut)
		require.ErrorIs(t, err, context.DeadlineExceeded)
	}
	ctx, cancel = context.WithCancel(t.Context())
	cancel()
	require.ErrorIs(t, b.WaitIdle(ctx), context.Canceled)
}

func TestWaitIdleInAHandler_PS18(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		b := open(t, o)
		var err error
		record(t, b, "a", func(context.Context, Message) error {
			err = b.WaitIdle(context.Background())
			return nil
		})
		publish(t, b, "x")
		idleAfter(t, b, 0)
		require.EqualError(t, err, "timed out: t/a has 1 message")
		require.NotErrorIs(t, err, context.DeadlineExceeded, "the caller has set no deadline")
	})
}

// A message that has become a dead letter is not waited for, even if its handler still runs.
func TestWaitIdleAfterHandlerTimeout_PS11_PS18(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := open(t, Options{Dispatcher: Pool, HandlerTimeout: time.Second, MaxAttempts: 1})
		returns := make(chan struct{})
		defer close(returns)
		record(t, b, "hangs", func(context.Context, Message) error {
			<-returns
			return nil
		})
		publish(t, b, "x")
		idleAfter(t, b, time.Second)
	})
}

// A seek past a message does not end the call of its handler.
func TestWaitIdleWaitsForTheHandler_PS09_PS18(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		b := open(t, o)
		record(t, b, "a", func(context.Context, Message) error {
			_, err := b.Seek("t", "a", 1)
			time.Sleep(time.Millisecond)
			return err
		})
		publish(t, b, "x")
		idleAfter(t, b, time.Millisecond)
	})
}
