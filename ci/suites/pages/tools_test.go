package pages_test

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/ci/suites/released/sigterm"
)

var (
	// scratch is a temporary folder that all tests of this run share.
	scratch string

	// builtKit is the absolute path of the folder in which ci/lib/kit.sh has built the library and the kit. If it is
	// empty, the tests build what they need in scratch.
	builtKit = os.Getenv("EVENTBROKER_BUILD")
)

func TestMain(m *testing.M) {
	var err error
	if scratch, err = os.MkdirTemp("", "pages"); err != nil {
		panic(err)
	}
	code := m.Run()
	_ = os.RemoveAll(scratch)
	os.Exit(code)
}

// python returns the path of the interpreter, because python3 may be a script that takes as long as a short program.
var python = sync.OnceValue(func() string {
	path, _ := exec.Command("python3", "-c", "import sys; print(sys.executable)").Output()
	return cmp.Or(strings.TrimSpace(string(path)), "python3")
})

func inKit(path string) string { return filepath.Join(cmp.Or(builtKit, scratch), path) }

// skipIfShort leaves only the tests that read the pages to go test -short.
func skipIfShort(t *testing.T) {
	if testing.Short() {
		t.Skip("builds or runs programs")
	}
}

// once builds a part of the kit for all tests of this run. If the build fails, they all fail.
type once struct {
	sync.Once
	err error
}

func (o *once) do(t *testing.T, build func() error) {
	skipIfShort(t) // before Do, where a skip would count as a failed build
	if builtKit != "" {
		return
	}
	o.Do(func() {
		o.err = errors.New("another test failed to build it")
		o.err = build()
	})
	require.NoError(t, o.err)
}

var library, programsOfKit once

// libraryFolder returns the folder with the library of this checkout.
func libraryFolder(t *testing.T) string {
	folder := inKit("lib")
	library.do(t, func() error { return command(t, filepath.Join(root(t), "cabi/build.sh"), folder).quietly() })
	return folder
}

// kitFolder returns the folder with conform and adapter-go.
func kitFolder(t *testing.T) string {
	folder := inKit("bin") + "/"
	programsOfKit.do(t, func() error {
		return errors.Join(
			command(t, "go", "build", "-ldflags=-s", "-o", folder, "./conformance/cmd/conform").quietly(),
			command(t, "go", "build", "-ldflags=-s", "-o", folder+"adapter-go", "./conformance/adapters/go").quietly())
	})
	return folder
}

// A call is a command with a timeout that allows for a build on a busy machine.
type call struct {
	*exec.Cmd
	stop string // prints sends SIGTERM after this text, unless it is empty
}

// command returns a command that runs in the root of the checkout, with the bindings
// and the library of this checkout. With -short, it skips the test.
func command(t *testing.T, name string, args ...string) call {
	skipIfShort(t)
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Minute)
	t.Cleanup(cancel)
	c := exec.CommandContext(ctx, name, args...)
	c.Dir = root(t)
	// With BROKER, the programs of the pages would open the contributor's own broker.
	c.Env = slices.DeleteFunc(os.Environ(), func(variable string) bool { return strings.HasPrefix(variable, "BROKER=") })
	c.Env = append(c.Env,
		"EVENTBROKER_LIBRARY="+inKit("lib/libeventbroker.so.2"),
		"PYTHONPATH="+filepath.Join(c.Dir, "bindings/python/src"),
		"PYTHONPYCACHEPREFIX="+filepath.Join(scratch, "pycache"), // so that only the first program compiles the binding
		"PYTHONDONTWRITEBYTECODE=", "PYTHONUNBUFFERED=1")
	return call{Cmd: c}
}

// quietly returns the output only as part of an error.
func (c call) quietly() error {
	if out, err := c.CombinedOutput(); err != nil {
		return errors.New(strings.Join(c.Args, " ") + ": " + err.Error() + "\n" + string(out))
	}
	return nil
}

// prints returns the output of a command that must succeed.
func (c call) prints(t *testing.T) string {
	stdout, stderr := output{call: c}, bytes.Buffer{}
	c.Stdout, c.Stderr = &stdout, &stderr
	require.NoError(t, c.Run(), "%s\n%s%s", strings.Join(c.Args, " "), &stdout.text, &stderr)
	return stdout.text.String()
}

// An output keeps what a call prints, and sends SIGTERM after the text that the call names.
type output struct {
	call    call
	text    bytes.Buffer
	stopped bool
}

func (o *output) Write(data []byte) (int, error) {
	o.text.Write(data)
	if o.call.stop == "" || o.stopped || !bytes.Contains(o.text.Bytes(), []byte(o.call.stop)) {
		return len(data), nil
	}
	o.stopped = true
	sigterm.AwaitHandler(o.call.Process.Pid)
	return len(data), o.call.Process.Signal(syscall.SIGTERM)
}

// The script sets its handler only after it has printed the text.
func TestCall_Stop(t *testing.T) {
	c := command(t, "bash", "-c", `echo ready; sleep 0.1; trap 'echo stopped; exit' TERM; while :; do sleep 0.01; done`)
	c.stop = "ready\n"
	require.Equal(t, "ready\nstopped\n", c.prints(t))
}
