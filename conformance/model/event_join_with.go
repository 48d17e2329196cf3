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
	Backoff     int64 // in milliseconds
}

// judgeMemberRules validates the rules of join_with. A missing rule is 0.
func (e *Event) judgeMemberRules(value any) (r MemberRules, err error) {
	rules, is := value.(map[string]any)
	if !is {
		return r, fmt.Errorf("rules: %T is not a map", value)
	}
	if r.MaxAttempts, err = integer("max_attempts", cmp.Or[any](rules["max_attempts"], int64(0)), e.Rules.MaxAttempts); err != nil {
		return r, err
	}
	r.Backoff, err = integer("backoff", cmp.Or[any](rules["backoff"], int64(0)), e.Rules.Backoff)
	return r, err
}

// judgeFail refuses the outcome fail, unless the member has rules.
func judgeFail(c eventCall, group *EventGroup) error {
	_, hasRules := group.MemberRules[c.member]
	if !hasRules && slices.ContainsFunc(c.batch, func(s eventCall) bool { return s.outcome == "fail" }) {
		return &InvalidArgument{c.listed, "the outcome is fail, but " + strconv.Quote(c.member) + " has no rules"}
	}
	return nil
}

// joinWith adds a new member, which keeps its rules until it leaves.
func (e *Event) joinWith(c eventCall) any {
	owned := e.join(c)
	e.Topics[c.topic].Groups[c.group].MemberRules[c.member] = c.rules
	return owned
}

// afterFailure returns what the settlement fail or retry of a member with rules does, and its result.
func (e *Event) afterFailure(rules MemberRules, s eventCall, attempt int64) (eventCall, int64) {
	if e.Rules.IsLast(rules, attempt) {
		s.outcome, s.rest = "reject", 0
		return s, 2
	}
	if s.outcome == "fail" {
		s.outcome, s.rest = "retry", e.Rules.BackoffAfter(rules, attempt)
	}
	return s, 1
}

// reachesLimit is also true if other members have made more attempts than these rules allow.
func reachesLimit(rules MemberRules, attempt int64) bool {
	return rules.MaxAttempts > 0 && attempt >= rules.MaxAttempts
}

// doubled doubles the back-off with each attempt, up to ten seconds, unless the first one is longer.
func doubled(rules MemberRules, attempt int64) int64 {
	return min(rules.Backoff<<min(attempt-1, 30), max(rules.Backoff, 10_000))
}
