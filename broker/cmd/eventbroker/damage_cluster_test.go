package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/admin/transfer"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// damagePage waits for a page with this text, and replaces it by garbage.
func damagePage(t *testing.T, url, text string) {
	conn, err := nats.Connect(url)
	require.NoError(t, err)
	defer conn.Close()
	js, err := jetstream.New(conn)
	require.NoError(t, err)
	stream, err := js.Stream(t.Context(), "EBS_shop")
	require.NoError(t, err)
	require.Eventually(t, func() bool {
		info, err := stream.Info(t.Context(), jetstream.WithSubjectFilter(">"))
		if err != nil {
			return false
		}
		for subject := range info.State.Subjects {
			m, err := stream.GetLastMsgForSubject(t.Context(), subject)
			if err == nil && strings.Contains(string(m.Data), text) {
				_, err = js.Publish(t.Context(), subject, []byte("garbage"))
				return err == nil
			}
		}
		return false
	}, time.Minute, 10*time.Millisecond)
}

// MV-06, CL-15. Each record has a page of its own.
func TestCluster_ALostPage(t *testing.T) {
	server := natstest.New(t, 1, natstest.Options{Logins: "shop"}).URL()
	as := func(user string) string { return natstest.As(user, server) }
	natstest.Create(t, server, "shop")
	replica, err := natscluster.StartReplica(t.Context(), as("admin"), "shop",
		natscluster.ReplicaOptions{SnapshotBytes: 16 << 10, Logger: slog.New(slog.DiscardHandler)})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, replica.Close()) })
	t.Setenv("NATS_URL", as("client"))
	const address = "nats:///shop"
	ok(t, "create", address, "orders", "billing", "--order", "partition", "--partitions", "2", "--capacity", "10",
		"--max-payload", "50000")
	b, err := natscluster.ConnectExisting(t.Context(), as("client"), "shop", natscluster.Options{})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, b.Close()) })
	f := &fixture{b, t, address, time.Now()}
	for i := range 3 {
		f.send("", fmt.Sprint("order ", i, strings.Repeat(".", 40_000)))
	}
	assert.Contains(t, ok(t, "check", address), "is sound.\n  event broker:   1 topic, 1 group, 3 records")

	damagePage(t, as("admin"), "order 1")
	var r result
	require.Eventually(t, func() bool { // the replica has a copy until its snapshot is stored
		r = run(t, "check", address)
		return r.code == exitProblem
	}, time.Minute, 10*time.Millisecond)
	assert.Contains(t, r.out, "is damaged:\n  the servers have lost page ")
	assert.Contains(t, r.out, "group billing: 1 record, offset 1")
	assert.Contains(t, r.out, "\n  eventbroker salvage nats:///shop nats:///shop-new\n")

	const advice = "`eventbroker salvage ADDRESS NEW`"
	path := filepath.Join(t.TempDir(), "orders.db")
	assert.Contains(t, run(t, "peek", address, "orders").err, advice)
	assert.Contains(t, run(t, "backup", address, path).err, advice)
	f.moveGroup("billing", 0, 1)
	_, err = b.Join("orders", "billing", "m")
	require.NoError(t, err)
	_, err = b.Poll("orders", "billing", "m", 1)
	require.ErrorIs(t, err, broker.ErrDamaged)
	_, err = b.Leave("orders", "billing", "m")
	require.NoError(t, err)
	o := event.ConsumeOptions{Timeout: time.Millisecond}
	err = b.Consume(t.Context(), "orders", "billing", func(context.Context, *event.HeldRecord) error { return nil }, o)
	assert.ErrorContains(t, err, advice)
	assert.Regexp(t, `(?s)DAMAGED: .*The cluster's storage is damaged.* eventbroker check nats:///shop\n`,
		ok(t, "status", address))

	assert.Contains(t, run(t, "salvage", address, path).err, "the source has 1 connection")
	assert.NoFileExists(t, path)
	require.NoError(t, b.Close())
	r = run(t, "salvage", address, path, "--json")
	var report transfer.Report
	require.NoError(t, json.Unmarshal([]byte(r.out), &report))
	assert.Equal(t, []transfer.Range{{First: 1, Last: 1}}, report.Losses[0].Offsets)
	assert.Contains(t, ok(t, "check", path), "is sound.\n  event broker:   1 topic, 1 group, 1 record,")

	ok(t, "seek", address, "orders", "billing", "--partition", "0", "--to", "2", "--yes")
	assert.NotContains(t, ok(t, "status", address), "DAMAGED")
	assert.Contains(t, ok(t, "backup", address, path+".backup"), "1 record,")
}
