package core

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A loss does not say which record has caused it (see crash.go). So the broker narrows the cause down in steps (CL-05):
//
//	        lost, with at most           last attempt lost
//	        one attempt left             beside other records
//	cleared ------------------> suspect ----------------------> prime suspect
//	   ^                         |   |                             |    |
//	   |                         |   | last attempt lost alone     |    | lost
//	   |                         |   +--------> dead letter <------|----+
//	   +-------------------------+---------------------------------+
//	                    the attempt is settled
//
// For example, MaxAttempts is 3, and record A crashes its process twice while record B runs there, too. Both become
// suspects. A process runs one suspect at a time, so B now runs without A, and succeeds. A crashes a third time. If
// it ran alone, it becomes a dead letter. Otherwise it becomes a prime suspect, and gets a fourth attempt, for which
// its process runs nothing else.
//
// Invariants:
//
//   - A record's first loss never makes it a dead letter, even if that was its last attempt.
//   - Only a loss raises the suspicion, or a repeated return; see suspectReturns. Any other settlement by the worker
//     clears it, and so does a seek, except for a redelivery. In a group ordered by key, a quarantine and a
//     displacement clear it, too. The conviction of another record lowers it.
//   - Every prime suspect also has the mark of a suspect. The state guilty is never stored.
//
// The rule RetryFor limits time and not attempts, so a record could crash workers for all that time. Its losses
// therefore have their own limits, maxLosses and maxClearedLosses, which can also make a cleared record a dead letter.
//
// loss.count follows the arrows, and crash_isolation.go says how suspects are delivered. Without the progress rules,
// all records of the process become suspects together, the last loss of a suspect always makes a dead letter, and no
// attempt clears it.

// A suspicion says how likely it is that a record has crashed its process.
type suspicion int

const (
	cleared      suspicion = iota // an ordinary record; every record begins here
	suspect                       // its process runs no other suspect beside it
	primeSuspect                  // its process runs no other record beside it
	guilty                        // it becomes a dead letter, and is then convicted, if the group has room
)

func suspicionOf(isSuspect bool, retries *stored.Retries) suspicion {
	switch {
	case !isSuspect:
		return cleared
	case retries.Prime:
		return primeSuspect
	}
	return suspect
}

func (e *entry) suspicion() suspicion { return suspicionOf(e.Suspect, &e.Retries) }

// setSuspicion sets the state. The entry must be neither in a queue nor in flight, because the state decides which of
// these lists has it.
func (e *entry) setSuspicion(s suspicion) {
	e.Suspect = s != cleared
	e.Retries.Prime = s == primeSuspect
}

// lowerSuspicion is setSuspicion for an entry in any place.
func (k *keyState) lowerSuspicion(e *entry, s suspicion) {
	isQueued := e.holder == nil && k.windows[e.partition].isHead(e)
	if isQueued {
		k.dequeue(e)
	}
	e.setSuspicion(s)
	if isQueued {
		k.enqueue(e)
	}
	k.runningSuspects = filter(k.runningSuspects, func(running *entry) bool { return running.Suspect })
}

// The functions below are for groups ordered by partition. Such a group works on one record of each partition: the
// record in flight, or else the next record. So a bit for each partition can hold the suspicion. There are two sets of
// bits, because a redelivered dead letter goes ahead of the log's record, which must keep its own suspicion.

// atRedelivery returns the partitions whose record is a redelivered dead letter.
func (g *group) atRedelivery() uint64 {
	return g.deliveries.redelivering | g.deliveries.toRedeliver&^g.inFlight
}

// suspected returns the partitions whose record is a suspect or a prime suspect.
func (g *group) suspected() uint64 {
	return g.deliveries.suspects&^g.atRedelivery() | g.deliveries.suspectRedeliveries&g.atRedelivery()
}

// primes returns the partitions whose record is a prime suspect.
func (g *group) primes() (set uint64) {
	for _, i := range base.Partitions(g.suspected()) {
		if g.suspicion(i) == primeSuspect {
			set |= base.Bit(i)
		}
	}
	return set
}

func (g *group) suspicion(partition int) suspicion {
	mask := base.Bit(partition)
	return suspicionOf(g.suspected()&mask != 0, g.deliveries.progress[partition].retriesOf(g.atRedelivery()&mask != 0))
}

// suspectsOf returns the set of the partitions whose first redelivery, or whose log's record, is a suspect.
func (d *deliveryState) suspectsOf(isRedelivery bool) *uint64 {
	if isRedelivery {
		return &d.suspectRedeliveries
	}
	return &d.suspects
}

func (d *deliveryState) setSuspicion(partition int, isRedelivery bool, s suspicion) {
	set := d.suspectsOf(isRedelivery)
	*set &^= base.Bit(partition)
	if s != cleared {
		*set |= base.Bit(partition)
	}
	d.progress[partition].retriesOf(isRedelivery).Prime = s == primeSuspect
}
