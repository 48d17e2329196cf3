package core

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A record can crash the process that handles it, and would then crash workers for ever. But the broker sees only a
// loss: a session has become absent, and some of its records may be healthy. So a crash first counts against all
// these records, and is taken back from the others when one of them turns out to be the cause.
//
// A crash counts as a failed attempt of a record, without a back-off, if all of this holds (CL-05; countLoss):
//
//  1. The session is lost. A connection that closes makes returns.
//  2. The session has the record in flight. A record that waits, for example in a back-off, counts nothing.
//  3. A member with rules has taken the record with Next. Poll counts nothing, and neither does a member that has
//     joined before level 3; see member.handsOver.
//  4. No member of the process has announced a stop; otherwise each delivery is a return (CL-12; crash_returns.go). A
//     service announces no stop by its own code, or after a failure.
//
// Enough such attempts make the record a suspect, and at last a dead letter. A first crash never makes a dead letter.
// crash_suspicion.go has the steps, and [Isolation] lets suspects run apart.
//
// A crash also counts against a pending record whose overdue handler still runs in the session, unless the process has
// announced a stop, or the partition is in quarantine (CL-11; countOverdue). That costs no attempt. It is a count of
// its own, which makes a dead letter at maxLosses. Only services and loops with RetryFor report these handlers.
//
// A crash is taken back from a record if another record of the same crash is convicted (CL-05; acquitOthers):
//
//   - A record is convicted if either count makes it a dead letter, or if an operator rejects it as a suspect. A record
//     that finds no room among the dead letters is not convicted, and neither is a record that its handler rejects.
//   - Both records must remember the crash. They do from level 8 on, unless the disk was full at the crash. A record
//     remembers its last maxCrashes lost attempts, and its last maxLosses overdue handlers.
//   - The acquitted record gets its attempt back, or its overdue count falls. It stays a suspect only with two other
//     crashes, and a prime suspect only with three.
//
// A settlement takes no crash back. With the progress rules, it clears the suspicion.
// A seek forgets a record's crashes with all its attempts, unless the record is a redelivery.
//
// For example, a process is killed twice while it handles the records A and B, with MaxAttempts 3. Each has lost two
// attempts, and is a suspect. A then runs alone, crashes, and becomes a dead letter. B is at its first attempt again.

// Crashes counts the crashes of records, and takes them back. Only a replicated broker has it.
//
// Invariants:
//
//   - All counts are in the [stored.Retries] and the failures of the records. Between calls, Crashes has no state
//     of its own, so a snapshot needs nothing of it.
//   - A loss is described before its first delivery ends, and records are acquitted after its last delivery has ended.
//     Otherwise the order of the groups would decide which record has run alone, and which gets its attempt back.
type Crashes struct {
	topics    *table
	call      *Call // the current call
	processes processTable
	estimate  *stored.Estimate

	explained []int64 // the crashes of the records that the current call has convicted
}

// SetStopping makes the loss of the member's process no crash, for as long as the member is in its group (CL-12).
func (c *Crashes) SetStopping(m base.Member) {
	if _, g := c.topics.findCurrent(m); g != nil && g.byName[m.Name] != nil {
		g.byName[m.Name].Stopping = true
	}
}

// isStopping reports whether a member of the process has announced a stop. One member is enough, because a program that
// stops its services one after another never gets to the second while a handler of the first runs.
func (c *Crashes) isStopping(own process) bool {
	for g := range c.topics.allGroups {
		for _, m := range g.byName {
			if m.Stopping && c.processes.of(m.session()) == own {
				return true
			}
		}
	}
	return false
}

// countLoss counts the loss of the current call's session against the records of one group.
func (c *Crashes) countLoss(t *topicState, g *group, l loss) {
	for d := range g.takenBy(c.call.Session) {
		retries := d.attempt.retries
		if l.mark(d.holder, retries) == base.LostInStop {
			continue // returnAll ends the delivery
		}
		c.addCrash(retries, l.number) // before a conviction, which must explain this crash, too
		next := l.count(d)
		if next == guilty {
			c.rejectLost(t, d)
			continue
		}
		g.countFailure(reasonLost, c.call.now)
		g.keepReason(t.replicated, retries, reasonLost)
		d.fail(next)
	}
	if !l.isInStop {
		c.countOverdue(t, g, l)
	}
}

// rejectLost makes a guilty record a dead letter and convicts it, if the group has room for it. Otherwise the record
// is retried after a back-off.
func (c *Crashes) rejectLost(t *topicState, d claimedDelivery) {
	incidents := d.attempt.retries.Incidents // now, because the settlement may reset the retries for the next record
	s := base.Settlement{Partition: d.partition, Delivery: d.number, Outcome: base.Reject}
	if t.settle(d.holder, &s, cause{reason: reasonLost, isLost: true}, c.call.now) == base.Settled {
		d.holder.group.addUnlogged(t.replicated, d.number)
		c.convict(incidents)
	}
	t.finish(d.holder.group)
}
