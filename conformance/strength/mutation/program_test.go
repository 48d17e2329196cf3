package mutation

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// awkward has what a wrapper must keep: a parameter that hides a type, a named result, labels, recover, and variadic and generic functions.
const awkward = `package main

type box struct{ n int }

func (b *box) same(box string, _ int) *box { b.n = len(box); return b }

func first[T any](items ...T) T { return items[0] }

func safe(items []int) (sum int) {
	defer func() { _ = recover() }()
all:
	for i := range 9 {
		sum += items[i]
		continue all
	}
	return
}

func idle(c chan int, i int) { select { case i = <-c: } }

func reset(n int) int { switch n = -n; {}; return n }

func main() { println(reset(-7), new(box).same("abc", 5).n, first("a", "b"), safe([]int{2, 4})) }
`

func programOf(t *testing.T, source string) *program {
	root := folderOf(t, source)
	require.NoError(t, os.WriteFile(filepath.Join(root, "go.mod"), []byte("module m\ngo 1.27\n"), 0o600))
	mutants, err := Find(root, "small")
	require.NoError(t, err)
	return newProgram(root, mutants)
}

func TestProgram_RunsOneMutantAtATime(t *testing.T) {
	p, dir := programOf(t, awkward), t.TempDir()
	built := filepath.Join(dir, "small")
	require.NoError(t, p.compile(t.Context(), dir, []string{"go", "build", "-o", built}, "./small"))

	got := map[string]string{}
	for n, m := range append(p.mutants, Mutant{Function: "none"}) {
		if p.stillborn[n] {
			got[m.Function+" "+m.After] = "stillborn"
		} else if m.Function != "main" {
			cmd := exec.Command(built)
			cmd.Env = []string{selector + "=" + strconv.Itoa(n)}
			out, _ := cmd.CombinedOutput()
			got[m.Function+" "+m.After], _, _ = strings.Cut(string(out), "\n")
		}
	}
	assert.Equal(t, map[string]string{
		"none ":                                  "7 3 a 6",
		"box.same if false { b.n = len(box) }":   "7 0 a 6",
		"first 1":                                "7 3 b 6",
		"safe if false { _ = recover() }":        "panic: runtime error: index out of range [2] with length 2",
		"safe 10":                                "7 3 a 6",
		"safe if false { sum += items[i] }":      "7 3 a 0",
		"safe -=":                                "7 3 a -6",
		"safe break":                             "7 3 a 2",
		"safe if false { return }":               "stillborn", // for the compiler
		"reset func() { if false { n = -n } }()": "-7 3 a 6",
		"reset ":                                 "-7 3 a 6",
		"idle if false { i = <-c }":              "stillborn", // for the parser
	}, got)
}

func TestProgram_BlamesNoMutantForTheSource(t *testing.T) {
	p := programOf(t, "package small\n\nfunc f() int { return missing + 1 }\n")
	assert.ErrorContains(t, p.compile(t.Context(), t.TempDir(), []string{"go", "build"}, "./small"), "undefined: missing")
}

const branches = `package small

func sign(n int) int {
	switch {
	case n < 0:
		return -1
	}
	if n > 0 { return 1 }
	return 0
}

func unused() int { return 7 }
`

const testsOfBranches = `package small

import "testing"

func TestNegative(t *testing.T) { if sign(-5) != -1 { t.Fail() } }

func TestZero(t *testing.T) { if testing.Short() { t.Skip() }; if sign(0) != 0 { t.Fail() } }

func TestBroken(t *testing.T) { sign(5); t.Fail() }
`

func TestJudge_RunsTheTestsThatReachAMutant(t *testing.T) {
	p, dir := programOf(t, branches), t.TempDir()
	writeFiles(t, p.root, map[string]string{"small/box_test.go": testsOfBranches})
	require.NoError(t, p.compile(t.Context(), dir, []string{"go", "test", "-c", "-vet=off", "-o", testProgram(dir, "small")}, "./small"))
	j := Judge{Root: p.root, Folder: "small", Timeout: time.Hour}
	stages, err := j.testStages(t.Context(), dir, []string{"small"})
	require.NoError(t, err)
	var log strings.Builder
	require.NoError(t, stages[0].survey(t.Context(), len(p.mutants), &log))
	assert.Contains(t, log.String(), "small TestBroken is left out")

	got := map[string]string{}
	for n, m := range p.mutants {
		r, err := judge(t.Context(), p, n, stages)
		require.NoError(t, err)
		got[fmt.Sprint(m.Line, " ", m.After)] = fmt.Sprint(r.Fate, " ", len(stages[0].reaching(p.sites[n])), " ", r.Unreached)
	}
	assert.Equal(t, map[string]string{
		"5 <=": "killed 2 false", "5 >=": "killed 2 false", "5 1": "killed 2 false",
		"6 ": "killed 1 false", "6 2": "killed 1 false",
		"8 !(n > 0)": "killed 1 false", "8 >=": "killed 1 false", "8 <=": "killed 1 false",
		"8 1": "survived 1 false", "8 2": "survived 0 true",
		"9 1":  "killed 1 false",
		"12 8": "survived 0 true",
	}, got)
}

func TestReadList_AcceptsTheListOfTheCheckout(t *testing.T) {
	list, err := ReadList(os.DirFS("../../.."))
	require.NoError(t, err)
	assert.NotEmpty(t, list)
}
