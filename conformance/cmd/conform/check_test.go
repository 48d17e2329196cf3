package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter/adaptertest"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCheck(t *testing.T) {
	code, out, stderr := conform(t, "check", stub("threads"), "--histories=3", "--seed=1")
	assert.Equal(t, runner.ExitOK, code, out)
	assert.Empty(t, stderr)
	assert.Equal(t, ""+
		"surface   histories of   histories   calls   overlap         verdict\n"+
		"threads   event          3           600     600 (100.0 %)   linearizable\n"+
		"threads   message        3           600     600 (100.0 %)   linearizable\n", out)
}

func TestCheck_Cases(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	code, out, _ := conform(t, "check", stub("threads"), "--histories=2", "event/concurrent-create-is-*")
	assert.Equal(t, runner.ExitOK, code, out)
	assert.Regexp(t, `threads +event/concurrent-create-is-true-once +2 +18 .* +linearizable\n`, out)
}

// Without overlapping calls, nothing is proved: with "serial", and with a made-up overlap.
func TestCheck_CallsInTurn(t *testing.T) {
	for _, name := range []string{"faithful", "in-turn"} {
		code, out, _ := conform(t, "check", stub(name), "--histories=3")
		assert.Equal(t, runner.ExitIncomplete, code, name)
		assert.NotContains(t, out, "linearizable", name)
	}
}

// A history that failed is saved, and can be checked again.
func TestCheck_Failure(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "kept")
	code, out, _ := conform(t, "check", stub("careless"), "--system=event", "--seed=5", "--histories=9", "--save="+folder)
	assert.Equal(t, runner.ExitFailed, code)
	assert.Contains(t, out, "FAIL  event/generated on careless: ")
	assert.Contains(t, out, ", in history 1\n")
	assert.Regexp(t, `run again: .* check --adapter .careless=.* --system event --histories 9 --seed 5\n`, out)

	picture, err := os.ReadFile(filepath.Join(folder, "event-generated-careless.html"))
	require.NoError(t, err)
	assert.Contains(t, string(picture), "<h1>1 of 1 case failed")
	code, again, _ := conform(t, "check", "--history="+filepath.Join(folder, "event-generated-careless.json"))
	assert.Equal(t, runner.ExitFailed, code)
	assert.Regexp(t, `^FAIL  `, again)
}

func TestCheck_HistoryThatCannotBeKept(t *testing.T) {
	folder := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(folder, "event-generated-careless.json"), 0o700))
	code, out, stderr := conform(t, "check", stub("careless"), "--system=event", "--seed=5", "--histories=9", "--save="+folder)
	assert.Equal(t, runner.ExitUsage, code)
	assert.Contains(t, stderr, "is a directory")
	assert.Contains(t, out, "FAIL  event/generated on careless: ")
	assert.NotContains(t, out, "saved in")
}

func TestCheck_KeepsAFailureIfTheAdapterBreaksLater(t *testing.T) {
	folder := t.TempDir()
	mine := "--adapter=mine=" + adaptertest.Line("careless") + " && echo garbage"
	code, out, _ := conform(t, "check", mine, "--system=event", "--seed=5", "--histories=9", "--save="+folder)
	assert.Equal(t, runner.ExitBroken, code)
	assert.Contains(t, out, "FAIL  event/generated on mine: ")
	assert.FileExists(t, filepath.Join(folder, "event-generated-mine.json"))
}

// The command that repeats a check has all its flags.
func TestCheck_Again(t *testing.T) {
	cases := folderWith(t, `system: event
cases:
  - id: generated # like the id of random histories
    spec: [EB-15]
    why: two make one topic
    new: [1]
    threads:
      - [[create, t, 1]]
      - [[create, t, 1]]
    rounds: 5
    check: linearizable
`)
	_, out, stderr := conform(t, "check", stub("careless"), "--cases="+cases, "--histories=7", "--timeout=9m", "--save="+t.TempDir(), "generated")
	assert.Empty(t, stderr)
	assert.Contains(t, out, " --timeout 9m0s --cases "+quote(cases)+" --histories 7 event/generated\n")
	_, out, _ = conform(t, "check", stub("careless"), "--system=event", "--seed=5", "--histories=9", "--timeout=9m", "--save="+t.TempDir())
	assert.Regexp(t, ` --timeout 9m0s --system event --histories 9 --seed 5\n`, out)
}

// Flags without an effect are refused.
func TestCheck_FlagsThatDoNotGoTogether(t *testing.T) {
	for flag, args := range map[string][]string{
		"--seed":      {stub("faithful"), "--seed=1", "concurrent-*"},
		"--threads":   {stub("faithful"), "--threads=3", "concurrent-*"},
		"--calls":     {stub("faithful"), "--calls=3", "concurrent-*"},
		"--cases":     {stub("faithful"), "--cases=../../kit/testdata/pass", "--histories=1"},
		"--surface":   {"--history=x.json", "--surface=go"},
		"--histories": {"--history=x.json", "--histories=3"},
	} {
		code, _, stderr := conform(t, append([]string{"check"}, args...)...)
		assert.Equal(t, runner.ExitUsage, code, flag)
		assert.Contains(t, stderr, "conform: "+flag+": ", flag)
	}
}

func TestCheck_SavedHistoryThatIsWell(t *testing.T) {
	file := filepath.Join(t.TempDir(), "h.json")
	require.NoError(t, os.WriteFile(file, []byte(`{"system":"event","new":[1],"calls":[{"thread":1,"at":[1,2],"call":["create","t",1],"ok":true}]}`), 0o600))
	code, out, _ := conform(t, "check", "--history="+file)
	assert.Equal(t, runner.ExitOK, code)
	assert.Equal(t, "linearizable\n", out)
}

func TestCheck_ExitCodes(t *testing.T) {
	few := "--histories=1"
	for _, tc := range []struct {
		why  string
		args []string
		code int
	}{
		{"it ends over a history", []string{stub("half"), few}, runner.ExitFailed},
		{"a system that it has not", []string{stub("message"), few, "--system=event"}, runner.ExitBroken},
		{"it does not start", []string{stub("exits"), few}, runner.ExitBroken},
		{"no histories", []string{stub("faithful"), "--histories=0"}, runner.ExitUsage},
		{"one thread", []string{stub("faithful"), "--threads=1"}, runner.ExitUsage},
		{"nine threads", []string{stub("faithful"), "--threads=9"}, runner.ExitUsage},
		{"more than 200 calls", []string{stub("faithful"), "--threads=4", "--calls=51"}, runner.ExitUsage},
		{"a system without histories", []string{stub("faithful"), "--system=assign"}, runner.ExitUsage},
		{"a case that is not concurrent", []string{stub("faithful"), "retry-*"}, runner.ExitUsage},
		{"a case of another system", []string{stub("faithful"), "--system=message", "concurrent-create-*"}, runner.ExitUsage},
		{"no such history", []string{"--history=./no-such-file"}, runner.ExitUsage},
		{"no history at all", []string{"--history=check_test.go"}, runner.ExitUsage},
		{"a history and a pattern", []string{"--history=x.json", "concurrent-*"}, runner.ExitUsage},
		{"a folder that cannot be made", []string{stub("careless"), few, "--save=check_test.go"}, runner.ExitUsage},
	} {
		code, _, _ := conform(t, append([]string{"check"}, tc.args...)...)
		assert.Equal(t, tc.code, code, tc.why)
	}
}
