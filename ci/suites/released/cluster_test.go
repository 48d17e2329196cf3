//go:build linux

package released_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// clusterPrograms has the paths of the replica and of testdata/client in one version.
type clusterPrograms struct {
	replica, client string
	level           int
}

// upgradeStep is in each error for a client that is too old.
const upgradeStep = "upgrade this command or library to version"

// lastWithDeadLetters is the last release whose event broker has the method DeadLetters.
const lastWithDeadLetters = "a5c96e7"

// buildCluster builds both programs. It shares the replica with other tests.
func buildCluster(t *testing.T, tr tree) clusterPrograms {
	folder, letters := todaysTree(t).path("ci/suites/released/testdata/client")+"/", "failures.go"
	names := releaseNames(t)
	if slices.Contains(names[:slices.Index(names, lastWithDeadLetters)+1], tr.name) {
		letters = "dead_letters.go"
	}
	client, err := compileGo(t, tr, folder+"main.go", folder+letters)
	require.NoError(t, err)
	return clusterPrograms{tr.build(t, replicaFolder), client, levelOf(t, tr)}
}

// isServed reports whether today's replicas serve the client: it must have the level of the last release.
func (p clusterPrograms) isServed(t *testing.T) bool { return p.level >= levelOf(t, lastRelease(t)) }

// CL-04
func TestCluster(t *testing.T) {
	t.Parallel()
	releases := releaseTrees(t)
	today := buildCluster(t, todaysTree(t))
	for _, release := range releases {
		if !release.has("broker/cluster") {
			continue
		}
		level := levelOf(t, release)
		samples := filepath.Join("testdata", release.name, "cluster")
		if level >= 8 {
			samples = fmt.Sprintf("testdata/level-%d/cluster", level)
		}
		for _, name := range []string{"log.json.gz", "cluster-layout.txt", "event-layout.txt", "message-layout.txt"} {
			assert.FileExists(t, filepath.Join(samples, name), "see codectest.Record")
		}
		if release.has("broker/admin/transfer") {
			assert.FileExists(t, fmt.Sprintf("%s/level-%d.backup", samples, level), "see codectest.Record")
		}
		if release.has("broker/internal/pages") {
			assert.FileExists(t, filepath.Join(samples, "paged-upload.json.gz"), "see codectest.Record")
		}
		if release != lastRelease(t) && !everyWay() {
			continue
		}
		old := buildCluster(t, release)
		tests := map[string]func(*clusterRig){
			"store without snapshots": func(r *clusterRig) { r.openStore(old, today, false) },
			"store with snapshots":    func(r *clusterRig) { r.openStore(old, today, true) },
		}
		if old.isServed(t) {
			testUpgradeSteps(t, release.name, old, today)
			tests["command"] = func(r *clusterRig) { r.useOldCommand(release.build(r.t, commandFolder), old, today) }
		} else {
			tests["running client"] = func(r *clusterRig) { r.refuseRunningClient(old, today) }
		}
		for name, test := range tests {
			t.Run(release.name+"/"+name, func(t *testing.T) {
				t.Parallel()
				test(newClusterRig(t))
			})
		}
	}
}

func newClusterRig(t *testing.T) *clusterRig {
	return &clusterRig{t: t, servers: natstest.New(t, 1, natstest.Options{}), snapshotBytes: "4096"}
}

// openStore kills the server and the old replica, and starts a new replica on their files.
func (r *clusterRig) openStore(old, today clusterPrograms, snapshots bool) {
	if !snapshots {
		r.snapshotBytes = "0" // the default, which the log does not reach
	}
	replica := r.replica(old)
	r.output(old, "fill")
	want := r.output(old, "dump")
	require.Contains(r.t, want, `"mail29"`)
	r.await("the log's start", func() bool { return r.firstEntry() > 1 == snapshots })
	replica.Kill()
	r.servers.Servers[0].Kill()

	require.NoError(r.t, r.servers.Servers[0].Start())
	require.NoError(r.t, r.servers.Ready())
	assert.Equal(r.t, snapshots, strings.Contains(r.replica(today).Output(), "loaded a snapshot"))
	assert.Equal(r.t, want, r.output(today, "dump"))
	if old.isServed(r.t) {
		assert.Equal(r.t, want, r.output(old, "dump"))
	} else {
		r.requireTooOld(r.start(old.client, r.servers.URL(), "dump"))
	}
}

func (r *clusterRig) requireTooOld(p *natstest.Process) {
	require.NotZero(r.t, r.exitCode(p))
	require.Contains(r.t, p.Output(), upgradeStep)
}

// refuseRunningClient replaces the replica, although a client that is too old still sends and handles records.
func (r *clusterRig) refuseRunningClient(old, today clusterPrograms) {
	replica := r.replica(old)
	r.load(old, "a")
	r.stop(replica)
	r.replica(today)
	r.requireTooOld(r.clients[0])
}

// useOldCommand lets the command of a release work on today's replica. Once a client has raised the level, the command
// cannot copy the state.
func (r *clusterRig) useOldCommand(command string, old, today clusterPrograms) {
	address := r.servers.URL() + "/shop"
	backUp := func() *natstest.Process {
		return r.start(command, "backup", address, filepath.Join(r.t.TempDir(), "shop.backup"))
	}
	check := func() *natstest.Process { return r.start(command, "check", address) }
	r.replica(today)
	r.output(old, "fill")
	require.Zero(r.t, r.exitCode(backUp()))
	require.Zero(r.t, r.exitCode(check()))

	r.output(today, "dump")
	assert.Contains(r.t, todaysTree(r.t).run(r.t, command, "status", address, "--json"), `"billing"`)
	if today.level > old.level {
		r.requireTooOld(backUp())
		r.requireTooOld(check())
	}
}

// upgrade follows "Upgrade without stopping" in the guide, while clients send and handle records. It calls
// prepareServers before it starts the first new replica.
func (r *clusterRig) upgrade(old, next clusterPrograms, prepareServers func()) {
	raisesLevel := next.level > old.level
	first, second := r.replica(old), r.replica(old)
	r.load(old, "a")
	r.load(old, "b")
	if raisesLevel {
		early := r.start(next.client, r.servers.URL(), "load", "early")
		require.Equal(r.t, 1, r.exitCode(early))
		require.Contains(r.t, early.Output(), "upgrade every eventbroker-replica before the clients")
	}
	prepareServers()
	for _, replaced := range []*natstest.Process{first, second} {
		r.replica(next)
		r.awaitSnapshots()
		r.stop(replaced)
	}
	r.awaitSnapshots()
	late := r.replica(old) // so the way back is open until a new client connects

	require.NoError(r.t, late.Pause()) // otherwise it may take over for a moment, and refuse the client
	r.load(next, "c")
	require.NoError(r.t, late.Resume())
	if raisesLevel {
		require.Equal(r.t, 3, r.exitCode(late))
	}
	r.awaitSnapshots()
	if raisesLevel {
		require.Equal(r.t, 3, r.exitCode(r.startReplica(old)))
	}
	r.replica(next)
	for _, client := range r.clients {
		r.stop(client)
	}
	replicas := 4
	if raisesLevel {
		replicas--
	}
	r.await("equal replicas", func() bool {
		all, _ := natscluster.Status(r.t.Context(), r.servers.URL(), "shop", natscluster.Security{})
		for _, replica := range all {
			if replica.Status != all[0].Status {
				return false
			}
		}
		return len(all) == replicas
	})
}
