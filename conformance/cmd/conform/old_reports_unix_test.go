//go:build !windows

package main

import (
	"fmt"
	"os"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOldReports_StreamsStay(t *testing.T) {
	inFolderWith(t, map[string]string{"log": oldPage})
	require.NoError(t, syscall.Mkfifo("pipe", 0o600))
	log, err := os.OpenFile("log", os.O_WRONLY|os.O_APPEND, 0)
	require.NoError(t, err)
	conform(t, "run", "--json=pipe", fmt.Sprint("--html=/dev/fd/", log.Fd()), "--no-such-flag") // opening the pipe would block
	require.NoError(t, log.Close())
	assert.FileExists(t, "pipe")
	assert.Equal(t, oldPage, contents(t, "log"))
}

func TestStreams_GetTheReportAtTheirEnd(t *testing.T) {
	inFolderWith(t, map[string]string{"log": "kept\n", "summary": "# Kept\n", "a.yaml": failingCase})
	t.Setenv("GITHUB_STEP_SUMMARY", "summary")
	log, err := os.OpenFile("log", os.O_WRONLY|os.O_APPEND, 0)
	require.NoError(t, err)
	_, _, stderr := conform(t, "run", "--cases=.", stub("faithful"), "--markdown=summary",
		fmt.Sprint("--badge=/dev/fd/", log.Fd()))
	require.NoError(t, log.Close())
	assert.Empty(t, stderr)
	assert.Regexp(t, "^kept\n<svg", contents(t, "log"))
	assert.Regexp(t, "^# Kept\n### ", contents(t, "summary"))
}
