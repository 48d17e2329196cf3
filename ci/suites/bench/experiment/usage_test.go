package main

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Otherwise the CPU time of a server would be missing from a comparison.
func TestEveryChildCounts(t *testing.T) {
	const busy = `echo; read -r line; i=0; while [ $i -lt 2000 ]; do i=$((i + 1)); done; echo; read -r line; exit 0`
	idle, err := start([]string{"sh", "-c", busy})
	require.NoError(t, err)
	defer func() { assert.NoError(t, idle.stop()) }()
	working, err := start([]string{"sh", "-c", busy})
	require.NoError(t, err)
	defer func() { assert.NoError(t, working.stop()) }()
	children := childProcesses()
	require.ElementsMatch(t, []int{idle.cmd.Process.Pid, working.cmd.Process.Pid}, children)
	require.NotContains(t, children, os.Getpid())

	total := cpuMeter(children)
	own := cpuMeter([]int{working.cmd.Process.Pid})
	require.NoError(t, working.write())
	require.NoError(t, working.read())
	used := own()
	assert.Positive(t, used)
	assert.GreaterOrEqual(t, total(), used)
}
