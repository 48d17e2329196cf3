package file

import (
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/internal/stopwatch"
)

// listenInQueue is the goroutine of a [listener] in a [waitQueue]. In each round it registers, catches up if necessary,
// and sleeps until a wake-up or its next check; see watchdog.go. It takes mu.
func (c *client) listenInQueue(l *listener, queue *waitQueue, name uint32) {
	var wakeCount uint32
	var limit time.Duration
	isQuick := false
	for slept := false; ; slept = true {
		_ = c.attempt(func() error {
			isWoken := slept && queue.wakeCount.Load() != wakeCount
			// The watches of this listener have ended, but it may have got the only wake-up for a record, so it passes
			// that on. It registers first, because the writer may not have restored the name that wakeOne needs yet.
			if isWoken && !l.isNeeded && l.wakeUp.IsForRecords() {
				queue.register(name)
				c.shared.wakeOne(l.wakeUp, c.system)
			}
			wakeCount = queue.register(name) // before the update, so that no change falls between the two
			now := time.Now()
			var isWatchdog bool
			limit, isWatchdog = c.nextCheck(now)
			switch {
			case l.wakeUp == remote.ControlChange:
				c.checkSlots(now)
				return c.updateIfNeeded(now, isWatchdog, isWoken)
			case l.isNeeded:
				return c.update()
			}
			return nil
		})
		again, spurious := c.keepListening(l, isQuick)
		if !again {
			return
		}
		// In a busy file, each change may wake this listener in vain. After a pause, one replay covers many changes.
		if spurious > 8 {
			time.Sleep(time.Millisecond)
		}
		began := stopwatch.Now()
		catchFault(func() { c.system.sleep(&queue.wakeCount, wakeCount, limit) })
		isQuick = stopwatch.Now()-began < time.Millisecond/2
	}
}

// keepListening reports whether listenInQueue must go on, and otherwise removes the listener. It also counts spurious
// wake-ups; isQuick says that the last sleep has ended at once. It takes mu.
func (c *client) keepListening(l *listener, isQuick bool) (again bool, spurious int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	l.spurious++
	if !isQuick {
		l.spurious = 0
	}
	// The listener for control changes also works for the wait slots, so it stays even without a watch of its own.
	hasSlot := func(other *listener) bool { return other.slot != nil }
	again = l.isNeeded || (l.wakeUp == remote.ControlChange && slices.ContainsFunc(c.watchers.listeners, hasSlot))
	if again = again && c.closing.Err() == nil && c.failure == nil; !again {
		c.removeListener(l)
	}
	return again, l.spurious
}
