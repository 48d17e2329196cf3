package file

import (
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// listenInQueue follows the file while watches need it. After many spurious wake-ups it pauses, so that the traffic of
// other connections costs this process little. It takes mu.
func (c *client) listenInQueue(l *listener, queue *waitQueue, name uint32) {
	var wakeCount uint32
	var limit time.Duration
	isQuick := false
	for slept := false; ; slept = true {
		_ = c.attempt(func() error {
			isWoken := slept && queue.wakeCount.Load() != wakeCount
			if isWoken && !l.isNeeded && l.wakeUp.IsForRecords() {
				queue.register(name)                 // others may sleep here, although the waker has not noted that yet
				c.shared.wakeOne(l.wakeUp, c.system) // the wake-up was meant for a connection that waits
			}
			wakeCount = queue.register(name)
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
		if spurious > 8 {
			time.Sleep(time.Millisecond)
		}
		began := stopwatch()
		catchFault(func() { c.system.sleep(&queue.wakeCount, wakeCount, limit) })
		isQuick = stopwatch()-began < time.Millisecond/2
	}
}

// keepListening reports whether listenInQueue must go on, and counts spurious wake-ups. It takes mu.
func (c *client) keepListening(l *listener, isQuick bool) (again bool, spurious int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	l.spurious++
	if !isQuick {
		l.spurious = 0
	}
	hasSlot := func(other *listener) bool { return other.slot != nil }
	again = l.isNeeded || l.wakeUp == remote.ControlChange && slices.ContainsFunc(c.watchers.listeners, hasSlot)
	if again = again && c.closing.Err() == nil && c.failure == nil; !again {
		c.removeListener(l)
	}
	return again, l.spurious
}
