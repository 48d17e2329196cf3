package mutation

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func readList(text string) (List, error) {
	return ReadList(fstest.MapFS{ListFile: {Data: []byte(text)}, "tested/a_test.go": {}, "untested/a.go": {}})
}

func TestReadList_Refuses(t *testing.T) {
	for text, problem := range map[string]string{
		"broker/event/internal/core: {package: {why: a, tests: [tested]}}":       "no whole file or package of the core",
		"broker/event/internal/core: {files: {a.go: {why: a, tests: [tested]}}}": "core/a.go: no whole file or package of the core",
		"broker/event/internal/core/b: {package: {why: a, tests: [tested]}}":     "no whole file or package of the core",

		"a: {package: {tests: [tested]}}":                "a: why is empty",
		"a: {package: {why: a}}":                         "a: tests is empty",
		"a: {package: {why: a, tests: [untested]}}":      "untested has no Go tests",
		"a: {functions: {f: {why: a}}}":                  "a f: survivors: 0 is below 1",
		`a: {functions: {f: {survivors: 1, why: ""}}}`:   "a f: why is empty",
		"a: {functions: {f: {survivors: 1, why: a, b}}}": "field b not found",
		"a: {}\na: {}": "already defined",
	} {
		_, err := readList(text)
		assert.ErrorContains(t, err, problem, text)
	}
}

func TestList_Apply(t *testing.T) {
	list, err := readList(`
top: {functions: {f: {survivors: 2, why: only capacity}, gone: {survivors: 1, why: a}}}
top/a: {package: {why: a, tests: [tested]}}
top/b: {files: {exempt.go: {why: a, tests: [tested]}, gone.go: {why: a, tests: [tested]}}}
top/gone: {package: {why: a, tests: [tested]}}
topic: {package: {why: a, tests: [tested]}}
`)
	require.NoError(t, err)
	mutants, missing := list.Apply("top", []Mutant{
		{File: "top/x.go", Function: "f"},
		{File: "top/a/x.go", Function: "f"},
		{File: "top/a/below/x.go", Function: "f"},
		{File: "top/b/exempt.go", Function: "f"},
		{File: "top/b/x.go", Function: "f"},
	})
	exempt := &exemption{Why: "a", Tests: []string{"tested"}}
	assert.Equal(t, []Mutant{
		{File: "top/x.go", Function: "f", Reason: "only capacity", Accepted: 2},
		{File: "top/a/x.go", Function: "f", exemption: exempt},
		{File: "top/a/below/x.go", Function: "f"},
		{File: "top/b/exempt.go", Function: "f", exemption: exempt},
		{File: "top/b/x.go", Function: "f"},
	}, mutants)
	assert.Equal(t, []string{"top gone", "top/b/gone.go", "top/gone"}, missing)

	s := Score{Missing: missing}
	assert.True(t, s.Passed())
	assert.Contains(t, textOf(s), "could shrink to nothing: top gone has no mutants")
}

func TestExemptAll_ChoosesTheTestsOfTheFolderAndThePackage(t *testing.T) {
	mutants := []Mutant{{File: "top/a.go"}, {File: "top/tested/a.go"}, {File: "top/untested/a.go"}}
	ExemptAll(fstest.MapFS{"top/a_test.go": {}, "top/tested/a_test.go": {}}, "top", mutants)
	for i, want := range [][]string{{"top"}, {"top", "top/tested"}, {"top"}} {
		assert.Equal(t, want, mutants[i].exemption.Tests)
	}
}

func textOf(s Score) string {
	var text strings.Builder
	s.Text(&text)
	return text.String()
}

// scoreOf returns the score of small, in which two of the five mutants of box.grow and the mutant of box.refuse survive.
func scoreOf(t *testing.T, listText string, all bool) (Score, string) {
	list, err := readList(listText)
	require.NoError(t, err)
	mutants, _ := list.Apply("small", found(t, small))
	require.Len(t, mutants, 6)
	var results []Result
	for i, fate := range []Fate{Killed, TimedOut, Stillborn, Survived, Survived, Survived} {
		results = append(results, Result{Mutant: mutants[i], Fate: fate, Unreached: i == 5})
	}
	s := NewScore("small", results, all)
	return s, textOf(s)
}

func TestScore_ComparesTheNumberOfSurvivors(t *testing.T) {
	withEntry := func(entry string, all bool) (Score, string) {
		return scoreOf(t, "small: {functions: {box.refuse: {survivors: 1, why: a}, box.grow: {why: b, "+entry+"}}}", all)
	}
	s, _ := withEntry("survivors: 2", true)
	assert.True(t, s.Passed())
	assert.Equal(t, 3, s.Equivalent)

	s, text := withEntry("survivors: 1", false)
	assert.False(t, s.Passed())
	assert.InDelta(t, 50, s.Percent(), 1e-9, "2 of 4")
	assert.Contains(t, text, `box.grow: {survivors: 2, why: "b"}`)

	s, text = withEntry("survivors: 3", true)
	assert.True(t, s.Passed())
	assert.Equal(t, 1, strings.Count(text, "could shrink: small box.grow has 2 survivors, not 3"))

	s, text = withEntry("survivors: 3", false)
	assert.True(t, s.Passed())
	assert.NotContains(t, text, "could shrink", "a mutant outside the sample may survive")
}

func TestScore_LimitsTheShareOfExemptSurvivors(t *testing.T) {
	sample := func(survived, killed int) Score {
		m := Mutant{File: "a.go", Line: 7, Function: "f", exemption: &exemption{}}
		return NewScore("small", slices.Concat(
			slices.Repeat([]Result{{Mutant: m, Fate: Survived}}, survived),
			slices.Repeat([]Result{{Mutant: m, Fate: Killed}}, killed),
			slices.Repeat([]Result{{Mutant: m, Fate: Stillborn}}, 100),
		), false)
	}
	assert.True(t, sample(5, 0).Passed(), "so few may survive by chance")
	assert.True(t, sample(43, 57).Passed())
	assert.False(t, sample(44, 56).Passed())

	text := textOf(sample(1, 99))
	assert.Contains(t, text, "99.0 % of the unlisted mutants detected")
	assert.Contains(t, text, "no case or test detects this change: a.go:7 f")
	assert.Contains(t, text, "at most 43 may")
	assert.NotContains(t, text, "functions:", "exempt code has no entries")
}

func TestScore_PrintsEntriesToPaste(t *testing.T) {
	_, text := scoreOf(t, "", true)
	assert.Contains(t, text, "no case or test detects this change: small/box.go:7 box.grow: += => -=")
	assert.Contains(t, text, "no case or test reaches this change: small/box.go:19 box.refuse")
	_, entries, _ := strings.Cut(text, "\n\n")
	s, _ := scoreOf(t, strings.ReplaceAll(entries, `""`, "a reason"), true)
	assert.True(t, s.Passed(), entries)
}
