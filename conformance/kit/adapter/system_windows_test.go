package adapter_test

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/adapter/adaptertest"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/windows"
)

// noSuchProgram is a part of the error if the shell does not find the program. The status differs by version.
const noSuchProgram = " before its hello"

// ended reports whether a process has ended.
func ended(pid int) bool {
	process, err := windows.OpenProcess(windows.SYNCHRONIZE, false, uint32(pid))
	if err != nil {
		return true
	}
	defer func() { _ = windows.CloseHandle(process) }()
	event, _ := windows.WaitForSingleObject(process, 0)
	return event == windows.WAIT_OBJECT_0
}

func TestStart_PathsOfWindows(t *testing.T) {
	stub := adaptertest.Command("true").Args
	program, err := os.ReadFile(stub[0])
	require.NoError(t, err)
	t.Chdir(t.TempDir())
	folder, err := filepath.Abs("my (new) brökér")
	require.NoError(t, err)
	require.NoError(t, os.Mkdir(folder, 0o700))
	require.NoError(t, os.WriteFile(folder+`\an adapter.exe`, program, 0o700))
	require.NoError(t, os.WriteFile(folder+`\run it.cmd`, []byte("@\"%~dp0an adapter.exe\" %*\r\n"), 0o700))

	for _, path := range []string{
		`"` + folder + `\an adapter.exe"`,
		folder + `\an adapter.exe`,
		folder + `\an adapter`,
		`./my (new) brökér/an adapter.exe`,
		`"` + folder + `\run it.cmd"`,
		folder + `\run it.cmd`,
		`cd "` + folder + `" && ".\an adapter.exe"`,
	} {
		a, err := adapter.Start(t.Context(), adapter.Command{Line: path + " " + stub[1] + ` "` + stub[2] + `"`}, ample)
		if assert.NoError(t, err, path) {
			assert.NoError(t, a.Close(t.Context()), path)
		}
	}
}

// The adapter and its child do not read their input, so only the job can end them.
func TestKill_OfTheKitEndsAllProcesses(t *testing.T) {
	const variable = "ADAPTER_TEST_IS_KIT"
	if os.Getenv(variable) != "" {
		_, _ = os.Stdout.WriteString(strconv.Itoa(childOf(t, start(t, "parent"))) + "\n")
		time.Sleep(ample)
	}
	kit := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	kit.Env = append(os.Environ(), variable+"=1", "TMP="+t.TempDir())
	output, err := kit.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, kit.Start())
	line, _ := bufio.NewReader(output).ReadString('\n')
	require.NoError(t, kit.Process.Kill())
	_ = kit.Wait()

	pid, err := strconv.Atoi(strings.TrimSpace(line))
	require.NoError(t, err)
	require.Eventually(t, func() bool { return ended(pid) }, time.Minute, time.Millisecond)
}
