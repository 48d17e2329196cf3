package event

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
)

// serveHanging serves records whose handlers hang until the test ends, unless works returns true. It returns the
// attempts of each offset after two hours, and whether the service still runs.
func serveHanging(
	t *testing.T, records, workers int, maxBackoff time.Duration, works func(attempt int) bool,
) (map[int64][]int, bool) {
	var mu sync.Mutex
	attempts := map[int64][]int{}
	end := make(chan struct{})
	defer close(end)
	o := ServeOptions{
		Order: ByKey, Workers: workers, HandlerTimeout: time.Second, RetryFor: time.Hour, MaxBackoff: maxBackoff,
	}
	s := serve(t, newKeys(t, records), func(_ context.Context, r *HeldRecord) error {
		mu.Lock()
		attempts[r.Offset] = append(attempts[r.Offset], r.Attempt)
		mu.Unlock()
		if !works(r.Attempt) {
			<-end
		}
		return nil
	}, o)
	defer func() { _ = s.Close() }()
	time.Sleep(2 * time.Hour)
	mu.Lock()
	defer mu.Unlock()
	return attempts, s.Running()
}

func TestHungRecord_IsHandledAfterTheOutage_SV29(t *testing.T) {
	logged(t)
	synctest.Test(t, func(t *testing.T) {
		attempts, _ := serveHanging(t, 1, 1, time.Second, func(attempt int) bool { return attempt > 70 })
		assert.Equal(t, []int{1, 2, 3, 8, 16, 32, 64, 128}, attempts[0])
	})
}

func TestHungRecord_ExtraAttemptsEndNoService_SV29(t *testing.T) {
	logged(t)
	synctest.Test(t, func(t *testing.T) {
		attempts, isRunning := serveHanging(t, 21, 1, time.Minute, func(int) bool { return false })
		assert.True(t, isRunning)
		for offset := range int64(21) {
			assert.Equal(t, []int{1, 2, 3, 8, 16, 32, 64}, attempts[offset])
		}
	})
}

func TestHungRecord_ExtraAttemptsHaveALimit_SV29(t *testing.T) {
	logged(t)
	synctest.Test(t, func(t *testing.T) {
		const records, workers = 23, 6
		attempts, isRunning := serveHanging(t, records, workers, time.Minute, func(int) bool { return false })
		assert.True(t, isRunning)
		extras := -3 * records
		for _, list := range attempts {
			extras += len(list)
		}
		assert.GreaterOrEqual(t, extras, 84)
		assert.Less(t, extras, 84+workers) // attempts that have begun at the limit become overdue, too
	})
}
