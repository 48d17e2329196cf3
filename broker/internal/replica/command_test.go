package replica

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/cluster/natsconfig"
	"github.com/eventbroker/eventbroker/broker/internal/version"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

const program = "eventbroker-replica"

func TestWrongArguments(t *testing.T) {
	for arguments, want := range map[string]string{
		"":                                          "--name is required",
		"nats://secret@host":                        "must belong to an option",
		"-server=nats://secret@host":                "unknown shorthand flag",
		"--name a --server ftp://secret@a":          "--server: must look like",
		"--name a --server= --ca missing":           "--server is empty",
		"--name a --server 127.0.0.1:1/secret":      "--server: the path after 127.0.0.1:1 would be ignored",
		"--name a --create --status":                "--create excludes",
		"--name a --no-create":                      "delete --no-create",
		"--name a --host b":                         "--host needs --print-config",
		"--print-config --host b":                   "--host needs --name",
		"--print-config --server nats://secret@b":   "--print-config excludes --server",
		"--print-config --name secret@b --host b":   "--name: ",
		"--print-config --name a --host=":           "--host is empty",
		"--name a --name b --ca missing":            "is a second value",
		"--ca missing --name --create":              "--name needs a value",
		"--ca --server=nats://user:secret@a":        "--ca needs a value",
		"--print-config --name a --host 0.0.0.0":    "--host: must be",
		"--print-config --name a --host 10.0.0.256": "--host: must be",
		"--print-config --name a --host b:4222":     "--host: must be",
		"--print-config --name a --host b,c,d":      "--host: must be",
		"--print-config --name a --host secret@b":   "--host: must be",
		"--name a --listen 9464":                    "must look like HOST:PORT",
		"--name a --listen nats://user:secret@host": "--listen: the value must look like",
		"--name a --listen 127.0.0.1:99999":         "--listen: must be an address",
		"--name a --status --listen 127.0.0.1:0":    "--listen excludes",
		"--name a --max-bytes 0":                    "--max-bytes must be above 0",
		"--name a --max-bytes 10 GB":                "must belong to an option",
		"--name a --max-bytes 1GB --create":         "--max-bytes excludes --create",
		"--name a --max-bytes 1GB --ca missing":     "--ca: ",
		"--name a --copies 010":                     "--copies: 10 is outside",
		"--name a --snapshot-bytes -1":              "--snapshot-bytes: -1 is negative",
		"--name a --credentials missing":            "--credentials: ",
		"--name a --status --ca missing":            "--ca: ",
		"--name a --certificate no --key a":         "--certificate: nats: error loading",
	} {
		var message strings.Builder
		assert.Equal(t, 2, execute(t.Context(), program, strings.Fields(arguments), io.Discard, &message))
		assert.Contains(t, message.String(), want)
		assert.NotContains(t, message.String(), "secret")
	}
}

func TestHelp(t *testing.T) {
	t.Setenv("NATS_URL", "nats://secret@host")
	var out strings.Builder
	require.NoError(t, Run(t.Context(), program, []string{"--help"}, &out))
	assert.Contains(t, out.String(), "--server URL")
	assert.Contains(t, out.String(), "--version")
	assert.NotContains(t, out.String(), "secret")
}

func TestVersion(t *testing.T) {
	for _, option := range []string{"--version", "-v"} {
		var out strings.Builder
		require.NoError(t, Run(t.Context(), program, []string{option}, &out))
		assert.Equal(t, "eventbroker-replica version "+version.Number+"\n", out.String())
	}
}

func TestPrintConfig(t *testing.T) {
	printed := func(arguments ...string) string {
		var out strings.Builder
		require.NoError(t, Run(t.Context(), program, append(arguments, "--print-config"), &out))
		return out.String()
	}
	assert.Equal(t, natsconfig.Local, printed())
	assert.Equal(t, natsconfig.Local, printed("--name=shop"))
	for host, listen := range map[string]string{
		"10.0.0.1": "10.0.0.1:4222", "fd00::1": "[fd00::1]:4222", "n1.example.org": "n1.example.org:4222",
	} {
		config := printed("--name=shop", "--host", host)
		assert.Contains(t, config, `listen: "`+listen+`"`)
		assert.Contains(t, config, `"eventbroker.shop.call"`)
		assert.NotContains(t, config, "<")
	}
}

func TestRunsUntilSIGTERM(t *testing.T) {
	t.Setenv("NATS_URL", natstest.New(t, 1, natstest.Options{}).URL())
	var out strings.Builder
	exit := func(option string) int {
		return exitStatus(Run(t.Context(), program, []string{"--name=orders", option}, &out))
	}
	assert.Equal(t, 1, exit("--status"))
	assert.Equal(t, 3, exit("--copies=3"))
	assert.Equal(t, 0, exit("--create"))
	assert.Equal(t, "Created the missing streams of the cluster orders.\n", out.String())
	assert.Equal(t, 1, exit("--create"), "so it cannot stay in a start script")

	replica := natstest.Process{
		Args: []string{os.Getenv("EVENTBROKER_REPLICA"), "--name=orders"},
		Log:  filepath.Join(t.TempDir(), "replica.log"),
	}
	require.NoError(t, replica.Start())
	defer replica.Kill()
	require.Eventually(t, func() bool { return exit("--status") == 0 && strings.Contains(out.String(), "serving") },
		2*time.Minute, 10*time.Millisecond)
	assert.Contains(t, out.String(), "  "+version.Number+"  ", "the column VERSION")
	require.NoError(t, replica.Terminate())
	require.Zero(t, replica.ExitCode(), replica.Output())
}
