package service

import (
	"context"
	"slices"
	"sync"
	"time"
)

// stuckAfter is how long a send must have been the oldest waiting send until its broker counts as stuck (SV-35). A
// queue that moves gets a new oldest send, however long it is.
const stuckAfter = 5 * time.Second

var processStart = time.Now()

// roomWaits has the sends of the process that wait for room, in any broker.
var roomWaits = roomWaitSet{all: map[<-chan struct{}]roomWait{}}

type roomWaitSet struct {
	mu   sync.Mutex
	all  map[<-chan struct{}]roomWait // the key is closed when the wait has ended
	last uint64
}

type roomWait struct {
	broker Overfillable
	number uint64 // rises with each send
}

// AddRoomWait lists a send that waits until done is closed. The caller must call [RemoveRoomWait] later.
func AddRoomWait(done <-chan struct{}, b Overfillable) {
	if isInBubble() {
		return
	}
	roomWaits.mu.Lock()
	defer roomWaits.mu.Unlock()
	roomWaits.last++
	roomWaits.all[done] = roomWait{b, roomWaits.last}
}

// RemoveRoomWait does nothing if the send is not listed.
func RemoveRoomWait(done <-chan struct{}) {
	roomWaits.mu.Lock()
	defer roomWaits.mu.Unlock()
	delete(roomWaits.all, done)
}

// isInBubble reports whether the caller has the fake clock of testing/synctest, which begins in the year 2000. Go ends
// the process if a goroutine wakes a send of another bubble.
func isInBubble() bool { return time.Since(processStart) < 0 }

// awaitStuck returns the first broker that is stuck, apart from these. It returns nil if ctx ends first.
func (set *roomWaitSet) awaitStuck(ctx context.Context, except []Overfillable) Overfillable {
	var oldest roomWait
	var since time.Time
	for !isInBubble() && sleep(ctx, longOverfillPause) {
		if w := set.findOldest(except); w != oldest {
			oldest = w
			since = time.Now()
		} else if w.broker != nil && time.Since(since) >= stuckAfter {
			return w.broker
		}
	}
	return nil
}

func (set *roomWaitSet) findOldest(except []Overfillable) (oldest roomWait) {
	set.mu.Lock()
	defer set.mu.Unlock()
	for done, w := range set.all {
		select {
		case <-done: // its owner has not asked for the result yet
		default:
			isOlder := oldest.broker == nil || w.number < oldest.number
			if isOlder && !slices.Contains(except, w.broker) {
				oldest = w
			}
		}
	}
	return oldest
}

// sleep returns false if ctx ends before the time is over.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}
