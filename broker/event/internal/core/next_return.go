package core

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A return is a delivery that ends without a result: a loop is left, a stop gives up on the handler, the handler
// releases the record without a delay, the connection is closed, or the process is killed during a stop. That happens
// to healthy records, so the first returns are free, and the record is first in line again. But the record may be the
// cause, and would then end each new worker before any other key gets a turn. So each further return is a failed
// attempt with the longest back-off, in which the other keys go on (SV-39, CL-18).
//
// For example, the handler of record A calls exit, and a supervisor restarts the process. The fifth process finds A in
// its back-off, and handles the other records. A then ends a process about once a minute, until its RetryFor is over.
//
// A restart may take longer than the back-off, as in a cron job or under Kubernetes. Each new worker would then begin
// with A again. So a member that finds such a record when it joins is spared for one back-off: it takes all other
// records first. It never waits for that, because the record may be healthy, and the member may leave when it is idle.
//
// Invariants:
//
//   - Each return is a settlement that passes decideReturn. crash_returns.go makes these for a connection that ends.
//   - Records that a service gives back before a handler has got them have no reason, and so are no returns. Neither
//     are the deliveries that a seek, a rebalance or a leave ends.
//   - The count ends only with the record's attempts, for example at a seek. A failure in between does not restart it.

const (
	freeReturns = 3
	// suspectReturns is the return from which the end of a worker makes its record a suspect, like a second crash. A
	// record that ends its process takes the other running records with it. Without the isolation, a long job would be
	// cut off at each retry of that record, and both would become dead letters.
	suspectReturns = freeReturns + 2
)

// isReturn reports whether the settlement ends its delivery with a return.
func (m *member) isReturn(s *base.Settlement, why *cause) bool {
	return s.Outcome == base.Release && s.Rest == 0 && remote.MarksReturn(why.reason) && m.rules != nil
}

// hasFreeReturn reports whether the record's next return costs no attempt.
func hasFreeReturn(retries *stored.Retries) bool { return retries.StopLosses < freeReturns }

// spare sets SparedUntil of a new member, if a record waits for which a return has cost an attempt.
func (t *topicState) spare(m *member) {
	if m.rules == nil || !t.replicated.countsReturns() || !m.group.hasFailedReturn() {
		return
	}
	now := t.replicated.time()
	if t.replicated == nil {
		now = t.broker.now()
	}
	m.SparedUntil = now + backoffLimit(m.rules)
}

func (g *group) hasFailedReturn() bool {
	if k := g.keys; k != nil {
		backsOff := func(w window) bool { return slices.ContainsFunc(w.backingOff, (*entry).hasFailedReturn) }
		k.mayHaveFailedReturn = k.mayHaveFailedReturn &&
			(slices.ContainsFunc(k.suspects, (*entry).hasFailedReturn) || slices.ContainsFunc(k.windows, backsOff))
		return k.mayHaveFailedReturn
	}
	d := g.deliveries
	return d != nil && slices.ContainsFunc(base.Partitions(d.backingOff&g.waiting()), func(i int) bool {
		return d.progress[i].retriesOf(g.atRedelivery()&base.Bit(i) != 0).StopLosses > freeReturns
	})
}

func (e *entry) hasFailedReturn() bool { return e.Retries.StopLosses > freeReturns }

// yields reports whether the member takes a retry only if it finds no other record (SV-27, SV-39).
func (m *member) yields(now int64) bool { return now < max(m.YieldsUntil, m.SparedUntil) }

// decideReturn is decideOutcome for a return. If the return is a failed attempt, it also completes the cause.
func (t *topicState) decideReturn(
	m *member, s *base.Settlement, why *cause, a *attempt, now int64,
) (outcome base.Outcome, backoff int64, result int) {
	isFree := hasFreeReturn(a.retries)
	a.retries.StopLosses = min(a.retries.StopLosses+1, suspectReturns)
	if isFree {
		return base.Release, 0, base.Settled
	}
	if why.reason == remote.ReasonReturn {
		// Only the back-offs count for RetryFor. Otherwise two deployments would make a dead letter of a healthy job
		// that has run for an hour between them.
		a.since = now
		why.makesSuspect = t.replicated != nil && a.retries.StopLosses == suspectReturns
	}
	why.reason += remote.NoFreeReturn
	result = base.FailedReturn
	if m.hasNoAttemptLeft(a, now) && !why.failedBatch {
		if t.hasRoomForDeadLetter(m.group, s.Partition, a.isRedelivery) {
			return base.Reject, 0, base.DeadLettered
		}
		result = base.NoRoom
	}
	// Also without room, and in a batch, because the record may end the next worker before that handles another.
	backoff = LongestBackoff(m.rules, s.Delivery)
	if result == base.NoRoom {
		backoff = max(backoff, noRoomBackoff)
	}
	if m.retriesByTime() {
		a.addRetryTime(now, backoff)
	}
	return base.Retry, backoff, result
}
