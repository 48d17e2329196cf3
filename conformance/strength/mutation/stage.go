package mutation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"
)

// stageOrder has the names of the stages in the order in which they run. Those that detect the most mutants for
// their time come first.
var stageOrder = []string{"go", "services", "tests", "go-handles", "c", "file", "services on a file", "slow tests"}

// A stage is a group of cases on one surface, or a group of Go tests.
type stage struct {
	name    string
	timeout time.Duration // for a case

	// budget is how long a check may run on a mutant. It passes if it has not failed by then. 0 means no budget.
	budget time.Duration

	// start returns a session whose processes have this environment.
	start func(ctx context.Context, env []string) session

	isControlled bool // it must detect a panic in the constructor
	hasThreads   bool // a check may fail by chance, so it must fail twice to detect a mutant
	isSlow       bool // it runs only on mutants that the cases in memory do not reach
	isTests      bool // a check that fails without a mutant is left out; for example, it counts allocations

	mu     sync.Mutex // guards the order of checks
	checks []*check   // in the order in which they run
}

// A check is one case or one Go test.
type check struct {
	name    string
	folder  string        // of a Go test; "" for a case
	index   int           // tells the session which case or test to run
	took    time.Duration // without a mutant
	reached []byte        // not 0 for each site that the check runs without a mutant
}

// judges reports whether the check counts for the mutant. So a mutant of exempt code has the same fate in every sample.
func (c *check) judges(m Mutant) bool {
	return c.folder == "" || !m.IsExempt() || slices.Contains(m.exemption.Tests, c.folder)
}

// A session runs checks one after the other. An error means that there is no result.
type session interface {
	run(ctx context.Context, index int) (Fate, error)
	close(ctx context.Context) error
}

// limits begins a line for the shell. It limits memory and the size of files, because a mutant may allocate
// or write without end. With the usual stacks, the 1,024 threads of the largest pool would exceed that memory.
const limits = "ulimit -s 2048; ulimit -v 8000000; ulimit -f 2000000; "

// withSession calls use with a session on a mutant. Its temporary files are removed even if a process is killed.
func (s *stage) withSession(ctx context.Context, mutant int, marks string, use func(session) error) error {
	scratch, err := os.MkdirTemp(scratchRoot(), "conform-mutant-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(scratch) }()
	env := append(os.Environ(), selector+"="+strconv.Itoa(mutant), marksVariable+"="+marks, "TMPDIR="+scratch)
	running := s.start(ctx, env)
	err = use(running)
	return cmp.Or(ctx.Err(), err, running.close(ctx))
}

// scratchRoot prefers a folder in memory, because each case on a file would otherwise wait for the disk.
func scratchRoot() string {
	const inMemory = "/dev/shm"
	if _, err := os.Stat(inMemory); err == nil && os.Getenv("TMPDIR") == "" {
		return inMemory
	}
	return os.TempDir()
}

// survey runs all checks without a mutant. It records the sites that each check reaches, and puts the quickest first.
func (s *stage) survey(ctx context.Context, sites int, log io.Writer) error {
	dir, err := os.MkdirTemp("", "conform-marks-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	marks := filepath.Join(dir, "marks")
	if err := os.WriteFile(marks, make([]byte, sites), 0o600); err != nil {
		return err
	}
	began := time.Now()
	err = s.withSession(ctx, noMutant, marks, func(running session) error { return s.record(ctx, running, marks, log) })
	if err != nil {
		return err
	}
	slices.SortStableFunc(s.checks, func(a, b *check) int { return cmp.Compare(a.took, b.took) })
	slowest := s.checks[len(s.checks)-1]
	fmt.Fprintf(log, "%s: %d checks in %.1f s; the slowest is %s with %.1f s\n",
		s.name, len(s.checks), time.Since(began).Seconds(), slowest.name, slowest.took.Seconds())
	return nil
}

// record runs each check, and takes its marks. What the adapter runs when it starts counts for all checks.
func (s *stage) record(ctx context.Context, running session, marks string, log io.Writer) error {
	atStart, err := takeMarks(marks)
	if err != nil {
		return err
	}
	for _, c := range s.checks {
		began := time.Now()
		fate, err := running.run(ctx, c.index)
		c.took = time.Since(began)
		if err == nil {
			c.reached, err = takeMarks(marks)
		}
		if err == nil && fate != Survived && s.isTests {
			fmt.Fprintf(log, "%s: %s is left out, because it fails in this build without a mutant\n", s.name, c.name)
			clear(c.reached)
			continue
		}
		if err := (Result{Fate: fate, By: s.name + ": " + c.name}).due(Survived, err); err != nil {
			return err
		}
		for site, mark := range atStart {
			c.reached[site] |= mark
		}
	}
	return nil
}

// takeMarks reads the marks and clears them. It keeps the size of the file, because processes have mapped it.
func takeMarks(path string) ([]byte, error) {
	marks, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	file, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return nil, err
	}
	_, err = file.Write(make([]byte, len(marks)))
	return marks, errors.Join(err, file.Close())
}

// reaching returns the checks that run a site. The others cannot detect its mutants.
func (s *stage) reaching(site int) []*check {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(s.checks), func(c *check) bool { return c.reached[site] == 0 })
}

// detect runs checks on a mutant until one fails, and returns the name of that check.
func (s *stage) detect(ctx context.Context, mutant int, checks []*check) (Fate, string, error) {
	for len(checks) > 0 {
		fate, at, err := s.firstFailure(ctx, mutant, checks)
		if err != nil {
			return s.explainBreak(ctx, mutant, checks)
		}
		if fate == Survived {
			break
		}
		if fate == Killed && s.hasThreads {
			fate, _, err = s.firstFailure(ctx, mutant, checks[at:at+1])
		}
		if err != nil {
			return s.explainBreak(ctx, mutant, checks)
		}
		if fate != Survived {
			s.moveToFront(checks[at])
			return fate, checks[at].name, nil
		}
		checks = checks[at+1:]
	}
	return Survived, "", nil
}

// explainBreak decides about an adapter that broke outside of a case. It may only have been slow to start. So the
// mutant counts as detected only if the adapter works without the mutant, and then breaks with it again.
func (s *stage) explainBreak(ctx context.Context, mutant int, checks []*check) (Fate, string, error) {
	if _, _, err := s.firstFailure(ctx, noMutant, checks[:1]); err != nil {
		return "", "", err
	}
	fate, at, err := s.firstFailure(ctx, mutant, checks)
	switch {
	case err != nil:
		return Killed, "the adapter broke", ctx.Err()
	case fate == Survived:
		return Survived, "", nil
	}
	return fate, checks[at].name, nil
}

// firstFailure runs checks in one session, and returns the index of the first that fails.
func (s *stage) firstFailure(ctx context.Context, mutant int, checks []*check) (fate Fate, at int, err error) {
	err = s.withSession(ctx, mutant, "", func(running session) (err error) {
		for i, c := range checks {
			fate, err = s.runLimited(ctx, running, c)
			if err != nil || fate != Survived {
				at = i
				return err
			}
		}
		return nil
	})
	if fate == Killed || fate == TimedOut { // it does not matter how the adapter ends then
		err = ctx.Err()
	}
	return fate, at, err
}

// runLimited gives a check a part of the timeout and a multiple of its usual time, because many mutants never end.
func (s *stage) runLimited(ctx context.Context, running session, c *check) (Fate, error) {
	ctx, cancel := context.WithTimeout(ctx, cmp.Or(s.budget, s.timeout/5+10*c.took))
	defer cancel()
	fate, err := running.run(ctx, c.index)
	if fate == TimedOut && s.budget > 0 {
		fate = Survived
	}
	return fate, err
}

// moveToFront makes a check the first, because a check that detected a mutant often detects the next one, too.
func (s *stage) moveToFront(c *check) {
	s.mu.Lock()
	defer s.mu.Unlock()
	copy(s.checks[1:], s.checks[:slices.Index(s.checks, c)])
	s.checks[0] = c
}
