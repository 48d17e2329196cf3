package core

import (
	"cmp"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

const (
	defaultMaxBackoff = 10 * time.Second
	// noRoomBackoff is the shortest back-off of a record that has found no room among the dead letters (EX-07), or on
	// the disk (FI-06), in milliseconds.
	noRoomBackoff = 1000
)

// A cause says why the attempts of a call's settlements have failed.
type cause struct {
	reason      string // for the record or its dead letter
	failedBatch bool   // a batch has failed, so no record is known to be at fault (SV-21)
	isLost      bool   // the process or its connection has ended, so a suspect that comes again stays one

	makesSuspect bool // set by decideReturn
}

// An attempt is the delivery that a settlement ends.
type attempt struct {
	number       int
	since        int64
	isRedelivery bool
	retries      *stored.Retries // of its record
}

// retryTime returns for how long the record has been retried if the attempt fails now. It is a sum, and not the time
// since the first failure, so that a pause, a stopped worker or an old backup makes no dead letter.
func (a *attempt) retryTime(now int64) int64 {
	if a.number == 1 {
		return 0
	}
	return a.retries.Time + max(now-a.since, 0)
}

// addRetryTime adds an attempt that fails now, and its back-off, to the retry time of its record.
func (a *attempt) addRetryTime(now, backoff int64) {
	a.retries.Time = min(a.retryTime(now)+backoff, base.MaxDelay.Milliseconds())
}

// decideOutcome returns what a settlement does: the outcome, the back-off in milliseconds, and the result (EX-07,
// EX-19). If the record is retried, it adds to its retry time.
func (t *topicState) decideOutcome(
	m *member, s *base.Settlement, why *cause, a *attempt, now int64,
) (outcome base.Outcome, backoff int64, result int) {
	switch {
	case s.Outcome == base.Ack:
	case !t.replicated.countsReturns():
		t.replicated.Crashes.trackOldReturns(s, why, a.retries)
	case m.isReturn(s, why):
		return t.decideReturn(m, s, why, a, now)
	}
	outcome = s.Outcome
	backoff = base.Milliseconds(s.Rest)
	result = base.Settled
	// The limits also apply to a Retry that the handler has asked for; otherwise such a record could come for ever. A
	// failed batch makes no dead letter, because any of its records may be the cause (SV-21).
	switch {
	case m.rules == nil || (outcome != base.Fail && outcome != base.Retry):
	case m.hasNoAttemptLeft(a, now) && !why.failedBatch:
		outcome = base.Reject
		backoff = 0
		result = base.DeadLettered
	case outcome == base.Fail:
		outcome = base.Retry
		backoff = BackoffAfter(m.rules, a.number, s.Delivery)
	}
	// The record must not be lost, so it stays in the group. Without a least back-off, a handler that rejects it would
	// run again and again at full speed.
	if outcome == base.Reject && !t.hasRoomForDeadLetter(m.group, s.Partition, a.isRedelivery) {
		outcome = base.Retry
		backoff = max(backoff, noRoomBackoff)
		result = base.NoRoom
	}
	if outcome == base.Retry && m.retriesByTime() {
		backoff = max(backoff, 1) // otherwise fast attempts would add no time, and take no turns with other records
		if why.failedBatch && t.replicated.hasProgressRules() && m.group.hasDueRetry(now) {
			backoff = 0 // the record is probably healthy, so it must not queue behind the retries of others (SV-27)
		}
		a.addRetryTime(now, backoff)
	}
	isFailedRetry := a.number > 1 && (outcome == base.Retry || outcome == base.Reject)
	if isFailedRetry && t.replicated.hasProgressRules() {
		m.yieldAfter(a, now)
	}
	return outcome, backoff, result
}

// yieldAfter lets other records go first for as long as a failed retry has had a worker. So retries get at most half of
// the time, although the core does not know the number of workers (SV-27). First attempts do not count, because a
// stream of new failures would then starve all retries.
func (m *member) yieldAfter(failed *attempt, now int64) {
	if m.retriesByTime() {
		m.YieldsUntil = max(m.YieldsUntil, now+min(now-failed.since, base.Milliseconds(m.rules.HandOver)))
	}
}

// clears reports whether a settlement with this cause ends the suspicion of a record that comes again (CL-05).
func (t *topicState) clears(why cause) bool { return !why.isLost && t.replicated.hasProgressRules() }

// retriesByTime reports whether the member has the rule RetryFor.
func (m *member) retriesByTime() bool { return m.rules != nil && m.rules.RetryFor != 0 }

// hasNoAttemptLeft reports whether the member's rules allow no further attempt if this one fails now.
func (m *member) hasNoAttemptLeft(a *attempt, now int64) bool {
	return m.isLastAttempt(a.number) || m.isOutOfTime(a.retryTime(now))
}

// isOutOfTime reports whether the member's rules allow no attempt after this retry time.
func (m *member) isOutOfTime(retryTime int64) bool {
	return m.retriesByTime() && retryTime >= base.Milliseconds(m.rules.RetryFor)
}

// isLastAttempt reports whether the member's rules allow no attempt after this attempt.
func (m *member) isLastAttempt(attempt int) bool {
	return m.rules.MaxAttempts != 0 && attempt >= m.rules.MaxAttempts
}

// BackoffAfter returns the milliseconds of the back-off that follows this delivery, if it fails and is not the last
// attempt (EX-19).
func BackoffAfter(rules *base.Rules, attempt int, delivery int64) int64 {
	backoff := base.Milliseconds(rules.Backoff)
	longest := backoffLimit(rules)
	for ; attempt > 1 && 0 < backoff && backoff < longest; attempt-- {
		backoff *= 2
	}
	return withJitter(rules, min(backoff, longest), delivery)
}

// LongestBackoff returns the milliseconds of the back-off that follows this delivery, if it ends with a return that is
// not free (SV-39).
func LongestBackoff(rules *base.Rules, delivery int64) int64 {
	return withJitter(rules, backoffLimit(rules), delivery)
}

func backoffLimit(rules *base.Rules) int64 {
	return base.Milliseconds(max(rules.Backoff, cmp.Or(rules.MaxBackoff, defaultMaxBackoff)))
}

func withJitter(rules *base.Rules, backoff, delivery int64) int64 {
	if rules.Jitter {
		const golden = 2654435769 // 2³² divided by the golden ratio, which spreads consecutive numbers evenly
		backoff -= int64(uint32(delivery)*golden) * (backoff/2 + 1) >> 32
	}
	return backoff
}

// countOutcome counts a settlement with the outcome that decideOutcome has returned (EX-29).
func (g *group) countOutcome(outcome base.Outcome, reason string, now int64) {
	if outcome == base.Ack {
		g.counters.Acknowledged++
	} else if outcome != base.Release {
		g.countFailure(reason, now)
	}
}

func (g *group) countFailure(reason string, now int64) {
	c := &g.counters
	c.Failed++
	if reason == "" {
		return
	}
	c.FailedAt = now
	if reason != c.Reason {
		c.Reason = base.CutReason(reason)
	}
}
