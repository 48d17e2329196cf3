//go:build linux

package outage

import (
	"errors"
	"fmt"
	"net"
	"net/rpc"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	servers   = 3
	replicas  = 2 // of each log
	processes = 4
	clients   = 12

	// longTimeout is longer than any outage, so every call must succeed.
	longTimeout = 2 * time.Minute
)

// The ledger has a log of its own, because each history begins with a reset.
const historyLog, ledgerLog = "histories", "ledger"

var logs = []string{historyLog, ledgerLog}

// tinyBlocks is a value of --snapshot-bytes with which even a few records are in pages.
const tinyBlocks = "2048"

// healedFault matches the log lines of faults that a replica survives, so that clients may not notice them.
var healedFault = regexp.MustCompile("(another replica has stored another state|the servers have lost a page).*")

// A rig has all processes of a test.
type rig struct {
	*natstest.Cluster
	t         *testing.T
	replicas  [replicas][]*natstest.Process // each has a process for each log
	clients   [processes]*natstest.Process
	remotes   [processes]*rpc.Client
	isCreated bool   // the cluster of a site
	seed      uint64 // of the last history
	unknown   uint64 // histories that the judge could not decide in time
}

func newRig(t *testing.T, o natstest.Options) *rig {
	o.Replace = []string{`"$SYS": {`, `"$SYS": {users: [{user: admin, password: secret}], `} // for cutConnections
	r := &rig{Cluster: natstest.New(t, servers, o), t: t}
	for _, s := range r.Servers {
		r.cleanUp(&s.Process)
	}
	for _, name := range logs {
		natstest.Create(t, r.URL(), name)
	}
	for i := range r.replicas {
		for _, name := range logs {
			r.replicas[i] = append(r.replicas[i], r.start(replicaProgram(t), "--server", r.URL(), "--name", name, "--snapshot-bytes", tinyBlocks))
		}
	}
	listener, err := net.ListenUnix("unix", &net.UnixAddr{}) // the kernel chooses a name
	require.NoError(t, err)
	defer func() { _ = listener.Close() }()
	require.NoError(t, listener.SetDeadline(time.Now().Add(longTimeout)))
	for i := range r.clients {
		r.clients[i] = r.start(os.Args[0], "client", listener.Addr().String())
		conn, err := listener.Accept()
		require.NoError(t, err)
		r.remotes[i] = rpc.NewClient(conn)
	}
	r.awaitRecovery()
	return r
}

func replicaProgram(t *testing.T) string {
	program := os.Getenv("EVENTBROKER_REPLICA")
	require.NotEmpty(t, program, "EVENTBROKER_REPLICA must have the path of eventbroker-replica")
	return program
}

func (r *rig) start(args ...string) *natstest.Process {
	p := &natstest.Process{Args: args, Log: filepath.Join(r.t.TempDir(), "log")}
	require.NoError(r.t, p.Start())
	r.cleanUp(p)
	return p
}

// cleanUp kills the process at the end of the test, checks its output, and shows it after a failure.
func (r *rig) cleanUp(p *natstest.Process) {
	r.t.Cleanup(func() {
		wasRunning := p.Running()
		p.Kill()
		assert.Empty(r.t, healedFault.FindString(p.WholeOutput()))
		if r.t.Failed() {
			r.t.Logf("%s\nwas running: %t; exit code %d\n%s", p.Args, wasRunning, p.ExitCode(), p.Output())
		}
	})
}

// await waits until check returns nil.
func (r *rig) await(check func() error) {
	r.t.Helper()
	deadline := time.Now().Add(longTimeout)
	for err := check(); err != nil; err = check() {
		if r.t.Failed() || time.Now().After(deadline) {
			r.t.Fatal(err)
		}
		time.Sleep(10 * time.Millisecond)
	}
}

// whenAccepted calls connect again while no server accepts the connection. A server gets only 2 seconds for its
// greeting, and a longer limit would also hold up each reconnection to a paused server.
func whenAccepted(connect func() error) error {
	for deadline := time.Now().Add(longTimeout); ; time.Sleep(10 * time.Millisecond) {
		err := connect()
		failure, isUnreachable := errors.AsType[*broker.UnreachableError](err)
		if !isUnreachable || failure.Cause != broker.NoServer || time.Now().After(deadline) {
			return err
		}
	}
}

// awaitRecovery waits until all servers and replicas work.
func (r *rig) awaitRecovery() {
	require.NoError(r.t, r.Ready())
	r.awaitReplicas(func(_, _ natscluster.ReplicaStatus) bool { return true })
}

// awaitReplicas waits until both replicas of each log answer and agree.
func (r *rig) awaitReplicas(agree func(a, b natscluster.ReplicaStatus) bool) {
	r.await(func() error {
		for _, p := range slices.Concat(r.replicas[:]...) {
			assert.True(r.t, p.Running(), "%s has ended", p.Args)
		}
		return atOnce(len(logs), func(i int) error {
			all, err := natscluster.Status(r.t.Context(), r.URL(), logs[i], natscluster.Security{})
			if err == nil && (len(all) != replicas || !agree(all[0], all[1])) {
				return fmt.Errorf("the replicas of %s: %+v", logs[i], all)
			}
			return err
		})
	})
}
