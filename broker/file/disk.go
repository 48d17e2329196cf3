package file

import (
	"math"
	"sync"
	"time"
)

// takeOverAfter is how long a connection waits for the sync of another one, which may be stopped or dead.
const takeOverAfter = 50 * time.Millisecond

// A syncGroup lets the calls of a connection share their syncs.
type syncGroup struct {
	syncing sync.Mutex // Linux reports a failed write to only one sync of an open file

	mu   sync.Mutex
	step chan struct{} // closed when the goroutine that syncs for all has made a step; nil if none does
}

// The methods in this file need no lock.

// awaitDisk returns when the disk has the calls up to this position. If it fails, the connection has ended.
func (c *client) awaitDisk(position int64) error {
	return c.unlocked(func() (err error) {
		for err == nil && c.shared.synced.Load() < position {
			err = c.syncs.share(func() error { return c.syncForAll(position) })
		}
		return err
	})
}

// share calls do, or waits for the end of another goroutine's do. A queue for a lock would delay goroutines whose
// calls are already on the disk.
func (d *syncGroup) share(do func() error) error {
	d.mu.Lock()
	if step := d.step; step != nil {
		d.mu.Unlock()
		<-step
		return nil
	}
	step := make(chan struct{})
	d.step = step
	d.mu.Unlock()
	defer func() {
		d.mu.Lock()
		d.step = nil
		d.mu.Unlock()
		close(step)
	}()
	return do()
}

// syncForAll syncs for all processes, or waits for the process that does. The sync runs without the write lock, so
// the next sync serves all calls that are made meanwhile.
func (c *client) syncForAll(position int64) error {
	shared := c.shared
	turn := shared.syncs.Load()
	for began := time.Now(); turn&1 == 1 && time.Since(began) < takeOverAfter; {
		c.system.wait(&shared.syncs, turn, takeOverAfter)
		if shared.syncs.Load() != turn {
			return nil
		}
	}
	// An odd turn means that a sync is running. A take-over gets a new odd number, so the slow process cannot end this
	// turn when it goes on.
	mine := (turn + 1) | 1
	if shared.synced.Load() >= position || !shared.syncs.CompareAndSwap(turn, mine) {
		return nil
	}
	defer c.system.wake(&shared.syncs, mine, math.MaxInt32)
	defer shared.syncs.CompareAndSwap(mine, mine+1)
	return c.sync()
}

// sync gives the disk everything that was written before. A failure ends all connections, because the system
// considers the bytes written, so a later sync would succeed without them.
func (c *client) sync() error {
	c.syncs.syncing.Lock()
	defer c.syncs.syncing.Unlock()
	end := c.shared.end.Load()
	if err := c.store.device.Sync(); err != nil {
		c.shared.failed.Store(1)
		return storageError(c.path, "a sync has failed: "+err.Error())
	}
	if err := c.checkSharedPage(); err != nil {
		return err
	}
	storeMax(&c.shared.synced, end)
	return nil
}

// advanceHeader makes the header name the last call, which frees the retired spaces. A loss of power can tear only one
// copy of the header; the other copy is then complete. locked runs a step with the write lock.
func (c *client) advanceHeader(locked func(step func() error) error) error {
	shared := c.shared
	h := header{ID: c.id}
	h.Epoch, h.End = shared.position()
	if shared.headerEnd() >= h.End {
		return nil
	}
	for which := 0; which < 2; {
		end := &shared.headerEnds[which]
		other := &shared.headerEnds[1-which]
		synced := other.Load()
		// The first sync gives the disk the calls that the header will name. The second completes the first copy before
		// the other is touched. If another connection writes a copy meanwhile, the round is repeated, because both
		// copies could otherwise be torn at once.
		if err := c.sync(); err != nil {
			return err
		}
		err := locked(func() error {
			if end.Load() < h.End && other.Load() != synced { // another connection has just written the other copy
				return nil
			}
			if err := c.verifyFile(); err != nil || end.Load() >= h.End {
				which++
				return err
			}
			err := c.store.writeHeader(which, h)
			which++
			if err == nil {
				end.Store(h.End)
			}
			if err == nil && which == 2 {
				err = c.updateSecondCopy(h.Epoch)
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}
