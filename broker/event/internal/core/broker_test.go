package core

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
)

// EX-47
func TestOnOwnClock_FollowsASystemClockThatWasSet(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, _ := newTopic(t)
		b.createdAt -= time.Hour.Milliseconds()
		assert.Equal(t, b.now()-1, b.onOwnClock(time.Now().UnixMilli()), "a millisecond early, because of rounding")
	})
}

func TestOnSystemClock_IgnoresOnlyRounding(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for step, want := range map[int64]int64{-2: 98, -1: 100, 1: 100, 2: 102} {
			b, _ := newTopic(t)
			b.createdAt -= step
			assert.Equal(t, want, b.onSystemClock(100))
		}
	})
}
