package main

import (
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/admin/transfer"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

func TestTransfer_HasTheLibrarysTimeoutForACluster(t *testing.T) {
	timeoutOf := func(hasTimeout bool, from, to home) time.Duration {
		a := &app{err: io.Discard, timeout: time.Second, hasTimeout: hasTimeout}
		work := func(o transfer.Options) (time.Duration, error) { return o.Timeout, nil }
		timeout, err := runTransfer(a, from, to, work)
		require.NoError(t, err)
		return timeout
	}
	cluster, err := parseHome("nats://127.0.0.1:1/shop")
	require.NoError(t, err)
	file := home{path: "orders.db"}
	assert.Zero(t, timeoutOf(false, cluster, file))
	assert.Zero(t, timeoutOf(false, file, cluster))
	assert.Equal(t, time.Second, timeoutOf(true, cluster, file))
	assert.Equal(t, time.Second, timeoutOf(false, file, file))
}

// threeServers returns servers with a replica, and the address of their broker.
func threeServers(t *testing.T) (*natstest.Cluster, string) {
	c := natstest.New(t, 3, natstest.Options{})
	natstest.Create(t, c.URL(), "shop")
	replica, err := natscluster.StartReplica(t.Context(), c.URL(), "shop",
		natscluster.ReplicaOptions{Logger: slog.New(slog.DiscardHandler)})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, replica.Close()) })
	address := c.URL() + "/shop"
	ok(t, "create", address, "orders", "billing", "--order", "partition", "--partitions", "1", "--capacity", "10",
		"--timeout", "2m")
	return c, address
}

// MV-06
func TestCluster_CheckExitsWithZeroOnlyAfterAllCopies(t *testing.T) {
	t.Parallel()
	c, address := threeServers(t)
	assert.Regexp(t, `^(The copy on server server[012] is sound\.\n){3}.* is sound`, ok(t, "check", address))
	assert.Regexp(t, `"server": ?"server[012]"`, ok(t, "check", address, "--json"))

	require.NoError(t, c.Servers[2].Terminate())
	c.Servers[2].ExitCode()
	var r result
	require.Eventually(t, func() bool { // the others may not know yet that it is down
		r = run(t, "check", address)
		assert.Equal(t, exitFailed, r.code)
		return strings.Contains(r.err, "could not read the copy on server server2: the server is down")
	}, 2*time.Minute, 10*time.Millisecond)
	assert.Empty(t, r.out)
	r = run(t, "check", address, "--json")
	assert.Equal(t, exitFailed, r.code)
	assert.Regexp(t, `(?s)"damaged": ?null.*"unread": ?\[\s*"the copy on server server2`, r.out)
}

func TestSalvage_CallsNoClusterSound(t *testing.T) {
	from := home{shown: "nats:///shop"}
	r := transfer.Report{Unread: []string{"the snapshot and the log"}}
	assert.NotContains(t, describeSalvage(from, home{}, r), "sound")
	assert.Nil(t, newDamageReport(r).Damaged)
}

func TestCheck_SaysHowToRepairACopy(t *testing.T) {
	h := home{name: "shop"}
	r := transfer.Report{Damage: transfer.Damage{Faults: []string{"a fault"}}, Event: &transfer.Contents{},
		Copies: []transfer.ServerCopy{
			{Server: "a", Faults: []string{"a fault"}}, {Server: "b", Unread: "it is down"}, {Server: "c"},
		}}
	assert.Equal(t, "The copy on server a is damaged.\nThe copy on server c is sound.\n", describeCopies(r))
	r.Unread = []string{"the copy on server b"}
	assert.Contains(t, describeRepair(h, r), "step-down EBS_shop --preferred c\n")
	assert.Contains(t, describeRepair(h, r), "Stop no server yet")
	r.Copies[1].Unread, r.Unread, r.Server = "", nil, "c"
	assert.Contains(t, describeRepair(h, r), "--preferred c\nThen stop one damaged server")
	r.Copies = r.Copies[:1]
	assert.Empty(t, describeRepair(h, r))
}

func TestCluster_TransfersOutlastAnElection(t *testing.T) {
	if os.Getenv("EVENTBROKER_ROUNDS") == "" {
		t.Skip("it runs only with EVENTBROKER_ROUNDS")
	}
	const outage = 12 * time.Second // longer than the other commands wait
	c, address := threeServers(t)
	for _, s := range c.Servers[1:] {
		s.Kill()
	}
	folder := t.TempDir()
	var commands sync.WaitGroup
	defer commands.Wait()
	for _, args := range [][]string{
		{"check", address},
		{"backup", address, filepath.Join(folder, "backup")},
		{"copy", address, filepath.Join(folder, "copy")},
	} {
		commands.Go(func() {
			r := run(t, args...)
			assert.Zero(t, r.code, r.err)
		})
	}
	assert.Equal(t, exitFailed, run(t, "check", address, "--timeout", outage.String()).code)
	for _, s := range c.Servers[1:] {
		require.NoError(t, s.Start())
	}
}
