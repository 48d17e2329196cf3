package model

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
)

// MemberRules are the rules of a member that came with join_with (EX-19).
type MemberRules struct {
	MaxAttempts int64 // 0 is no limit
	Backoff     int64 // in milliseconds, like the other times
	MaxBackoff  int64 // 0 is the default
	Jitter      bool
	HandOver    int64 // 0 is the default
}

// validateMemberRules checks the rules of join_with. A missing rule is 0 or false.
func (e *Event) validateMemberRules(value any) (r MemberRules, err error) {
	rules, is := value.(map[string]any)
	if !is {
		return r, fmt.Errorf("rules: %T is not a map", value)
	}
	rule := func(name string, in Range) int64 {
		n, wrong := integer(name, cmp.Or[any](rules[name], int64(0)), in)
		err = cmp.Or(err, wrong)
		return n
	}
	r = MemberRules{
		MaxAttempts: rule("max_attempts", e.Rules.MaxAttempts),
		Backoff:     rule("backoff", e.Rules.Backoff),
		MaxBackoff:  rule("max_backoff", e.Rules.Backoff),
		Jitter:      rules["jitter"] == true,
		HandOver:    rule("hand_over", e.Rules.HandOverTime),
	}
	if err == nil && r.MaxBackoff != 0 && r.MaxBackoff < r.Backoff {
		err = &InvalidArgument{"max_backoff", "is less than backoff"}
	}
	return r, err
}

// validateFail refuses the outcome fail, unless the member has rules.
func validateFail(c eventCall, group *EventGroup) error {
	if !group.HasRules(c.member) && slices.ContainsFunc(c.batch, func(s eventCall) bool { return s.outcome == "fail" }) {
		return &InvalidArgument{c.listed, "the outcome is fail, but " + strconv.Quote(c.member) + " has no rules"}
	}
	return nil
}

// HasRules reports whether the name belongs to a member with rules.
func (g *EventGroup) HasRules(member string) bool {
	_, has := g.MemberRules[member]
	return has
}

// joinWith adds a new member, which keeps its rules until it leaves. It has them before
// partitions move to it (EX-20).
func (e *Event) joinWith(c eventCall) any {
	e.createGroup(c)
	e.Topics[c.topic].Groups[c.group].MemberRules[c.member] = c.rules
	return e.join(c)
}

// afterFailure returns what the settlement fail or retry of a member with rules does, and its result.
func (e *Event) afterFailure(rules MemberRules, s eventCall, attempt int64) (eventCall, int64) {
	if e.Rules.IsLast(rules, attempt) {
		s.outcome, s.backoff = "reject", 0
		return s, 2
	}
	if s.outcome == "fail" {
		s.outcome, s.backoff = "retry", e.Rules.BackoffAfter(rules, attempt)
		if rules.Jitter {
			s.backoff = e.Rules.Jittered(s.backoff, s.delivery)
		}
	}
	return s, 1
}

// reachesLimit is also true if other members have made more attempts than these rules allow.
func reachesLimit(rules MemberRules, attempt int64) bool {
	return rules.MaxAttempts > 0 && attempt >= rules.MaxAttempts
}

// doubled doubles the back-off with each attempt, up to max_backoff. Its default is ten seconds,
// unless the first back-off is longer.
func doubled(rules MemberRules, attempt int64) int64 {
	return min(rules.Backoff<<min(attempt-1, 30), cmp.Or(rules.MaxBackoff, max(rules.Backoff, 10_000)))
}

// shortened takes up to a half off the back-off. The number of the delivery decides how much.
func shortened(backoff, delivery int64) int64 {
	h := int64(uint32(delivery) * 2_654_435_769)
	return backoff - h*(backoff/2+1)/(1<<32)
}
