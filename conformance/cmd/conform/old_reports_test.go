package main

import (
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

// These are the beginnings of reports.
const (
	oldDiff = `{"format": 1, "title": "old", "diff": {}}`
	oldPage = "### ✅ 1 of 1 judged case passed\n\n| surface | passed | failed |"
)

// inFolderWith changes into a new folder with these files.
func inFolderWith(t *testing.T, files map[string]string) {
	t.Chdir(t.TempDir())
	for name, content := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
		writeCases(t, name, content)
	}
}

// writeCases writes a file. If it names the clause MY-01, its folder gets a contract with this clause.
func writeCases(t *testing.T, name, content string) {
	require.NoError(t, os.WriteFile(name, []byte(content), 0o600))
	if strings.Contains(content, "MY-01") {
		require.NoError(t, os.WriteFile(filepath.Join(filepath.Dir(name), "CONTRACT.md"), []byte("MY-01 a\n"), 0o600))
	}
}

func TestOldReports_AreGoneAfterAnEarlyEnd(t *testing.T) {
	for _, line := range []string{
		"run --json old --no-such-flag",
		"run --no-such-flag --junit old",
		"run --timeout=soon --html=old",
		"run --known-failing --json old", // the shell has dropped an empty variable
		"run --known-failing missing --badge old",
		"run --cases . --markdown old",
		"run --json other --json old",
		"run --json old --json other",
		"rn --json old",
		"test --junit old",
		"chek --html old",
		"--json old",
		"--verbose run --json old",
		"check --threads=9 --json old",
		"check --history missing --html old",
		"diff missing missing --json old",
		"explain --html old",
	} {
		inFolderWith(t, map[string]string{"old": oldDiff, "broken.yaml": "["})
		code, _, _ := conform(t, strings.Fields(line)...)
		assert.Equal(t, runner.ExitUsage, code, line)
		assert.NoFileExists(t, "old", line)
	}

	inFolderWith(t, map[string]string{"old": oldPage})
	conform(t, "diff", "missing", "--html", "old")
	assert.NoFileExists(t, "old")
}

func TestOldReports_OtherFilesStay(t *testing.T) {
	const damaged = `{"format": 1, "title": "old",` + "\n<<<<<<< HEAD"
	for _, line := range []string{
		"run --json kept --help",
		"run -h --json kept",
		"help run --json kept",
		"list --json kept",
		"run -- --json kept",
		"lst --json kept",
		"dif --html kept other",
		"run --json -",
		"run --misspelt-failing kept --json kept",
		"diff --html kept other",
		"run --cases --json a.yaml",
		"diff --html changes other",
	} {
		files := map[string]string{"kept": damaged, "-": damaged, "a.yaml": failingCase, "changes": oldDiff}
		inFolderWith(t, files)
		conform(t, strings.Fields(line)...)
		for name, content := range files {
			assert.Equal(t, content, contents(t, name), line)
		}
	}
}

// A kill gives the program no time, so the file must be empty before the run.
func TestOldReports_AreEmptyDuringTheRun(t *testing.T) {
	inFolderWith(t, map[string]string{"old": oldDiff, "cases/a.yaml": failingCase})
	before, err := os.Stat("old")
	require.NoError(t, err)
	code, _, _ := interrupted(t, "old", 1, "run", "--cases=cases", "--junit=old", "--timeout=1h",
		`--adapter=mine=echo started>>old && `+adaptertest.Line("hangs"))
	assert.Equal(t, exitInterrupted, code)
	assert.Regexp(t, `^started\s+$`, contents(t, "old"))
	after, err := os.Stat("old")
	require.NoError(t, err)
	assert.Equal(t, before.Mode(), after.Mode(), "a report may have secrets")
}

func TestOldReports_Links(t *testing.T) {
	inFolderWith(t, map[string]string{"linked": oldPage, "copy": oldPage})
	textfiletest.Symlink(t, "linked", "soft")
	require.NoError(t, os.Link("copy", "hard"))
	conform(t, "run", "--json=soft", "--html=hard", "--no-such-flag")
	assert.Empty(t, contents(t, "soft"))
	assert.NoFileExists(t, "hard")
	assert.Equal(t, oldPage, contents(t, "copy"))
}
