package disk

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

// OpenSmall is Open with limits so low that a few calls cause compactions and flushes. wrap may be nil.
func OpenSmall(path string, options Options, wrap func(wal.Device) wal.Device) (*Journal, error) {
	return open(path, options, tuning{garbage: 2048, reserve: 2048, flushAfter: time.Millisecond, wrap: wrap})
}

// OpenWrapped is Open with another device. The journal flushes after the given time.
func OpenWrapped(path string, options Options, flushAfter time.Duration, wrap func(wal.Device) wal.Device) (*Journal,
	error) {
	t := defaultTuning
	t.flushAfter, t.wrap = flushAfter, wrap
	return open(path, options, t)
}

// AwaitCompaction returns when no compaction is running.
func (j *Journal) AwaitCompaction() {
	for {
		j.mu.Lock()
		done := j.compaction.done
		j.mu.Unlock()
		if done == nil {
			return
		}
		<-done
	}
}

// End returns the offset of the end marker.
func (j *Journal) End() int64 {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.log.run().end
}
