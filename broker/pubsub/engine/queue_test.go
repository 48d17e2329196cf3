package engine

import (
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestInterruptEndsOneWait(t *testing.T) {
	for _, threads := range []int{1, 3} {
		synctest.Test(t, func(t *testing.T) {
			pool := open(t, Options{Dispatcher: Pool}).Pool()
			waits := make(chan time.Duration, threads)
			began := time.Now()
			for range threads {
				go func() {
					d, err := pool.Next(time.Hour, 100)
					assert.NoError(t, err)
					assert.Nil(t, d)
					waits <- time.Since(began)
				}()
			}
			synctest.Wait()
			pool.Interrupt()
			assert.Zero(t, <-waits)
			for range threads - 1 {
				assert.Equal(t, time.Hour, <-waits)
			}
		})
	}
}

func TestInterruptEndsOneLaterCallUnlessCanceled(t *testing.T) {
	e := open(t, Options{Dispatcher: Pool, Workers: 2})
	subscribe(t, e, "a")
	subscribe(t, e, "b")
	publish(t, e, "x")
	e.Pool().Interrupt()
	d, err := e.Pool().Next(0, 100)
	require.NoError(t, err)
	require.Nil(t, d)
	settle(t, take(t, e.Pool()), Confirmed)

	e.Pool().Interrupt()
	e.Pool().CancelInterrupt()
	settle(t, take(t, e.Pool()), Confirmed)
}

func TestQueueFreesItsMemoryAfterABurst(t *testing.T) {
	liveHeap := func() int64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int64(stats.HeapAlloc)
	}
	const burst = 1 << 18 // 2 MiB of pointers
	q, c := newQueue(burst, false), &cursor{}
	before := liveHeap()
	for range burst {
		q.push(c)
	}
	for range burst {
		q.tryTake(false, false)
	}
	assert.Less(t, liveHeap()-before, int64(burst))
	assert.True(t, q.isEmpty())
}
