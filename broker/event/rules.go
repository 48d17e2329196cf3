package event

import (
	"context"
	"math"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// Rules say what follows a failed attempt of a member; see [Broker.JoinWith].
type Rules struct {
	// MaxAttempts is how often a record may fail before it becomes a dead letter, at most
	// 2,147,483,647. 0 means no limit.
	MaxAttempts int
	// Backoff is how long the partition rests after the first failed attempt, at most [MaxWait],
	// rounded up to milliseconds. The rest doubles with each further attempt, up to ten seconds or
	// Backoff, whichever is longer. 0 means no rest.
	Backoff time.Duration
}

// backoffCeiling is where the back-off stops doubling, in milliseconds (EX-19).
const backoffCeiling = 10_000

// JoinWith is [Broker.Join] for a new member that has rules. In [Consumer.Next], the member may
// settle a record with [Fail], and the broker decides between another attempt and a dead letter.
// The member keeps its rules until it leaves.
//
// It fails like Join, and with [broker.ErrInvalidArgument] if a rule is out of range or the group
// already has a member of this name.
func (b *Broker) JoinWith(topic, group, member string, rules Rules) ([]int, error) {
	_, owned, err := b.addMember(context.Background(), topic, group, member, &rules)
	if err != nil {
		return nil, err
	}
	return indices(owned), nil
}

func (r Rules) check() error {
	if err := broker.CheckRange("max_attempts", r.MaxAttempts, 0, math.MaxInt32); err != nil {
		return err
	}
	return checkWait("backoff", r.Backoff)
}

// backoffAfter returns the rest that follows this attempt if it fails and is not the last.
func (r Rules) backoffAfter(attempt int) time.Duration {
	rest := milliseconds(r.Backoff)
	longest := max(rest, backoffCeiling)
	for ; attempt > 1 && 0 < rest && rest < longest; attempt-- { // mutation: the bounds of rest only end the loop early
		rest *= 2
	}
	return time.Duration(min(rest, longest)) * time.Millisecond
}

// judge returns what a settlement with [Fail] or [Retry] does in this attempt: the outcome, the rest
// in milliseconds, and the result (EX-19).
func (r Rules) judge(s *Settlement, attempt int) (outcome Outcome, rest int64, result int) {
	switch {
	case r.MaxAttempts != 0 && attempt >= r.MaxAttempts:
		return Reject, 0, DeadLettered
	case s.Outcome == Fail:
		return Retry, milliseconds(r.backoffAfter(attempt)), Settled
	}
	return Retry, milliseconds(s.Rest), Settled
}
