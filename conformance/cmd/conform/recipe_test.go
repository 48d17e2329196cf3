//go:build !windows

package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter/adaptertest"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const recipeCase = `{system: pubsub, cases: [{id: a, spec: [PS-05], why: b, steps: [
	{call: [create_topic, t], returns: true}, {call: [subscribe, t, a, []], returns: null}, {call: [publish, t, x], returns: 0},
	{call: [drain], returns: 1}, {call: [calls_of, t, a], returns: [[0, x, 1]]}]}]}`

// recipeTools stand in for the programs of a job. This conform has the cases in the folder instead of the built-in
// ones, so that it is fast and a case can be broken. ci/lib/readme_test.sh runs the recipe with the real programs.
var recipeTools = map[string]string{
	"tools/go":      `if [ "$1" = env ]; then echo "$PWD/gopath"; else mkdir -p gopath/bin && cp built gopath/bin/conform; fi`,
	"tools/python3": `exec sh "$@"`,
	"built":         `[ "$1" != run ] || set -- "$@" --cases=cases; CONFORM_PID=$$ JOB_PID=$PPID exec "$TEST" ` + asConform + ` "$@"`,
}

// killed is the exit code of a job that a signal has ended.
const killed = -1

// runJob runs the lines in the current folder as GitHub Actions does, and returns the exit code and the output.
func runJob(t *testing.T, lines, adapter string) (int, string) {
	require.NoError(t, os.WriteFile("job.sh", []byte(lines), 0o600))
	require.NoError(t, os.WriteFile("my_adapter.py", []byte(adapter), 0o600))
	require.NoError(t, os.WriteFile("summary", nil, 0o600))
	tools, err := filepath.Abs("tools")
	require.NoError(t, err)
	job := exec.CommandContext(t.Context(), "bash", "-e", "job.sh")
	job.Env = append(job.Environ(), "PATH="+tools+":"+os.Getenv("PATH"), "GITHUB_STEP_SUMMARY=summary", "EVENTBROKER=checkout",
		"TEST="+adaptertest.Command("").Args[0])
	job.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // so that a signal for the whole job spares the test
	out, err := job.CombinedOutput()
	require.NotNil(t, job.ProcessState, err)
	return job.ProcessState.ExitCode(), string(out)
}

// answering returns an adapter whose handler receives this offset and attempt.
func answering(offset, attempt int) string {
	return fmt.Sprintf(`%s | sed -u 's/\[0,"x",1\]/[%d,"x",%d]/'`, adaptertest.Line("pubsub"), offset, attempt)
}

// signalling returns an adapter that sends a signal, and then waits for the end of its input.
func signalling(signal, target string) string {
	return "kill -s " + signal + " -- " + target + "; while read -r line; do :; done"
}

// TestRecipe begins each job with the old reports of a job that has passed.
func TestRecipe(t *testing.T) {
	_, section, _ := strings.Cut(contents(t, "../../README.md"), "\n## Reports\n")
	_, printed, found := strings.Cut(section, "```sh\n")
	require.True(t, found)
	printed, _, _ = strings.Cut(printed, "conform fuzz") // TestRecipe_RandomCalls has the rest
	bare := regexp.MustCompile(`(?m)^rm .*| --profile core`).ReplaceAllString(printed, "")

	for name, recipe := range map[string]string{"as printed": printed, "without rm and --profile": bare} {
		t.Run(name, func(t *testing.T) {
			inFolderWith(t, map[string]string{"cases/a.yaml": recipeCase, "tools/go": ""})
			for name, line := range recipeTools {
				require.NoError(t, os.WriteFile(name, []byte("#!/bin/sh\n"+line), 0o600))
				require.NoError(t, os.Chmod(name, 0o700))
			}
			right, onlyCore := answering(0, 1), answering(0, 0) // the attempt belongs to an extension
			reports := map[string][]byte{}
			for _, adapter := range []string{right, onlyCore} {
				runJob(t, strings.Replace(recipe, "--json", "--write-baseline", 1), adapter)
				reports[adapter] = []byte(contents(t, "new.json"))
			}
			for _, tc := range []struct {
				why, main, branch, cases string
				code                     int
				summary                  string
			}{
				{"a right broker", right, right, recipeCase, runner.ExitOK, "✅ 0 newly failing"},
				{"a broker with only the core", onlyCore, onlyCore, recipeCase, runner.ExitOK, " 0 newly failing"},
				{"a regression", right, answering(1, 1), recipeCase, runner.ExitFailed, "❌ 1 newly failing"},
				{"a regression of a broker with only the core", onlyCore, answering(1, 0), recipeCase, runner.ExitFailed, "❌ 1 newly failing"},
				{"the adapter does not start", right, "exit 1", recipeCase, runner.ExitBroken, "**Broken adapter**"},
				{"a broken case file", right, right, "[", runner.ExitUsage, ""},
				{"Ctrl-C", right, signalling("INT", "$CONFORM_PID"), recipeCase, runner.ExitUsage, ""},
				{"SIGTERM", right, signalling("TERM", "$CONFORM_PID"), recipeCase, runner.ExitUsage, ""},
				{"SIGKILL", right, signalling("KILL", "$CONFORM_PID"), recipeCase, runner.ExitUsage, ""},
				{"the whole job is killed", right, signalling("KILL", "-$JOB_PID"), recipeCase, killed, ""},
			} {
				for name, data := range map[string][]byte{
					"main.json": reports[tc.main], "new.json": reports[tc.main], "diff.html": []byte(oldPage),
					"cases/a.yaml": []byte(tc.cases),
				} {
					require.NoError(t, os.WriteFile(name, data, 0o600))
				}
				code, out := runJob(t, recipe, tc.branch)
				assert.Equal(t, tc.code, code, "%s: %s", tc.why, out)
				assert.Contains(t, contents(t, "summary"), tc.summary, tc.why)
				if tc.summary != "" {
					continue
				}
				left, _ := os.ReadFile("new.json") // it is missing or empty
				assert.Empty(t, string(left)+contents(t, "summary"), tc.why)
				if recipe == printed || tc.code != killed { // only rm protects the page if diff never starts
					assert.NoFileExists(t, "diff.html", tc.why)
				}
			}
		})
	}
}

func TestRecipe_RandomCalls(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	_, section, _ := strings.Cut(contents(t, "../../README.md"), "\n## Reports\n")
	lines := regexp.MustCompile(`(?m)^conform ((?:fuzz|check) .*)--adapter mine='.*' +#`).FindAllStringSubmatch(section, -1)
	require.Len(t, lines, 2)
	t.Chdir(t.TempDir())
	for _, line := range lines {
		short := map[string]string{"fuzz": "--count=2000", "check": "--histories=2"}[strings.Fields(line[1])[0]]
		for adapter, want := range map[string]int{"threads": runner.ExitOK, "careless": runner.ExitFailed} {
			code, out, stderr := conform(t, append(strings.Fields(line[1]), stub(adapter), short)...)
			assert.Equal(t, want, code, out+stderr)
		}
	}
}
