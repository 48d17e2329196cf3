package file

import (
	"sync/atomic"
	"time"
)

// A lease chooses the connection that does a periodic job for all: the watchdog or the [janitor]. It is in the shared
// page. Its holder renews it in each round, and it expires after two intervals without a renewal.
//
// A lease only saves work, and is not a lock. A slow holder may be in its round when another connection takes over,
// so the job must be safe to run twice.
type lease struct {
	// last is the time of the last renewal, in nanoseconds since 1970. It also identifies the holder, which is the
	// connection that has stored this value.
	last atomic.Int64
}

// take takes or renews the lease. If another connection holds it, take returns the time since its last renewal. mine is
// where take keeps the time of this connection's last renewal.
func (l *lease) take(mine *int64, now time.Time, interval time.Duration) (taken bool, age time.Duration) {
	last := l.last.Load()
	// Without Abs, a clock that is set back would extend the lease of a dead holder.
	if age = time.Duration(now.UnixNano() - last).Abs(); last != *mine && age < 2*interval {
		return false, age
	}
	if !l.last.CompareAndSwap(last, now.UnixNano()) {
		return false, 0
	}
	*mine = now.UnixNano()
	return true, 0
}

// giveUp lets the lease expire at once, if this connection holds it.
func (l *lease) giveUp(mine int64) { l.last.CompareAndSwap(mine, 0) }
