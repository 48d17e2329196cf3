package mutation

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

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
	require.NoError(t, os.WriteFile(filepath.Join(root, "go.mod"), []byte("module m\ngo 1.26\n"), 0o600))
	mutants, err := Find(root, "small")
	require.NoError(t, err)
	return &program{root: root, mutants: mutants, stillborn: map[int]bool{}}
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
