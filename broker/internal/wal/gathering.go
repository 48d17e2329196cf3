package wal

import (
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/stopwatch"
)

// The senders that a sync has served mostly come back at once. If the next sync began without them, the senders would
// form two halves that take turns, and each would wait for two syncs.
//
// For example, a sync serves A, B and C, while D arrives. So four calls are expected. D leads the next sync, and sleeps
// until three more calls have arrived, but at most for half the time of the last sync. A lone sender is the only
// expected call, so it never sleeps.
//
// All of this is only a hint. A process may die at any point, and the clock may jump.

const (
	shortestGathering = 50 * time.Microsecond // no system keeps a shorter time limit
	longestGathering  = TakeOverAfter / 2
	maxBackoff        = 6 // after waits in vain, up to 2^6 - 1 syncs begin without a wait
)

// A Gathering tells a leader how long to wait for more calls. It may be in shared memory, and begins as zeros.
type Gathering struct {
	arrived  atomic.Uint32 // commits since the last sync began
	expected atomic.Uint32 // the number of commits with which the next sync begins
	misses   atomic.Uint32 // waits in a row during which no commit has arrived
	skips    atomic.Uint32 // syncs that begin at once because of these misses
	took     atomic.Int64  // length of the last sync
	ended    atomic.Int64  // its end, in nanoseconds since 1970
}

// arrive counts a commit, and wakes the leader if it was the last expected commit.
func (s *Shared) arrive() {
	g := s.Gathering
	if n := g.arrived.Add(1); n > 1 && n == g.expected.Load() {
		s.Wake(&g.arrived, n-1, 1)
	}
}

// gather waits for the expected commits, and returns how many have arrived. Only the holder of the turn calls it.
func (s *Shared) gather() uint32 {
	g := s.Gathering
	first, expected := g.arrived.Load(), g.expected.Load()
	took := time.Duration(g.took.Load())
	limit := min(took/2, longestGathering)
	areGone := time.Duration(time.Now().UnixNano()-g.ended.Load()) > 2*took // they would have come back by now
	switch skips := g.skips.Load(); {
	case first >= expected || limit < shortestGathering || areGone:
	case skips > 0:
		g.skips.Store(skips - 1)
	default:
		end := stopwatch.Now() + limit
		for n := first; n < expected && limit > 0; n, limit = g.arrived.Load(), end-stopwatch.Now() {
			s.Sleep(&g.arrived, n, limit)
		}
		misses := uint32(0)
		if g.arrived.Load() == first {
			misses = min(g.misses.Load()+1, maxBackoff+1)
			g.skips.Store(1<<(misses-1) - 1)
		}
		g.misses.Store(misses)
	}
	return g.arrived.Swap(0)
}

// expect follows a sync that has served this many commits.
func (s *Shared) expect(served uint32, took time.Duration) {
	g := s.Gathering
	g.expected.Store(served + g.arrived.Load())
	g.took.Store(int64(took))
	g.ended.Store(time.Now().UnixNano())
}
