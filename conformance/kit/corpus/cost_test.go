//go:build unix

package corpus_test

import (
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Long lists in a header, and long clauses, cost about as much as steps of the same size.
func TestLint_NoQuadraticCost(t *testing.T) {
	const head = "{system: event, cases: [{id: a, why: b, new: [1], "
	var spec strings.Builder
	for i := range 120_000 {
		fmt.Fprintf(&spec, "s%d,", i)
	}
	cost := func(file, contract string) time.Duration {
		begin := processorTime(t)
		_ = lint(files("a.yaml", file, "CONTRACT.md", contract), nil)
		return processorTime(t) - begin
	}
	linear := cost(head+"spec: [EB-01], steps: ["+strings.Repeat("{call: [topics], returns: []},", 30_000)+"]}]}", "EB-01")
	assert.Less(t, cost(head+"spec: ["+spec.String()+"]}]}", "EB-01"), 10*linear)
	assert.Less(t, cost(fileWith("a"), "EB-01"+strings.Repeat("\n", 500_000)), 10*linear)
}

// processorTime does not depend on other processes.
func processorTime(t *testing.T) time.Duration {
	var usage syscall.Rusage
	require.NoError(t, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano())
}
