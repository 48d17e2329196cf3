package adapter

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"syscall"
	"unsafe"

	"golang.org/x/sys/windows"
)

// A group is a job object, which has the child and all processes that it starts.
type group windows.Handle

// startGroup starts the child suspended, so that it cannot start other processes before it
// is in the job.
func startGroup(cmd *exec.Cmd) (group, error) {
	job, err := newJob()
	if err != nil {
		return 0, err
	}
	if cmd.SysProcAttr == nil {
		cmd.SysProcAttr = &syscall.SysProcAttr{}
	}
	cmd.SysProcAttr.CreationFlags = windows.CREATE_SUSPENDED | windows.CREATE_NEW_PROCESS_GROUP // Ctrl-C is for us only
	if err := cmd.Start(); err != nil {
		return 0, errors.Join(err, windows.CloseHandle(job))
	}
	if err := resumeIn(job, cmd.Process.Pid); err != nil {
		_ = cmd.Process.Kill()
		return 0, errors.Join(err, cmd.Wait(), windows.CloseHandle(job))
	}
	runtime.AddCleanup(cmd, func(job windows.Handle) { _ = windows.CloseHandle(job) }, job)
	return group(job), nil
}

// newJob returns a job whose processes end when its handle is closed. So they also end if this process is killed.
func newJob() (windows.Handle, error) {
	job, err := windows.CreateJobObject(nil, nil)
	if err != nil {
		return 0, err
	}
	var limits windows.JOBOBJECT_EXTENDED_LIMIT_INFORMATION
	// Without the second flag, a program that crashes may wait behind a dialog, which would look like a hang.
	limits.BasicLimitInformation.LimitFlags = windows.JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE |
		windows.JOB_OBJECT_LIMIT_DIE_ON_UNHANDLED_EXCEPTION
	var pinner runtime.Pinner // the address is passed as a number
	pinner.Pin(&limits)
	defer pinner.Unpin()
	_, err = windows.SetInformationJobObject(job, windows.JobObjectExtendedLimitInformation,
		uintptr(unsafe.Pointer(&limits)), uint32(unsafe.Sizeof(limits)))
	if err != nil {
		return 0, errors.Join(err, windows.CloseHandle(job))
	}
	return job, nil
}

var resume = windows.NewLazySystemDLL("ntdll.dll").NewProc("NtResumeProcess")

// resumeIn puts a suspended process into the job and lets it run.
func resumeIn(job windows.Handle, pid int) error {
	const rights = windows.PROCESS_SET_QUOTA | windows.PROCESS_TERMINATE | windows.PROCESS_SUSPEND_RESUME
	child, err := windows.OpenProcess(rights, false, uint32(pid))
	if err != nil {
		return err
	}
	defer func() { _ = windows.CloseHandle(child) }()
	if err := windows.AssignProcessToJobObject(job, child); err != nil {
		return err
	}
	if status, _, _ := resume.Call(uintptr(child)); status != 0 {
		return windows.NTStatus(status)
	}
	return nil
}

func (g group) kill() { _ = windows.TerminateJobObject(windows.Handle(g), 1) }

// exceptions names the exit codes with which Windows most often ends a program.
var exceptions = map[windows.NTStatus]string{
	windows.STATUS_ACCESS_VIOLATION:     "access violation",
	windows.STATUS_STACK_OVERFLOW:       "stack overflow",
	windows.STATUS_HEAP_CORRUPTION:      "heap corruption",
	windows.STATUS_STACK_BUFFER_OVERRUN: "abort, or a failed check",
	windows.STATUS_DLL_NOT_FOUND:        "a DLL is missing",
	windows.STATUS_ENTRYPOINT_NOT_FOUND: "a DLL lacks a function",
}

// describe says how a process has ended. Codes of the system are in hexadecimal, as in its documentation.
func describe(state *os.ProcessState) string {
	code := uint32(state.ExitCode())
	if name, ok := exceptions[windows.NTStatus(code)]; ok {
		return fmt.Sprintf("exited with status 0x%X (%s)", code, name)
	}
	if code >= 1<<31 {
		return fmt.Sprintf("exited with status 0x%X", code)
	}
	return fmt.Sprintf("exited with status %d", code)
}

func tempRoot() string { return os.TempDir() }

// shell returns the command that runs a line in a shell. cmd removes the outer quotes, and
// does not understand the escapes that exec.Command would add.
func shell(line string) *exec.Cmd {
	cmd := exec.Command("cmd")
	cmd.SysProcAttr = &syscall.SysProcAttr{CmdLine: `cmd /d /s /c "` + QuoteProgram(line) + `"`}
	return cmd
}

// QuoteProgram quotes the path of a program with which the line begins, and gives it backslashes. Otherwise cmd
// would end the path at a blank or a slash, and quotes inside an argument are hard to type on Windows.
func QuoteProgram(line string) string {
	for end, c := range line + " " {
		if c != ' ' || !strings.ContainsAny(line[:end], `\/`) {
			continue
		}
		if _, err := exec.LookPath(line[:end]); err == nil {
			return `"` + filepath.FromSlash(line[:end]) + `"` + line[end:]
		}
	}
	return line
}

var pipes atomic.Int64 // how many were created

// pipe returns our end of a new pipe, which has deadlines, and the end for a child. The pipes
// of os.Pipe have no deadlines on Windows. These work in both directions.
func pipe(bool) (near, far *os.File, err error) {
	const size = 64 << 10
	name := fmt.Sprintf(`\\.\pipe\conform-%d-%d`, os.Getpid(), pipes.Add(1))
	path, err := windows.UTF16PtrFromString(name)
	if err != nil {
		return nil, nil, err
	}
	ours, err := windows.CreateNamedPipe(path,
		windows.PIPE_ACCESS_DUPLEX|windows.FILE_FLAG_OVERLAPPED|windows.FILE_FLAG_FIRST_PIPE_INSTANCE,
		windows.PIPE_TYPE_BYTE|windows.PIPE_REJECT_REMOTE_CLIENTS, 1, size, size, 0, nil)
	if err != nil {
		return nil, nil, err
	}
	near = os.NewFile(uintptr(ours), name)
	far, err = os.OpenFile(name, os.O_RDWR, 0)
	if err != nil {
		return nil, nil, errors.Join(err, near.Close())
	}
	return near, far, nil
}
