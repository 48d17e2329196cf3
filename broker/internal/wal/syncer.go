package wal

import (
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/futex"
	"github.com/eventbroker/eventbroker/broker/internal/stopwatch"
)

// TakeOverAfter is how long a syncer waits for the sync of another process, which may be stopped or dead.
const TakeOverAfter = 50 * time.Millisecond

// A Syncer lets all calls that wait for the disk share their syncs, which databases call group commit. A position is a
// number that rises with each write to the log. Any number of goroutines may use a Syncer.
//
// One goroutine of a process is the leader, and the others wait for it. The leaders of several processes take turns.
// A sync needs no lock of the log, so the next sync serves all calls that are made meanwhile.
type Syncer struct {
	shared Shared
	sync   func() (position int64, err error)

	mu        sync.Mutex
	hasLeader bool        // always true if there are followers
	followers []*follower // in the order of their arrival
	failure   error       // of a sync; the system considers the bytes written, so a later sync would prove nothing
}

// A follower waits until the disk has its position, or until it must lead.
type follower struct {
	position int64
	woken    futex.Latch
	leads    bool // set before the latch opens
}

// Shared is what the syncers of one log have in common, also across processes.
type Shared struct {
	Synced    *atomic.Int64  // position up to which the disk has the log
	Turn      *atomic.Uint32 // odd while a leader syncs for all
	Gathering *Gathering

	// Sleep returns when the word may have changed from this value, or after the limit.
	Sleep func(word *atomic.Uint32, value uint32, limit time.Duration)
	// Wake ends the sleep of count threads after the word has changed from the old value.
	Wake func(word *atomic.Uint32, old uint32, count int)
	// InKernel says that Sleep blocks its thread. Only then may the followers do the same, because they would keep
	// Go's processors from a leader that sleeps in Go's scheduler.
	InKernel bool
}

// NewSyncer returns the syncer of a log that only this process writes. sync gives the disk the log, and returns the
// position that the log had before.
func NewSyncer(sync func() (position int64, err error)) *Syncer {
	s := newSleeper()
	return NewSharedSyncer(Shared{
		Synced: new(atomic.Int64), Turn: new(atomic.Uint32), Gathering: new(Gathering), Sleep: s.sleep, Wake: s.wake,
	}, sync)
}

// NewSharedSyncer is [NewSyncer] for a log that several processes write.
func NewSharedSyncer(shared Shared, sync func() (position int64, err error)) *Syncer {
	return &Syncer{shared: shared, sync: sync}
}

// Synced returns the position up to which the disk has the log.
func (s *Syncer) Synced() int64 { return s.shared.Synced.Load() }

// Commit is [Syncer.Await] for a caller that has just written, and is likely to write again when the call returns.
func (s *Syncer) Commit(position int64) error {
	if s.Synced() < position {
		s.shared.arrive()
	}
	return s.Await(position)
}

// Await returns when the disk has the log up to a position that is already written. After a failed sync, it fails for
// each position that the disk may lack.
func (s *Syncer) Await(position int64) error {
	for s.Synced() < position {
		if err := s.leadOrFollow(position); err != nil {
			return err
		}
	}
	return nil
}

// leadOrFollow makes a step as the leader, or waits until the steps of others have reached the position.
func (s *Syncer) leadOrFollow(position int64) (err error) {
	f, err := s.enqueue(position)
	if err != nil {
		return err
	}
	if f != nil {
		f.woken.Wait()
		if !f.leads {
			return nil
		}
	}
	var synced int64
	defer func() { s.handOver(synced, err) }() // also after a fault of the shared memory
	if s.Synced() < position {
		err = s.syncInTurn(position)
	}
	synced = s.Synced()
	return err
}

// enqueue adds a follower. It returns nil if the caller has become the leader.
func (s *Syncer) enqueue(position int64) (*follower, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.failure != nil {
		return nil, s.failure
	}
	if !s.hasLeader {
		s.hasLeader = true
		return nil, nil //nolint:nilnil // the leader is no follower
	}
	f := &follower{position: position, woken: futex.NewLatch(s.shared.InKernel)}
	s.followers = append(s.followers, f)
	return f, nil
}

// handOver ends a step. It wakes the followers that are served, or all after a failure, and makes the first of the
// others the leader.
func (s *Syncer) handOver(synced int64, failure error) {
	var leader *follower
	served := make([]*futex.Latch, 0, 64)
	s.mu.Lock()
	s.followers = slices.DeleteFunc(s.followers, func(f *follower) bool {
		switch {
		case f.position <= synced || failure != nil:
			served = append(served, &f.woken)
		case leader == nil:
			leader, f.leads = f, true
		default:
			return false
		}
		return true
	})
	s.hasLeader, s.failure = leader != nil, failure
	s.mu.Unlock()
	if leader != nil {
		leader.woken.Open()
	}
	futex.OpenAll(served)
}

// syncInTurn syncs for all processes, or waits for the process that does.
func (s *Syncer) syncInTurn(position int64) error {
	shared := &s.shared
	turn := shared.Turn.Load()
	for began := time.Now(); turn&1 == 1 && time.Since(began) < TakeOverAfter; {
		shared.Sleep(shared.Turn, turn, TakeOverAfter)
		if shared.Turn.Load() != turn {
			return nil
		}
	}
	// A take-over gets a new odd number, so the slow process cannot end this turn when it goes on.
	mine := (turn + 1) | 1
	if s.Synced() >= position || !shared.Turn.CompareAndSwap(turn, mine) {
		return nil
	}
	defer shared.Wake(shared.Turn, mine, math.MaxInt32)
	defer shared.Turn.CompareAndSwap(mine, mine+1)
	served := shared.gather()
	began := stopwatch.Now()
	reached, err := s.sync()
	if err != nil {
		return err
	}
	shared.expect(served, stopwatch.Now()-began) // first, because the served callers return once Synced has risen
	StoreMax(shared.Synced, reached)
	return nil
}

// StoreMax raises the value, unless it is higher already.
func StoreMax(value *atomic.Int64, to int64) {
	for {
		if old := value.Load(); old >= to || value.CompareAndSwap(old, to) {
			return
		}
	}
}
