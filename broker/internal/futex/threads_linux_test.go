package futex

import (
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func expectThreads(t *testing.T) {
	t.Helper()
	ExpectThreads()
	t.Cleanup(func() {
		expectsThreads = false
		hasHadCrowd.Store(false)
	})
}

func expectCrowd(t *testing.T) {
	t.Helper()
	expectThreads(t)
	hasHadCrowd.Store(true)
}

// blockAll returns when this many threads are blocked at latches, with a function that releases them.
func blockAll(t *testing.T, count int32) (release func()) {
	t.Helper()
	var threads sync.WaitGroup
	latches := make([]*Latch, count)
	for i := range latches {
		latches[i] = new(NewLatch(true))
		threads.Go(latches[i].Wait)
	}
	require.Eventually(t, func() bool { return waiting.Load() == count }, time.Minute, time.Millisecond)
	return func() {
		OpenAll(latches)
		threads.Wait()
	}
}

func TestGate_LetsOneThreadPassAtATime(t *testing.T) {
	var g Gate
	require.False(t, g.Enter(), "before a crowd")
	expectCrowd(t)
	var threads sync.WaitGroup
	passed := 0
	g.Enter()
	for range 8 {
		threads.Go(func() {
			for range 500 {
				g.Enter()
				before := passed
				runtime.Gosched()
				passed = before + 1
				g.Leave()
			}
		})
	}
	require.Eventually(t, func() bool { return waiting.Load() == 8 }, time.Minute, time.Millisecond)
	g.Leave()
	threads.Wait()
	assert.Equal(t, 8*500, passed)
}

func TestBlock_TakesABoundedNumberOfThreads(t *testing.T) {
	expectCrowd(t)
	defer blockAll(t, maxBlocked)()
	assert.False(t, new(Gate).Enter())
	assert.NotNil(t, NewLatch(true).opened)
}

func TestLatch_MayOpenBeforeTheWait(t *testing.T) {
	expectCrowd(t)
	for _, inKernel := range []bool{false, true} {
		l := NewLatch(inKernel)
		l.Open()
		l.Wait()
	}
}

func TestOpenAll_LetsThreadsWakeEachOther(t *testing.T) {
	expectCrowd(t)
	first, second, other := NewLatch(true), NewLatch(true), NewLatch(false)
	OpenAll([]*Latch{&first, &other, &second})
	other.Wait()
	assert.Zero(t, second.isOpen.Load())
	first.Wait()
	second.Wait()
}

func TestLatch_OnlyACrowdGetsMoreProcessors(t *testing.T) {
	expectThreads(t)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for _, c := range []struct {
		name, variable string
		threads        int32
		before, after  int
	}{
		{"few threads", "", crowd - 1, 2, 2},
		{"a crowd", "", crowd, 2, crowdProcessors},
		{"many cores", "", crowd, 2 * crowdProcessors, 2 * crowdProcessors},
		{"the user's choice", "2", crowd, 2, 2},
	} {
		t.Setenv("GOMAXPROCS", c.variable)
		runtime.GOMAXPROCS(c.before)
		hasHadCrowd.Store(false)
		blockAll(t, c.threads)()
		assert.Equal(t, c.after, runtime.GOMAXPROCS(0), c.name)
		assert.Equal(t, c.threads >= crowd, NewLatch(true).opened == nil, "%s: waits in the kernel", c.name)
	}
}
