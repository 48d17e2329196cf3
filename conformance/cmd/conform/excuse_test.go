//go:build !windows

package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter/adaptertest"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const deliveryCase = `{system: event, cases: [{id: one, spec: [EB-12], why: b, new: [1], steps: [
  {call: [create, t, 1], returns: true}, {call: [publish, t, 0, a], returns: 0}, {call: [join, t, g, m], returns: [0]},
  {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}]}]}`

// These commands of sed give a right broker a fault.
const (
	nullCreate   = `s/"ok":true/"ok":null/`
	wrongPayload = `s/"payload":"a"/"payload":"b"/`
	wrongJoin    = `s/"ok":\[0\]/"ok":[]/`
	lostRecord   = `s/\[{"offset[^]]*\]/[]/`
)

// runWithFaults returns the exit code and the output, and writes new.json.
func runWithFaults(t *testing.T, flags string, faults ...string) (int, string) {
	adapter := "--adapter=mine=" + adaptertest.Line("faithful") + " | sed -u '" + strings.Join(faults, ";") + "'"
	code, out, stderr := conform(t, append(strings.Fields("run --cases=a.yaml --json=new.json "+flags), adapter)...)
	return code, out + stderr
}

func TestExcuse_CoversOnlyItsFault(t *testing.T) {
	for why, tc := range map[string]struct {
		before, now []string
		run, diff   int
	}{
		"nothing has changed":            {[]string{nullCreate}, []string{nullCreate}, runner.ExitOK, runner.ExitOK},
		"a later step is wrong, too":     {[]string{nullCreate}, []string{nullCreate, lostRecord}, runner.ExitFailed, runner.ExitFailed},
		"another step is wrong":          {[]string{nullCreate}, []string{lostRecord}, runner.ExitFailed, runner.ExitFailed},
		"a step is wrong in another way": {[]string{wrongPayload}, []string{lostRecord}, runner.ExitFailed, runner.ExitFailed},
		"a step is mended":               {[]string{nullCreate, lostRecord}, []string{nullCreate}, runner.ExitStale, runner.ExitOK},
	} {
		inFolderWith(t, map[string]string{"a.yaml": deliveryCase})
		runWithFaults(t, "--write-known-failing=known --write-baseline=main.json", tc.before...)
		for _, flags := range []string{"--known-failing=known", ""} {
			code, out := runWithFaults(t, flags, tc.now...)
			if flags != "" {
				assert.Equal(t, tc.run, code, "%s: %s", why, out)
				assert.Equal(t, code == runner.ExitFailed, strings.Contains(out, "→   4 poll t g m 1"), "%s: %s", why, out)
				assert.Equal(t, code == runner.ExitStale, strings.Contains(out, "step 4 is right now"), "%s: %s", why, out)
			}
			code, out, _ = conform(t, "diff", "main.json", "new.json")
			assert.Equal(t, tc.diff, code, "%s: %s", why, out)
			assert.Equal(t, code == runner.ExitFailed, strings.Contains(out, "Step 4 (poll) has a wrong result"), "%s: %s", why, out)
		}
	}
}

// Users and earlier releases write lines without steps.
func TestExcuse_WithoutSteps(t *testing.T) {
	for _, line := range []string{"one mine fail my reason", "o* mine fail my reason", "* mine flaky my reason"} {
		inFolderWith(t, map[string]string{"a.yaml": deliveryCase, "known": line})
		code, out := runWithFaults(t, "--known-failing=known", nullCreate)
		assert.Equal(t, runner.ExitOK, code, "%s: %s", line, out)
		code, out = runWithFaults(t, "--known-failing=known", nullCreate, lostRecord)
		assert.Equal(t, runner.ExitFailed, code, "%s: %s", line, out)
		assert.Contains(t, out, "→   4 poll t g m 1", line)
		assert.Contains(t, out, "the known failure in line 1 ", line)
		for _, fault := range []string{lostRecord, wrongPayload} {
			code, out = runWithFaults(t, "--known-failing=known", fault)
			assert.Equal(t, runner.ExitFailed, code, "%s: %s", line, out)
		}
		code, out = runWithFaults(t, "--known-failing=known", nullCreate, wrongJoin)
		assert.Equal(t, runner.ExitFailed, code, "%s: %s", line, out)

		runWithFaults(t, "--write-known-failing=known", nullCreate, lostRecord)
		assert.Regexp(t, `^one +mine +fail:1=\w{4},4=\w{4} +my reason\n$`, contents(t, "known"), line)
	}
}

func TestExcuse_FlakyCaseThatVariesBetweenProcesses(t *testing.T) {
	inFolderWith(t, map[string]string{"a.yaml": deliveryCase, "known": "one mine flaky:loss r"})
	code, out := runWithFaults(t, "--known-failing=known", nullCreate, `s/"payload":"a"/"payload":"'$$'"/`)
	assert.Equal(t, runner.ExitOK, code, out)

	require.NoError(t, os.WriteFile("known", []byte("* mine flaky r"), 0o600))
	for _, tc := range []struct {
		flag string
		code int
	}{{"--known-failing", runner.ExitFailed}, {"--write-known-failing", runner.ExitFailed}, {"--known-failing", runner.ExitOK}} {
		code, out = runWithFaults(t, tc.flag+"=known", `s/"payload":"a"/"payload":"'$$'"/`)
		assert.Equal(t, tc.code, code, "a lost record needs flaky:loss: %s", out)
	}
}

// A job may have this flag in place of --known-failing.
func TestExcuse_WritingTheListLeavesTheReportsRed(t *testing.T) {
	inFolderWith(t, map[string]string{"a.yaml": deliveryCase})
	runWithFaults(t, "--write-baseline=main.json")
	runWithFaults(t, "--write-known-failing=known --junit=x", lostRecord)
	assert.Contains(t, contents(t, "x"), `failures="1"`)
	code, out, _ := conform(t, "diff", "main.json", "new.json")
	assert.Equal(t, runner.ExitFailed, code, out)
}

func TestExcuse_BaselineWithoutSteps(t *testing.T) {
	inFolderWith(t, map[string]string{"a.yaml": deliveryCase})
	runWithFaults(t, "--write-baseline=main.json", nullCreate)
	old := regexp.MustCompile(`, "wrong": "[^"]*"`).ReplaceAllString(contents(t, "main.json"), "")
	require.NotEqual(t, old, contents(t, "main.json"))
	require.NoError(t, os.WriteFile("main.json", []byte(old), 0o600))
	code, out, _ := conform(t, "diff", "main.json", "new.json")
	assert.Equal(t, runner.ExitOK, code, out)

	runWithFaults(t, "", nullCreate, lostRecord)
	code, out, _ = conform(t, "diff", "main.json", "new.json")
	assert.Equal(t, runner.ExitFailed, code)
	assert.Contains(t, out, "Step 4 is wrong. The old report does not say")

	for files, cause := range map[string]string{"new.json main.json": "the second file is a baseline", "new.json ./new.json": "the same file"} {
		code, _, stderr := conform(t, strings.Fields("diff "+files)...)
		assert.Equal(t, runner.ExitUsage, code)
		assert.Contains(t, stderr, cause)
	}
}

func TestExcuse_ReportWithOnlyTheFirstStep(t *testing.T) {
	inFolderWith(t, map[string]string{"a.yaml": deliveryCase})
	runWithFaults(t, "", wrongPayload)
	old := regexp.MustCompile(`"wrong": "[^"]*",`).ReplaceAllString(contents(t, "new.json"), "")
	require.NoError(t, os.WriteFile("old.json", []byte(old), 0o600))
	runWithFaults(t, "", nullCreate)
	code, out, _ := conform(t, "diff", "old.json", "new.json")
	assert.Equal(t, runner.ExitFailed, code)
	assert.Contains(t, out, "Step 1 (create) was right before.")
}

func TestDiff_BeginsWithABrokenAdapter(t *testing.T) {
	inFolderWith(t, map[string]string{"a.yaml": deliveryCase})
	runWithFaults(t, "--write-baseline=main.json")
	conform(t, "run", "--cases=a.yaml", "--json=new.json", "--adapter=mine="+adaptertest.Line("exits"))
	code, out, _ := conform(t, "diff", "main.json", "new.json")
	assert.Equal(t, runner.ExitBroken, code)
	assert.Regexp(t, `^BROKEN adapter of mine: (?s:.*)no library`, out)
	assert.NotContains(t, out, "GONE")
}
