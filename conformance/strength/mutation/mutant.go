// Package mutation makes small changes in the source of the brokers, one at a time, and
// checks that a case of the corpus or a Go test detects each of them.
//
// All mutants are in one build, made with an overlay, so the files of the checkout do not change.
// An environment variable selects the mutant. A first run without a mutant records which
// statements each case and each test reaches. A mutant then runs only the cases and tests that reach
// it, stage by stage, until one fails.
//
// Some changes cannot be detected, for example in the size of a buffer, and others are known gaps in the tests.
// [ListFile] says for each function how many of them it may have, and why.
//
// A package or file whose mutants take long to judge can be exempt
// as a whole, if its entry names the tests that cover it. Its survivors are not listed; only their share in a
// sample is limited. No file of the event broker's core can be exempt.
//
// There are no mutants of locks, panics, functions with the names Close and String, functions that
// call recover, and results that a caller ignores after an error.
package mutation

import (
	"fmt"
	"path"
	"strings"
)

// A Mutant is one change in one file.
type Mutant struct {
	File     string // from the root of the checkout, with slashes
	Function string
	Line     int
	Before   string
	After    string

	// These fields come from the entry of the function in the [List].
	Reason   string // why changes of the function survive; "" if it has no entry
	Accepted int    // how many changes of the function may survive

	exemption *exemption // nil unless the list exempts the file or the package

	start, end int // bytes of the file that After replaces
}

func (m Mutant) String() string {
	return fmt.Sprintf("%s:%d %s: %s => %s", m.File, m.Line, m.Function, oneLine(m.Before), oneLine(m.After))
}

// Package returns the folder of the mutant's package.
func (m Mutant) Package() string { return path.Dir(m.File) }

// IsExempt reports whether the [List] exempts the mutant's file or package.
func (m Mutant) IsExempt() bool { return m.exemption != nil }

// A function names a function of any package.
type function struct{ folder, name string }

func (m Mutant) function() function { return function{m.Package(), m.Function} }

func oneLine(s string) string { return strings.Join(strings.Fields(s), " ") }
