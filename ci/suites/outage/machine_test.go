//go:build linux

package outage

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
	"github.com/stretchr/testify/require"
)

// TestMachineFaults runs itself again in namespaces of its own, so that its network and its
// mounts disappear with the process.
func TestMachineFaults(t *testing.T) {
	if rounds(t) == 0 {
		t.Skip("it needs root, and runs only with EVENTBROKER_ROUNDS")
	}
	if os.Getenv("OUTAGE_ISOLATED") == "" {
		self := exec.Command(os.Args[0], "-test.run", t.Name())
		self.Env = append(os.Environ(), "OUTAGE_ISOLATED=yes", "TMPDIR="+t.TempDir())
		self.Stdout, self.Stderr = os.Stdout, os.Stderr
		self.SysProcAttr = &syscall.SysProcAttr{Unshareflags: syscall.CLONE_NEWNET | syscall.CLONE_NEWNS, Pdeathsig: syscall.SIGKILL}
		require.NoError(t, self.Run())
		return
	}
	shell(t, `mount -t tmpfs tmpfs /run
		ip link set lo up
		ip link add name switch up type bridge
		ip address add 10.0.0.1/24 dev switch`)
	newRig(t, natstest.Options{JetStream: "max_file_store: 1GB", Place: func(i int, dir string) (string, []string) {
		shell(t, `ip netns add server$1
			ip link add name cable$1 up master switch type veth peer name eth0 netns server$1
			ip -n server$1 address add 10.0.0.1$1/24 dev eth0
			ip -n server$1 link set eth0 up
			ip -n server$1 link set lo up
			mkdir "$2"
			mount -t tmpfs -o size=32m tmpfs "$2"`, i, dir)
		return fmt.Sprint("10.0.0.1", i), []string{"ip", "netns", "exec", fmt.Sprint("server", i)}
	}}).endure(machineFaults)
}

// cutOff drops all packets between a server and the other two. Clients still reach it.
func cutOff(r *rig, v victim) (repair func()) {
	routes := func(verb string) {
		shell(r.t, `for other in $3 $4; do
				ip -n server$2 route $1 blackhole 10.0.0.1$other
				ip -n server$other route $1 blackhole 10.0.0.1$2
			done`, verb, v.server, (v.server+1)%servers, (v.server+2)%servers)
	}
	routes("add")
	return func() { routes("delete") }
}

// fillDisks leaves the servers no room. The repair also restarts them, because NATS stops
// writing after such an error.
func (r *rig) fillDisks(all ...*natstest.Server) (repair func()) {
	ballast := make([]byte, 32<<20)
	for _, s := range all {
		require.ErrorIs(r.t, os.WriteFile(filepath.Join(s.Dir, "ballast"), ballast, 0o600), syscall.ENOSPC)
	}
	return func() {
		for _, s := range all {
			s.Kill()
			require.NoError(r.t, os.Remove(filepath.Join(s.Dir, "ballast")))
			require.NoError(r.t, s.Start())
		}
	}
}

func shell(t *testing.T, script string, args ...any) {
	cmd := exec.Command("sh", "-ec", script, "sh")
	for _, arg := range args {
		cmd.Args = append(cmd.Args, fmt.Sprint(arg))
	}
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s", out)
}
