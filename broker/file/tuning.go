package file

import (
	"os"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/simulated"
)

// A tuning has the sizes and times that only affect speed and space. Processes with different tunings can
// share a file, except for portable.
type tuning struct {
	room, maxRoom   int64         // least and most bytes for the journal after a checkpoint
	block           int64         // size at which a block is complete
	step            int64         // bytes by which the file grows
	deadLetters     int64         // bytes that publishers must leave for dead letters, plus the longest record
	retired         int64         // retired bytes above which the sync comes at once
	slack           int64         // free bytes that a busy file keeps
	lastMove        int64         // bytes of blocks that Close may move
	delay           time.Duration // time from a change to its sync
	janitorInterval time.Duration // time between two polls of the [janitor]; 0 for a connection that has none
	portable        bool          // use lock files and a short poll

	wrap      func(device) device                          // nil except in tests
	kernel    simulated.Kernel                             // nil except in tests
	diskSpace func(folder string) (available, total int64) // for [remote.Disk]
}

// newTuning obeys the variable EVENTBROKER_TEST_FILE, so that tests in every language can reach
// checkpoints with a few calls, can use the way of macOS on Linux, and need not depend on how full their disk is.
func newTuning() tuning {
	t := tuning{
		room:        256 << 10,
		maxRoom:     16 << 20,
		block:       64 << 10,
		step:        256 << 10,
		deadLetters: 128 << 10,
		retired:     4 << 20,
		slack:       16 << 20,
		lastMove:    64 << 20,
		delay:       time.Second,
	}
	switches := strings.Split(os.Getenv("EVENTBROKER_TEST_FILE"), ",")
	if slices.Contains(switches, "small") {
		t = tuning{
			room: 512, maxRoom: 512, block: 512, step: 4 << 10, retired: 64 << 10, lastMove: 64 << 10,
			delay: 20 * time.Millisecond,
		}
	}
	t.portable = !hasNativeSystem || slices.Contains(switches, "portable")
	t.diskSpace = diskSpace
	if slices.Contains(switches, "roomy") {
		t.diskSpace = func(string) (available, total int64) { return 1 << 40, 1 << 40 }
	}
	return t
}

// roomFor returns the room for the journal after a checkpoint of this size. It grows with the checkpoint, so
// that a call costs the same with a large state.
func (t *tuning) roomFor(size int64) int64 { return min(max(4*size, t.room), t.maxRoom) }

// roomForNames is the least room if the state has this many topics, groups and members. They are short in a checkpoint,
// but slow to save and load, so with roomFor alone each call would pay for the idle ones.
func (t *tuning) roomForNames(count int) int64 { return min(int64(count)<<11, 16*t.room, t.maxRoom) }
