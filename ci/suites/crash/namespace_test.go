//go:build linux

package crash

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

const exitRefused = 77

// isolate runs the test again in a user namespace and a mount namespace of its own, so that its mounts disappear with
// the process. Only the user 0 has privileges there. The body gets an empty folder.
func isolate(t *testing.T, user int, body func(folder string)) {
	if testing.Short() {
		t.Skip("slow")
	}
	if folder := os.Getenv("CRASH_FOLDER"); folder != "" {
		body(folder)
		return
	}
	self := exec.Command(os.Args[0], "-test.v", "-test.run", "^"+t.Name()+"$")
	self.Env = append(os.Environ(), "CRASH_FOLDER="+t.TempDir())
	self.SysProcAttr = &syscall.SysProcAttr{
		Pdeathsig:   syscall.SIGKILL,
		Cloneflags:  syscall.CLONE_NEWUSER | syscall.CLONE_NEWNS,
		UidMappings: []syscall.SysProcIDMap{{ContainerID: user, HostID: os.Getuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{ContainerID: user, HostID: os.Getgid(), Size: 1}},
	}
	runtime.LockOSThread() // Linux kills a child when the thread that started it ends
	defer runtime.UnlockOSThread()
	output, err := self.CombinedOutput()
	if rounds(t) == 0 && (self.Process == nil || self.ProcessState.ExitCode() == exitRefused) {
		t.Skipf("the system refuses a user namespace, or a mount in it: %v %s", err, output)
	}
	require.NoError(t, err, "%s", output)
	require.Contains(t, string(output), "--- PASS: "+t.Name())
	for line := range strings.Lines(string(output)) {
		if strings.HasPrefix(line, t.Name()+": ") {
			fmt.Print(line)
		}
	}
}

// mount mounts a tmpfs in the body of isolate.
func mount(t *testing.T, folder string, flags uintptr, megabytes int) {
	err := syscall.Mount("tmpfs", folder, "tmpfs", flags, fmt.Sprintf("size=%dm", megabytes))
	if errors.Is(err, os.ErrPermission) {
		fmt.Println("mount:", err)
		os.Exit(exitRefused)
	}
	require.NoError(t, err)
}
