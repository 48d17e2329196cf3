package main

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter/adaptertest"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// started returns the flag for an adapter that writes a line to the file when it starts.
func started(name, file, line string) string {
	return "--adapter=" + name + `=echo started>>"` + file + `" && ` + line
}

// ample is long enough for a busy machine.
const ample = 10 * time.Minute

// interrupted runs a command and interrupts it when the file has this many lines.
func interrupted(t *testing.T, file string, lines int, args ...string) (code int, stdout, stderr string) {
	ctx, cancel := context.WithCancel(t.Context())
	var out, errs bytes.Buffer
	done := make(chan int)
	go func() { done <- execute(ctx, args, &out, &errs) }()
	require.Eventually(t, func() bool {
		data, _ := os.ReadFile(file)
		return strings.Count(string(data), "\n") >= lines
	}, ample, time.Millisecond)
	cancel()
	return <-done, out.String(), errs.String()
}

// An interrupted run shows its failures.
func TestInterrupted_CheckShowsWhatFailed(t *testing.T) {
	file, folder := filepath.Join(t.TempDir(), "started"), t.TempDir()
	code, out, stderr := interrupted(t, file, 1, "check", "--timeout=1h", "--histories=2", "--seed=1", "--save="+folder,
		stub("careless"), started("endless", file, adaptertest.Line("hangs")))
	assert.Equal(t, exitInterrupted, code)
	assert.Equal(t, "conform: interrupted\n", stderr)
	assert.Contains(t, out, "FAIL  event/generated on careless: ")
	assert.NotContains(t, out, "endless", "it has no result")
	assert.FileExists(t, filepath.Join(folder, "event-generated-careless.json"))
}

func TestInterrupted_FuzzShowsWhatFailed(t *testing.T) {
	file := filepath.Join(t.TempDir(), "started")
	code, out, stderr := interrupted(t, file, 2, "fuzz", "--timeout=1h", "--for=1h", "--seed=1", "--system=event",
		started("true", file, adaptertest.Line("true")), stub("faithful")) // the second start is for making the trace smaller
	assert.Equal(t, exitInterrupted, code)
	assert.Equal(t, "conform: interrupted\n", stderr)
	assert.Contains(t, out, "FAIL  event/fuzz-event-")
	assert.NotContains(t, out, "did not fail again")
}
