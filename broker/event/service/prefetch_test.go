package service

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const fakeRoundTrip = 10 * time.Millisecond

// A distantMember has records until its supply is used up, and each of its calls takes fakeRoundTrip.
type distantMember struct {
	quietMember
	interruptions atomic.Uint64
	delay         time.Duration // between an answer of Fetch and its arrival
	disk          *Unsynced     // the error of Fetch, unless it is nil

	mu       sync.Mutex
	supply   int
	payload  string
	calls    int
	taken    int64
	outcomes map[int64]Outcome // by delivery
	atLeave  int               // the number of outcomes when it left
}

func (m *distantMember) Join(context.Context) (int, error)               { return 64, nil }
func (m *distantMember) Hurry()                                          {}
func (m *distantMember) Closed() bool                                    { return false }
func (m *distantMember) Interruptions() uint64                           { return m.interruptions.Load() }
func (m *distantMember) WatchDeliveries(context.Context) <-chan struct{} { return make(chan struct{}) }

func (m *distantMember) Wait(ctx context.Context) error {
	<-ctx.Done()
	return ctx.Err()
}

func (m *distantMember) Leave() error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.atLeave = len(m.outcomes)
	return nil
}

func (m *distantMember) NextBatch(
	ctx context.Context, done []Settlement, maxRecords int, _ bool, timeout time.Duration,
) (_ []Result, records []Record, _ error) {
	time.Sleep(fakeRoundTrip)
	m.mu.Lock()
	m.calls++
	for _, s := range done {
		m.outcomes[s.Delivery] = s.Outcome
	}
	for ; len(records) < maxRecords && m.supply > 0 && ctx.Err() == nil; m.supply-- {
		m.taken++
		records = append(records, Record{Delivery: m.taken, Attempt: 1, Payload: m.payload})
	}
	m.mu.Unlock()
	if len(records) == 0 && timeout != 0 {
		<-ctx.Done()
	}
	return nil, records, nil
}

func (m *distantMember) Fetch(
	ctx context.Context, done []Settlement, maxRecords int, timeout time.Duration,
) ([]Record, time.Time, error) {
	asked := time.Now()
	_, records, err := m.NextBatch(ctx, done, maxRecords, false, timeout)
	time.Sleep(m.delay)
	if m.disk != nil {
		err = m.disk
	}
	return records, asked, err
}

func (m *distantMember) count(outcome Outcome) (n int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, o := range m.outcomes {
		if o == outcome {
			n++
		}
	}
	return n
}

// A prefetchRig is a service with a single thread, which the test runs.
type prefetchRig struct {
	*Service
	member    *distantMember
	last      int64
	begun     int
	mostAhead int
}

func withPrefetch(t *testing.T, o Options, test func(*testing.T, *prefetchRig)) {
	synctest.Test(t, func(t *testing.T) {
		m := &distantMember{supply: 1 << 30, outcomes: map[int64]Outcome{}}
		o.SetDefaults()
		r := &prefetchRig{Service: New(m, Group{Broker: m, Home: "file"}, o), member: m}
		_, err := r.Join(t.Context())
		require.NoError(t, err)
		defer r.Close()
		test(t, r)
	})
}

// handle runs count handlers that take this long. It still holds the last record.
func (r *prefetchRig) handle(count int, each time.Duration) {
	for end := r.begun + count; r.begun < end; {
		if d := r.Next(1, r.last, Forever, Forever).Delivery; d != nil {
			r.last = d.Delivery
			r.begun++
			r.mostAhead = max(r.mostAhead, r.ahead())
			time.Sleep(each)
		}
	}
}

func (r *prefetchRig) ahead() int { return int(r.member.taken) - r.begun - r.member.count(Release) }

// fill handles records until one has begun a call that took others ahead, and an acknowledgement is not sent.
func (r *prefetchRig) fill() {
	for r.ahead() < 20 {
		r.handle(1, time.Microsecond)
	}
	r.handle(1, time.Microsecond)
}

// FI-03. The worker of the first record has not waited yet.
func TestPrefetch_NoRecordAheadPassesTheDisk(t *testing.T) {
	withPrefetch(t, Options{Workers: 2, Prefetch: 8}, func(t *testing.T, r *prefetchRig) {
		for r.handle(20, time.Microsecond); r.ahead() > 0; {
			r.handle(1, time.Microsecond)
		}
		waits := 0
		r.member.disk = &Unsynced{AwaitDisk: func() error {
			waits++
			return nil
		}}
		require.True(t, r.TryNext(1, r.last, Forever).WouldWait)
		r.state.holdings.popUnsynced() // as if its worker had begun to wait
		require.True(t, r.TryNext(2, 0, Forever).WouldWait, "for a record that is ahead")
		d := r.Next(2, 0, Forever, 0).Delivery
		assert.Equal(t, 1, waits)
		assert.NotNil(t, r.TryNext(2, d.Delivery, Forever).Delivery, "the disk has all records of that call")
	})
}

// SV-23.
func TestPrefetch_Amount(t *testing.T) {
	for name, test := range map[string]struct {
		prefetch, payload int
		handler           time.Duration
		want              int
	}{
		"the option":      {5, 0, time.Microsecond, 5},
		"one call":        {1024, 0, time.Microsecond, 63},
		"one round trip":  {1024, 0, fakeRoundTrip / 4, 4},
		"slow handlers":   {1024, 0, 2 * fakeRoundTrip, 0},
		"a million bytes": {1024, 300_000, time.Microsecond, 3},
	} {
		t.Run(name, func(t *testing.T) {
			withPrefetch(t, Options{Prefetch: test.prefetch}, func(t *testing.T, r *prefetchRig) {
				r.member.payload = string(make([]byte, test.payload))
				r.handle(500, test.handler)
				assert.Equal(t, test.want, r.mostAhead)
				assert.Less(t, r.member.calls, 2*500/(1+test.want)+10, "acknowledgements go together")
				assert.Zero(t, r.member.count(Release))
			})
		})
	}
}

// SV-23.
func TestPrefetch_AmountFallsWhenHandlersSlowDown(t *testing.T) {
	withPrefetch(t, Options{Prefetch: 8}, func(t *testing.T, r *prefetchRig) {
		r.handle(50, time.Microsecond)
		r.handle(30, fakeRoundTrip*2/5)
		r.mostAhead = 0
		r.handle(30, fakeRoundTrip*2/5)
		assert.Equal(t, 2, r.mostAhead)
	})
}

// SV-23, SV-24.
func TestPrefetch_NothingWaitsBehindASlowHandler(t *testing.T) {
	withPrefetch(t, Options{Prefetch: 100}, func(t *testing.T, r *prefetchRig) {
		r.fill()
		time.Sleep(time.Second)
		assert.Zero(t, r.ahead())
		assert.Equal(t, r.begun-1, r.member.count(Ack))
		r.mostAhead = 0
		r.handle(3, time.Second)
		assert.Zero(t, r.mostAhead)
	})
}

// SV-23.
func TestPrefetch_BeginsNoRecordAfterAnInterruption(t *testing.T) {
	withPrefetch(t, Options{Prefetch: 100}, func(t *testing.T, r *prefetchRig) {
		r.fill()
		taken, ahead := r.member.taken, r.ahead()
		r.member.interruptions.Add(1)
		r.handle(1, 0)
		assert.Equal(t, taken+1, r.last)
		assert.Equal(t, ahead, r.member.count(Release))
	})
}

// SV-23. The lease may have ended meanwhile.
func TestPrefetch_BeginsNoRecordAheadOfALateAnswer(t *testing.T) {
	withPrefetch(t, Options{Prefetch: 100}, func(t *testing.T, r *prefetchRig) {
		r.fill()
		r.handle(r.ahead(), 0)
		r.member.delay = time.Second
		r.handle(1, 0)
		r.member.delay = 0
		require.Positive(t, r.ahead())
		taken := r.member.taken
		r.handle(1, 0)
		assert.Equal(t, taken+1, r.last)
	})
}

// SV-23, SV-24.
func TestPrefetch_SettlesEverythingBeforeItLeaves(t *testing.T) {
	withPrefetch(t, Options{Prefetch: 100}, func(t *testing.T, r *prefetchRig) {
		r.fill()
		r.Stop()
		time.Sleep(2 * fakeRoundTrip)
		assert.Zero(t, r.ahead(), "although a handler still runs")
		r.Finish(r.last, Ack, "")
		r.StopAndWait(t.Context(), false, Caller{})
		assert.Equal(t, r.begun, r.member.count(Ack))
		assert.EqualValues(t, r.member.taken, r.member.atLeave)
	})
}

// SV-24. Otherwise a crash could make a dead letter of a record that was handled.
func TestPrefetch_AcknowledgesALaterAttemptAtOnce(t *testing.T) {
	withPrefetch(t, Options{Prefetch: 100}, func(t *testing.T, r *prefetchRig) {
		r.fill()
		retried := r.last
		// Such a record comes alone, but another worker may fetch meanwhile.
		r.state.holdings.held.find(retried).Attempt = 2
		r.Next(1, retried, Forever, Forever)
		assert.Equal(t, Ack, r.member.outcomes[retried])
	})
}

func TestPrefetch_WakesIdleWorkers(t *testing.T) {
	withPrefetch(t, Options{Prefetch: 100, Workers: 3}, func(t *testing.T, r *prefetchRig) {
		r.member.supply = 200
		r.handle(200, time.Microsecond)
		var idle sync.WaitGroup
		idle.Go(func() { r.Ready(t.Context()) })
		idle.Go(func() {
			for taken := false; !taken; {
				taken = r.Next(2, 0, Forever, Forever).Delivery != nil
			}
		})
		time.Sleep(2 * fakeRoundTrip)
		synctest.Wait()
		r.member.supply = 5
		r.handle(1, 0)
		idle.Wait() // otherwise the test ends with a deadlock
	})
}

// The next record of the partition may wait for the acknowledgement.
func TestPrefetch_AFreeWorkerSendsAGatheredAcknowledgement(t *testing.T) {
	for name, isReadyFirst := range map[string]bool{"it waits": true, "it begins to wait": false} {
		t.Run(name, func(t *testing.T) {
			withPrefetch(t, Options{Prefetch: 100, Workers: 2}, func(t *testing.T, r *prefetchRig) {
				r.member.supply = 1
				r.handle(1, 0)
				began := time.Now()
				if isReadyFirst {
					time.AfterFunc(time.Microsecond, func() { r.Finish(r.last, Ack, "") })
				} else {
					r.Finish(r.last, Ack, "")
				}
				ctx, cancel := context.WithTimeout(t.Context(), time.Second)
				defer cancel()
				r.Ready(ctx)
				r.Next(2, 0, Forever, 0)
				assert.Equal(t, 1, r.member.count(Ack))
				assert.Less(t, time.Since(began), 2*fakeRoundTrip)
			})
		})
	}
}

// SV-23. On a cluster, only the watch hears of the calls of other connections.
func TestPrefetch_EachSideOfAWatchInterrupts(t *testing.T) {
	withRig(t, Options{Prefetch: 1}, func(t *testing.T, r rig) {
		before := r.prefetcher.interruptions()
		r.m.delays("watch", time.Second)
		r.m.change(func() {})
		assert.Equal(t, before+1, r.prefetcher.interruptions(), "at once")
		pass(time.Second)
		assert.Equal(t, before+2, r.prefetcher.interruptions(), "for the changes between two watches")
	})
}

// SV-24.
func TestPrefetch_FinishSendsALaterAttemptAtOnceAndTheFirstByItsTimer(t *testing.T) {
	withRig(t, Options{Prefetch: 1}, func(t *testing.T, r rig) {
		r.begin()
		r.begin().Attempt = 2
		r.Finish(1, Ack, "")
		r.Finish(2, Ack, "")
		assert.Equal(t, []string{"ack 2"}, r.m.takeSettled())
		pass(minFlushTimeout / 2)
		r.prefetcher.gather(&Delivery{Record: Record{Delivery: 3}}) // must not postpone the timer
		pass(minFlushTimeout / 2)
		assert.Equal(t, []string{"ack 1", "ack 3"}, r.m.takeSettled())
	})
}

// SV-24. Otherwise the worker would take the end of its wait for the timeout of its loop.
func TestPrefetch_AGatheredAcknowledgementMakesAWaitingWorkerCallAgain(t *testing.T) {
	withRig(t, Options{Prefetch: 1, Workers: 2}, func(t *testing.T, r rig) {
		r.begin()
		waiting := start(func() Step { return r.Next(2, 0, time.Hour, Forever) })
		r.Finish(1, Ack, "")
		assert.Zero(t, <-waiting)
		assert.Equal(t, time.Second, took(func() { assert.True(t, r.Next(2, 0, time.Second, Forever).End) }))
	})
}

// SV-23. The first flush comes before their time is over.
func TestPrefetch_ReleasesRecordsAheadWithoutAnotherCall(t *testing.T) {
	withRig(t, Options{Prefetch: 1}, func(t *testing.T, r rig) {
		r.prefetcher.amount = 1
		r.m.add(2)
		require.NotNil(t, r.Next(1, 0, Forever, Forever).Delivery)
		pass(2 * minFlushTimeout)
		assert.Equal(t, []string{"release 2"}, r.m.takeSettled())
	})
}
