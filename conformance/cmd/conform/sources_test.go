package main

import (
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
)

const (
	eventHead   = "system: event\ncases:\n"
	failingJSON = `{"system": "event", "cases": [{"id": "one", "spec": ["MY-01"], "why": "b", "new": [1], "new_raises": "invalid_argument"}]}`
	strictCase  = "  - {id: limit, spec: [EB-01], why: b, new: [1, {max_payload: -1}], new_raises: invalid_argument}\n"
	threadsCase = "  - {id: race, spec: [EB-15], why: b, new: [1], threads: [[[create, t, 1]], [[create, t, 1]]], rounds: 1, check: linearizable}\n"
)

func TestNoInputIsDropped(t *testing.T) {
	inFolderWith(t, map[string]string{
		"bad.yaml": failingCase, "good.yaml": eventHead + passingCase, "copy.yaml": eventHead + passingCase,
		"strict.yaml": eventHead + strictCase, "threads.yaml": eventHead + threadsCase, "mixed.yaml": eventHead + passingCase + strictCase,
		"both/a.json": failingJSON, "both/b.yaml": eventHead + passingCase,
		"both/schema.json": `{"type": "object"}`, "both/emptied.json": "", "both/report.json": `{"format": 1, "title": "t", "cases": []}`,
		"both/history.json": `{"system": "event", "new": [1], "calls": []}`,
		"typo/a.json":       strings.Replace(failingJSON, "cases", "case", 1), "typo/b.yaml": eventHead + passingCase,
		"cut/a.json": failingJSON[:50], "cut/b.yaml": eventHead + passingCase,
		"bare/a.json": `{"tests": [{"id": "a", "steps": []}]}`, "bare/b.yaml": eventHead + passingCase,
		"upper/a.json": `{"System": "event", "Cases": []}`, "upper/b.yaml": eventHead + passingCase,
		"name/a.yam": failingCase, "name/b.yaml": eventHead + passingCase,
		"one.txt": "one faithful fail r", "none.txt": "# nothing",
	})
	for _, tc := range []struct {
		flags string
		code  int
		says  string
	}{
		{"--cases bad.yaml --cases good.yaml", runner.ExitFailed, "1 of 2 cases passed"},
		{"--cases bad.yaml --cases good.yaml", runner.ExitFailed, " --cases bad.yaml --cases good.yaml one\n"},
		{"--cases both", runner.ExitFailed, "1 of 2 cases passed"},
		{"--cases both/a.json", runner.ExitFailed, "0 of 1 cases passed"},
		{"--cases both/schema.json --cases good.yaml", runner.ExitUsage, "both/schema.json:1: "},
		{"--cases typo", runner.ExitUsage, `typo/a.json:1: unknown key "case"`},
		{"--cases bare", runner.ExitUsage, "bare/a.json:1: "},
		{"--cases upper", runner.ExitUsage, "upper/a.json:1: "},
		{"--cases good.yaml --commit=", runner.ExitOK, "ok: "},
		{"--cases name", runner.ExitUsage, "name/a.yam: not read as cases"},
		{"--cases cut", runner.ExitUsage, "cut/a.json:1: "},
		{"--cases good.yaml --cases copy.yaml", runner.ExitUsage, "copy.yaml:3: id two is used before, good.yaml:3"},
		{"--cases good.yaml --cases=", runner.ExitUsage, "--cases: the value is empty"},
		{"--cases good.yaml --require=", runner.ExitUsage, "--require: the value is empty"},
		{"--cases good.yaml --cases strict.yaml --profile core", runner.ExitUsage, "strict.yaml: --profile core leaves no case"},
		{"--cases mixed.yaml --profile core two limit", runner.ExitUsage, "limit: --profile core leaves no case"},
		{"--cases mixed.yaml --profile core", runner.ExitOK, "1 of your cases outside --profile"},
		{"--cases mixed.yaml --profile core --profile strict", runner.ExitOK, "2 of 2 cases passed"},
		{"--cases good.yaml --cases threads.yaml", runner.ExitIncomplete, "NOT RUN  threads.yaml: "},
		{"--cases good.yaml --cases threads.yaml two race", runner.ExitOK, "1 not applicable"},
		{"--cases bad.yaml --known-failing one.txt --known-failing none.txt", runner.ExitOK, "1 known"},
		{"--cases bad.yaml --known-failing none.txt --known-failing one.txt --known-failing one.txt", runner.ExitStale, "line 1 of one.txt"},
		{"--cases good.yaml --junit 1.xml --junit 2.xml", runner.ExitUsage, `--junit: takes one value, but has "1.xml" and "2.xml"`},
		{"--cases good.yaml --fail-fast --fail-fast=false", runner.ExitUsage, "--fail-fast: takes one value"},
		{"--cases good.yaml -v --verbose", runner.ExitOK, "ok: "},
	} {
		code, out, stderr := conform(t, append(strings.Fields("run "+tc.flags), stub("faithful"))...)
		assert.Equal(t, tc.code, code, tc.flags)
		assert.Contains(t, out+stderr, tc.says, tc.flags)
	}
}

func TestNoReportIsGreenIfAnInputDidNotRun(t *testing.T) {
	inFolderWith(t, map[string]string{"good.yaml": eventHead + passingCase, "threads.yaml": eventHead + threadsCase})
	conform(t, "run", stub("faithful"), "--cases=good.yaml", "--cases=threads.yaml", "--json=j", "--junit=x", "--write-baseline=b")
	assert.Contains(t, contents(t, "j"), `"tone": "warning"`)
	assert.Contains(t, contents(t, "x"), `<error message="NOT RUN  threads.yaml`)
	conform(t, "check", stub("faithful"), "--junit=x")
	assert.Contains(t, contents(t, "x"), `<error message="no case has a result"`)
	code, out, _ := conform(t, "diff", "b", "j")
	assert.Equal(t, runner.ExitIncomplete, code)
	assert.Contains(t, out, "NOT RUN  threads.yaml")
}

func TestANamedSystemMustRun(t *testing.T) {
	for _, command := range []string{"fuzz", "check"} {
		code, out, _ := conform(t, command, stub("message"), "--system=event,message")
		assert.Equal(t, runner.ExitBroken, code, command)
		assert.Contains(t, out, "its hello lacks event", command)
	}
}

func TestEveryCommandRefusesASecondValue(t *testing.T) {
	for _, line := range []string{
		"fuzz --seed 1 --seed 2", "check --save a --save b", "diff a b --html c --html d", "program a --language c --language go",
	} {
		code, _, stderr := conform(t, strings.Fields(line)...)
		assert.Equal(t, runner.ExitUsage, code, line)
		assert.Contains(t, stderr, "takes one value", line)
	}
}

func TestOwnCasesBesideTheBuiltInOnes(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	inFolderWith(t, map[string]string{"mine/a.yaml": eventHead + passingCase, "bad.yaml": failingCase})
	run := []string{"run", stub("faithful"), "--profile=core", "--cases=built-in", "--cases=mine"}
	code, out, _ := conform(t, run...)
	assert.Equal(t, runner.ExitOK, code, out)
	assert.Regexp(t, `(?m)^core +\d{3}/\d{3} +pass without threads$`, out)
	code, _, _ = conform(t, append(run, "--cases=bad.yaml")...)
	assert.Equal(t, runner.ExitFailed, code)

	inFolderWith(t, map[string]string{"built-in/a.yaml": failingCase})
	code, _, stderr := conform(t, "list", "--cases=built-in")
	assert.Equal(t, runner.ExitUsage, code)
	assert.Contains(t, stderr, "write ./built-in")
}

func TestWrongCaseIsNotBlamedOnTheBroker(t *testing.T) {
	const head = eventHead + "  - id: a\n    spec: [EB-02]\n    why: b\n"
	for body, says := range map[string]string{
		"    new: [1]\n    steps:\n      - {call: [create, t, 1], returns: true}\n      - {call: [create, t, 1], returns: true}\n": "x.yaml:9: " +
			"case a is wrong: it says that step 2 (create) should return true, but it returned false in the reference model\n",
		"    new: [0]\n    steps: [{call: [create, t, 1], returns: true}]\n": "x.yaml:3: case a is wrong: it says that the constructor",
		"    new: [1]\n    before: [{call: [create, t, 0], returns: true}]\n    threads: [[[topics]], [[topics]]]\n" +
			"    rounds: 1\n    check: linearizable\n": "(invalid argument: partition_count: 0 is outside 1 through 64)",
		"    new: [1]\n    threads: [[[publish, t, 0, a]], [[publish, t, 0, b]]]\n    rounds: 1\n    check: linearizable\n": "x.yaml:3: " +
			"case a: the reference model refuses each call of the threads",
	} {
		folder := folderWith(t, head+body)
		for _, args := range [][]string{{"lint", folder}, {"run", "--cases", folder, stub("threads")}} {
			code, out, stderr := conform(t, args...)
			assert.Equal(t, runner.ExitUsage, code, body)
			assert.Empty(t, out)
			assert.Contains(t, stderr, says)
		}
	}
}

// A real broker has the record when the wait ends, but the model has no time.
func TestLint_CaseThatWaits(t *testing.T) {
	code, _, stderr := conform(t, "lint", folderWith(t, eventHead+`  - {id: a, spec: [EX-12], why: b, new: [1], steps: [
    {call: [create, t, 1], returns: true}, {call: [join, t, g, m], returns: [0]},
    {call: [send, t, a, {time: 5, delay: 10}], returns: {partition: 0, offset: -2}},
    {call: [create, u, 1], returns: true}, {call: [join, u, g, m], returns: [0]},
    {call: [next, u, g, m, [], 1, 100], returns: {settled: [], records: []}},
    {call: [poll, t, g, m, 1], returns: [{topic: t, partition: 0, offset: 0, payload: a}]}]}`))
	assert.Zero(t, code, stderr)
}

func TestLint_ContractOfYourOwn(t *testing.T) {
	inFolderWith(t, map[string]string{"mine/a.yaml": failingCase + passingCase, "mine/CONTRACT.md": "MY-01 a\n", "b.yaml": eventHead + strictCase})
	_, out, stderr := conform(t, "lint", "mine", "b.yaml")
	assert.Equal(t, "ok: 3 of 3 cases are valid\n", out, stderr)
	_, out, stderr = conform(t, "lint", "mine/a.yaml")
	assert.Equal(t, "ok: 2 of 2 cases are valid\n", out, stderr)
}

func TestMisspeltClauseDoesNotSwitchOffTheModel(t *testing.T) {
	misspelt := strings.Replace(failingCase, "MY-01", "EB-99", 1)
	inFolderWith(t, map[string]string{"a.yaml": misspelt, "own/a.yaml": misspelt, "own/CONTRACT.md": "EB-99 a\n"})
	for name, want := range map[string]int{"a.yaml": runner.ExitUsage, "own": runner.ExitFailed} {
		code, _, _ := conform(t, "run", stub("faithful"), "--cases", name)
		assert.Equal(t, want, code, name)
	}
}

func TestLint_ThreadsThatCannotBeJudged(t *testing.T) {
	_, _, stderr := conform(t, "lint", folderWith(t, `{system: pubsub, cases: [
  {id: a, spec: [PS-21], why: b, threads: [[[drain]], [[drain]]], rounds: 1, check: linearizable}]}`))
	assert.Contains(t, stderr, "case a: a history of pubsub may only have")
}
