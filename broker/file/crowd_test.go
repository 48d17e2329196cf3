package file

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event"
)

// A countingCrowdSystem counts the calls of waitInCrowd.
type countingCrowdSystem struct {
	system
	waits *atomic.Int64
}

func (s countingCrowdSystem) waitInCrowd(word *atomic.Uint32, value uint32, limit time.Duration) {
	s.waits.Add(1)
	s.wait(word, value, limit)
}

func TestCrowd_OnlyManySendersWaitInACrowd(t *testing.T) {
	path := tempPath(t)
	tuned := small(&fakeDisk{})
	tuned.delay = time.Hour
	events, c := connect(t, path, Options{}, tuned)
	var waits atomic.Int64
	c.system = countingCrowdSystem{c.system, &waits}
	must(events.Create("t", 1))
	for sessions := 2; sessions <= crowdSize+1; sessions++ {
		other, _ := connect(t, path, Options{}, tuned)
		must(other.Send(t.Context(), "t", "x", event.SendOptions{}))
		if sessions >= crowdSize {
			c.shared.syncs.Or(1) // a stopped process has the turn
			must(events.Send(t.Context(), "t", "x", event.SendOptions{}))
			assert.Equal(t, sessions > crowdSize, waits.Load() > 0, "%d sessions", sessions)
		}
	}
}
