package main

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter/adaptertest"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// asConform is the first argument that makes the test's executable behave like the program.
const asConform = "--as-conform"

func TestMain(m *testing.M) {
	overlapTime = 0 // because the calls of some stubs never overlap
	if len(os.Args) > 1 && os.Args[1] == asConform {
		os.Args = slices.Delete(os.Args, 1, 2)
		main()
	}
	adaptertest.Main(m)
}

// stub returns a flag that adds a stub as an adapter.
func stub(name string) string { return "--adapter=" + name + "=" + adaptertest.Line(name) }

const (
	pass = "--cases=../../kit/testdata/pass"
	fail = "--cases=../../kit/testdata/fail"
)

func TestRun_Green(t *testing.T) {
	code, out, stderr := conform(t, "run", pass, stub("faithful"))
	assert.Equal(t, runner.ExitOK, code)
	assert.Empty(t, stderr)
	assert.Regexp(t, `^profile +passed +verdict\n(.* partial\n){3}\nsurface    event   message   pubsub   assign\nfaithful   2/2     1/1       1/1      1/1\n\nok: 5 of 5 cases passed on 1 surface\n$`, out)
}

func TestRun_LeavesOutOnlyASurfaceThatWorksAndHasNoCase(t *testing.T) {
	used := runner.Report{Surface: "go", Outcomes: []runner.Outcome{{Verdict: runner.Pass}}}
	unused := runner.Report{Surface: "file", Outcomes: []runner.Outcome{{Verdict: runner.NotApplicable}}}
	broken := unused
	broken.Broken = assert.AnError
	assert.Equal(t, []runner.Report{used, broken}, withoutUnused([]runner.Report{used, unused, broken}))
	assert.Equal(t, []runner.Report{unused}, withoutUnused([]runner.Report{unused}))
}

func TestRun_WholeCorpusOnTheModel(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	code, out, _ := conform(t, "run", stub("faithful"))
	assert.Equal(t, runner.ExitOK, code, out)
	assert.Regexp(t, `(?m)^core .* pass without threads\n(.*\n)*storage +0/0 +not applicable$`, out)
}

func TestRun_ExitCodes(t *testing.T) {
	for _, tc := range []struct {
		why  string
		args []string
		code int
	}{
		{"a case fails", []string{fail, stub("faithful")}, runner.ExitFailed},
		{"one surface of two fails", []string{pass, stub("faithful"), stub("true")}, runner.ExitFailed},
		{"the adapter crashes", []string{pass, stub("half")}, runner.ExitFailed},
		{"the adapter ends at once", []string{pass, "--adapter=x=true"}, runner.ExitBroken},
		{"there is no such program", []string{pass, "--adapter=x=./no-such-program"}, runner.ExitBroken},
		{"the adapter prints garbage", []string{pass, stub("garbage")}, runner.ExitBroken},
		{"the adapter ends badly", []string{pass, stub("status-3")}, runner.ExitBroken},
		{"broken comes before failed", []string{fail, stub("faithful"), stub("exits")}, runner.ExitBroken},
		{"no case by that name", []string{pass, stub("faithful"), "no-such-case"}, runner.ExitUsage},
		{"a usage error comes before all", []string{pass, stub("exits"), "no-such-case"}, runner.ExitUsage},
		{"no such folder", []string{"--cases=./no-such-folder", stub("faithful")}, runner.ExitUsage},
		{"no such surface", []string{pass, "--surface=cobol"}, runner.ExitUsage},
		{"no such feature", []string{pass, "--require=bach", stub("true")}, runner.ExitUsage},
		{"negative rounds", []string{pass, "--rounds=-1", stub("true")}, runner.ExitUsage},
		{"no such flag", []string{pass, "--no-such-flag"}, runner.ExitUsage},
		{"an adapter without a command", []string{pass, "--adapter=x="}, runner.ExitUsage},
		{"an adapter without a name", []string{pass, "--adapter==true"}, runner.ExitUsage},
		{"a name twice", []string{pass, stub("true"), stub("true")}, runner.ExitUsage},
		{"the name of a surface that runs too", []string{pass, "--surface=go", "--adapter=go=true"}, runner.ExitUsage},
		{"a timeout of nothing", []string{pass, "--timeout=0s", stub("true")}, runner.ExitUsage},
		{"a seed that is none", []string{pass, "--shuffle=x", stub("true")}, runner.ExitUsage},
		{"no such list", []string{pass, "--known-failing=./no-such-list", stub("true")}, runner.ExitUsage},
		{"two reports in one file", []string{pass, "--junit=/dev/null", "--json=/dev/null", stub("true")}, runner.ExitUsage},
		{"a report that cannot be written", []string{pass, "--junit=./no-such-folder/x.xml", stub("true")}, runner.ExitUsage},
	} {
		code, _, _ := conform(t, append([]string{"run"}, tc.args...)...)
		assert.Equal(t, tc.code, code, tc.why)
	}
}

// These adapters would pass without having proved anything.
func TestRun_NoFalseGreen(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for _, tc := range []struct {
		why  string
		args []string
		code int
		says string
	}{
		{"it makes no calls at the same time", []string{stub("faithful"), "concurrent-create-*"}, runner.ExitIncomplete, "no case ran on faithful"},
		{"its overlap is made up", []string{stub("in-turn"), "concurrent-create-*"}, runner.ExitIncomplete, "met in only 0 of "},
		{"its overlap is made up in few rounds", []string{stub("in-turn"), "--rounds=3", "concurrent-create-*"}, runner.ExitIncomplete, " histories instead of 1"},
		{"each of its errors is the expected one", []string{stub("blurred"), pass}, runner.ExitBroken, "it reports StubError, its error for invalid_argument, for an operation that does not exist"},
		{"a system is missing", []string{stub("message"), pass, "--require=message,event"}, runner.ExitBroken, "its hello lacks event"},
		{"threads are missing", []string{stub("faithful"), pass, "--require=batch,threads"}, runner.ExitBroken, `its hello has "serial": true`},
		{"nothing is missing", []string{stub("threads"), pass, "--require=assign,raw_bytes,threads"}, runner.ExitOK, "ok: "},
	} {
		code, out, _ := conform(t, append([]string{"run"}, tc.args...)...)
		assert.Equal(t, tc.code, code, tc.why)
		assert.Contains(t, out, tc.says, tc.why)
	}
}

func TestRun_RequiredFeatureWhoseCasesCannotRun(t *testing.T) {
	const (
		create   = "steps: [{call: [create_topic, t], returns: true}"
		withNull = create + ", {call: [create_topic, null], raises: invalid_argument}"
		head     = "system: pubsub\ncases:\n- {id: plain, spec: [PS-01], why: b, " + create + "]}\n"
		skipped  = "- {id: skipped, spec: [PS-01], why: b, " + withNull + ", {call: [redeliver, t, a], returns: 0}]}\n"
		runnable = "- {id: runnable, spec: [PS-01], why: b, " + withNull + "]}\n"
	)
	run := func(cases string, patterns ...string) (int, string) {
		code, out, stderr := conform(t, append([]string{"run", stub("no-redeliver"), "--require=null_strings", "--cases=" + folderWith(t, cases)}, patterns...)...)
		return code, out + stderr
	}
	code, out := run(head + skipped)
	assert.Equal(t, runner.ExitBroken, code)
	assert.Contains(t, out, "null_strings is required, but none of its cases can run: for example, skipped also needs redeliver\n")
	code, out = run(head+skipped, "plain")
	assert.Equal(t, runner.ExitOK, code, out)
	code, out = run(head+skipped+runnable, "plain", "skipped")
	assert.Equal(t, runner.ExitOK, code, out)
	code, out = run(head+skipped+runnable, "--profile=core,subscriptions")
	assert.Equal(t, runner.ExitBroken, code, out)
}

func TestRun_EmptyCorpusIsNotGreen(t *testing.T) {
	code, _, stderr := conform(t, "run", "--cases="+t.TempDir(), stub("faithful"))
	assert.Equal(t, runner.ExitUsage, code)
	assert.Contains(t, stderr, "no cases")
}

func TestRun_WhatAdapterReadsAndNeverAnswers(t *testing.T) {
	code, out, _ := conform(t, "run", pass, stub("silent"), "--timeout=200ms")
	assert.Equal(t, runner.ExitBroken, code)
	assert.Contains(t, out, "BROKEN adapter of silent: no hello within 200ms\n")
}

func TestRun_Timeout(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	t.Parallel() // it waits most of the time
	for limit := 2 * time.Second; ; limit *= 2 {
		code, out, _ := conform(t, "run", pass, stub("mute"), "--timeout="+limit.String())
		if strings.Contains(out, "no hello within") {
			continue // the machine was too slow
		}
		assert.Equal(t, runner.ExitFailed, code)
		assert.Contains(t, out, "GAVE UP on mute after 3 timeouts in a row")
		assert.Contains(t, out, " --timeout "+limit.String()+" pass-", "the command to run it again")
		return
	}
}

// The program looks for the project's adapters next to its executable, which here is the test.
func TestOutsideACheckout(t *testing.T) {
	for _, command := range []string{"run", "doctor", "fuzz", "check"} {
		code, out, stderr := conform(t, command)
		assert.Equal(t, runner.ExitUsage, code, command)
		assert.Empty(t, out, command)
		assert.Regexp(t, "^conform: --adapter NAME='PROGRAM' is missing: .*\nSee conform "+command+" --help\n$", stderr)
	}
	code, _, stderr := conform(t, "mutate")
	assert.Equal(t, runner.ExitUsage, code)
	assert.Contains(t, stderr, "conform: the source is missing: run ci/conform in a checkout")

	code, out, _ := conform(t, "run", pass, "--surface="+strings.Join(namesOf(surface.Surfaces), ","))
	assert.Equal(t, runner.ExitBroken, code)
	for _, name := range namesOf(surface.Surfaces) {
		assert.Contains(t, out, "BROKEN adapter of "+name)
	}
	assert.Contains(t, out, "installed outside a checkout, so it lacks this project's surfaces: in a checkout, run "+surface.BuildCommand+" --surface go\n")
}

func TestRun_FailureCanBeRunAgain(t *testing.T) {
	_, out, _ := conform(t, "run", fail, stub("faithful"), "fail-another-offset")
	_, again, found := strings.Cut(out, "  run again: ")
	require.True(t, found, out)
	command, _, _ := strings.Cut(again, "\n")
	assert.True(t, strings.HasSuffix(command, " --cases ../../kit/testdata/fail fail-another-offset"), command)
	assert.Contains(t, command, " run --adapter "+quote("faithful="+adaptertest.Line("faithful")))
	assert.Contains(t, out, "(EB-05 MY-01, ../../kit/testdata/fail/event.yaml:4)")
	assert.Contains(t, out, " show --cases ../../kit/testdata/fail CASE\n")
}

func TestRun_ShuffleSaysItsSeed(t *testing.T) {
	code, out, _ := conform(t, "run", pass, "--shuffle", stub("faithful"))
	assert.Equal(t, runner.ExitOK, code)
	assert.Regexp(t, `^random order; --shuffle=\d+ repeats it\n`, out)

	code, _, stderr := conform(t, "run", pass, "--shuffle", "42", stub("faithful"))
	assert.Equal(t, runner.ExitUsage, code)
	assert.Contains(t, stderr, "--shuffle=42")

	_, out, _ = conform(t, "run", pass, "--shuffle=42", stub("faithful"))
	assert.Contains(t, out, "random order; --shuffle=42 repeats it\n")
}

func TestRun_KnownFailing(t *testing.T) {
	list := filepath.Join(t.TempDir(), "known.txt")
	known := func(lines string, more ...string) (string, int) {
		require.NoError(t, os.WriteFile(list, []byte(lines), 0o600))
		code, out, stderr := conform(t, append([]string{"run", fail, "--known-failing=" + list, stub("faithful")}, more...)...)
		return out + stderr, code
	}
	out, code := known("fail-another-offset faithful fail off by one\n", "fail-another-offset")
	assert.Equal(t, runner.ExitOK, code, out)
	assert.Contains(t, out, "ok: 0 of 1 cases passed on 1 surface, 1 failed, 1 known\n")

	out, code = known("fail-null-for-empty-bytes faithful fail r\n", "--fail-fast")
	assert.Equal(t, runner.ExitFailed, code, out)
	assert.Contains(t, out, "\nFAILED: 0 of 2 cases passed on 1 surface, 2 failed, 1 known, 6 without a result\n")

	out, code = known("fail-another-offset faithful crash r\nno-such-case faithful fail r\n", "fail-another-offset")
	assert.Equal(t, runner.ExitStale, code, out)
	assert.Contains(t, out, "STALE  list of known failures, line 1: fail-another-offset on faithful (crash): its verdict is now fail\n")
	assert.Contains(t, out, "WARNING  list of known failures, line 2: no-such-case on faithful (fail): there is no such case")

	out, code = known("fail-another-offset faithful fail r\nno-such-case faithful fail r\n", "fail-another-offset", "--json=-")
	assert.Equal(t, runner.ExitOK, code, out)
	assert.Regexp(t, `"retired": \[\s*"line 2: no-such-case`, out)

	out, code = known("fail-another-offset faithful fail\n")
	assert.Equal(t, runner.ExitUsage, code)
	assert.Contains(t, out, "known.txt: line 1:")
}

func TestRun_Interrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	time.AfterFunc(300*time.Millisecond, cancel)
	var out, stderr bytes.Buffer
	code := execute(ctx, []string{"run", pass, stub("mute")}, &out, &stderr)
	assert.Equal(t, exitInterrupted, code)
	assert.Equal(t, "conform: interrupted\n", stderr.String())
}

func TestRun_FlagsForRounds(t *testing.T) {
	for want, flags := range map[bool][]runFlags{
		true:  {{share: true}},
		false: {{}, {share: true, all: true}, {share: true, rounds: 5}},
	} {
		for _, f := range flags {
			f.targets = targets{own: []string{"go"}, timeout: defaultTimeout}
			p, err := f.plan(nil, io.Discard)
			require.NoError(t, err)
			assert.Equal(t, want, p.options.ShareRounds, "%+v", f)
		}
	}
}
