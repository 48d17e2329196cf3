package base

import (
	"iter"
	"slices"
	"strings"
)

// A FailureList yields the dead letters of a group in the order in which they were added. It reads one block at a time,
// so a reader that copies them into a buffer needs no second copy of the list.
type FailureList struct {
	Len        int
	All        iter.Seq[Failure] // may be used several times
	IsBorrowed bool              // the texts of a dead letter are valid only until All yields the next
}

// A FailureReader gets a list that is valid until it returns. It must not call the broker. A file calls it again if
// another process has moved the blocks meanwhile.
type FailureReader func(FailureList)

// Collect returns dead letters that outlive the list.
func (l FailureList) Collect() []Failure {
	failures := slices.Grow([]Failure(nil), l.Len)
	for f := range l.All {
		if l.IsBorrowed {
			f.Record.Topic = strings.Clone(f.Record.Topic)
			f.Record.Payload = strings.Clone(f.Record.Payload)
			f.Record.Attributes = Attributes(strings.Clone(string(f.Record.Attributes)))
			f.Reason = strings.Clone(f.Reason)
			f.Member = strings.Clone(f.Member)
		}
		failures = append(failures, f)
	}
	return failures
}
