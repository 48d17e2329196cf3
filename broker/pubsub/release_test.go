package pubsub

import (
	"context"
	"fmt"
	"runtime"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A census counts the handlers that are not yet collected.
type census struct{ alive atomic.Int64 }

// subscribe adds a subscription whose handler holds a kilobyte.
func (c *census) subscribe(t *testing.T, b *Broker, name string, handler Handler, options ...SubscribeOption) {
	ballast := new([1024]byte)
	c.alive.Add(1)
	runtime.AddCleanup(ballast, func(alive *atomic.Int64) { alive.Add(-1) }, &c.alive)
	err := b.Subscribe("t", name, func(ctx context.Context, m Message) error {
		runtime.KeepAlive(ballast)
		return handler(ctx, m)
	}, options...)
	if err != nil {
		t.Fatal(err)
	}
}

func (c *census) requireNone(t *testing.T) {
	t.Helper()
	require.Eventually(t, func() bool {
		runtime.GC()
		return c.alive.Load() == 0
	}, time.Minute, time.Millisecond, "handlers are still reachable")
}

func liveHeap() int64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

func confirm(context.Context, Message) error { return nil }

// endInAllWays adds subscriptions, and ends them. It returns their number.
func (c *census) endInAllWays(t *testing.T, b *Broker, round int) int {
	const each = 50
	name := func(way string, i int) string { return fmt.Sprint(way, round, "-", i) }
	published := make(chan struct{})
	for i := range each {
		c.subscribe(t, b, name("idle", i), confirm)
		unsubscribe(t, b, name("idle", i))
		c.subscribe(t, b, name("member", i), confirm, InGroup("g"))
		c.subscribe(t, b, name("dead", i), fail)
		c.subscribe(t, b, name("leaves", i), func(context.Context, Message) error {
			_, err := b.Unsubscribe("t", name("leaves", i))
			return err
		})
		c.subscribe(t, b, name("behind", i), func(context.Context, Message) error {
			<-published
			return nil
		}, WithPolicy(Disconnect))
	}
	publish(t, b, "x", "y", "z")
	close(published)
	deliverAll(t, b)
	for i := range each {
		unsubscribe(t, b, name("member", i))
		unsubscribe(t, b, name("dead", i))
	}
	return 5 * each
}

func TestEndedSubscriptionsKeepNothing_PS23(t *testing.T) {
	subscriptions, tolerance := 100_000, int64(10<<20)
	if testing.Short() {
		subscriptions = 2000
	}
	for name, o := range dispatchers {
		t.Run(name, func(t *testing.T) {
			o.MaxAttempts = 1
			b := open(t, o, Retain(1))
			heap, workers := liveHeap(), len(b.allWorkers())
			var c census
			for ended := 0; ended < subscriptions; {
				ended += c.endInAllWays(t, b, ended)
			}
			c.requireNone(t)
			require.Eventually(t, func() bool { return len(b.allWorkers()) == workers }, time.Minute, time.Millisecond)
			grown := liveHeap() - heap
			t.Logf("the heap has grown by %d bytes", grown)
			assert.Less(t, grown, tolerance)
		})
	}
}

// The program still has the broker. In a pool, the second subscription waits in the queue.
func TestCloseReleasesTheHandlers_PS23(t *testing.T) {
	for _, o := range []Options{{}, {Dispatcher: Lanes}, {Dispatcher: Pool, Workers: 1}} {
		var c census
		var b *Broker
		synctest.Test(t, func(t *testing.T) {
			o.Journal = &faultyJournal{}
			b = open(t, o)
			for _, name := range []string{"a", "b"} {
				c.subscribe(t, b, name, func(ctx context.Context, _ Message) error {
					<-ctx.Done()
					return nil
				})
			}
			publish(t, b, "x")
			synctest.Wait()
		})
		c.requireNone(t)
		runtime.KeepAlive(b)
	}
}
