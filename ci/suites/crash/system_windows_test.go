package crash

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"unsafe"

	"golang.org/x/sys/windows"
)

// locks maps each kind of lock of this system to the switch that selects it.
var locks = map[string]string{"windows": ""}

func TestKills_Go(t *testing.T) { testKills(t, []language{golang}) }

// startChild starts a process that ends with this one.
func startChild(cmd *exec.Cmd) error {
	if err := joinJob(); err != nil {
		return err
	}
	return cmd.Start()
}

// limits is global, so that its address does not change.
var limits windows.JOBOBJECT_EXTENDED_LIMIT_INFORMATION

// joinJob puts this process and its later children into a job. The job ends with its only handle.
var joinJob = sync.OnceValue(func() error {
	job, err := windows.CreateJobObject(nil, nil)
	if err != nil {
		return err
	}
	limits.BasicLimitInformation.LimitFlags = windows.JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE
	_, err = windows.SetInformationJobObject(job, windows.JobObjectExtendedLimitInformation,
		uintptr(unsafe.Pointer(&limits)), uint32(unsafe.Sizeof(limits)))
	return errors.Join(err, windows.AssignProcessToJobObject(job, windows.CurrentProcess()))
})

// pipe has a large buffer, because a kill may tear a line whose write has to wait.
func pipe() (lines, output *os.File, err error) {
	var reader, writer windows.Handle
	if err := windows.CreatePipe(&reader, &writer, nil, 16<<20); err != nil {
		return nil, nil, err
	}
	return os.NewFile(uintptr(reader), "lines"), os.NewFile(uintptr(writer), "output"), nil
}

// exitKilled is the exit code after kill. [os.Process.Kill] gives 1, like a program that fails.
const exitKilled = 137

// kill ends a process at once.
func kill(p *os.Process) {
	_ = p.WithHandle(func(handle uintptr) {
		// The handle of os.FindProcess lacks the right to terminate.
		var own windows.Handle
		self := windows.CurrentProcess()
		err := windows.DuplicateHandle(self, windows.Handle(handle), self, &own, windows.PROCESS_TERMINATE, false, 0)
		if err == nil {
			_ = windows.TerminateProcess(own, exitKilled)
			_ = windows.CloseHandle(own)
		}
	})
}

func wasKilled(state *os.ProcessState) bool { return state.ExitCode() == exitKilled }

func pause(p *os.Process) error { return callNT("NtSuspendProcess", p) }

func resume(p *os.Process) error { return callNT("NtResumeProcess", p) }

func callNT(function string, p *os.Process) error {
	var status uintptr
	err := p.WithHandle(func(handle uintptr) {
		status, _, _ = windows.NewLazySystemDLL("ntdll.dll").NewProc(function).Call(handle)
	})
	if status != 0 {
		return windows.NTStatus(status)
	}
	return err
}

// cppProgram returns the path of testdata/program.cpp as a program. It is built with the kit, because there is no
// compiler under Wine.
func cppProgram(_ func(command ...string), _, build, _ string) string {
	return filepath.Join(build, "bin", "crash-cpp.exe")
}
