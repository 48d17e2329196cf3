package file

import (
	"iter"
	"math"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Every process that runs must replay the calls of all others. So a record wakes only one process, and always the same
// few processes if they keep up. The others sleep, and skip the calls with the next checkpoint.

// waitSlotLevel is the level from which all connections know the slots. In an older file, each change wakes all sleepers.
const waitSlotLevel codec.Level = 6

// wakeUpLatency is how long a process may take from its wake-up to its call. After that, the others do not count on it.
const wakeUpLatency = 10 * time.Millisecond

// A slot is a place in the shared page at which one thread sleeps until it can take a record. Times are in milliseconds
// since 1970, or [remote.Never].
type waitSlot struct {
	owner    atomic.Uint32 // 0 if the slot is free, otherwise a session, and perhaps woken; the thread waits for a change
	load     atomic.Uint32 // how many records the session holds
	wakeUp   atomic.Uint64 // for which the session waits, or 0 while it does not
	nextPoll atomic.Int64  // when the session reads the file without another wake-up
	due      atomic.Int64  // from when there is a record, according to the wake-up times since the session last looked
}

const woken = 1 << 31

// takenSlots returns the slots that may be in use. No connection has ever taken a later slot.
func (p *sharedPage) takenSlots() []waitSlot {
	return p.slots[:min(uint64(p.slotsTaken.Load()), uint64(len(p.slots)))]
}

// slotsFor yields the slots that wait for a wake-up.
func (p *sharedPage) slotsFor(which remote.WakeUp) iter.Seq[*waitSlot] {
	return func(yield func(*waitSlot) bool) {
		slots := p.takenSlots()
		for i := range slots {
			if slots[i].waitsFor(which) && !yield(&slots[i]) {
				return
			}
		}
	}
}

// takeSlot returns the first free slot, or nil.
func (p *sharedPage) takeSlot(session uint32) *waitSlot {
	for i := range p.slots {
		if s := &p.slots[i]; s.owner.Load() == 0 && s.owner.CompareAndSwap(0, session) {
			storeMax(&p.slotsTaken, int64(i+1))
			return s
		}
	}
	return nil
}

// freeSlots frees the slots of a session that has ended.
func (p *sharedPage) freeSlots(session uint32) {
	slots := p.takenSlots()
	for i := range slots {
		if slots[i].belongsTo(session) {
			slots[i].free()
		}
	}
}

func (s *waitSlot) free() {
	s.wakeUp.Store(0)
	s.owner.Store(0)
}

// arm makes each later wake-up time reach the slot. The owner must then catch up, because it has missed the earlier wake-up times.
func (s *waitSlot) arm(which remote.WakeUp) {
	s.owner.And(^uint32(woken))
	s.nextPoll.Store(remote.Never)
	s.due.Store(remote.Never)
	s.wakeUp.Store(uint64(which))
}

func (s *waitSlot) belongsTo(session uint32) bool { return s.owner.Load()&^woken == session }

func (s *waitSlot) waitsFor(which remote.WakeUp) bool { return s.wakeUp.Load() == uint64(which) }

func (s *waitSlot) isWoken() bool { return s.owner.Load()&woken != 0 }

// wake reports whether it has ended a sleep, as far as the system tells. Linux does not count a stopped or dead thread.
func (s *waitSlot) wake(system system, now int64) bool {
	s.nextPoll.Store(now) // first, so that the next arm undoes it
	owner := s.owner.Load()
	isMarked := owner != 0 && owner&woken == 0 && s.owner.CompareAndSwap(owner, owner|woken)
	if isMarked && system.wake(&s.owner, owner, math.MaxInt32) != 0 {
		return true
	}
	s.nextPoll.Store(remote.Never)
	return false
}

// recordWakeUpTimes writes the wake-up times into the shared page, where a connection finds them even if its wake-up gets lost. It
// needs the write lock, so the latest wake-up time is written last.
func (p *sharedPage) recordWakeUpTimes(times []remote.WakeUpTime, now int64) {
	for _, t := range times {
		if t.WakeUp == remote.ControlChange {
			p.controlChange.Store(p.end.Load())
			continue
		}
		for s := range p.slotsFor(t.WakeUp) {
			// While there are records, the earlier time stays, so that the sleeper sees how long they have waited.
			if hasWaited := t.Due <= now && s.due.Load() <= now; !hasWaited {
				s.due.Store(max(t.Due, now))
			}
		}
	}
}

// hasSlotInTime reports whether a slot will find the record of the wake-up time without a further wake-up.
func (p *sharedPage) hasSlotInTime(t remote.WakeUpTime, now int64) bool {
	for s := range p.slotsFor(t.WakeUp) {
		if nextPoll := s.nextPoll.Load(); now-wakeUpLatency.Milliseconds() < nextPoll && nextPoll <= max(t.Due, now) {
			return true
		}
	}
	return false
}

// wakeBestSlot reports whether it has woken a slot. It prefers the process that holds the fewest records, because the
// threads of one process may share a single core, as in Python.
func (p *sharedPage) wakeBestSlot(which remote.WakeUp, system system, now int64) bool {
	for range p.takenSlots() { // each round marks a slot as woken
		var best *waitSlot
		for s := range p.slotsFor(which) {
			if !s.isWoken() && (best == nil || s.load.Load() < best.load.Load()) {
				best = s
			}
		}
		if best == nil {
			return false
		}
		if best.wake(system, now) {
			return true
		}
	}
	return false
}
