//go:build linux

package released_test

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// troubledRecords is the number of records that testdata/trouble sends. An eighth fails, and an eighth is rejected.
const troubledRecords = 400

// Only clients of the last release use the cluster. Otherwise its command may be too old, as TestCluster shows.
func TestCheckAndSalvage_OfACluster(t *testing.T) {
	t.Parallel()
	program := lastRelease(t).build(t, commandFolder)
	r := newClusterRig(t)
	r.replica(clusterPrograms{replica: todaysTree(t).build(t, replicaFolder)})
	address, saved := r.servers.URL()+"/shop", filepath.Join(t.TempDir(), "saved.db")
	client := fillWithTrouble(t, lastRelease(t), address)
	if everyWay() {
		r.awaitRewrite(client, address)
	}
	requireSound(t, program, "check", address)
	requireSound(t, program, "salvage", address, saved)
	requireTrouble(t, openFile(t, saved))
	if everyWay() {
		natstest.StartReplica(t, r.servers.URL(), "saved")
		requireSound(t, program, "salvage", address, r.servers.URL()+"/saved")
		requireTrouble(t, r.connect("saved"))
	}
}

// The command of each version reads the file of the other, unless that has a higher level. It never changes the file.
func TestCheckAndSalvage_OfAFile(t *testing.T) {
	t.Parallel()
	last, today := lastRelease(t), todaysTree(t)
	for reader, writer := range map[tree]tree{last: today, today: last} {
		t.Run("command of "+reader.name, func(t *testing.T) {
			program, path := reader.build(t, commandFolder), filepath.Join(t.TempDir(), "shop.db")
			fillWithTrouble(t, writer, path)
			isTooOld := levelOf(t, reader) < levelOf(t, writer)
			(&fileRig{t: t, path: path}).withoutChange(func() {
				for _, args := range [][]string{{"check", path}, {"salvage", path, path + ".new"}} {
					if isTooOld {
						requireRefused(t, writtenByNewer, program, args...)
					} else {
						requireSound(t, program, args...)
					}
				}
			})
			if isTooOld {
				assert.NoFileExists(t, path+".new")
			} else {
				requireTrouble(t, openFile(t, path+".new"))
			}
		})
	}
}

// A command of a higher level names the step that comes first, and leaves the cluster to the last release.
func TestCheckAndSalvage_ThroughAReleasedReplica(t *testing.T) {
	t.Parallel()
	last, today := lastRelease(t), todaysTree(t)
	r := newClusterRig(t)
	r.replica(clusterPrograms{replica: last.build(t, replicaFolder)})
	program, address := today.build(t, commandFolder), r.servers.URL()+"/shop"
	fillWithTrouble(t, last, address)
	saved := filepath.Join(t.TempDir(), "saved.db")
	if levelOf(t, last) < levelOf(t, today) {
		const step = "upgrade every eventbroker-replica"
		requireRefused(t, step, program, "check", address)
		requireRefused(t, step, program, "salvage", address, saved)
		program = last.build(t, commandFolder)
	}
	requireSound(t, program, "check", address)
	requireSound(t, program, "salvage", address, saved)
	requireTrouble(t, openFile(t, saved))
}

func (r *clusterRig) connect(name string) *event.Broker {
	o := natscluster.Options{Timeout: 2 * time.Minute, Lease: time.Hour}
	b, err := natscluster.Connect(r.t.Context(), r.servers.URL(), name, troubledRecords, o)
	require.NoError(r.t, err)
	r.t.Cleanup(func() { _ = b.Close() })
	return b
}

func openFile(t *testing.T, path string) *event.Broker {
	b, err := file.Open(path, file.Options{Timeout: 2 * time.Minute})
	require.NoError(t, err)
	t.Cleanup(func() { _ = b.Close() })
	return b
}

// fillWithTrouble builds testdata/trouble with the tree, runs it, and returns its path.
func fillWithTrouble(t *testing.T, tr tree, address string) (client string) {
	client = tr.buildAlone(t, todaysTree(t).path("ci/suites/released/testdata/trouble/main.go"))
	tr.run(t, client, address, fmt.Sprint(troubledRecords))
	return client
}

// awaitRewrite waits until the pages have lost most of the settled records, which lie between failing records.
func (r *clusterRig) awaitRewrite(client, address string) {
	r.await("a rewrite", func() bool {
		todaysTree(r.t).run(r.t, client, address, "0") // old pages stay for two more snapshots
		return r.countInPages(`troubled\d+`) == troubledRecords/4 && r.countInPages(`settled\d+`) < troubledRecords/4
	})
}

// requireSound runs check or salvage, which must find no fault and count the dead letters.
func requireSound(t *testing.T, program string, args ...string) {
	t.Helper()
	var report struct {
		Faults []string
		Event  struct {
			DeadLetters int `json:"dead_letters"`
		}
	}
	output := todaysTree(t).run(t, program, append(args, "--json", "--timeout=2m")...)
	require.NoError(t, json.Unmarshal([]byte(output), &report))
	assert.Empty(t, report.Faults)
	assert.Equal(t, troubledRecords/8, report.Event.DeadLetters)
}

// requireRefused runs check or salvage, which must fail for this reason.
func requireRefused(t *testing.T, reason, program string, args ...string) {
	t.Helper()
	_, err := standardOutput(todaysTree(t).command(t, program, append(args, "--timeout=2m")...))
	require.ErrorContains(t, err, reason)
}

// requireTrouble requires the dead letters and the failing records of fillWithTrouble.
func requireTrouble(t *testing.T, b *event.Broker) {
	failures, err := b.Failures("t", "g")
	require.NoError(t, err)
	var dead []event.ConsumerRecord
	for _, failure := range failures {
		dead = append(dead, failure.Record)
	}
	require.Len(t, dead, troubledRecords/8)
	_, err = b.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey})
	require.NoError(t, err)
	_, err = b.RetryNow("t", "g")
	require.NoError(t, err)
	offsets := map[int64]bool{}
	for records := dead; len(records) > 0; {
		var settlements []event.Settlement
		for _, r := range records {
			require.Equal(t, fmt.Sprintf("troubled%-892d", r.Offset), r.Payload)
			require.Zero(t, r.Offset%4)
			offsets[r.Offset] = true
			if r.Offset%8 == 0 {
				settlements = append(settlements, r.Settle(event.Ack))
			}
		}
		next, err := b.NextAt("t", "g", "m", settlements, 32, time.Now())
		require.NoError(t, err)
		records = next.Records
	}
	assert.Len(t, offsets, troubledRecords/4)
}
