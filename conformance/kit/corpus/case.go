// Package corpus reads and checks the cases, which are YAML files.
package corpus

import (
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// A Case describes one behaviour: calls on a new broker, and their results.
type Case struct {
	ID     string
	System string
	Spec   []string // clauses of the contract, for example EB-07
	Why    string
	Needs  []string // features that a surface needs to run the case

	Profile profile.Profile // the part of the contract that the case belongs to; see [Case.FindProfile]
	Aliases []string        // ids of generated cases (see Copy) that are left out, because they only repeat this case

	New       []any          // arguments of the constructor, by position
	Options   map[string]any // options of the constructor; nil if there are none
	NewRaises string         // the kind of error that the constructor must return; "" for none

	Steps []Step // of a sequential case

	Before  []Step   // of a concurrent case: steps before the threads start
	Threads [][]Call // the calls of each thread
	Rounds  int
	Check   string // "linearizable"

	File string // relative to the folder of the corpus
	Line int
	Copy bool // the kit made the case by adding wrong calls to another case
}

// Constructor returns the call that makes the broker, with the options after the other
// arguments.
func (c *Case) Constructor() Call { return Constructor(c.New, c.Options) }

// Constructor returns the call that makes a broker. The options may be nil.
func Constructor(args []any, options map[string]any) Call {
	args = append([]any{}, args...)
	if options != nil {
		args = append(args, options)
	}
	return Call{"new", args}
}

// IDs returns the id and its aliases.
func (c *Case) IDs() []string { return append([]string{c.ID}, c.Aliases...) }

// Sequence returns the steps of a sequential case, or the steps before the threads.
func (c *Case) Sequence() []Step { return slices.Concat(c.Before, c.Steps) }

// IsRandom reports whether the case is concurrent, and its threads are not in the corpus.
func (c *Case) IsRandom() bool { return c.Check != "" && len(c.Threads) == 0 }

// HasThreads reports whether the case is concurrent, or runs on pub-sub's threads.
func (c *Case) HasThreads() bool {
	return c.Check != "" || slices.Contains(c.Needs, surface.PubSubThreads)
}

// Calls returns the number of calls in the case, without the constructor.
func (c *Case) Calls() int {
	n := len(c.Before) + len(c.Steps)
	for _, calls := range c.Threads {
		n += len(calls)
	}
	return n
}

// A Step is a call with its result or error.
type Step struct {
	Call    Call
	Raises  string // the kind of error; "" if the call returns a result
	Returns any    // only if Raises is ""
	Line    int
}

// A Call is an operation with its arguments by position. If there are options, they are
// a map after the arguments. All are values of package wire.
type Call struct {
	Op   string
	Args []any
}

// Value returns the call as a list: the operation, and then its arguments.
func (c Call) Value() any { return append([]any{c.Op}, c.Args...) }

// String returns the call on one line, with long values shortened, for example: publish orders 0 a
func (c Call) String() string {
	words := []string{c.Op}
	for _, v := range c.Args {
		words = append(words, wire.Short(v))
	}
	return strings.Join(words, " ")
}
