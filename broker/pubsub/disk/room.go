package disk

import (
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

// A full disk must never keep a compaction from freeing garbage. So the file holds the room for it, in zeros and old
// frames, which no other program can take. Two rules hold after each change:
//
//  1. A snapshot fits into the file, before the log or behind it.
//  2. The file has room for two snapshots and a reserve.
//
// A change that cannot keep the second rule is refused. A change that cannot keep only the first rule waits for
// compactions. At most two of them bring the log to the front, where the reserve follows it. The reserve grows with the
// state, so that their work stays linear in the changes.
//
// A converted file or a backup may lack this room on a full disk. Then changes without a payload use what is left.

// leastSize returns the size of a file that has room for two snapshots of this size, and nothing else.
func leastSize(snapshot int64) int64 { return wal.HeaderAreaSize + 2*(snapshot+jumpSize) }

// reserve returns the room that a publish leaves beside two snapshots of this size.
func (j *Journal) reserve(snapshot int64) int64 { return j.tuning.reserve + snapshot/4 }

// sizeFor returns the size that the file needs for the first rule, if the log takes this space.
func sizeFor(snapshot int64, used extent) int64 {
	spare := used.start - wal.HeaderAreaSize - snapshot - jumpSize
	if spare < 0 {
		return place(snapshot, used) + snapshot + jumpSize
	}
	// The room behind the log grows while the state approaches the size of the front. Otherwise a single call would
	// have to write the zeros for a whole snapshot.
	return used.end + max(0, snapshot-4*spare)
}

// place returns the offset for a snapshot, if the log takes this space. A snapshot at the back leaves the front free
// for the next one.
func place(snapshot int64, used extent) int64 {
	front := wal.HeaderAreaSize + snapshot + jumpSize
	if front <= used.start {
		return wal.HeaderAreaSize
	}
	return max(front, used.end)
}

// wantedSize returns the size with which the file keeps both rules now. The caller holds mu.
func (j *Journal) wantedSize() int64 {
	live := j.state.size
	return max(sizeFor(live, j.log.span()), leastSize(live)+j.reserve(live))
}

// makeRoom grows the file, so that it keeps the rules after a change whose frame has this size. If it fails, isCrowded
// reports whether compactions would make the room. The caller holds mu.
func (j *Journal) makeRoom(c *change, size int64) (isCrowded bool, err error) {
	growth := j.state.growth(c)
	live := j.state.size + max(growth, 0)
	least := leastSize(live) + size
	switch {
	case growth > 0 && c.kind == messageFrame:
		least += j.reserve(live)
	case growth > 0: // dead letters and new subscriptions go on longer than publishers
		least += j.reserve(live) / 2
	}
	if err := j.log.grow(least); err != nil {
		return false, err
	}
	used := j.log.span()
	used.end = max(used.end, j.log.offsetFor(size)+size+jumpSize)
	err = j.log.grow(sizeFor(live, used))
	return osfile.NoRoom(err) != nil, err
}

// mayUseLastRoom reports whether a change is made even if the file cannot keep the rules. The caller holds mu.
func (j *Journal) mayUseLastRoom(c *change) bool {
	return c.kind != messageFrame && len(c.add) == 0 && j.state.growth(c) <= 0
}
