package history

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// mostCalls is how many calls Text shows.
const mostCalls = 30

// Text shows the calls that led to an illegal judgement in the order of their
// beginnings, with times in microseconds. It returns "" for other judgements.
func (j Judgement) Text() string {
	if j.Verdict != Illegal {
		return ""
	}
	lines := append(slices.Clone(j.Prefix), j.Pending...)
	slices.SortStableFunc(lines, func(a, b Op) int { return cmp.Compare(a.From, b.From) })
	var b strings.Builder
	if cut := len(lines) - mostCalls; cut > 0 {
		// The call that returned last stays, even if it began long before the others.
		kept := slices.DeleteFunc(slices.Clone(lines[:cut]), func(op Op) bool { return !op.same(j.last()) })
		fmt.Fprintf(&b, "       … %d earlier calls\n", cut-len(kept))
		lines = append(kept, lines[cut:]...)
	}
	zero := lines[0].From
	for _, op := range lines {
		fmt.Fprintf(&b, "%s\n", j.line(op, zero))
	}
	if j.Anomaly.State != "" {
		fmt.Fprintf(&b, "  state of the reference model:\n    %s\n", strings.ReplaceAll(strings.TrimSpace(j.Anomaly.State), "\n", "\n    "))
	}
	return b.String()
}

func (j Judgement) last() Op { return j.Prefix[len(j.Prefix)-1] }

// line shows one call. An arrow marks the last one to return.
func (j Judgement) line(op Op, zero int64) string {
	marker, thread := " ", fmt.Sprintf("thread %d", op.Thread)
	if op.same(j.last()) {
		marker = "→"
	}
	if op.Thread == 0 {
		thread = "before"
	}
	what := op.String()
	if slices.ContainsFunc(j.Pending, op.same) {
		what = op.Call.String() + " (still running)"
	}
	return fmt.Sprintf("  %s %-8s %8.1f to %8.1f  %s", marker, thread, micros(op.From-zero), micros(op.To-zero), what)
}

func micros(ns int64) float64 { return float64(ns) / float64(time.Microsecond) }
