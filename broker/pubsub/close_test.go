package pubsub

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"github.com/eventbroker/eventbroker/broker"
)

// hangingHandler returns a handler that closes begun and then waits for release.
func hangingHandler() (handler Handler, begun, release chan struct{}) {
	begun = make(chan struct{})
	release = make(chan struct{})
	return func(context.Context, Message) error {
		close(begun)
		<-release
		return nil
	}, begun, release
}

// startClose calls Close in a goroutine; the channel is closed when it has
// returned.
func startClose(b *Broker) <-chan struct{} {
	done := make(chan struct{})
	go func() {
		_ = b.Close()
		close(done)
	}()
	return done
}

// With a journal, the waiting messages stay.
func TestCloseWaitsForCalls_PS22(t *testing.T) {
	for name, o := range dispatchers {
		o.Journal = &faultyJournal{}
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				b := open(t, o)
				handler, begun, release := hangingHandler()
				require.NoError(t, b.Subscribe("t", "a", handler))
				publish(t, b, "x", "y")
				if name == "synchronous" {
					go func() {
						confirmed, err := b.Drain()
						assert.NoError(t, err)
						assert.Equal(t, 1, confirmed, "the message in progress counts")
					}()
				}
				<-begun
				first := startClose(b)
				second := startClose(b)
				synctest.Wait()
				select {
				case <-first:
					t.Error("the first Close did not wait")
				case <-second:
					t.Error("the second Close did not wait")
				default:
				}
				_, err := b.Publish("t", "z")
				assert.ErrorIs(t, err, broker.ErrClosed)
				close(release)
				<-first
				<-second
			})
		})
	}
}

func TestCloseDoesNotWaitForTimedOutCalls_PS11(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := open(t, Options{Dispatcher: Pool, HandlerTimeout: time.Second})
		handler, begun, release := hangingHandler()
		require.NoError(t, b.Subscribe("t", "a", handler))
		publish(t, b, "x")
		<-begun
		began := time.Now()
		require.NoError(t, closeAtOnce(b))
		require.Equal(t, time.Second, time.Since(began), "Close waits until the call times out")
		close(release)
		synctest.Wait()
		require.Empty(t, b.allWorkers(), "the worker ends when its handler returns")
	})
}

func TestCloseLeavesNoGoroutine(t *testing.T) {
	ignore := goleak.IgnoreCurrent()
	for _, o := range []Options{{}, {Dispatcher: Lanes}, {Dispatcher: Pool},
		{Dispatcher: Pool, HandlerTimeout: time.Minute}} {
		b, err := New(o)
		require.NoError(t, err)
		_, err = b.CreateTopic("t")
		require.NoError(t, err)
		for _, name := range []string{"rests", "waits", "left"} {
			record(t, b, name, fail)
		}
		publish(t, b, "x")
		_, err = b.Unsubscribe("t", "left")
		require.NoError(t, err)
		require.NoError(t, closeAtOnce(b))
		require.Empty(t, b.allWorkers(), "Close waits until they have ended")
		require.Eventually(t, func() bool { return goleak.Find(ignore) == nil }, 10*time.Minute, time.Millisecond,
			"goleak itself waits half a second")
	}
}

// Several goroutines close the broker during calls of all kinds.
func TestCloseDuringCalls_PS22(t *testing.T) {
	for range 50 {
		for _, o := range []Options{{}, {Dispatcher: Lanes}, {Dispatcher: Pool, HandlerTimeout: time.Minute}} {
			o.Journal = &faultyJournal{} // otherwise each Close would give the publishers a second
			b := open(t, o)
			var after sync.Map
			record(t, b, "a", nil)
			var wg sync.WaitGroup
			for range 3 {
				wg.Go(func() {
					for {
						if _, err := b.Publish("t", "x"); err != nil {
							assert.ErrorIs(t, err, broker.ErrClosed)
							return
						}
						_, _ = b.Drain()
					}
				})
			}
			wg.Go(func() {
				for {
					err := b.Subscribe("t", "b", func(context.Context, Message) error {
						_, late := after.Load("closed")
						assert.False(t, late, "a handler is called after Close returned")
						return nil
					})
					if err != nil {
						assert.ErrorIs(t, err, broker.ErrClosed)
						return
					}
					_, _ = b.Unsubscribe("t", "b")
				}
			})
			for range 2 {
				wg.Go(func() {
					assert.NoError(t, b.Close())
					after.Store("closed", true)
				})
			}
			wg.Wait()
		}
	}
}
