package main

import (
	"os"
	"testing"

	"github.com/eventbroker/eventbroker/broker/textfile/textfiletest"
	"github.com/eventbroker/eventbroker/conformance/kit/adapter/adaptertest"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOverwrite_EveryFlagKeepsOtherFiles(t *testing.T) {
	const script = "import sys\n"
	inFolderWith(t, map[string]string{"adapter.py": script, "a.yaml": failingCase})
	textfiletest.Symlink(t, "adapter.py", "link")
	conform(t, "run", "--cases=.", stub("faithful"), "--json=old.json")
	arguments := map[string][]string{
		"run": {"--cases=.", stub("faithful")}, "check": {stub("threads")}, "explain": {"--cases=.", "*"},
		"diff": {"old.json", "old.json"},
	}
	for _, cmd := range rootCommand().Commands() {
		cmd.Flags().VisitAll(func(flag *pflag.Flag) {
			if !writesReport(cmd, flag.Name) {
				return
			}
			for _, name := range []string{"adapter.py", "link"} {
				args := append([]string{cmd.Name(), "--" + flag.Name, name}, arguments[cmd.Name()]...)
				code, _, stderr := conform(t, args...)
				assert.Equal(t, runner.ExitUsage, code, args)
				assert.Contains(t, stderr, "--"+flag.Name+": "+name+" exists and is no report of conform", args)
				require.Equal(t, script, contents(t, "adapter.py"), args)
			}
		})
	}
}

func TestOverwrite_KeepsAFileThatAppearsDuringTheRun(t *testing.T) {
	inFolderWith(t, map[string]string{"a.yaml": failingCase})
	code, _, stderr := conform(t, "run", "--cases=.", started("mine", "log", adaptertest.Line("faithful")), "--json=log")
	assert.Equal(t, runner.ExitUsage, code, stderr)
	assert.Regexp(t, `^started\s+$`, contents(t, "log"))
}

func TestOverwrite_KeepsAnEmptyInput(t *testing.T) {
	inFolderWith(t, map[string]string{"known": "", "a.yaml": failingCase})
	_, _, stderr := conform(t, "run", "--cases=.", stub("faithful"), "--known-failing=known", "--json=./known")
	assert.Contains(t, stderr, "--json: another argument names the file ./known")
	assert.Empty(t, contents(t, "known"))
}

func TestOverwrite_KnowsOurReports(t *testing.T) {
	inFolderWith(t, map[string]string{"a.yaml": failingCase})
	check := func(names ...string) {
		for _, name := range names {
			require.NotEmpty(t, contents(t, name))
			for how, content := range textfiletest.Copies(contents(t, name)) {
				require.NoError(t, os.WriteFile("copy", []byte(content), 0o600))
				assert.NoError(t, checkOverwrite("copy"), "%s in %s", name, how)
			}
		}
	}
	for _, adapter := range []string{"exits", "faithful"} {
		conform(t, "run", "--cases=.", stub(adapter), "--json=j", "--html=h", "--markdown=m", "--badge=b", "--junit=x")
		check("j", "h", "m", "b", "x")
	}
	require.NoError(t, os.WriteFile("old", []byte(contents(t, "j")), 0o600))
	conform(t, "diff", "old", "j", "--json=dj", "--html=dh", "--markdown=dm", "--badge=db")
	conform(t, "explain", "--cases=.", "*", "--json=ej", "--html=eh")
	check("dj", "dh", "dm", "db", "ej", "eh")

	for _, replaceable := range []string{
		`{"exit": 0, "summary": "ok: 4 of 5 judged cases passed on 1 surface", "surfaces": [`,
		oldPage,
		"### No case was judged\n\n| surface | passed | failed |",
		"\r\n", // from echo
	} {
		assert.NoError(t, checkOverwrite(fileWith(t, replaceable)))
	}
	for _, similar := range []string{
		`{"format": 1, "name": "x"}`, "<!doctype html>\n<html lang=\"en\">\n", "### Notes\n" + oldPage, "<svg></svg>",
		`<?xml version="1.0"?><testsuites><testsuite name="pytest" errors="0">`, "日本語", reportStarts,
	} {
		assert.Error(t, checkOverwrite(fileWith(t, similar)), similar)
	}
}
