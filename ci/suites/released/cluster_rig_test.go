//go:build linux

package released_test

import (
	"cmp"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// healedFault matches the log lines of faults that a replica survives, so that clients may not notice them.
var healedFault = regexp.MustCompile("(another replica has stored another state|the servers have lost a page).*")

// A clusterRig has the processes of one test.
type clusterRig struct {
	t             *testing.T
	servers       *natstest.Cluster
	snapshotBytes string
	replicaURL    string // with the login of a replica, if the servers have one
	hasStreams    bool
	clients       []*natstest.Process // that must run until they are stopped
}

func (r *clusterRig) start(args ...string) *natstest.Process {
	p := &natstest.Process{Args: args, Log: filepath.Join(r.t.TempDir(), "log")}
	require.NoError(r.t, p.Start())
	r.t.Cleanup(func() {
		p.Kill()
		assert.Empty(r.t, healedFault.FindString(p.WholeOutput()))
		if r.t.Failed() {
			r.t.Logf("%s\n%s", p.Args, p.Output())
		}
	})
	return p
}

func (r *clusterRig) await(what string, holds func() bool) {
	r.t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); !holds(); time.Sleep(10 * time.Millisecond) {
		require.True(r.t, time.Now().Before(deadline), "waiting for %s", what)
	}
}

func (r *clusterRig) exitCode(p *natstest.Process) int {
	r.await("the end of a process", func() bool { return !p.Running() })
	return p.ExitCode()
}

func (r *clusterRig) stop(p *natstest.Process) {
	require.NoError(r.t, p.Terminate())
	require.Zero(r.t, r.exitCode(p))
}

// startReplica first creates the cluster, unless the replica of a release does that by itself.
func (r *clusterRig) startReplica(version clusterPrograms) *natstest.Process {
	if !r.hasStreams && !r.createsItself(version.replica) {
		natstest.Create(r.t, r.servers.URL(), "shop")
	}
	r.hasStreams = true
	return r.start(version.replica, "--server", cmp.Or(r.replicaURL, r.servers.URL()), "--name", "shop", "--snapshot-bytes", r.snapshotBytes)
}

// createsItself reports whether the program is the replica of a release that has no separate step to create a cluster.
func (r *clusterRig) createsItself(replica string) bool {
	return slices.ContainsFunc(releaseTrees(r.t), func(release tree) bool {
		return strings.HasSuffix(replica, filepath.Join(release.name, replicaFolder)) &&
			!release.has("broker/cluster/natscluster/create.go")
	})
}

// replica returns a replica that is ready.
func (r *clusterRig) replica(version clusterPrograms) *natstest.Process {
	p := r.startReplica(version)
	r.await("a replica", func() bool {
		require.True(r.t, p.Running())
		return strings.Contains(p.Output(), "INFO ready")
	})
	return p
}

func (r *clusterRig) output(version clusterPrograms, command string) string {
	return todaysTree(r.t).run(r.t, version.client, r.servers.URL(), command)
}

func (r *clusterRig) load(version clusterPrograms, topic string) {
	r.clients = append(r.clients, r.start(version.client, r.servers.URL(), "load", topic))
	r.awaitProgress()
}

// awaitProgress waits until every client has handled more records.
func (r *clusterRig) awaitProgress() {
	for _, client := range r.clients {
		before := client.Output()
		r.await("records", func() bool {
			require.True(r.t, client.Running())
			return client.Output() != before
		})
	}
}

// awaitSnapshots waits until all entries so far are dropped, so that a new replica needs a snapshot.
func (r *clusterRig) awaitSnapshots() {
	last := r.logState().LastSeq
	r.await("snapshots", func() bool { return r.firstEntry() > last })
	r.awaitProgress()
}

func (r *clusterRig) firstEntry() uint64 { return r.logState().FirstSeq }

func (r *clusterRig) operator() (_ nats.JetStreamContext, disconnect func()) {
	conn, err := nats.Connect(r.servers.URL(), nats.Timeout(time.Minute))
	require.NoError(r.t, err)
	js, err := conn.JetStream(nats.MaxWait(time.Minute))
	require.NoError(r.t, err)
	return js, conn.Close
}

func (r *clusterRig) logState() nats.StreamState {
	js, disconnect := r.operator()
	defer disconnect()
	info, err := js.StreamInfo("EB_shop")
	require.NoError(r.t, err)
	return info.State
}
