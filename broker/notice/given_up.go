package notice

import (
	"log/slog"
	"strings"
)

// GivenUp has the unhandled records that a call or a policy has given up.
type GivenUp struct {
	By           string // the call or the policy, by its name in the contract
	Topic        string
	Group        string // may be empty
	Subscription string // may be empty

	Records, Delayed, DeadLetters int
}

// Entry returns the warning, or nil if all numbers are 0.
func (u GivenUp) Entry() *Entry {
	if u.Records+u.Delayed+u.DeadLetters == 0 {
		return nil
	}
	var attributes []slog.Attr
	addName := func(key, name string) {
		if name != "" {
			attributes = append(attributes, slog.String(key, strings.Clone(name))) // the C interface reuses its memory
		}
	}
	addName("by", u.By)
	addName("topic", u.Topic)
	addName("group", u.Group)
	addName("subscription", u.Subscription)
	attributes = append(attributes, slog.Int("records", u.Records))
	if u.Delayed > 0 {
		attributes = append(attributes, slog.Int("delayed", u.Delayed))
	}
	if u.DeadLetters > 0 {
		attributes = append(attributes, slog.Int("dead_letters", u.DeadLetters))
	}
	return &Entry{Level: slog.LevelWarn, Message: "unhandled records were given up", Attributes: attributes}
}
