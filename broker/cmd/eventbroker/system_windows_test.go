package main

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/windows"

	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// mainVariable makes the test program act as the command.
const mainVariable = "EVENTBROKER_TEST_MAIN"

func TestMain(m *testing.M) {
	if os.Getenv(mainVariable) == "" {
		os.Exit(m.Run())
	}
	// A parent may have switched Ctrl-C off for its children.
	_, _, _ = windows.NewLazySystemDLL("kernel32.dll").NewProc("SetConsoleCtrlHandler").Call(0, 0)
	main()
}

func TestEventsOfTheConsoleEndTheCommandInOrder(t *testing.T) {
	f := newFixture(t, 1)
	program, err := os.Executable()
	require.NoError(t, err)
	t.Setenv(mainVariable, "yes")
	for _, event := range []uint32{windows.CTRL_C_EVENT, windows.CTRL_BREAK_EVENT, windows.CTRL_CLOSE_EVENT} {
		p := natstest.Process{Args: []string{program, "web", f.home}, Log: filepath.Join(t.TempDir(), "log")}
		require.NoError(t, p.Start())
		t.Cleanup(p.Kill)
		require.Eventually(t, func() bool { return strings.Contains(p.Output(), "Ctrl-C stops") },
			time.Minute, 10*time.Millisecond)
		require.NoError(t, p.Raise(event))
		require.Zero(t, p.ExitCode(), "event %d: %s", event, p.Output())
	}
}

func TestAnInputThatCtrlCHasEndedIsIncomplete(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, interrupt := context.WithCancel(t.Context())
		_, err := io.ReadAll(delayedEnd{ctx})
		require.NoError(t, err)
		time.AfterFunc(50*time.Millisecond, interrupt)
		_, err = io.ReadAll(delayedEnd{ctx})
		require.ErrorIs(t, err, context.Canceled)
	})
}

func TestPathsWithDrives(t *testing.T) {
	f := newFixture(t, 1)
	t.Chdir(filepath.Dir(f.home))
	drive := filepath.VolumeName(f.home)
	slashes := filepath.ToSlash(f.home[len(drive):])
	for _, path := range []string{strings.ToLower(drive) + slashes, drive + "/" + slashes, `\\?\` + f.home,
		f.home[len(drive):], drive + "orders.db", `.\ORDERS.DB`} {
		assert.Contains(t, ok(t, "status", path), "orders", path)
	}
	assert.Contains(t, run(t, "status", "file:///"+drive+slashes).err, "file:// is not supported; give a local path")
	assert.Contains(t, run(t, "status", filepath.Dir(f.home)+`\me@example.db`).err, `\me@example.db`,
		"a path has no password")
	assert.NotContains(t, run(t, "status", "u:secret@host/shop").err, "secret")
}

func TestCommandLine(t *testing.T) {
	a := &app{}
	a.security.CA = `C:\My Files\ca.pem`
	h, err := parseHome("tls://me:se,cret@one,two/shop")
	require.NoError(t, err)
	assert.Equal(t, `eventbroker peek "tls://***,***@one,two/shop" orders --ca "C:\My Files\ca.pem"`,
		a.commandLine("peek", h, []string{"orders"}))
	for word, want := range map[string]string{
		`C:\Users\RUNNER~1\a.db`: `C:\Users\RUNNER~1\a.db`,
		"--":                     "--",
		"-a.b":                   `"-a.b"`,
		"":                       `""`,
		"it's größer":            `"it's größer"`,
		`a b\`:                   `"a b$([char]92)"`,
		`" & x`:                  `"$([char]34) & x"`,
		"%A%$b`\x1b”":            `"$([char]37)A$([char]37)$([char]36)b$([char]96)$([char]27)$([char]8221)"`,
	} {
		assert.Equal(t, want, shellWord(word))
	}
}
