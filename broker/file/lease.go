package file

import (
	"sync/atomic"
	"time"
)

// A lease is a periodic job that one connection does for all. It is in the shared page, and has the time of the last
// round, in nanoseconds since 1970. The other connections look less often, and take over if two rounds are missing.
type lease struct{ last atomic.Int64 }

// take begins a round, unless another connection has the lease. Then it returns the time since that connection's last
// round. mine has the time of this connection's last round.
func (d *lease) take(mine *int64, now time.Time, interval time.Duration) (taken bool, age time.Duration) {
	last := d.last.Load()
	if age = time.Duration(now.UnixNano() - last).Abs(); last != *mine && age < 2*interval {
		return false, age
	}
	if !d.last.CompareAndSwap(last, now.UnixNano()) {
		return false, 0
	}
	*mine = now.UnixNano()
	return true, 0
}

// giveUp lets the next connection that looks take over.
func (d *lease) giveUp(mine int64) { d.last.CompareAndSwap(mine, 0) }
