package natstest_test

import (
	"net"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
	"github.com/stretchr/testify/require"
)

func TestCluster_ServerComesBack(t *testing.T) {
	c := natstest.New(t, 1, natstest.Options{})
	c.Servers[0].Kill()
	require.ErrorContains(t, c.Ready(), "server0 is not ready")
	require.NoError(t, c.Servers[0].Start())
	require.NoError(t, c.Ready())
}

func TestCluster_EndsWithItsParent(t *testing.T) {
	if runtime.GOOS == "darwin" {
		t.Skip("macOS cannot end a child with its parent")
	}
	c := natstest.New(t, 1, natstest.Options{})
	if os.Getenv("ABANDON") != "" {
		_, _ = os.Stdout.WriteString(c.Servers[0].URL)
		os.Exit(3) // without Stop
	}
	parent := exec.Command(os.Args[0], "-test.run", t.Name())
	parent.Env = append(os.Environ(), "ABANDON=yes", "TMPDIR="+t.TempDir(), "TMP="+t.TempDir())
	url, err := parent.Output()
	require.EqualError(t, err, "exit status 3")
	require.Eventually(t, func() bool {
		conn, err := net.Dial("tcp", strings.TrimPrefix(string(url), "nats://"))
		if err == nil {
			_ = conn.Close()
		}
		return err != nil
	}, time.Minute, 10*time.Millisecond)
}
