package report

import (
	"fmt"
	"math"
	"strings"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/timeline"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// Calls describes a case with all its calls.
func Calls(c *corpus.Case) string {
	var b strings.Builder
	writeCalls(&b, c, nil, math.MaxInt)
	return heading(c) + b.String()
}

// Explanation describes a case with its calls, and with what each call changes.
func Explanation(c *corpus.Case) string {
	return heading(c) + timeline.OfCase(c, timeline.All).String()
}

func heading(c *corpus.Case) string { return fmt.Sprintf("%s\n  %s\n", nameOf(c), about(c)) }

// about returns the reason, the clauses, the features and the source line of a case.
func about(c *corpus.Case) string {
	from := []string{strings.Join(c.Spec, " ")}
	if len(c.Needs) > 0 {
		from = append(from, "needs "+strings.Join(c.Needs, " "))
	}
	if c.File != "" {
		from = append(from, fmt.Sprintf("%s:%d", textfile.Printable(c.File), c.Line))
	}
	return fmt.Sprintf("%s (%s)", c.Why, strings.Join(from, ", "))
}

// writeCalls writes the constructor, the last steps and the calls of the threads. If wrong is the
// index of a step, it ends with that step.
func writeCalls(b *strings.Builder, c *corpus.Case, wrong *int, most int) {
	failed := func(step int) bool { return wrong != nil && *wrong == step }
	steps := c.Sequence()
	if wrong != nil {
		steps = steps[:*wrong+1]
	}
	writeCall(b, 0, c.Constructor(), c.NewRaises, failed(runner.Constructor))
	first := max(0, len(steps)-most)
	if first > 0 {
		fmt.Fprintf(b, "       … %s\n", plural(first, "earlier step", "earlier steps"))
	}
	for i, step := range steps[first:] {
		writeCall(b, first+i+1, step.Call, expectation(step), failed(first+i))
	}
	if wrong != nil {
		return
	}
	if len(c.Threads) > 0 {
		fmt.Fprintf(b, "  then all threads at the same time, in %s:\n", plural(c.Rounds, "round", "rounds"))
	}
	for i, calls := range c.Threads {
		fmt.Fprintf(b, "  thread %d\n", i+1)
		for j, call := range calls {
			writeCall(b, j+1, call, "", false)
		}
	}
}

// writeCall writes a call with its number and its expected result, which may be "". A
// call that failed has an arrow in front and no result.
func writeCall(b *strings.Builder, n int, call corpus.Call, result string, failed bool) {
	fmt.Fprintf(b, "  %s %s", marker(failed, n), call)
	if result != "" && !failed {
		fmt.Fprintf(b, " → %s", result)
	}
	b.WriteByte('\n')
}

// marker returns the number of a step, with an arrow in front if the step failed.
func marker(here bool, n int) string {
	if here {
		return fmt.Sprintf("→ %3d", n)
	}
	return fmt.Sprintf("  %3d", n)
}

func expectation(s corpus.Step) string {
	if s.Raises != "" {
		return s.Raises
	}
	return wire.Short(s.Returns)
}
