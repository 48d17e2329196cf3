//go:build unix

package main

import (
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyALaterSignalKillsACommand(t *testing.T) {
	const variable = "EVENTBROKER_TEST_COMMAND" // makes the test program act as this command
	if name := os.Getenv(variable); name != "" {
		signal.Reset(syscall.SIGTERM) // Bazel's test programs catch it
		// The command hangs, because its error does not fit into the pipe.
		os.Args = []string{"eventbroker", name, "--" + strings.Repeat("x", 1<<17)}
		main()
	}
	program, err := os.Executable()
	require.NoError(t, err)
	thisTest := "-test.run=" + t.Name()
	for _, name := range []string{"web", "replica"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			child := exec.CommandContext(t.Context(), program, thisTest)
			child.Env = append(os.Environ(), variable+"="+name)
			output, err := child.StderrPipe()
			require.NoError(t, err)
			require.NoError(t, child.Start())
			_, err = output.Read(make([]byte, 1))
			require.NoError(t, err)
			first := time.Now()
			go func() {
				for child.Process.Signal(syscall.SIGTERM) == nil {
					time.Sleep(10 * time.Millisecond)
				}
			}()
			require.EqualError(t, child.Wait(), "signal: terminated")
			assert.GreaterOrEqual(t, time.Since(first), time.Second)
		})
	}
}
