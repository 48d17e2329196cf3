package disk

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// A compaction gives the log a new beginning, a snapshot of the state. The frames before it become free space.
//
//  1. Find free space for the snapshot, at the front if possible. room.go makes sure that the file has it.
//  2. Take the snapshot, and append a jump to the end of that space. Calls go on there.
//  3. Write the snapshot into the space, with the same jump at its end.
//  4. Sync, and make the header name the snapshot.
//
// Until step 4, the header leads through the old frames to the same jump. So each step may fail, or be the last before
// a loss of power. The work is done in the file itself, in short steps with the journal's lock. A new file would lose
// the hard links and perhaps the owner, need a writable folder, and could not replace the open one on Windows.
//
// Unless the disk is full, a compaction writes at most as much as there is garbage, so its work is linear in the
// changes. The log alternates between the front of the file and the space behind. With the room for one more snapshot,
// the file has about five times the size of the state.
type compaction struct {
	done    chan struct{} // closed at the end of the goroutine that compacts; nil if there is none
	from    int64         // the length of the log when that goroutine was started
	retryAt time.Time     // no compaction is due before
}

// syncStep is how much a compaction writes between two syncs. The syncs of publishers have to write it, too.
const syncStep = 4 << 20

// compactIfDue follows each change. The caller holds mu.
func (j *Journal) compactIfDue() {
	c := &j.compaction
	if c.done != nil || !j.isCompactionDue() {
		return
	}
	done := make(chan struct{})
	c.done, c.from = done, j.log.length
	go func() {
		j.maintaining.Lock()
		defer j.maintaining.Unlock()
		err := j.compact()
		j.mu.Lock()
		defer j.mu.Unlock()
		c.done = nil
		close(done)
		if err == nil {
			j.compactIfDue()
		}
	}()
}

// compactWhileDue is for Open and Close, so that short runs of a program keep the file bounded, too. The caller holds
// maintaining.
func (j *Journal) compactWhileDue() {
	for {
		j.mu.Lock()
		isDue := j.isCompactionDue()
		j.mu.Unlock()
		if !isDue || j.compact() != nil {
			return
		}
	}
}

// isCompactionDue reports whether the log has much garbage, or could move from the back of a file that is too large.
// The caller holds mu.
func (j *Journal) isCompactionDue() bool {
	l, live, garbage := j.log, j.state.size, j.tuning.garbage
	hasGarbage := l.length >= 2*live+garbage
	canMove := l.size > j.largestSize() && place(live, l.span())+live+garbage < l.run().end/2
	return (hasGarbage || canMove) && !time.Now().Before(j.compaction.retryAt)
}

// largestSize returns the size above which the file shrinks. It is more than a steady load needs, because a file that
// shrinks and grows again makes syncs slow. The caller holds mu.
func (j *Journal) largestSize() int64 { return 7*(j.state.size+j.tuning.garbage) + 2*j.tuning.reserve }

// throttle waits for the running compaction if the calls are far ahead of it. Otherwise publishers that outrun the disk
// would make the file grow without a limit.
func (j *Journal) throttle() {
	j.mu.Lock()
	done := j.compaction.done
	isAhead := j.log.length-j.compaction.from > j.state.size/2+j.tuning.garbage
	j.mu.Unlock()
	if done != nil && isAhead {
		<-done
	}
}

// compact makes one compaction. A failure ends the journal, unless the disk is full. The caller holds maintaining.
func (j *Journal) compact() (err error) {
	defer func() {
		j.mu.Lock()
		defer j.mu.Unlock()
		j.state.isLent = false
		if err != nil {
			j.compaction.retryAt = time.Now().Add(j.tuning.retryAfter)
		}
	}()
	l := j.log
	var topics []engine.KeptTopic
	var first, next jump
	var runs int     // before the jump
	var length int64 // up to the end of the jump
	w := &backgroundWriter{journal: j}
	for first.Offset == 0 {
		err := w.step(func() error {
			used := l.span()
			start := place(j.state.size, used)
			end := start + j.state.size
			// The calls during the compaction need room for one more snapshot. They would write its zeros in one step.
			used = extent{min(used.start, start), max(used.end, end+jumpSize)}
			if sizeFor(j.state.size, used) > l.size+chunkSize {
				if err := l.grow(l.size + chunkSize); osfile.NoRoom(err) == nil {
					return err
				}
			}
			next = newJump(end)
			if err := l.jump(start, next); err != nil {
				return err
			}
			first, runs, length = newJump(start), len(l.runs)-1, l.length
			topics = j.state.snapshot()
			j.state.isLent = true
			return nil
		})
		if err != nil {
			return err
		}
	}
	written, err := writeSnapshot(w, first, topics, &next)
	if err != nil {
		return err
	}
	j.mu.Lock()
	l.first, l.retired = first, runs
	l.length += written - length
	j.compaction.from += written - length
	j.mu.Unlock()
	if err := j.advanceHeader(); err != nil {
		return err
	}
	return j.shrink()
}

// shrink truncates a file that is too large. It takes short steps, because the system needs time to free blocks.
func (j *Journal) shrink() (err error) {
	l := j.log
	j.mu.Lock()
	isDone := l.size <= j.largestSize()
	j.mu.Unlock()
	for !isDone && err == nil {
		err = j.locked(func() error {
			size := max(l.size-syncStep, j.wantedSize())
			if isDone = size >= l.size; isDone {
				return nil
			}
			l.size = size
			return l.device.Truncate(size)
		})
	}
	return err
}

// A backgroundWriter writes between the calls of a journal, and syncs now and then.
type backgroundWriter struct {
	journal  *Journal
	unsynced int64
}

func (w *backgroundWriter) WriteAt(data []byte, offset int64) (int, error) {
	w.unsynced += int64(len(data))
	return len(data), w.step(func() error { return w.journal.log.write(data, offset) })
}

func (w *backgroundWriter) step(write func() error) error {
	j := w.journal
	err := j.locked(func() error {
		size := j.log.size
		defer func() { w.unsynced += j.log.size - size }()
		return write()
	})
	if err != nil || w.unsynced < syncStep {
		return err
	}
	w.unsynced = 0
	return j.syncAll()
}
