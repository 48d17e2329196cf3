package core

import (
	"cmp"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

const (
	defaultMaxBackoff = 10 * time.Second
	// noRoomBackoff is the shortest back-off of a record that has found no room among the dead letters (EX-07), or on
	// the disk (FI-06), in milliseconds.
	noRoomBackoff = 1000
)

// A cause says why the attempts of a call's settlements have failed.
type cause struct {
	reason      string // for a dead letter
	failedBatch bool   // a batch has failed, so no record is known to be at fault (SV-21)
}

// decideOutcome returns what a settlement does in this attempt: the outcome, the back-off in milliseconds, and the
// result (EX-07, EX-19).
func (t *topicState) decideOutcome(
	m *member, s *base.Settlement, why cause, attempt int, isRedelivery bool,
) (outcome base.Outcome, backoff int64, result int) {
	outcome = s.Outcome
	backoff = base.Milliseconds(s.Rest)
	result = base.Settled
	switch {
	case m.rules == nil || outcome != base.Fail && outcome != base.Retry:
	case m.isLastAttempt(attempt) && !why.failedBatch:
		outcome = base.Reject
		backoff = 0
		result = base.DeadLettered
	case outcome == base.Fail:
		outcome = base.Retry
		backoff = BackoffAfter(m.rules, attempt, s.Delivery)
	}
	if outcome == base.Reject && !t.hasRoomForDeadLetter(m.group, s.Partition, isRedelivery) {
		return base.Retry, max(backoff, noRoomBackoff), base.NoRoom
	}
	return outcome, backoff, result
}

// isLastAttempt reports whether the member's rules allow no attempt after this attempt.
func (m *member) isLastAttempt(attempt int) bool {
	return m.rules.MaxAttempts != 0 && attempt >= m.rules.MaxAttempts
}

// BackoffAfter returns the milliseconds of the back-off that follows this delivery, if it fails and is not the last
// attempt (EX-19).
func BackoffAfter(rules *base.Rules, attempt int, delivery int64) int64 {
	backoff := base.Milliseconds(rules.Backoff)
	longest := max(backoff, base.Milliseconds(cmp.Or(rules.MaxBackoff, defaultMaxBackoff)))
	for ; attempt > 1 && 0 < backoff && backoff < longest; attempt-- {
		backoff *= 2
	}
	backoff = min(backoff, longest)
	if rules.Jitter {
		const golden = 2654435769 // 2³² divided by the golden ratio, which spreads consecutive numbers evenly
		backoff -= int64(uint32(delivery)*golden) * (backoff/2 + 1) >> 32
	}
	return backoff
}
