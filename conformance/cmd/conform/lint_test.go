package main

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// conform runs a command line and returns its exit code and its output.
func conform(t *testing.T, args ...string) (code int, stdout, stderr string) {
	var out, err bytes.Buffer
	code = execute(t.Context(), args, &out, &err)
	return code, out.String(), err.String()
}

// folderWith is a corpus of one file.
func folderWith(t *testing.T, content string) string {
	folder := t.TempDir()
	writeCases(t, filepath.Join(folder, "x.yaml"), content)
	return folder
}

const oneCase = `system: event
cases:
  - {id: one, spec: [EB-01], why: because, needs: [wide_integers], new: [9999999999999999999], new_raises: invalid_argument}
`

func TestLint_BuiltIn(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	code, stdout, stderr := conform(t, "lint")
	assert.Zero(t, code, stderr)
	assert.Regexp(t, `^ok: \d+ of \d+ cases are valid\n$`, stdout)
	assert.Empty(t, stderr)
}

func TestLint_Folder(t *testing.T) {
	code, stdout, stderr := conform(t, "lint", folderWith(t, oneCase))
	assert.Zero(t, code, stderr)
	assert.Equal(t, "ok: 1 of 1 cases are valid\n", stdout)
}

func TestLint_InvalidFolder(t *testing.T) {
	for content, problem := range map[string]string{
		"": "x.yaml:1: the file is empty\n",
		"system: event\ncases:\n  - {id: one, spec: [EB-99], why: a, new: [0], new_raises: invalid_argument}\n": "x.yaml:3: case one: the contract has no clause EB-99\n",
	} {
		inFolderWith(t, map[string]string{"mine/x.yaml": content})
		code, _, stderr := conform(t, "lint", "mine")
		assert.Equal(t, 2, code)
		assert.Equal(t, "mine/"+problem, stderr)
	}
}

func TestLint_Usage(t *testing.T) {
	for _, args := range [][]string{{"lint", "no-such-folder"}, {"lint", "lint_test.go"}, {"lint", "a", "b"}, {"lint", "--no-such-flag"}} {
		code, stdout, stderr := conform(t, args...)
		assert.Equal(t, 2, code)
		assert.Empty(t, stdout)
		assert.NotEmpty(t, stderr)
	}
}

// full is a disk without room.
type full struct{}

func (full) Write([]byte) (int, error) { return 0, syscall.ENOSPC }

// A command fails if its output cannot be written.
func TestOutputThatIsLost(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for _, args := range [][]string{{"lint"}, {"list"}, {"list", "--json"}, {"run", pass, stub("faithful")}, {"doctor", stub("faithful")}} {
		assert.Equal(t, runner.ExitUsage, execute(t.Context(), args, full{}, io.Discard), args[0])
	}
}

// Git on Windows may check out CR LF. Outside a checkout, lint would not look for the tests that the contract names.
func TestCheckout_LineEnds(t *testing.T) {
	t.Chdir(t.TempDir())
	for end, is := range map[string]bool{"\n": true, "\r\n": true, "/other\n": false} {
		require.NoError(t, os.WriteFile("go.mod", []byte("module github.com/eventbroker/eventbroker"+end), 0o600))
		assert.Equal(t, is, checkout() != nil, "%q", end)
	}
}
