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

// seatLevel is the level from which all connections know the seats. In an older file, each change wakes all sleepers.
const seatLevel codec.Level = 6

// wakeUpTime is how long a process may take from its wake-up to its call. After that, the others do not count on it.
const wakeUpTime = 10 * time.Millisecond

// A seat is a place in the shared page at which one thread sleeps until it can take a record. Times are in milliseconds
// since 1970, or [remote.Never].
type seat struct {
	owner  atomic.Uint32 // 0 if the seat is free, otherwise a session, and perhaps woken; the thread waits for a change
	load   atomic.Uint32 // how many records the session holds
	wakeUp atomic.Uint64 // for which the session waits, or 0 while it does not
	looks  atomic.Int64  // when the session reads the file without another wake-up
	due    atomic.Int64  // from when there is a record, according to the alarms since the session last looked
}

const woken = 1 << 31

// takenSeats returns the seats that may be in use. No connection has ever taken a later seat.
func (p *sharedPage) takenSeats() []seat {
	return p.seats[:min(uint64(p.seatsTaken.Load()), uint64(len(p.seats)))]
}

// seatsFor yields the seats that wait for a wake-up.
func (p *sharedPage) seatsFor(which remote.WakeUp) iter.Seq[*seat] {
	return func(yield func(*seat) bool) {
		seats := p.takenSeats()
		for i := range seats {
			if seats[i].waitsFor(which) && !yield(&seats[i]) {
				return
			}
		}
	}
}

// takeSeat returns the first free seat, or nil.
func (p *sharedPage) takeSeat(session uint32) *seat {
	for i := range p.seats {
		if s := &p.seats[i]; s.owner.Load() == 0 && s.owner.CompareAndSwap(0, session) {
			storeMax(&p.seatsTaken, int64(i+1))
			return s
		}
	}
	return nil
}

// freeSeats frees the seats of a session that has ended.
func (p *sharedPage) freeSeats(session uint32) {
	seats := p.takenSeats()
	for i := range seats {
		if seats[i].belongsTo(session) {
			seats[i].free()
		}
	}
}

func (s *seat) free() {
	s.wakeUp.Store(0)
	s.owner.Store(0)
}

// arm makes each later alarm reach the seat. The owner must then catch up, because it has missed the earlier alarms.
func (s *seat) arm(which remote.WakeUp) {
	s.owner.And(^uint32(woken))
	s.looks.Store(remote.Never)
	s.due.Store(remote.Never)
	s.wakeUp.Store(uint64(which))
}

func (s *seat) belongsTo(session uint32) bool { return s.owner.Load()&^woken == session }

func (s *seat) waitsFor(which remote.WakeUp) bool { return s.wakeUp.Load() == uint64(which) }

func (s *seat) isWoken() bool { return s.owner.Load()&woken != 0 }

// wake reports whether it has ended a sleep, as far as the system tells. Linux does not count a stopped or dead thread.
func (s *seat) wake(system system, now int64) bool {
	s.looks.Store(now) // first, so that the next arm undoes it
	owner := s.owner.Load()
	isMarked := owner != 0 && owner&woken == 0 && s.owner.CompareAndSwap(owner, owner|woken)
	if isMarked && system.wake(&s.owner, owner, math.MaxInt32) != 0 {
		return true
	}
	s.looks.Store(remote.Never)
	return false
}

// noteAlarms writes the alarms into the shared page, where a connection finds them even if its wake-up gets lost. It
// needs the write lock, so the latest alarm is written last.
func (p *sharedPage) noteAlarms(alarms []remote.WakeUpTime, now int64) {
	for _, a := range alarms {
		if a.WakeUp == remote.RareChange {
			p.rareChange.Store(p.end.Load())
			continue
		}
		for s := range p.seatsFor(a.WakeUp) {
			// While there are records, the earlier time stays, so that the sleeper sees how long they have waited.
			if hasWaited := a.Due <= now && s.due.Load() <= now; !hasWaited {
				s.due.Store(max(a.Due, now))
			}
		}
	}
}

// hasSeatInTime reports whether a seat will find the record of the alarm without a further wake-up.
func (p *sharedPage) hasSeatInTime(a remote.WakeUpTime, now int64) bool {
	for s := range p.seatsFor(a.WakeUp) {
		if looks := s.looks.Load(); now-wakeUpTime.Milliseconds() < looks && looks <= max(a.Due, now) {
			return true
		}
	}
	return false
}

// wakeBestSeat reports whether it has woken a seat. It prefers the process that holds the fewest records, because the
// threads of one process may share a single core, as in Python.
func (p *sharedPage) wakeBestSeat(which remote.WakeUp, system system, now int64) bool {
	for range p.takenSeats() { // each round marks a seat as woken
		var best *seat
		for s := range p.seatsFor(which) {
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
