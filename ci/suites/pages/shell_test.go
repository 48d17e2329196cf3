package pages_test

import (
	"fmt"
	"io"
	"os"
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

// A shell is a reader's terminal: its variables and its background jobs last from one command to the next.
type shell struct {
	t      *testing.T
	folder string
	input  io.Writer
	log    string // the file with the output of all commands and jobs
	job    int    // the process id of the latest job
}

var (
	exitStatus = regexp.MustCompile(`\[exit status (\d+), job (\d*)\]`)
	onlyReads  = regexp.MustCompile(`^eventbroker (find|status) `)
)

// startShell starts bash in a new folder. The end of the test kills its jobs.
func startShell(t *testing.T, path string) *shell {
	s := &shell{t: t, folder: t.TempDir(), log: filepath.Join(t.TempDir(), "output")}
	log, err := os.OpenFile(s.log, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	require.NoError(t, err)
	defer func() { require.NoError(t, log.Close()) }()
	c := command(t, "bash")
	c.Dir, c.Stdout, c.Stderr = s.folder, log, log
	// Without a buffer, print writes its newline apart, and the output of another process could come in between.
	c.Env = append(c.Env, "PATH="+path, "PYTHONUNBUFFERED=")
	s.input, err = c.StdinPipe()
	require.NoError(t, err)
	require.NoError(t, c.Start())
	t.Cleanup(func() {
		_ = c.Process.Signal(syscall.SIGTERM) // also ends a wait for a job
		_ = c.Wait()
	})
	s.run(`trap 'kill -9 $(jobs -p); wait' EXIT`)
	return s
}

func (s *shell) output() string {
	data, err := os.ReadFile(s.log)
	require.NoError(s.t, err)
	return string(data)
}

// follow runs the commands of a terminal, and waits after each for the lines that are shown below it, where … stands
// for any text. A job may print these lines earlier in the terminal. Commands that only read are repeated meanwhile.
func (s *shell) follow(terminal string) {
	start := len(s.output())
	for _, part := range strings.Split("\n"+terminal, "\n$ ")[1:] {
		line, shown, _ := strings.Cut(part, "\n")
		s.run(line)
		for want := range strings.Lines(shown) {
			pattern := quotedPattern(strings.TrimSpace(want))
			for end := time.Now().Add(2 * time.Minute); !pattern.MatchString(s.output()[start:]); {
				s.pause(end, want)
				if onlyReads.MatchString(line) {
					s.run(line)
				}
			}
		}
	}
}

// run waits for a command, which must succeed.
func (s *shell) run(line string) {
	if strings.HasPrefix(line, "kill $") {
		sigterm.AwaitHandler(s.job)
	}
	start := len(s.output())
	_, err := fmt.Fprintf(s.input, "{ %s\n} </dev/null; echo \"[exit status $?, job $!]\"\n", line)
	require.NoError(s.t, err)
	for end := time.Now().Add(2 * time.Minute); ; s.pause(end, line) {
		if found := exitStatus.FindStringSubmatch(s.output()[start:]); found != nil {
			require.Equal(s.t, "0", found[1], "%s\n%s", line, s.output()[start:])
			s.job, _ = strconv.Atoi(found[2])
			return
		}
	}
}

// pause is a step of a wait. It fails the test after the end.
func (s *shell) pause(end time.Time, what string) {
	if time.Now().After(end) {
		output := s.output()
		s.t.Fatalf("waited in vain for %s\n%s", what, output[max(0, len(output)-4000):])
	}
	time.Sleep(20 * time.Millisecond)
}
