package mutation

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// slowTests matches the Go tests that take too long to run on every survivor. Most of them make random calls,
// and detect a mutant in their first rounds.
var slowTests = regexp.MustCompile(`Agrees|Churn|Linearizable|Random|Storm|IsNotStarved|RefusesAMalformed`)

// rapidVariables make the tests with random inputs short and repeatable, and keep them from writing to the checkout.
var rapidVariables = []string{"RAPID_SEED=1", "RAPID_CHECKS=20", "RAPID_SHRINKTIME=0s", "RAPID_NOFAILFILE=true"}

// testedPackages returns the folders whose tests run. For exempt mutants, these are the folders that their exemptions
// name. For the others, they are the system's package, its internal packages, the packages of the mutants, and
// [Judge.Tests].
func (j *Judge) testedPackages(mutants []Mutant) ([]string, error) {
	var folders []string
	for _, m := range mutants {
		if m.IsExempt() {
			folders = append(folders, m.exemption.Tests...)
		} else {
			folders = append(folders, j.Tests...)
		}
	}
	checkout := os.DirFS(j.Root)
	err := fs.WalkDir(checkout, j.Folder, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() || !hasTests(checkout, name) {
			return err
		}
		isCommon := name == j.Folder || isIn(name, j.Folder+"/internal")
		if slices.ContainsFunc(mutants, func(m Mutant) bool { return !m.IsExempt() && (isCommon || m.Package() == name) }) {
			folders = append(folders, name)
		}
		return nil
	})
	slices.Sort(folders)
	return slices.Compact(folders), err
}

// testStages returns the stages that run the test programs in dir: the quick tests and the slow tests.
func (j *Judge) testStages(ctx context.Context, dir string, folders []string) ([]*stage, error) {
	quick := &stage{name: "tests"}
	slow := &stage{name: "slow tests", isSlow: true, budget: j.Timeout / 10}
	var tests []goTest
	for _, folder := range folders {
		program := testProgram(dir, folder)
		names, err := exec.CommandContext(ctx, program, "-test.list", "^(Test|Example|Fuzz)").Output()
		if err != nil {
			return nil, fmt.Errorf("the tests of %s: %w", folder, err)
		}
		source := filepath.Join(j.Root, folder)
		short := runShort(ctx, program, source)
		for name := range strings.FieldsSeq(string(names)) {
			s := quick
			if slowTests.MatchString(name) {
				s = slow
			}
			s.checks = append(s.checks, &check{name: folder + " " + name, folder: folder, index: len(tests)})
			tests = append(tests, goTest{program, source, name, strings.Contains(short, "--- PASS: "+name+" ")})
		}
	}
	stages := slices.DeleteFunc([]*stage{quick, slow}, func(s *stage) bool { return len(s.checks) == 0 })
	for _, s := range stages {
		s.timeout = j.Timeout
		s.hasThreads = true
		s.isTests = true
		s.start = func(_ context.Context, env []string) session { return testSession{tests, env} }
	}
	return stages, nil
}

// A goTest is one test function.
type goTest struct {
	program, dir, name string
	hasShortForm       bool // false if the test skips itself under -short, although it may kill mutants
}

// runShort returns the verbose output of a package's short tests. A later stage reports the tests that fail.
func runShort(ctx context.Context, program, dir string) string {
	cmd := exec.CommandContext(ctx, program, "-test.short", "-test.v", "-test.timeout=10m")
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), rapidVariables...)
	output, _ := cmd.Output()
	return string(output)
}

// A testSession runs each test in a process of its own.
type testSession struct {
	tests []goTest
	env   []string
}

func (s testSession) run(ctx context.Context, index int) (Fate, error) {
	t := s.tests[index]
	cmd := exec.CommandContext(ctx, "sh", "-c", limits+`exec "$@"`, "sh",
		t.program, fmt.Sprint("-test.short=", t.hasShortForm), "-test.failfast", "-test.timeout=10m", "-test.run", "^"+t.name+"$")
	cmd.Dir = t.dir
	cmd.Env = slices.Concat(s.env, rapidVariables)
	err := cmd.Run()
	isLate := err != nil && ctx.Err() != nil
	var failed *exec.ExitError
	switch {
	case isLate:
		return TimedOut, nil
	case errors.As(err, &failed):
		return Killed, nil
	}
	return Survived, err
}

func (testSession) close(context.Context) error { return nil }
