//go:build linux || darwin

package crash

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
)

func pipe() (lines, output *os.File, err error) { return os.Pipe() }

// kill ends a process at once.
func kill(p *os.Process) { _ = p.Kill() }

func wasKilled(state *os.ProcessState) bool {
	return state.Sys().(syscall.WaitStatus).Signal() == syscall.SIGKILL
}

// pause returns when all threads of a child have stopped.
func pause(p *os.Process) error {
	if err := p.Signal(syscall.SIGSTOP); err != nil {
		return err
	}
	for {
		if _, err := syscall.Wait4(p.Pid, nil, syscall.WUNTRACED, nil); !errors.Is(err, syscall.EINTR) {
			return err
		}
	}
}

func resume(p *os.Process) error { return p.Signal(syscall.SIGCONT) }

// cppProgram returns the path of testdata/program.cpp as a program, which it compiles into folder.
func cppProgram(compile func(command ...string), root, build, folder string) string {
	path, lib := filepath.Join(folder, "program"), filepath.Join(build, "lib")
	compile("c++", "-std=c++23", "-Wall", "-Wextra", "-Werror", "-pthread",
		"-I"+root+"/cabi", "-I"+root+"/bindings/cpp/include",
		"testdata/program.cpp", "-o", path, "-L"+lib, "-leventbroker", "-Wl,-rpath,"+lib)
	return path
}
