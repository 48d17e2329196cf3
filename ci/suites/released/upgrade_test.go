package released_test

import (
	"errors"
	"fmt"
	"maps"
	"os/exec"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/ci/suites/released/shell"
)

// A program is something that a user has copied from the manual.
type program struct {
	name  string            // its place, which is also the name of its test
	files map[string]string // name => text; all that a patch can change

	// stop is the text after which the program gets SIGTERM, if it is not empty.
	stop string
	// check returns an error unless the program has printed what it printed with its release.
	check func(t *testing.T, printed string) error
}

// A finder returns the programs of one kind, always in the same order.
type finder func(*testing.T, manual) []program

// A runFunc builds and runs a program with today's code, and returns what it prints. With strict, warnings
// are errors, as they are for many users.
type runFunc func(t *testing.T, p program, strict bool) (string, error)

// An upgrade is a program of the release, and its forms after the upgrade patches.
type upgrade struct {
	released, patched program
	// incomplete maps a description to each form that lacks a patch which changes the program.
	incomplete map[string]program
}

func findUpgrades(t *testing.T, m manual, find finder) (upgrades []upgrade) {
	released := find(t, manual{release: m.release})
	require.NotEmpty(t, released)
	findWith := func(patches []upgradePatch) []program {
		programs := find(t, manual{m.release, patches})
		require.Len(t, programs, len(released), "a patch must not add or remove programs")
		return programs
	}
	for i, patched := range findWith(m.patches) {
		upgrades = append(upgrades, upgrade{released[i], patched, map[string]program{}})
	}
	// Each patch is left out alone, because the error that one patch mends could hide a silent change.
	for left, patch := range m.patches {
		for i, p := range findWith(slices.Delete(slices.Clone(m.patches), left, left+1)) {
			upgrades[i].addIncomplete(patch.name, p)
		}
	}
	for _, u := range upgrades {
		if len(u.incomplete) > 1 {
			u.addIncomplete("any patch", u.released)
		}
	}
	return upgrades
}

func (u upgrade) addIncomplete(lacks string, p program) {
	if !maps.Equal(p.files, u.patched.files) {
		u.incomplete[lacks] = p
	}
}

// check returns an error unless the patched program prints what the released one did, and fails without each patch.
func (u upgrade) check(t *testing.T, run runFunc) error {
	printed, err := run(t, u.patched, true)
	if err != nil {
		return fmt.Errorf("the program fails. Keep it working, or add an upgrade patch: %w", err)
	}
	if err := u.released.check(t, printed); err != nil {
		return fmt.Errorf("the program has changed silently: %w", err)
	}
	for lacks, p := range u.incomplete {
		if _, err := run(t, p, false); !isLoud(err) {
			return errors.Join(fmt.Errorf("without %s, the program must fail to build or exit with an error", lacks), err)
		}
	}
	return nil
}

// isLoud reports whether a compiler or a program has exited with an error.
func isLoud(err error) bool {
	_, exited := errors.AsType[*exec.ExitError](err)
	_, exitedInShell := errors.AsType[*shell.ExitError](err)
	return exited || exitedInShell
}

// testPrograms tests the last release's programs of one kind. newRunner gets them with all patches.
func testPrograms(t *testing.T, find finder, newRunner func(*testing.T, []program) runFunc) {
	t.Parallel()
	upgrades := findUpgrades(t, lastManual(t), find)
	var patched []program
	for _, u := range upgrades {
		patched = append(patched, u.patched)
	}
	run := newRunner(t, patched)
	for _, u := range upgrades {
		t.Run(u.released.name, func(t *testing.T) {
			t.Parallel()
			if err := u.check(t, run); err != nil {
				t.Error(err) // testify would cut a long output, whose end has the cause
			}
		})
	}
}

// alone returns a newRunner for [testPrograms] whose programs share nothing.
func alone(run runFunc) func(*testing.T, []program) runFunc {
	return func(*testing.T, []program) runFunc { return run }
}

// unusedPatches returns the names of the patches that change no program.
func unusedPatches(t *testing.T, m manual, finders ...finder) (names []string) {
	used := map[string]bool{}
	for _, find := range finders {
		for _, u := range findUpgrades(t, m, find) {
			for name := range u.incomplete {
				used[name] = true
			}
		}
	}
	for _, patch := range m.patches {
		if !used[patch.name] {
			names = append(names, patch.name)
		}
	}
	return names
}

// The programs on this made-up page printed "hello" and "bye" with their release.
func TestUpgrade_Judges(t *testing.T) {
	t.Parallel()
	releaseTrees(t)
	const (
		hello, bye = `print("hello")`, `print("bye")`
		mainInC    = "#include <stdio.h>\nint main(void) {"
		helloInC   = `puts("hello\nbye");`
	)
	for name, c := range map[string]struct {
		language string
		lines    []string
		patches  [][2]string // each replaces a line
		want     string      // in the error
	}{
		"unchanged":                {"python", []string{hello, bye}, nil, ""},
		"an error without a patch": {"python", []string{"greet()", bye}, nil, "add an upgrade patch"},
		"an error with a patch":    {"python", []string{"greet()", bye}, [][2]string{{"greet()", hello}}, ""},
		"two errors":               {"python", []string{"greet()", "part()"}, [][2]string{{"greet()", hello}, {"part()", bye}}, ""},
		"a silent change":          {"python", []string{"print(1)", bye}, nil, "changed silently"},
		"a patched silent change":  {"python", []string{"print(1)", bye}, [][2]string{{"print(1)", hello}}, "without patch 0"},
		"a hidden silent change":   {"python", []string{"greet()", "print(1)"}, [][2]string{{"greet()", hello}, {"print(1)", bye}}, "without patch 1"},
		"a needless patch":         {"python", []string{hello, bye}, [][2]string{{hello, hello + " # new"}}, "without patch 0"},
		"a patch that prints more": {"python", []string{"greet()", bye}, [][2]string{{"greet()", hello + "; print(1)"}}, "changed silently"},
		"a patch of the output":    {"python", []string{"print(1)", bye}, [][2]string{{"hello", "1"}}, "changed silently"},
		"a failed build":           {"c", []string{mainInC, "greet;", "}"}, [][2]string{{"greet;", helloInC}}, ""},
		"only a warning":           {"c", []string{mainInC, "int unused;", helloInC, "}"}, [][2]string{{"int unused;", ""}}, "without patch 0"},
	} {
		t.Run(name, func(t *testing.T) {
			m := madeUpManual(t, c.language, c.lines, c.patches)
			upgrades := findUpgrades(t, m, pagePrograms(c.language))
			require.Len(t, upgrades, 1)
			err := upgrades[0].check(t, map[string]runFunc{"python": runPython, "c": runC}[c.language])
			if c.want == "" {
				assert.NoError(t, err)
			} else {
				assert.ErrorContains(t, err, c.want)
			}
		})
	}
}

func TestUpgrade_AHangIsNoError(t *testing.T) {
	m := madeUpManual(t, "python", []string{"wait()"}, [][2]string{{"wait()", "go_on()"}})
	err := findUpgrades(t, m, pagePrograms("python"))[0].check(t, func(t *testing.T, p program, _ bool) (string, error) {
		if p.files["main.py"] == "wait()\n" {
			return p.execute(t, exec.Command("sleep", "600"), 0)
		}
		return "hello\nbye\n", nil
	})
	assert.ErrorContains(t, err, "without patch 0")
}

func TestUpgrade_FindsAnUnusedPatch(t *testing.T) {
	m := madeUpManual(t, "python", []string{"greet()"}, [][2]string{{"# Title", "# Heading"}, {"greet()", "wave()"}})
	assert.Equal(t, []string{"patch 0"}, unusedPatches(t, m, pagePrograms("python")))
}

func madeUpManual(t *testing.T, language string, lines []string, edits [][2]string) manual {
	page := "# Title\n\n```" + language + "\n"
	for _, line := range lines {
		page += line + "\n"
	}
	m := manual{release: tree{"made-up", writeFiles(t, map[string]string{"README.md": page + "```\n\n```text\nhello\nbye\n```\n"})}}
	for i, edit := range edits {
		text := "Step: Edit\n--- a/README.md\n+++ b/README.md\n@@\n-" + edit[0] + "\n+" + edit[1] + "\n"
		patch, err := parsePatch(fmt.Sprint("patch ", i), text, []string{"Edit it."})
		require.NoError(t, err)
		m.patches = append(m.patches, patch)
	}
	return m
}
