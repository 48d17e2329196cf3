package natstest

import (
	"errors"
	"os"
	"os/exec"
	"runtime"
	"sync"
	"syscall"
	"unsafe"

	"golang.org/x/sys/windows"
)

// listensBesideConnection is whether a server can listen on a port that a connection still has.
// Windows does not promise it.
const listensBesideConnection = false

// job returns the job object of all children. They end when the system closes its handle, at the end of this process.
var job = sync.OnceValues(func() (windows.Handle, error) {
	job, err := windows.CreateJobObject(nil, nil)
	if err != nil {
		return 0, err
	}
	var limits windows.JOBOBJECT_EXTENDED_LIMIT_INFORMATION
	limits.BasicLimitInformation.LimitFlags = windows.JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE
	var pinner runtime.Pinner // the address is passed as a number
	pinner.Pin(&limits)
	defer pinner.Unpin()
	_, err = windows.SetInformationJobObject(job, windows.JobObjectExtendedLimitInformation,
		uintptr(unsafe.Pointer(&limits)), uint32(unsafe.Sizeof(limits)))
	return job, err
})

func start(cmd *exec.Cmd) error {
	children, err := job()
	if err != nil {
		return err
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{CreationFlags: windows.CREATE_NO_WINDOW} // a console of its own
	if err := cmd.Start(); err != nil {
		return err
	}
	err = withHandle(cmd.Process, func(child windows.Handle) error {
		return windows.AssignProcessToJobObject(children, child)
	})
	if err != nil {
		return errors.Join(err, cmd.Process.Kill())
	}
	return nil
}

func terminate(p *os.Process) error { return raise(p, windows.CTRL_BREAK_EVENT) }

// Raise gives the process an event of its console, such as windows.CTRL_CLOSE_EVENT, and does not wait.
func (p *Process) Raise(event uint32) error { return raise(p.cmd.Process, event) }

// raise does what a console does: it starts a thread in the child that calls CtrlRoutine, which has the same address in
// all processes. GenerateConsoleCtrlEvent needs a shared console, and cannot send a single process Ctrl-C or a close.
func raise(p *os.Process, event uint32) error {
	kernel := windows.NewLazySystemDLL("kernel32.dll")
	routine := windows.NewLazySystemDLL("kernelbase.dll").NewProc("CtrlRoutine")
	if err := routine.Find(); err != nil {
		return err
	}
	return withHandle(p, func(child windows.Handle) error {
		create := kernel.NewProc("CreateRemoteThread")
		thread, _, err := create.Call(uintptr(child), 0, 0, routine.Addr(), uintptr(event), 0, 0)
		if thread == 0 {
			return err
		}
		return windows.CloseHandle(windows.Handle(thread))
	})
}

func pause(p *os.Process) error { return callNative("NtSuspendProcess", p) }

func resume(p *os.Process) error { return callNative("NtResumeProcess", p) }

func callNative(function string, p *os.Process) error {
	return withHandle(p, func(child windows.Handle) error {
		if status, _, _ := windows.NewLazySystemDLL("ntdll.dll").NewProc(function).Call(uintptr(child)); status != 0 {
			return windows.NTStatus(status)
		}
		return nil
	})
}

func withHandle(p *os.Process, use func(windows.Handle) error) error {
	var result error
	err := p.WithHandle(func(child uintptr) { result = use(windows.Handle(child)) })
	return errors.Join(err, result)
}
