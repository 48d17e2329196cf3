package core

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A lost process fails the attempts of all records that it has, although a single record may have killed it. So a
// record passes these states before a loss makes it a dead letter (CL-05):
//
//	        lost, with at most           last attempt lost
//	        one attempt left             beside other records
//	cleared ------------------> suspect ----------------------> prime suspect
//	   ^                         |   |                             |    |
//	   |                         |   | last attempt lost alone     |    | lost
//	   |                         |   +--------> dead letter <------|----+
//	   +-------------------------+---------------------------------+
//	              an attempt ends without a crash
//
// loss.go follows the arrows, and isolation.go says how suspects are delivered. With the rule RetryFor, a record has
// few attempts that may be lost, because it would otherwise kill workers for all that time. If such a record is
// cleared between its losses, their number alone can make it a dead letter.
//
// Without the progress rules, all records of the process become suspects together, the last loss of a suspect
// always makes a dead letter, and no attempt clears it.

// A suspicion says how likely it is that a record has crashed its process.
type suspicion int

const (
	cleared suspicion = iota
	suspect
	primeSuspect
	guilty // it becomes a dead letter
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

// setSuspicion is for an entry that is neither in a queue nor in flight.
func (e *entry) setSuspicion(s suspicion) {
	e.Suspect = s != cleared
	e.Retries.Prime = s == primeSuspect
}

// The rest is for groups ordered by partition. It is about each partition's record in flight, or else its next record.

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

func (d *deliveryState) setSuspicion(partition int, isRedelivery bool, s suspicion) {
	set := &d.suspects
	if isRedelivery {
		set = &d.suspectRedeliveries
	}
	*set &^= base.Bit(partition)
	if s != cleared {
		*set |= base.Bit(partition)
	}
	d.progress[partition].retriesOf(isRedelivery).Prime = s == primeSuspect
}
