//go:build !windows

package main

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"syscall"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter/adaptertest"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A process is conform in its own process, with an adapter that creates its folder and a child.
type process struct {
	*exec.Cmd
	folders string
	alive   *os.File // a pipe that ends when the adapter and its child have ended
}

// startProcess returns after the child has started. The adapter then runs this line. The stdout may be nil.
func startProcess(t *testing.T, line string, stdout io.Writer, words ...string) process {
	alive, held, err := os.Pipe()
	require.NoError(t, err)
	t.Cleanup(func() { _ = alive.Close() })
	adapter := fmt.Sprintf(`--adapter=mine=mkdir "$%s"; sleep 600 & echo >&3; %s`, surface.FolderVariable, line)
	cmd := exec.CommandContext(t.Context(), words[0], append(words[1:], "--timeout=1h", adapter)...)
	p := process{cmd, t.TempDir(), alive}
	p.Env, p.Stdout, p.ExtraFiles = append(p.Environ(), "TMPDIR="+p.folders), stdout, []*os.File{held}
	require.NoError(t, p.Start())
	require.NoError(t, held.Close())
	_, err = alive.Read(make([]byte, 1))
	require.NoError(t, err)
	return p
}

func (p process) endsCleanly(t *testing.T, code int) {
	t.Helper()
	_ = p.Wait() // the state has the exit code
	require.Equal(t, code, p.ProcessState.ExitCode(), p.ProcessState)
	_, err := io.Copy(io.Discard, p.alive)
	require.NoError(t, err)
	left, err := os.ReadDir(p.folders)
	require.NoError(t, err)
	assert.Empty(t, left)
}

var testProgram = adaptertest.Command("").Args[0]

func TestSignals_LeaveNothingBehind(t *testing.T) {
	caught := make(chan os.Signal, 1)
	signal.Notify(caught, syscall.SIGHUP) // otherwise conform would ignore it if the tests run under nohup
	defer signal.Stop(caught)
	for _, command := range [][]string{{"run", pass}, {"doctor"}, {"fuzz"}, {"check"}} {
		for _, s := range []os.Signal{syscall.SIGHUP, syscall.SIGINT, syscall.SIGQUIT, syscall.SIGTERM} {
			t.Run(fmt.Sprint(command[0], "/", s), func(t *testing.T) {
				p := startProcess(t, "wait", nil, append([]string{testProgram, asConform}, command...)...)
				require.NoError(t, p.Process.Signal(s))
				p.endsCleanly(t, exitInterrupted)
			})
		}
	}
}

func TestSignals_NohupKeepsTheRun(t *testing.T) {
	line := "kill -s HUP $PPID; " + adaptertest.Line("faithful")
	startProcess(t, line, nil, "nohup", testProgram, asConform, "run", pass).endsCleanly(t, runner.ExitOK)
}

func TestSignals_ClosedPipe(t *testing.T) {
	reader, closed, err := os.Pipe()
	require.NoError(t, err)
	require.NoError(t, reader.Close())
	p := startProcess(t, adaptertest.Line("faithful"), closed, testProgram, asConform, "run", pass)
	require.NoError(t, closed.Close())
	p.endsCleanly(t, exitClosedPipe)

	// The pipe to an adapter is only that adapter's fault.
	line := "read -r hello; exec <&-; echo " + quote(strings.TrimSpace(adaptertest.Hello))
	startProcess(t, line, nil, testProgram, asConform, "run", pass).endsCleanly(t, runner.ExitFailed)
}
