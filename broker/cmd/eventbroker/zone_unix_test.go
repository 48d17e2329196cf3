//go:build unix

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Go reads TZ only once, so each command runs in a child process.
func TestALocalTimeIsInTheZoneOfTZ(t *testing.T) {
	const variable = "EVENTBROKER_TEST_ARGUMENTS" // makes the test program act as the command
	if args := os.Getenv(variable); args != "" {
		os.Args = strings.Split("eventbroker\n"+args, "\n")
		main()
	}
	program, err := os.Executable()
	require.NoError(t, err)
	folder := t.TempDir()
	path, zoneFile := filepath.Join(folder, "orders.db"), filepath.Join(folder, "zone")
	ok(t, "create", path, "orders", "billing")
	ok(t, "send", path, "orders", "a pen")
	oneHourEast := "TZif" + strings.Repeat("\x00", 35) + "\x01\x00\x00\x00\x04" + "\x00\x00\x0e\x10\x00\x00CET\x00"
	require.NoError(t, os.WriteFile(zoneFile, []byte(oneHourEast), 0o600))
	seek := func(zone, to string) (string, error) {
		child := exec.CommandContext(t.Context(), program, "-test.run="+t.Name())
		args := []string{"seek", path, "orders", "billing", "--yes", "--to", to}
		child.Env = append(os.Environ(), "TZ="+zone, variable+"="+strings.Join(args, "\n"))
		output, err := child.CombinedOutput()
		return string(output), err
	}

	const summer, winter, berlin = "2020-07-01 14:00", "2020-01-01 14:00", "CET-1CEST,M3.5.0,M10.5.0/3"
	for _, c := range []struct{ zone, to, want string }{
		{"CST-8", summer, "14:00:00 +08:00"},
		{":CST-8", summer + " CST", "14:00:00 +08:00"},
		{"<+0530>-5:30", summer, "14:00:00 +05:30"},
		{"UTC+3", summer, "14:00:00 -03:00"},
		{berlin, summer, "14:00:00 +02:00"},
		{berlin, winter, "14:00:00 +01:00"},
		{"AEST-10AEDT,M10.1.0,M4.1.0/3", winter, "14:00:00 +11:00"},
		{"Asia/Tokyo", summer, "14:00:00 +09:00"},
		{":" + zoneFile, summer, "14:00:00 +01:00"},
		{"UTC0", summer, "14:00:00 +00:00"},
		{"utc", summer, "14:00:00 +00:00"},
		{"", summer, "14:00:00 +00:00"},
		{"GMT+01", summer, "14:00:00 -01:00"},
		{"EST+5EDT+4:00:00", summer, "14:00:00 -04:00"},
	} {
		output, err := seek(c.zone, c.to)
		require.NoError(t, err, output)
		assert.Contains(t, output, c.want, c.zone)
	}

	for _, zone := range []string{
		"Mars/Base", "CST", "CET-1CEST,M3.5.0", ":" + zoneFile + "-missing", "GMT+0100", "UTC+0030", "UTC+25",
		"Etc/UTC+8", "Asia/GMT+8", "GMT +8", "Asia/Shanghai-8", "Europe/Berlin1", "CET-1CEST-0200",
	} {
		output, err := seek(zone, "end")
		require.EqualError(t, err, "exit status 2", output)
		assert.Contains(t, output, "TZ has the unknown zone")
	}
	assert.Contains(t, ok(t, "peek", path, "orders"), "a pen")
}
