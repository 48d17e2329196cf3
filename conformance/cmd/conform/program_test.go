package main

import (
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestProgram(t *testing.T) {
	code, out, _ := conform(t, "program", "fail-another-offset", "--language=python", fail)
	assert.Equal(t, runner.ExitOK, code)
	assert.Contains(t, out, `broker.publish("t", 0, "a")`)
}

func TestProgram_Refuses(t *testing.T) {
	for says, args := range map[string][]string{
		"--language is missing: one of go, c, python, cpp": {"fail-another-offset", fail},
		`no language "cobol"`:                              {"fail-another-offset", fail, "--language=cobol"},
		"fail-* matches several cases":                     {"fail-*", fail, "--language=go"},
		"no-such-case":                                     {"no-such-case", fail, "--language=go"},
		"is about threads that run at once":                {"concurrent-ack-frees-the-place-in-the-same-instant", "--language=go"},
	} {
		code, out, stderr := conform(t, append([]string{"program"}, args...)...)
		assert.Equal(t, runner.ExitUsage, code, says)
		assert.Empty(t, out, says)
		assert.Contains(t, stderr, says)
	}
}

// The report of a failure names the command only for the project's own surfaces.
func TestRun_FailureNamesTheProgram(t *testing.T) {
	c, err := caseNamed(sources{"../../kit/testdata/fail"}, "fail-another-offset")
	require.NoError(t, err)
	f := runFlags{cases: sources{"../../kit/testdata/fail"}, targets: targets{timeout: defaultTimeout, adapters: []string{"mine=true", "c=true"}}}
	program := func(surface string) string { return f.programCommand(surface, c) }
	assert.Contains(t, program("python"), " program --language python --cases ../../kit/testdata/fail fail-another-offset")
	assert.Contains(t, program("python-c"), " program --language python --cases ")
	assert.Empty(t, program("go-handles"), "a program makes its calls by names")
	assert.Empty(t, program("mine"))
	assert.Empty(t, program("c"), "this adapter only has the same name")
}

func TestProgramOfAReport(t *testing.T) {
	c, err := caseNamed(sources{"../../kit/testdata/fail"}, "fail-another-offset")
	require.NoError(t, err)
	var own targets
	assert.Contains(t, own.program("go", runner.Outcome{Case: c}), "package main")
	assert.Regexp(t, scriptOfHandles, own.program("go-handles", runner.Outcome{Case: c}))
	script := own.program("go-handles", runner.Outcome{Case: c, Divergence: &runner.Divergence{Got: adapter.Result{Value: "$(rm)"}}})
	assert.NotContains(t, script, "publish", "it ends with the wrong step")
	assert.NotContains(t, script, "$(rm)")
}
