package cluster

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// A shared has what all parts of a replica use. Its mu also guards the fields of these parts.
type shared struct {
	log     Log
	options ReplicaOptions
	faults  throttledLog
	healthy atomic.Bool
	queued  signal // wakes the goroutine that appends entries
	changed signal // wakes the goroutine that stores checkpoints and keeps the reserve

	mu     sync.Mutex // guards the rest
	state  *state.State
	role   role
	growth growth

	applied   time.Time     // when the last entry came, by the local clock
	transit   time.Duration // how old the last entry was then, as far as earlier entries prove it
	tickAfter time.Duration // the time from applied until tick fires
	tick      *time.Timer   // asks for an entry without requests
}

// turnUnhealthy lets another replica take over, and makes this one test the log with a probe.
func (s *shared) turnUnhealthy() {
	s.healthy.Store(false)
	s.queued.raise()
}

func (s *shared) position() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.state.Position
}

// The caller of these methods holds s.mu.

// now returns the log's current time, as long as the replica is healthy. It is early by the time that the fastest
// entry took to arrive. The local clock only measures, because it may differ from the log's clock.
func (s *shared) now() time.Time { return s.state.Time.Add(s.transit + time.Since(s.applied)) }

// ownLevel returns the level of the entries and calls that a replica makes without a client. It is the level of the
// log, because a higher one would stop the replicas of the last release, but at least [codec.OldestClient].
func (s *shared) ownLevel() codec.Level { return max(s.state.Level, codec.OldestClient) }

func (s *shared) setTick(afterLastEntry time.Duration) {
	s.tickAfter = afterLastEntry
	s.tick.Reset(afterLastEntry - time.Since(s.applied))
}
