package file

import (
	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The methods in this file need the write lock.

// A reserve measures free space: the size of the largest extent, and the total size of the extents that can hold a
// block.
type reserve struct{ extent, usable int64 }

func (r reserve) covers(need reserve) bool { return r.extent >= need.extent && r.usable >= need.usable }

// A knownReserve remembers the reserve that the file had with this checkpoint, this size and this allocation.
type knownReserve struct {
	reserve
	start, size int64
	allocation  uint32 // its session
}

// leastExtent returns the size that is enough for every checkpoint with a short journal, until a change adds something.
func (l *localState) leastExtent(t *tuning) int64 {
	return l.epoch.Checkpoint.Size + l.machine.Growth() + t.room/4
}

// secondExtent returns what the checkpoint after the next one needs of the free space: nothing if it fits where the
// current one is.
func (l *localState) secondExtent(t *tuning) int64 {
	if least := l.leastExtent(t); l.epoch.extent().Size < least {
		return least
	}
	return 0
}

func (c *client) secondExtent() int64 { return c.local.secondExtent(&c.tuning) }

// reservedRoom returns the room for a journal on which the reserve counts. The epoch's room stands for roomForNames.
func (l *localState) reservedRoom(t *tuning) int64 {
	return max(t.roomFor(l.epoch.Checkpoint.Size), min(l.epoch.Room, t.maxRoom))
}

// need returns the space that must be left after a change with this effect. It is enough for the next two
// checkpoints, and each frees the checkpoint before it, so workers never need more disk. Dead letters leave room for
// members, records that move leave room for both, and publishers for all these.
func (l *localState) need(t *tuning, effect remote.Effect) reserve {
	state := l.epoch.Checkpoint.Size
	room := l.reservedRoom(t)
	next := l.machine.Unsaved() + l.leastExtent(t)
	if effect == remote.Joined {
		next += l.secondExtent(t)
		return reserve{next, next}
	}
	next += l.leastExtent(t) + room + t.block
	if effect == remote.DeadLettered {
		return reserve{next, next}
	}
	next += t.deadLetters
	if effect == remote.Moved {
		return reserve{next, next}
	}
	next += state + room // every other checkpoint may be in this extent
	return reserve{next, next + min(int64(l.saved.Settings.Limits.MaxPayload), 8*t.deadLetters)}
}

// keepReserve makes the file grow if a change that adds something would leave too little free space.
func (c *client) keepReserve(effect remote.Effect) (err error) {
	if effect < remote.Joined {
		return nil
	}
	need := c.local.need(&c.tuning, effect)
	known := &c.reserve
	allocation := c.shared.allocation.session.Load()
	if known.covers(need) && known.start == c.local.epoch.Start && known.size == c.shared.size.Load() &&
		known.allocation == allocation {
		return nil
	}
	s := c.newSaver()
	if !reserveIn(s.free, s.tuning).covers(need) {
		if c.noWait {
			return broker.ErrWouldWait
		}
		err = s.grow(need.usable)
	}
	c.reserve = knownReserve{reserveIn(s.free, s.tuning), c.local.epoch.Start, s.size, allocation}
	if c.reserve.covers(need) && !endsConnection(err) {
		return nil
	}
	return err
}

func reserveIn(free space, t *tuning) (r reserve) {
	for _, e := range free {
		r.extent = max(r.extent, e.Size)
		if e.Size > t.block {
			r.usable += e.Size
		}
	}
	return r
}

// hasGarbage reports whether reclaim may free some space. Otherwise a publisher that tries again and again would
// hold up the workers with its syncs.
func (c *client) hasGarbage() bool {
	if c.isPinned() {
		return false
	}
	local := c.local
	isCheckpointStale := local.machine.Unsaved() > 0 || local.machine.Stored() < local.saved.Used.size()
	return isCheckpointStale || len(local.retiredAfter(c.shared.headerEnd())) > 0 || c.splitsFreeSpace()
}

// splitsFreeSpace reports whether another checkpoint would be nearer to the beginning of the file than this one.
func (c *client) splitsFreeSpace() bool {
	at := &c.local.epoch
	_, found := c.newSaver().free.take(at.extent().Size+at.Checkpoint.Size, at.Checkpoint.Offset)
	return found
}

// reclaim frees all space that the state does not need. It syncs with the write lock, so it is only for a full disk.
func (c *client) reclaim() error {
	now := func(step func() error) error { return step() }
	if err := c.advanceHeader(now); err != nil || (c.local.at == c.local.epoch.Start && !c.splitsFreeSpace()) {
		return err
	}
	return runSteps(
		func() error { return c.checkpoint(c.newMinimalSaver(), false) },
		func() error { return c.advanceHeader(now) },
	)
}
