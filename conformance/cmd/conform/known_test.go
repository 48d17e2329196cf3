package main

import (
	"os"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter/adaptertest"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const passingCase = "  - {id: two, spec: [EB-01], why: b, new: [1], steps: [{call: [create, t, 1], returns: true}]}\n"

func TestWriteKnown_MakesLaterRunsGreen(t *testing.T) {
	inFolderWith(t, map[string]string{"a.yaml": failingCase + passingCase})
	run := func(adapter string, flags ...string) int {
		args := []string{"run", "--cases=.", "--adapter=mine=" + adaptertest.Line(adapter)}
		code, _, _ := conform(t, append(args, flags...)...)
		return code
	}
	code := run("faithful", "--write-known-failing=known", "--write-baseline=main.json", "--fail-fast")
	assert.Equal(t, runner.ExitFailed, code, "a job that always writes the list must not always pass")
	assert.Regexp(t, "^# .*\none +mine +fail:0=[0-9a-f]{4} +MY-01: because\n$", contents(t, "known"))
	assert.Equal(t, runner.ExitOK, run("faithful", "--write-known-failing=known", "--write-baseline=main.json"))

	first := contents(t, "main.json")
	assert.Equal(t, runner.ExitOK, run("faithful", "--known-failing=known", "--write-baseline=main.json", "--shuffle"))
	assert.Equal(t, runner.ExitUsage, run("faithful", "--write-baseline=main.json", "no-such-case"))
	assert.Equal(t, runner.ExitBroken, run("status-3", "--write-baseline=main.json"))
	assert.Equal(t, first, contents(t, "main.json"))

	assert.Equal(t, runner.ExitFailed, run("careless", "--known-failing=known", "--json=new.json"))
	code, out, _ := conform(t, "diff", "main.json", "new.json")
	assert.Equal(t, runner.ExitFailed, code)
	assert.Contains(t, out, "NEWLY FAILING  event/two on mine")
}

func TestWriteKnown_ChangesNothingAfterAnError(t *testing.T) {
	files := map[string]string{"a.yaml": failingCase, "script": "import sys\n", "empty": "", "known": "one status-3 crash r\n"}
	inFolderWith(t, files)
	for flags, reason := range map[string]string{
		"--write-known-failing=script":                    "script exists and is no list of known failures: line 1",
		"--write-known-failing=.":                         "expected the name of a file, not .",
		"--write-known-failing --verbose":                 "expected the name of a file, not --verbose",
		"--write-known-failing=missing/new":               "--write-known-failing: open missing",
		"--write-known-failing=new --known-failing=known": "leave out --known-failing",
		"--write-known-failing=new --json=new":            "--json: another argument names the file",
		"--write-known-failing=new no-such-case":          "matches no case",
		"--write-known-failing=known":                     "known is not written, because an adapter is broken",
		"--json=empty no-such-case":                       "matches no case",
		"--write-baseline=script":                         "--write-baseline: script exists and is no report",
	} {
		code, _, stderr := conform(t, append(strings.Fields("run --cases=. "+flags), stub("status-3"))...)
		assert.NotEqual(t, runner.ExitOK, code, flags)
		assert.Contains(t, stderr, reason)
		entries, err := os.ReadDir(".")
		require.NoError(t, err)
		assert.Len(t, entries, len(files)+1, flags) // with the contract
		for name, content := range files {
			assert.Equal(t, content, contents(t, name), flags)
		}
	}
}

func TestWriteKnown_InterruptedWhileRepeating(t *testing.T) {
	inFolderWith(t, map[string]string{"a.yaml": failingCase})
	line := `(cd again && ` + adaptertest.Line("hangs") + ") || (mkdir again && " + adaptertest.Line("faithful") + ")"
	code, _, stderr := interrupted(t, "log", 2, "run", "--cases=.", "--timeout=1h", "--write-known-failing=known",
		started("mine", "log", "("+line+")"))
	assert.Equal(t, exitInterrupted, code)
	assert.NotContains(t, stderr, "broken")
	assert.NoFileExists(t, "known")
}
