package progress

import (
	"slices"
	"time"
)

// A crash is the loss of a process that was not stopping.
type crash struct {
	at     time.Duration // in whole milliseconds, like the time of a dead letter
	killer *task         // nil for a kill from outside
	lost   []*task
}

// isConvicted reports whether a crash has made the task a dead letter.
func (k *task) isConvicted() bool { return k.reason == "the process was lost" }

// excused returns from when on the crash no longer counts against the other records, or never.
func (c *crash) excused() time.Duration {
	// The overdue handler of a dead letter may still crash its process, and no conviction follows.
	if c.killer == nil || !c.killer.isConvicted() || c.killer.dead < c.at {
		return never
	}
	return c.killer.dead
}

// culprit returns the record that accounts for the crash, or nil for a kill from outside. The broker cannot know which
// of the lost records was the killer, so it blames the first that it or the operator finds guilty.
func (c *crash) culprit() *task {
	culprit := c.killer
	for _, k := range c.lost {
		if culprit != nil && (k.isConvicted() || k.isRejected) && k.dead < culprit.dead {
			culprit = k
		}
	}
	return culprit
}

// lossesAt returns how many of the task's crashes until this time were not excused by the second time.
func (k *task) lossesAt(at, excusedBy time.Duration) (count int) {
	for _, c := range k.losses {
		if c.at <= at && excusedBy < c.excused() {
			count++
		}
	}
	return count
}

// cleared returns from when on at most one crash counts against the task. It must have two losses.
func (k *task) cleared() time.Duration {
	var times []time.Duration
	for _, c := range k.losses {
		times = append(times, c.excused())
	}
	slices.Sort(times)
	return times[len(times)-2]
}
