package main

import (
	"os"
	"os/exec"
	"syscall"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/windows"
)

const scriptOfHandles = `\nset "EVENTBROKER_LIBRARY=.* && build\\windows\\bin\\adapter-go.exe --handles <calls.txt\n\{`

func TestQuote(t *testing.T) {
	assert.Equal(t, `build\windows\bin\conform.exe`, quote(`build\windows\bin\conform.exe`))
	assert.Equal(t, `"a&b"`, quote("a&b"))
	for _, word := range []string{"", "a b", `C:\my cases\`, `mine="C:\a b\c.exe" "d\" \\"`, "é*"} {
		words, err := windows.DecomposeCommandLine("conform " + quote(word) + " next")
		require.NoError(t, err)
		assert.Equal(t, []string{"conform", word, "next"}, words)
	}
}

// The command finds the library and the programs of the caller.
func TestAdapters_CommandsWorkByThemselves(t *testing.T) {
	own, _ := surface.Find("python-c")
	own.Command = []string{"cmd", "/c", "set"}
	shell := exec.Command("cmd")
	shell.SysProcAttr = &syscall.SysProcAttr{CmdLine: `cmd /d /s /c "` + ownCommand(&own) + `"`}
	out, err := shell.CombinedOutput()
	require.NoError(t, err, "%s", out)
	assert.Contains(t, string(out), `EVENTBROKER_LIBRARY=build\windows\lib\eventbroker-2.dll`+"\r\n")
	assert.Contains(t, string(out), "EVENTBROKER_PURE=0\r\n")
	assert.Contains(t, string(out), `=build\windows\lib;`+os.Getenv("PATH")+"\r\n")
}
