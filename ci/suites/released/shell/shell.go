// Package shell follows the tutorial as a reader does, for the tests of today's pages and of the last release's.
package shell

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/ci/suites/released/sigterm"
)

// A Shell is a reader's terminal: its variables and its background jobs last from one command to the next.
type Shell struct {
	Folder string // in which the commands run

	t     *testing.T
	input io.Writer
	log   string // the file with the output of all commands and jobs
	job   int    // the process id of the latest job
}

// An ExitError says that a command or the latest job has exited with an error.
type ExitError struct{ Line, Status, Output string }

func (e *ExitError) Error() string {
	return fmt.Sprintf("%s: exit status %s\n%s", e.Line, e.Status, e.Output)
}

var (
	exitStatus = regexp.MustCompile(`\[exit status (\d+), job (\d*)\]`)
	onlyReads  = regexp.MustCompile(`^eventbroker (find|status) `)
)

// QuotedPattern matches a line of output as a page quotes it, where … stands for any text.
func QuotedPattern(line string) *regexp.Regexp {
	return regexp.MustCompile(strings.ReplaceAll(regexp.QuoteMeta(line), "…", ".*"))
}

// Start starts a command for bash in a new folder. The end of the test kills its jobs.
func Start(t *testing.T, bash *exec.Cmd) *Shell {
	s := &Shell{t: t, Folder: t.TempDir(), log: filepath.Join(t.TempDir(), "output")}
	log, err := os.OpenFile(s.log, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	require.NoError(t, err)
	defer func() { require.NoError(t, log.Close()) }()
	bash.Dir, bash.Stdout, bash.Stderr = s.Folder, log, log
	// Without a buffer, print writes its newline apart, and the output of another process could come in between.
	bash.Env = append(bash.Env, "PYTHONUNBUFFERED=")
	bash.Cancel = func() error { return bash.Process.Signal(syscall.SIGTERM) } // SIGKILL would leave the jobs
	s.input, err = bash.StdinPipe()
	require.NoError(t, err)
	require.NoError(t, bash.Start())
	t.Cleanup(func() {
		_ = bash.Cancel() // also ends a wait for a job
		_ = bash.Wait()
	})
	require.NoError(t, s.run(`trap 'kill -9 $(jobs -p); wait' EXIT`))
	return s
}

// Output returns what all commands and jobs have printed.
func (s *Shell) Output() string {
	data, err := os.ReadFile(s.log)
	require.NoError(s.t, err)
	return string(data)
}

// Follow runs the commands of a terminal, and waits after each for the lines that are shown below it, where … stands
// for any text. A job may print these lines earlier in the terminal. Commands that only read are repeated meanwhile.
func (s *Shell) Follow(terminal string) error {
	start := len(s.Output())
	for _, part := range strings.Split("\n"+terminal, "\n$ ")[1:] {
		line, shown, _ := strings.Cut(part, "\n")
		if err := s.run(line); err != nil {
			return err
		}
		for want := range strings.Lines(shown) {
			if err := s.await(line, strings.TrimSpace(want), start); err != nil {
				return err
			}
		}
	}
	return nil
}

// await waits until the output from the position start on has the wanted text, or the latest job has failed.
func (s *Shell) await(line, want string, start int) (err error) {
	pattern := QuotedPattern(want)
	for end := time.Now().Add(2 * time.Minute); err == nil && !pattern.MatchString(s.Output()[start:]); {
		if err = s.pause(end, want); err == nil && s.hasJobEnded() {
			err = s.run("wait $!")
		}
		if err == nil && onlyReads.MatchString(line) {
			err = s.run(line)
		}
	}
	return err
}

func (s *Shell) hasJobEnded() bool {
	job, err := os.FindProcess(s.job)
	if err != nil {
		return false
	}
	defer func() { _ = job.Release() }()
	return s.job != 0 && job.Signal(syscall.Signal(0)) != nil
}

// run waits for a command.
func (s *Shell) run(line string) error {
	if strings.HasPrefix(line, "kill $") {
		sigterm.AwaitHandler(s.job)
	}
	start := len(s.Output())
	_, err := fmt.Fprintf(s.input, "{ %s\n} </dev/null; echo \"[exit status $?, job $!]\"\n", line)
	for end := time.Now().Add(2 * time.Minute); err == nil; err = s.pause(end, line) {
		output := s.Output()[start:]
		if found := exitStatus.FindStringSubmatch(output); found != nil {
			if found[1] != "0" {
				return &ExitError{line, found[1], output}
			}
			s.job, _ = strconv.Atoi(found[2])
			return nil
		}
	}
	return err
}

// pause is a step of a wait. It returns an error after the end.
func (s *Shell) pause(end time.Time, what string) error {
	if time.Now().After(end) {
		output := s.Output()
		return fmt.Errorf("waited in vain for %s\n%s", what, output[max(0, len(output)-4000):])
	}
	time.Sleep(20 * time.Millisecond)
	return nil
}

// Save writes or changes the file that the first line of a block names. The parts of a diff are divided by lines with
// an ellipsis.
func Save(t *testing.T, folder, block string, isDiff bool) {
	name, text, _ := strings.Cut(strings.TrimPrefix(block, "# "), "\n")
	path := filepath.Join(folder, name)
	if isDiff {
		old, err := os.ReadFile(path)
		require.NoError(t, err)
		text = patch(t, string(old), text)
	}
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
}

func patch(t *testing.T, text, diff string) string {
	for part := range strings.SplitSeq(diff, "…\n") {
		before, after := "", ""
		for line := range strings.Lines(part) {
			if line[0] != '+' {
				before += line[1:]
			}
			if line[0] != '-' {
				after += line[1:]
			}
		}
		require.Equal(t, 1, strings.Count(text, before), "the file must have this once:\n%s", before)
		text = strings.Replace(text, before, after, 1)
	}
	return text
}
