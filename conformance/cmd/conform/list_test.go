package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestList(t *testing.T) {
	code, stdout, stderr := conform(t, "list", "--cases", folderWith(t, oneCase))
	assert.Zero(t, code, stderr)
	assert.Equal(t, "ID   SYSTEM  SPEC   NEEDS          WHY\n"+
		"one  event   EB-01  wide_integers  because\n", stdout)
}

func TestList_JSON(t *testing.T) {
	code, stdout, stderr := conform(t, "list", "--json", "--profile=core", "event/example-*")
	assert.Zero(t, code, stderr)
	var list []map[string]any
	require.NoError(t, json.Unmarshal([]byte(stdout), &list))
	require.NotEmpty(t, list)
	for _, c := range list {
		assert.Regexp(t, `^example-`, c["id"])
		assert.Equal(t, "event", c["system"])
		assert.Equal(t, "cases/event/core/example.yaml", c["file"])
		assert.Equal(t, "core", c["profile"])
		assert.NotEmpty(t, c["spec"])
		assert.NotNil(t, c["needs"], "an empty list is a list")
	}
}

func TestList_JSONHasWholeCases(t *testing.T) {
	_, stdout, stderr := conform(t, "list", "--json", "--profile=core", "--cases", folderWith(t, `{system: event, cases: [
  {id: a, spec: [EB-02], why: b, new: [1], steps: [{for: i, from: 0, to: 0, each: [{call: [create, t$(i), 1], returns: true}]},
    {call: [create, {hex: ff}, 99999999999999999999], raises: invalid_argument}]},
  {id: b, spec: [EB-01], why: b, new: [0], new_raises: invalid_argument},
  {id: c, spec: [EB-15], why: b, new: [1], threads: [[[create, t, 1]], [[create, t, 2]]], rounds: 3, check: linearizable}]}`))
	require.True(t, json.Valid([]byte(stdout)), stderr)
	for _, part := range []string{
		`"steps":[{"call":["create","t0",1],"returns":true},{"call":["create",{"hex":"ff"},99999999999999999999],"raises":"invalid_argument"}]`,
		`"new":[0],"new_raises":"invalid_argument"`, `"rounds":3,`, `"threads":[[["create","t",1]],[["create","t",2]]]`,
	} {
		assert.Contains(t, stdout, part)
	}
}

func TestList_APatternMissesNoFile(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	all, err := builtInCases()
	require.NoError(t, err)
	for _, patterns := range [][]string{
		{"EB-16", "mess?ge/*-ack-*", "wrong-leave-member"},
		{"ex[ab]mple-*"},
	} {
		want, err := corpus.Select(all, patterns)
		require.NoError(t, err)
		got, err := sources{}.matching(patterns)
		require.NoError(t, err)
		assert.Equal(t, want, got, patterns)
	}
}

// The kit makes the cases with wrong arguments from good calls.
func TestShow(t *testing.T) {
	code, stdout, stderr := conform(t, "show", "wrong-new-capacity-per-partition-0", "event/wrong-leave-member")
	assert.Zero(t, code, stderr)
	assert.Regexp(t, `^event/wrong-new-capacity-per-partition-0
  .* \(EB-01 EB-04, cases/event/wrong-arguments.yaml:\d+\)
      0 new 0 → invalid_argument

event/wrong-leave-member
(?s:.*) leave t g "" → invalid_argument
(?s:.*) leave t g m → true
$`, stdout)
}

func TestShow_ShortensLongLists(t *testing.T) {
	items := "[" + strings.Repeat("[0, a], ", 1024) + "[0, z]]"
	offsets := "[" + strings.Repeat("0, ", 64) + "1]"
	_, stdout, stderr := conform(t, "show", "one", "--cases", folderWith(t,
		"{system: event, cases: [{id: one, spec: [EB-17], why: b, new: [1], steps: [{call: [publish_many, t, "+items+"], returns: "+offsets+"}]}]}"))
	assert.Contains(t, stdout, " publish_many t [[0, a], [0, a], [0, a], …, [0, a], [0, z]] (1025 items) → [0, 0, 0, …, 0, 1] (65 items)\n", stderr)
}

func TestList_FileInPlaceOfAFolder(t *testing.T) {
	folder := folderWith(t, oneCase)
	for _, other := range []string{"y.yaml", "CONTRACT.md"} {
		require.NoError(t, os.WriteFile(filepath.Join(folder, other), []byte("["), 0o600))
	}
	file := filepath.Join(folder, "x.yaml")
	_, stdout, stderr := conform(t, "show", "--cases", file, "*")
	assert.Contains(t, stdout, " "+file+":3)", stderr)
	code, _, stderr := conform(t, "lint", file)
	assert.Zero(t, code, stderr)
}

func TestList_FileThatIsNotRead(t *testing.T) {
	for _, name := range []string{"x.txt", ".x.yaml", "x.yaml.bak"} {
		file := filepath.Join(t.TempDir(), name)
		require.NoError(t, os.WriteFile(file, []byte(oneCase), 0o600))
		code, _, stderr := conform(t, "list", "--cases", file)
		assert.Equal(t, 2, code)
		assert.Contains(t, stderr, name+`" is not read as cases`)
	}
	_, _, stderr := conform(t, "lint", os.DevNull)
	assert.Contains(t, stderr, "is a pipe or a device")
}

func TestList_Refused(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for problem, args := range map[string][]string{
		`pattern "no-such" matches no case`: {"list", "no-such"},
		`pattern "x["`:                      {"list", "x["},
		"x.yaml:1: the file is empty":       {"list", "--cases", folderWith(t, "")},
		"no-such-folder":                    {"list", "--cases", "no-such-folder"},
	} {
		code, stdout, stderr := conform(t, args...)
		assert.Equal(t, 2, code)
		assert.Empty(t, stdout)
		assert.Contains(t, stderr, problem)
	}
}
