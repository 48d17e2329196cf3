//go:build !windows

package main

import (
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter/adaptertest"
	"github.com/eventbroker/eventbroker/conformance/strength/mutation"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOldReports_StreamsStay(t *testing.T) {
	inFolderWith(t, map[string]string{"log": "kept"})
	require.NoError(t, syscall.Mkfifo("pipe", 0o600))
	log, err := os.OpenFile("log", os.O_WRONLY|os.O_APPEND, 0)
	require.NoError(t, err)
	conform(t, "run", "--json=pipe", fmt.Sprint("--html=/dev/fd/", log.Fd()), "--no-such-flag") // opening the pipe would block
	require.NoError(t, log.Close())
	assert.FileExists(t, "pipe")
	assert.Equal(t, "kept", contents(t, "log"))
}

// mutate finds its inputs from the place of the executable.
func TestInputs_MutateKeepsTheSource(t *testing.T) {
	inFolderWith(t, map[string]string{"broker/a.go": "kept", mutation.ListFile: "kept", "build/bin/other": ""})
	require.NoError(t, exec.Command("cp", adaptertest.Command("").Args[0], "build/bin/conform").Run())
	for _, name := range []string{"broker/a.go", mutation.ListFile} {
		out, _ := exec.Command("build/bin/conform", asConform, "mutate", "--score", name).CombinedOutput()
		assert.Contains(t, string(out), "--score: "+name+" is an input")
		assert.Equal(t, "kept", contents(t, name))
	}
}
