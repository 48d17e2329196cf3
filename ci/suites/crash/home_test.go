//go:build linux || darwin || windows

package crash

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
	"github.com/stretchr/testify/require"
)

const (
	taskCapacity = 50 // small, so that senders also wait
	clusterName  = "crash"
	shortLease   = 2 * time.Second // the minimum
)

// newTaskRig returns a rig for tasks, with a file that has no topic.
func newTaskRig(t *testing.T) *rig {
	r := newEmptyRig(t, filepath.Join(t.TempDir(), "broker"))
	require.NoError(t, r.open(file.Options{Capacity: taskCapacity}).Close())
	return r
}

// newClusterRig is like newTaskRig for a cluster with one replica. The long form has three servers.
func newClusterRig(t *testing.T) (_ *rig, restartReplica func()) {
	servers := 3
	if rounds(t) == 0 {
		servers = 1
	}
	r := newEmptyRig(t, natstest.New(t, servers, natstest.Options{}).URL())
	program := os.Getenv("EVENTBROKER_REPLICA")
	require.NotEmpty(t, program, "EVENTBROKER_REPLICA must have the path of eventbroker-replica")
	natstest.Create(t, r.path, clusterName)
	replica := &natstest.Process{
		Args: []string{program, "--server", r.path, "--name", clusterName, "--snapshot-bytes", "16384"},
		Log:  filepath.Join(t.TempDir(), "log"),
	}
	t.Cleanup(replica.Kill)
	restartReplica = func() {
		replica.Kill()
		before := len(replica.WholeOutput())
		require.NoError(t, replica.Start())
		r.await(func() error {
			output := replica.WholeOutput()[before:]
			return expect(strings.Contains(output, "INFO ready"), "the replica is not ready: "+output)
		})
	}
	restartReplica()
	return r, restartReplica
}

func isCluster(path string) bool { return strings.HasPrefix(path, "nats://") }

// connect connects to a cluster with the lease, or opens a file with or without sync for sends.
func connect(path string, lease time.Duration, syncsSends bool) (*event.Broker, error) {
	if !isCluster(path) {
		return file.Open(path, file.Options{Timeout: longTimeout, NoSync: !syncsSends})
	}
	o := natscluster.Options{MaxPayload: 64 << 10, Timeout: longTimeout, Lease: lease}
	return natscluster.Connect(context.Background(), path, clusterName, taskCapacity, o)
}

func (r *rig) connect() *event.Broker {
	b, err := connect(r.path, time.Hour, false)
	require.NoError(r.t, err)
	r.t.Cleanup(func() { _ = b.Close() })
	return b
}
