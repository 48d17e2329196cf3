package file

import (
	"math"
	"sync/atomic"
	"time"
	"unsafe"
)

const (
	boardMagic = 0x006b636f6c2d6265 // "eb-lock"
	// boardVersion stands for the layout of the board and the rules of its locks. Versions with different numbers
	// cannot share a file. The rest of the page is zero, so a field that older versions may ignore needs no new number.
	boardVersion = 1
)

// A board is the page of PATH-lock that all processes map. It holds nothing durable: the first process that opens
// the file fills it anew. Only the holder of the write lock changes the fields down to segments.
type board struct {
	magic, version atomic.Uint64
	token          atomic.Int64  // names the lock that all connections with this board share
	id, inode      atomic.Uint64 // identify the file to which this page belongs

	size    atomic.Int64    // the size of the file
	end     atomic.Int64    // position after the last frame; to store it commits a call
	wanted  atomic.Int64    // position after the last change by a connection with Options.Sync
	anchors [2]atomic.Int64 // the End of each copy of the header
	bases   [2]struct{ offset, size, sum, room, start atomic.Int64 }

	synced atomic.Int64  // position up to which the disk has the calls
	reaped atomic.Int64  // when a process last checked for dead processes, in nanoseconds since 1970
	writer atomic.Uint64 // the write lock: 0, or a process id in the upper half, a session, and perhaps contended
	syncs  atomic.Uint32 // odd while a process syncs for all
	failed atomic.Uint32 // 1 after a failed sync

	bell  bell     // the sleepers that wait for any change
	bells [64]bell // the first has the sleepers that wait for rare changes; the others are for groups
}

const contended = 1 << 31 // other processes may wait for the write lock

// position returns the end of the calls, and the base to which it belongs. It needs no lock.
func (b *board) position() (found base, end int64) {
	for {
		end = b.end.Load()
		s := &b.bases[b.current(end)]
		found.Checkpoint.Offset = s.offset.Load()
		found.Checkpoint.Size = s.size.Load()
		found.Checkpoint.Sum = uint64(s.sum.Load())
		found.Start = s.start.Load()
		found.Room = s.room.Load()
		if b.end.Load() == end {
			return found, end
		}
	}
}

// anchored returns the position that both copies of the anchor have reached.
func (b *board) anchored() int64 { return b.anchors[1].Load() }

// current returns the index of the latest segment that begins at or before the position.
func (b *board) current(position int64) int {
	first := b.bases[0].start.Load()
	second := b.bases[1].start.Load()
	if first > position || first < second && second <= position {
		return 1
	}
	return 0
}

// prepare adds a base, which counts as soon as the end reaches its start.
func (b *board) prepare(next base) {
	s := &b.bases[1-b.current(b.end.Load())]
	s.start.Store(math.MaxInt64)
	s.offset.Store(next.Checkpoint.Offset)
	s.size.Store(next.Checkpoint.Size)
	s.sum.Store(int64(next.Checkpoint.Sum))
	s.room.Store(next.Room)
	s.start.Store(next.Start)
}

// writerWord returns the half of the write lock that has the session.
func (b *board) writerWord() *atomic.Uint32 {
	halves := (*[2]atomic.Uint32)(unsafe.Pointer(&b.writer))
	probe := uint64(1)
	if *(*byte)(unsafe.Pointer(&probe)) == 1 { // little-endian
		return &halves[0]
	}
	return &halves[1]
}

// isTimeToReap reports whether a check for dead processes is due. It copes with a clock that was set back.
func (b *board) isTimeToReap(now time.Time) bool {
	return time.Duration(now.UnixNano()-b.reaped.Load()).Abs() >= checkInterval/2
}

func raise(v *atomic.Int64, to int64) {
	for {
		if old := v.Load(); old >= to || v.CompareAndSwap(old, to) {
			return
		}
	}
}
