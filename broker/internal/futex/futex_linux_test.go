package futex

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// CI also runs this test with the build tag eventbroker_nolinkname.
func TestFlag_WaitEndsAtTheLimitOrWithSet(t *testing.T) {
	var f Flag
	const limit = 20 * time.Millisecond
	require.Eventually(t, func() bool { // a signal may end a wait earlier
		began := time.Now()
		f.Wait(limit)
		return time.Since(began) >= limit
	}, time.Minute, time.Millisecond)

	woken := make(chan struct{})
	go func() {
		defer close(woken)
		f.Wait(time.Hour)
	}()
	require.Eventually(t, func() bool {
		if f.state.Load() == awaited {
			f.Set()
		}
		select {
		case <-woken:
			return true
		default:
			return false
		}
	}, time.Minute, time.Millisecond)
}
