package cluster

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event"
)

// A delayedLog delivers each entry after a delay.
type delayedLog struct {
	*pageStore
	delay atomic.Int64
}

func (l *delayedLog) Tail(ctx context.Context, from uint64, each func(Entry) error) error {
	return l.pageStore.Tail(ctx, from, func(e Entry) error {
		sleep(ctx, time.Duration(l.delay.Load()))
		return each(e)
	})
}

// Otherwise a query would show records that have expired, even after an earlier query has left them out.
func TestClock_OfQueriesFollowsTheLogButNotASlowEntry(t *testing.T) {
	var log delayedLog
	prepare := func(w *world) {
		log.pageStore = w.pages
		w.wrapLog = func() Log { return &log }
	}
	runWorld(t, prepare, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		aheadAfterACall := func() time.Duration {
			must(b.Create("t", 2))
			for i := range w.replicas {
				r := w.replicas[i].Load()
				r.mu.Lock()
				now, hasAnswered := r.now(), r.role.answered
				r.mu.Unlock()
				if hasAnswered {
					return time.Until(now)
				}
			}
			panic("no replica has answered")
		}
		log.delay.Store(int64(100 * time.Millisecond))
		assert.Zero(t, aheadAfterACall())
		log.delay.Store(0)
		for _, skew := range []time.Duration{time.Hour, -time.Hour} {
			time.Sleep(time.Second) // until the standby has caught up
			w.skew.Store(int64(skew))
			assert.Equal(t, skew, aheadAfterACall())
		}
	})
}

// FI-11
func TestClock_SetBackStretchesNoWait(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.skew.Store(int64(time.Hour))
		b, _ := w.connect(Options{})
		join(b, "m")
		must(b.Send(t.Context(), "t", "point", event.SendOptions{NotBefore: time.Now().Add(time.Hour + time.Minute)}))
		must(b.Send(t.Context(), "t", "delay", event.SendOptions{Delay: 2 * time.Minute}))
		began := time.Now()
		causeSnapshots(b)
		w.restart(0)
		w.skew.Store(0)
		assert.Equal(t, "delay", w.await(b, "t", "m").Payload)
		assert.InDelta(t, 2*time.Minute, time.Since(began), float64(2*time.Second))
		assert.WithinDuration(t, began.Add(time.Hour+time.Minute), must(b.Inspect("t")).NextDue, time.Millisecond)
	})
}
