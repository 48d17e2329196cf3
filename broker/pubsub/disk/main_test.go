package disk_test

import (
	"bufio"
	"bytes"
	"errors"
	"log"
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// roles has the functions that tests run in another process, to kill, trace or
// limit it. That process is this test binary with roleVariable set.
var roles = map[string]func(args []string){}

const roleVariable = "EVENTBROKER_TEST_ROLE"

func TestMain(m *testing.M) {
	if role, ok := roles[os.Getenv(roleVariable)]; ok {
		role(os.Args[1:])
		return
	}
	os.Exit(m.Run())
}

// roleCommand returns the command for a process with this role.
func roleCommand(t testing.TB, role string, args ...string) *exec.Cmd {
	binary, err := os.Executable()
	require.NoError(t, err)
	cmd := exec.Command(binary, args...)
	cmd.Env = append(os.Environ(), roleVariable+"="+role)
	cmd.Stderr = os.Stderr
	return cmd
}

// must and check panic on errors, for roles, which have no testing.T.
func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

// A process is a running process and its output.
type process struct {
	*exec.Cmd
	output *bufio.Reader
}

func start(t testing.TB, cmd *exec.Cmd) process {
	pipe, err := cmd.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	return process{cmd, bufio.NewReader(pipe)}
}

// quiet collects the warnings until the end of the test.
func quiet(t testing.TB) *bytes.Buffer {
	var logged bytes.Buffer
	before := log.Writer()
	t.Cleanup(func() { log.SetOutput(before) })
	log.SetOutput(&logged)
	return &logged
}

func argumentOf(err error) string {
	var argument *broker.ArgumentError
	if errors.As(err, &argument) {
		return argument.Argument
	}
	return ""
}
