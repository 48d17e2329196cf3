package event

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// Rules say how the deliveries of a member end; see [Broker.JoinWith]. Their times are at most
// [MaxWait], and are rounded up to milliseconds.
type Rules struct {
	// MaxAttempts is how often a record may fail before it becomes a dead letter, at most
	// 2,147,483,647. 0 means no limit.
	MaxAttempts int
	// Backoff is how long the partition rests after the first failed attempt. The rest doubles with
	// each further attempt. 0 means no rest.
	Backoff time.Duration
	// MaxBackoff is where the doubling ends, at least Backoff. 0 means ten seconds or Backoff,
	// whichever is longer.
	MaxBackoff time.Duration `level:"3"`
	// Jitter shortens each back-off by up to a half, so that records that failed together do not come
	// back together. The amount follows from the number of the delivery.
	Jitter bool `level:"3"`
	// HandOver is how long after its beginning a delivery may hold up the new owner of its partition.
	// 0 means five minutes.
	HandOver time.Duration `level:"3"`
	// Order must be that of the group. A new group gets this order. The default is [ByPartition].
	Order Order `level:"4"`
}

const (
	defaultMaxBackoff = 10 * time.Second
	defaultHandOver   = 5 * time.Minute
)

// JoinWith is [Broker.Join] for a new member that has rules. In [Consumer.Next], the member may
// settle a record with [Fail], and the broker decides between another attempt and a dead letter.
// If a partition moves between members with rules, the old owner still settles the record that it has
// taken with Next, and the new owner waits for that. The member keeps its rules until it leaves.
//
// It fails like Join, and with [broker.ErrInvalidArgument] if a rule is out of range, or the group
// has another order or already has a member of this name.
func (b *Broker) JoinWith(topic, group, member string, rules Rules) ([]int, error) {
	_, joined, err := b.addMember(context.Background(), topic, group, member, &rules)
	if err != nil {
		return nil, err
	}
	return indices(joined.Owned), nil
}

func (r *Rules) check() error {
	err := cmp.Or(broker.CheckRange("max_attempts", r.MaxAttempts, 0, math.MaxInt32), checkWait("backoff", r.Backoff),
		checkWait("max_backoff", r.MaxBackoff), checkWait("hand_over", r.HandOver), r.Order.check())
	if err == nil && r.MaxBackoff != 0 && r.MaxBackoff < r.Backoff {
		return &broker.ArgumentError{Argument: "max_backoff", Reason: fmt.Sprintf("%v is less than the backoff, %v", r.MaxBackoff, r.Backoff)}
	}
	return err
}

// backoffAfter returns the rest that follows this delivery if it fails and is not the last attempt, in
// milliseconds (EX-19).
func (r *Rules) backoffAfter(attempt int, delivery int64) int64 {
	rest := milliseconds(r.Backoff)
	longest := max(rest, milliseconds(cmp.Or(r.MaxBackoff, defaultMaxBackoff)))
	for ; attempt > 1 && 0 < rest && rest < longest; attempt-- {
		rest *= 2
	}
	if rest = min(rest, longest); r.Jitter {
		const golden = 2654435769 // 2³² divided by the golden ratio, which spreads consecutive numbers evenly
		rest -= int64(uint32(delivery)*golden) * (rest/2 + 1) >> 32
	}
	return rest
}

// isLast reports whether the rules allow no attempt after this one.
func (r *Rules) isLast(attempt int) bool { return r.MaxAttempts != 0 && attempt >= r.MaxAttempts }

// A cause says why the attempts of a call's settlements have failed.
type cause struct {
	reason string // for a dead letter
	shared bool   // a batch has failed, so no record is known to be at fault (SV-21)
}

// judge returns what a settlement does in this attempt: the outcome, the rest in milliseconds, and the
// result (EX-07, EX-19). letter says whether the record is a dead letter that is offered again.
func (t *topicState) judge(m *member, s *Settlement, why cause, attempt int, letter bool) (outcome Outcome, rest int64, result int) {
	outcome, rest, result = s.Outcome, milliseconds(s.Rest), Settled
	switch {
	case m.rules == nil || outcome != Fail && outcome != Retry:
	case m.rules.isLast(attempt) && !why.shared:
		outcome, rest, result = Reject, 0, DeadLettered
	case outcome == Fail:
		outcome, rest = Retry, m.rules.backoffAfter(attempt, s.Delivery)
	}
	if outcome == Reject && (!letter && m.group.work.places[s.Partition].letters >= t.capacity || t.machine.hasNoRoom()) {
		return Retry, max(rest, fullRest), NoRoom
	}
	return outcome, rest, result
}
