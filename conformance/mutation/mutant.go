// Package mutation makes small changes in the source of the brokers, one at a time, and
// checks that the cases of the corpus detect each of them. A change that no case detects
// is a behaviour that the corpus does not describe.
//
// All mutants are in one build, made with an overlay, so the files of the checkout
// do not change. The sequential cases of the system run on the Go adapter, by names and
// by handles. If they all pass, they also run on the C adapter, which detects wrong sizes of buffers.
//
// Some changes cannot be detected from outside, for example in the size of a buffer. The
// line, or the line above it, then has a comment with the reason:
//
//	slots := make([]slot, 8) // mutation: the table grows
//
// The mutants of such a line run only on the Go adapter, by names, to check that the comment
// is needed. A comment above the imports is about the whole file.
//
// There are no mutants of locks, panics, functions with the names Close and String, and
// results that a caller ignores after an error.
package mutation

import (
	"fmt"
	"strings"
)

// A Mutant is one change in one file.
type Mutant struct {
	File     string // from the root of the checkout, with slashes
	Function string
	Line     int
	Before   string
	After    string
	Reason   string // why no case can detect it, from the comment; "" if there is none

	start, end int // bytes of the file that After replaces
}

func (m Mutant) String() string {
	return fmt.Sprintf("%s:%d %s: %s => %s", m.File, m.Line, m.Function, oneLine(m.Before), oneLine(m.After))
}

func oneLine(s string) string { return strings.Join(strings.Fields(s), " ") }
