package file

import (
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/internal/stopwatch"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

// A call that must not wait (FI-13) makes only short reads and writes, which the system's cache normally serves.

const (
	// spinTime is how long such a call waits for a lock. Its repetition on another thread would cost more.
	spinTime = 50 * time.Microsecond
	// quickBytes is the most that such a call reads of the checkpoint and the journal. Other calls avoid reading
	// more with the write lock.
	quickBytes = 64 << 10
	// slowAccess is the time from which a read or write has waited for the disk.
	slowAccess = 5 * time.Millisecond
	// slowSync is the time from which a sync shows that writes may hang, too. Most writes do not wait for a sync.
	slowSync = 50 * time.Millisecond
	// slowFactor times the length of a slow access must pass before the disk counts as fast again.
	slowFactor = 10
)

// attemptWithoutWaiting is attempt, but fails with [broker.ErrWouldWait] in place of waiting. It takes mu.
func (c *client) attemptWithoutWaiting(r *remote.Request, do func() error) error {
	if c.disk.mayBlock() || !spin(c.mu.TryLock) {
		return broker.ErrWouldWait
	}
	defer c.mu.Unlock()
	c.noWait = true
	defer func() { c.noWait = false }()
	// A call that finds the journal full would also fail, but the local state would be lost.
	if e := c.entryFor(r.Call, time.Time{}); c.local != nil && !c.local.fits(&e) {
		return broker.ErrWouldWait
	}
	err := c.attemptLocked(do)
	if err != nil && c.failure == nil && c.closing.Err() == nil { // the repetition deals with the cause
		return broker.ErrWouldWait
	}
	return err
}

// spin repeats try until it succeeds or spinTime is over.
func spin(try func() bool) bool {
	if try() {
		return true
	}
	for began := stopwatch.Now(); stopwatch.Now()-began < spinTime; {
		if try() {
			return true
		}
	}
	return false
}

// isFarFrom reports whether the local state is more than quickBytes away from a position.
func (c *client) isFarFrom(ep epoch, end int64) bool {
	if c.local != nil && c.local.epoch == ep {
		return end-c.local.at > quickBytes
	}
	return ep.Checkpoint.Size+end-ep.Start > quickBytes
}

// A timedDevice knows whether its disk is slow or busy. Any number of goroutines may use it.
type timedDevice struct {
	device
	syncEnd   atomic.Int64 // by the stopwatch: when the sync in progress counts as hanging, or 0
	slowUntil atomic.Int64 // by the stopwatch; the first fast access after this time sets it to 0
}

func (d *timedDevice) mayBlock() bool {
	end := d.syncEnd.Load()
	return d.slowUntil.Load() != 0 || (end != 0 && int64(stopwatch.Now()) > end)
}

func (d *timedDevice) ReadAt(data []byte, offset int64) (int, error) {
	began := stopwatch.Now()
	defer d.measure(began)
	return d.device.ReadAt(data, offset)
}

func (d *timedDevice) WriteAt(data []byte, offset int64) (int, error) {
	began := stopwatch.Now()
	defer d.measure(began)
	return d.device.WriteAt(data, offset)
}

// Sync must not run twice at once.
func (d *timedDevice) Sync() error {
	d.syncEnd.Store(int64(stopwatch.Now() + slowSync))
	defer d.syncEnd.Store(0)
	return d.device.Sync()
}

func (d *timedDevice) measure(began time.Duration) {
	now := stopwatch.Now()
	if took := now - began; took >= slowAccess {
		wal.StoreMax(&d.slowUntil, int64(now+slowFactor*took))
	} else if until := d.slowUntil.Load(); until != 0 && until < int64(began) {
		d.slowUntil.CompareAndSwap(until, 0)
	}
}
