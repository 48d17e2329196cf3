package pubsub

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// openFull returns a broker with a full topic: it keeps one message, whose
// handler runs until the test sends its result. The subscription has the policy
// Block.
func openFull(t *testing.T, o Options) (*Broker, chan error) {
	b := open(t, o, Retain(1))
	t.Cleanup(func() { assert.NoError(t, closeAtOnce(b)) })
	result := make(chan error)
	record(t, b, "blocks", func(ctx context.Context, _ Message) error {
		select {
		case err := <-result:
			return err
		case <-ctx.Done():
			return nil
		}
	}, WithPolicy(Block))
	publish(t, b, "x")
	synctest.Wait()
	return b, result
}

func TestPublishWaitsAndFails_PS13(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		o.BlockTimeout = 300 * time.Millisecond
		o.HandlerTimeout = 0
		b, result := openFull(t, o)
		began := time.Now()
		_, err := b.TryPublish("t", "y")
		require.ErrorIs(t, err, broker.ErrTimedOut)
		require.Zero(t, time.Since(began))
		_, err = b.Publish("t", "y")
		require.ErrorIs(t, err, broker.ErrTimedOut)
		require.EqualError(t, err, `timed out: topic "t" is full and "blocks" has not taken its earliest message`)
		require.Equal(t, 300*time.Millisecond, time.Since(began))
		result <- nil
		synctest.Wait()
		offset, err := b.Publish("t", "z")
		require.NoError(t, err)
		require.EqualValues(t, 1, offset, "no offset was used up")
	})
}

// Publish continues when the subscription no longer needs the message.
func TestPublishWaitsUntilThereIsRoom_PS13(t *testing.T) {
	for name, test := range map[string]struct {
		free func(*Broker, chan error)
		want error
	}{
		"confirmed":    {free: func(_ *Broker, result chan error) { result <- nil }},
		"parked":       {free: func(_ *Broker, result chan error) { result <- errNo }},
		"unsubscribed": {free: func(b *Broker, _ chan error) { _, _ = b.Unsubscribe("t", "blocks") }},
		"sought":       {free: func(b *Broker, _ chan error) { _, _ = b.Seek("t", "blocks", 1) }},
		"closed":       {free: func(b *Broker, _ chan error) { _ = closeAtOnce(b) }, want: broker.ErrClosed},
	} {
		t.Run(name, func(t *testing.T) {
			withFakeClock(t, func(t *testing.T, o Options) {
				o.MaxAttempts = 1
				o.HandlerTimeout = 0
				b, result := openFull(t, o)
				published := make(chan error)
				go func() {
					_, err := b.Publish("t", "y")
					published <- err
				}()
				synctest.Wait()
				began := time.Now()
				test.free(b, result)
				assert.ErrorIs(t, <-published, test.want)
				assert.Zero(t, time.Since(began), "immediately")
			})
		})
	}
}

// Close wakes a waiting publisher even if no handler is running.
func TestCloseWakesPublishers_PS13(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		o.MaxAttempts, o.BlockTimeout = NoLimit, time.Hour
		b := open(t, o, Retain(1))
		record(t, b, "a", fail, WithPolicy(Block))
		publish(t, b, "x")
		synctest.Wait()
		published := make(chan error)
		go func() {
			_, err := b.Publish("t", "y")
			published <- err
		}()
		synctest.Wait()
		require.NoError(t, b.Close())
		began := time.Now()
		require.ErrorIs(t, <-published, broker.ErrClosed)
		require.Zero(t, time.Since(began))
	})
}

// Several publishers wait for room: each one continues, and gets its own offset.
func TestManyPublishersWait_PS13(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		o.HandlerTimeout = 0
		b, result := openFull(t, o)
		offsets := make(chan int64)
		for range 3 {
			go func() {
				offset, err := b.Publish("t", "y")
				assert.NoError(t, err)
				offsets <- offset
			}()
		}
		for next := range int64(3) {
			result <- nil
			assert.Equal(t, next+1, <-offsets)
		}
	})
}

// Publish does not wait inside a handler, at any depth of the stack and also if
// the handler belongs to another broker.
func TestPublishInAHandler_PS13(t *testing.T) {
	for _, depth := range []int{0, 1, 30, 60, 61, 62, 63, 64, 65, 200} {
		withFakeClock(t, func(t *testing.T, o Options) {
			o.HandlerTimeout = 0
			b, _ := openFull(t, o)
			other := open(t, Options{})
			began := time.Now()
			record(t, other, "a", func(context.Context, Message) error {
				nested(depth, func() {
					_, err := b.Publish("t", "y")
					assert.ErrorIs(t, err, broker.ErrTimedOut)
				})
				return nil
			}, Where(func(Message) bool {
				_, err := b.Publish("t", "y")
				return assert.ErrorIs(t, err, broker.ErrTimedOut)
			}))
			publish(t, other, "x")
			require.Equal(t, 1, drain(t, other))
			require.Zero(t, time.Since(began))
		})
	}
}

// Publish waits in a goroutine that a handler has started.
func TestPublishInAGoroutineOfAHandler_PS13(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		o.HandlerTimeout = 0
		b, _ := openFull(t, o)
		other := open(t, Options{})
		began := time.Now()
		record(t, other, "a", func(context.Context, Message) error {
			done := make(chan error)
			go func() {
				_, err := b.Publish("t", "y")
				done <- err
			}()
			return <-done
		})
		publish(t, other, "x")
		require.Zero(t, drain(t, other))
		require.Equal(t, time.Second, time.Since(began), "the default timeout")
	})
}

func TestGroupWithoutMembersDoesNotBlock_PS13_PS14(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		b := open(t, o, Retain(1))
		record(t, b, "a", fail, InGroup("g"), WithPolicy(Block))
		publish(t, b, "x")
		synctest.Wait()
		_, err := b.TryPublish("t", "y")
		require.ErrorIs(t, err, broker.ErrTimedOut)
		_, err = b.Unsubscribe("t", "a")
		require.NoError(t, err)
		publish(t, b, "y", "z")
		back := record(t, b, "a", nil, InGroup("g"), WithPolicy(Block))
		time.Sleep(time.Minute)
		synctest.Wait()
		require.Equal(t, "z1", back.String())
		status, err := b.Status("t", "a")
		require.NoError(t, err)
		require.Equal(t, Status{Subscribed: true, Offset: 3, Lost: 2}, status)
	})
}
