package cluster

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A keyChecker watches the handlers of all workers. The records of each key have the payloads 1, 2, 3 and so on.
type keyChecker struct {
	t    *testing.T
	dice *dice

	mu      sync.Mutex                 // guards the rest
	running map[string]context.Context // key => the life of the worker whose handler has it
	handled map[string]int             // key => the last record that a handler has finished
	by      map[string]context.Context // key => the life of the worker that has finished that record
	most    int                        // handlers that have run at once
}

// handler returns the handler of a worker, which has no more effects when its life has ended.
func (l *keyChecker) handler(life context.Context) event.Handler {
	return func(_ context.Context, r *event.HeldRecord) error {
		key := r.Key()
		n := must(strconv.Atoi(r.Payload))
		l.mu.Lock()
		defer l.mu.Unlock()
		if life.Err() != nil {
			return errors.New("the worker is dead")
		}
		other := l.running[key]
		last := l.handled[key]
		assert.True(l.t, other == nil || other.Err() != nil, "two records of %s at once", key)
		assert.True(l.t, n == last+1 || (n == last && l.by[key].Err() != nil), "%s has %d after %d", key, n, last)
		assert.False(l.t, time.Now().Before(r.Time()), "%s has %d too early", key, n)
		l.running[key] = life
		l.most = max(l.most, len(l.running))

		l.mu.Unlock()
		sleep(life, roll(l.dice, 400*time.Millisecond))
		l.mu.Lock()
		if l.running[key] == life {
			delete(l.running, key)
		}
		if life.Err() != nil || roll(l.dice, 10) == 0 {
			return errors.New("the attempt has failed")
		}
		l.handled[key] = n
		l.by[key] = life
		return nil
	}
}

// testReplacements keeps three workers busy. Again and again it starts a new one, and then stops or kills the oldest.
// Half of the keys have delayed records. connect returns the broker of a worker, and what cuts that off.
func testReplacements(t *testing.T, b *event.Broker, connect func() (*event.Broker, func())) {
	const keys, each = 8, 25
	defer slog.SetDefault(slog.Default())
	slog.SetDefault(slog.New(slog.DiscardHandler))
	must(b.Create("keys", 2))
	must(b.CreateGroup("keys", "g", event.ByKey))
	l := &keyChecker{
		dice:    newDice(t),
		t:       t,
		running: map[string]context.Context{},
		handled: map[string]int{},
		by:      map[string]context.Context{},
	}
	sent := map[string]int{}
	var workers []func(kill bool)
	ended, end := context.WithCancel(t.Context())
	end()
	for n := 1; n <= each; n++ {
		for i := range keys {
			o := event.SendOptions{Key: fmt.Sprint("k", i)}
			if i%2 == 0 {
				o.Delay = 3 * time.Second
				o.Time = time.Now().Add(3 * time.Second)
			}
			must(b.Send(t.Context(), "keys", strconv.Itoa(n), o))
			sent[o.Key] = n
		}
		connection, cut := connect()
		life, die := context.WithCancel(t.Context())
		s := must(connection.Serve("keys", "g", l.handler(life), event.ServeOptions{
			Order:       event.ByKey,
			Workers:     3,
			MaxAttempts: event.NoLimit,
		}))
		workers = append(workers, func(kill bool) {
			if kill {
				cut()
				die()
				s.Stop(ended)
			}
			assert.NoError(t, s.Close())
		})
		if len(workers) > 3 {
			workers[0](n%3 == 0)
			workers = workers[1:]
		}
		time.Sleep(roll(l.dice, 300*time.Millisecond))
	}
	limited, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	assert.NoError(t, b.WaitIdle(limited, "keys", "g"))
	for _, stop := range workers {
		stop(false)
	}
	assert.Equal(t, sent, l.handled)
	assert.Greater(t, l.most, 2, "more handlers than partitions")
}

func TestByKey_ReplacementsInMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := must(event.New(1000, event.Options{}))
		testReplacements(t, b, func() (*event.Broker, func()) { return b, func() {} })
	})
}

// connectLarge returns a broker with a capacity of 1,000.
func (w *world) connectLarge(o Options) (*event.Broker, *fakeTransport) {
	c := &fakeTransport{world: w}
	b := must(Connect(w.t.Context(), c, 1000, o))
	w.t.Cleanup(func() { _ = b.Close() })
	return b, c
}

func TestByKey_ReplacementsOnACluster(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connectLarge(Options{})
		testReplacements(t, b, func() (*event.Broker, func()) {
			require.NoError(t, w.replicas[0].Load().reload())
			b, c := w.connectLarge(Options{})
			return b, func() { c.cut.Store(true) }
		})
		synctest.Wait()
		assert.Equal(t, w.replicas[0].Load().Status(), w.replicas[1].Load().Status())
	})
}

// entriesPerRecord counts the entries for records that come one by one to ten idle processes. It leaves out the entries
// that only let the time advance, because the replicas add those at random moments.
func entriesPerRecord(t *testing.T, order event.Order, delay time.Duration) (entries float64) {
	const records, pause = 40, 250 * time.Millisecond
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connectLarge(Options{Lease: time.Hour})
		must(b.Create("t", 10))
		for range 10 {
			process, _ := w.connectLarge(Options{Lease: time.Hour})
			w.serve(process, "t", func(context.Context, *event.HeldRecord) error {
				time.Sleep(5 * time.Millisecond)
				return nil
			}, event.ServeOptions{Order: order})
			synctest.Wait()
		}
		first := w.replicas[0].Load().position()
		for i := range records {
			must(b.Send(t.Context(), "t", "", event.SendOptions{Key: fmt.Sprint(i), Delay: delay}))
			time.Sleep(pause)
		}
		w.mu.Lock()
		for _, e := range w.entries[first:] {
			if len(must(protocol.DecodeBatch(codec.Latest, e.Data)).Requests) > 0 {
				entries++
			}
		}
		w.mu.Unlock()
		require.Zero(t, must(b.Inspect("t")).Delayed)
		for _, p := range group(b).Partitions {
			require.Zero(t, p.Lag)
		}
	})
	return entries / records
}

// In both orders, a record is sent, taken and acknowledged, and the scheduling decides whether the service makes a
// fourth call. So the test cannot compare the two numbers. If all idle processes woke up, each would add an entry.
func TestByKey_WakesOneIdleProcess(t *testing.T) {
	for _, delay := range []time.Duration{0, 50 * time.Millisecond} {
		byKey := entriesPerRecord(t, event.ByKey, delay)
		byPartition := entriesPerRecord(t, event.ByPartition, delay)
		t.Logf("entries for a record with a delay of %v: %.2f by key, %.2f by partition", delay, byKey, byPartition)
		assert.Less(t, max(byKey, byPartition), 5.0)
	}
}
