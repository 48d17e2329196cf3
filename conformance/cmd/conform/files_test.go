package main

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/broker/textfile/textfiletest"
	"github.com/eventbroker/eventbroker/conformance/kit/adapter/adaptertest"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func contents(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile(name)
	require.NoError(t, err)
	return string(data)
}

func TestReportFiles(t *testing.T) {
	for flag, part := range map[string]string{
		"--junit":    `<testsuite name="threads" tests="2" failures="0"`,
		"--json":     `"commit": "abc"`,
		"--html":     "<h1>2 of 2 cases passed",
		"--markdown": "### ✅ 2 of 2",
		"--badge":    "2/2 passed",
	} {
		for _, command := range [][]string{{"run", pass, "event/*"}, {"check", "--histories=1", "--seed=1"}} {
			file := filepath.Join(t.TempDir(), "report")
			code, out, _ := conform(t, append(command, stub("threads"), "--commit=abc", flag, file)...)
			assert.Equal(t, runner.ExitOK, code, out)
			assert.Contains(t, contents(t, file), part, command)
		}
	}
}

func TestReportFiles_StandardOutputHasOnlyTheReport(t *testing.T) {
	_, out, stderr := conform(t, "run", pass, stub("faithful"), "--json=-")
	assert.True(t, json.Valid([]byte(out)), out)
	assert.Contains(t, stderr, "ok: 5 of 5")
}

func TestReplaceFile(t *testing.T) {
	dir := t.TempDir()
	name, hard, soft := filepath.Join(dir, "report"), filepath.Join(dir, "hard"), filepath.Join(dir, "soft")
	require.NoError(t, errors.Join(os.WriteFile(name, []byte("old"), 0o600), os.Chmod(name, 0o666), os.Link(name, hard)))
	require.NoError(t, replaceFile(name, []byte("new")))
	assert.Equal(t, []string{"new", "old"}, []string{contents(t, name), contents(t, hard)}, "the old file is never written")
	info, err := os.Stat(name)
	require.NoError(t, err)
	assert.EqualValues(t, 0o666, info.Mode())
	textfiletest.Symlink(t, name, soft)
	require.NoError(t, replaceFile(soft, []byte("linked")))
	assert.Equal(t, "linked", contents(t, name))
}

func TestDiff(t *testing.T) {
	dir := t.TempDir()
	good, bad, other := filepath.Join(dir, "good"), filepath.Join(dir, "bad"), filepath.Join(dir, "other")
	conform(t, "run", pass, "--adapter=mine="+adaptertest.Line("faithful"), "--json", good)
	conform(t, "run", pass, "--adapter=mine="+adaptertest.Line("dies"), "--json", bad)
	conform(t, "run", pass, stub("faithful"), "--json", other)

	code, out, _ := conform(t, "diff", good, bad)
	assert.Equal(t, runner.ExitFailed, code)
	assert.Regexp(t, `^\S+ \(most likely broken\): (?s:.*)\nNEWLY FAILING  \S+ on mine\n  The adapter crashed: `, out)
	assert.NotContains(t, out, "ran up to", "the number of the request causes these crashes, not a step")
	code, out, _ = conform(t, "diff", bad, good)
	assert.Equal(t, runner.ExitOK, code)
	assert.Contains(t, out, "\nok: 0 newly failing, 5 mended, 0 gone. Now: 5 of 5 cases passed\n")

	before, fresh := contents(t, good), filepath.Join(dir, "fresh")
	for reason, args := range map[string][]string{
		"two files":                {good},
		"no surface in common":     {bad, other, "--json", good},
		"--json: another argument": {good, bad, "--html", fresh, "--json", dir + "/./good"},
		"the name of a file":       {bad, bad, "--html", "--json"},
		"standard output, too":     {bad, bad, "--html=-", "--json=/dev/stdout"},
		"--badge: open":            {bad, bad, "--json", good, "--badge", dir},
	} {
		code, _, stderr := conform(t, append([]string{"diff"}, args...)...)
		assert.Equal(t, runner.ExitUsage, code, reason)
		assert.Contains(t, stderr, reason)
		assert.Equal(t, before, contents(t, good), reason)
		assert.NoFileExists(t, fresh, reason)
	}
}

func TestExplain(t *testing.T) {
	code, out, _ := conform(t, "explain", "example-second-*", "concurrent-create-is-true-once")
	assert.Equal(t, runner.ExitOK, code)
	assert.Contains(t, out, "member: b) → [1]\n       billing · orders/1  b: at #0\n")
	assert.Contains(t, out, "   2 thread 2: create(")
}

// failingCase has a rule of its own, which a right broker breaks.
const failingCase = "system: event\ncases:\n  - {id: one, spec: [MY-01], why: because, new: [1], new_raises: invalid_argument}\n"

func fileWith(t *testing.T, content string) string {
	name := filepath.Join(t.TempDir(), "file")
	require.NoError(t, os.WriteFile(name, []byte(content), 0o600))
	return name
}

func TestInputs_EncodingsAndLineEnds(t *testing.T) {
	const known = "# é\nevent/one faithful FAIL café # 1\n"
	cases := "--cases=" + folderWith(t, failingCase)
	run := func(list string) (int, string, string) {
		return conform(t, "run", cases, stub("faithful"), "--known-failing", fileWith(t, list), "--commit=c", "--json=-")
	}
	code, saved, text := run(textfiletest.Copies(known)["UTF-16 LittleEndian with CR LF and a byte order mark"])
	assert.Equal(t, runner.ExitOK, code, text)
	assert.Contains(t, saved, `"known": "café # 1"`)

	want, err := readReport(fileWith(t, saved), io.Discard)
	require.NoError(t, err)
	for how, content := range textfiletest.Copies(saved) {
		got, err := readReport(fileWith(t, content), io.Discard)
		require.NoError(t, err, how)
		assert.Equal(t, want, got, how)
	}

	code, _, text = run(strings.ReplaceAll(known, "é", "\xe9"))
	assert.Equal(t, runner.ExitOK, code, text)
	assert.Regexp(t, "warning: .*file: line 1 is not UTF-8: save it as UTF-8", text)
}

func TestInputs_Refused(t *testing.T) {
	huge := fileWith(t, "")
	require.NoError(t, textfiletest.Extend(huge, 5<<30))
	_, _, stderr := conform(t, "diff", huge, fileWith(t, "{\n\n// a comment\n}"))
	assert.Contains(t, stderr, "the file is larger than 268435456 bytes")
	assert.Contains(t, stderr, "not a report from --json: line 3: invalid character '/'")

	code, _, stderr := conform(t, "diff", fileWith(t, ""), fileWith(t, "\uFEFF\r\n"))
	assert.Equal(t, runner.ExitUsage, code)
	assert.Equal(t, 2, strings.Count(stderr, "file: the file is empty"), stderr)
}
