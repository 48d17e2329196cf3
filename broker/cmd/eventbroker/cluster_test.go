package main

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

func TestCluster_CreateLikeAt(t *testing.T) {
	server := natstest.New(t, 1, natstest.Options{}).URL()
	natstest.Create(t, server, "shop")
	replica, err := natscluster.StartReplica(t.Context(), server, "shop", natscluster.ReplicaOptions{})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, replica.Close()) })
	checkCreate(t, server+"/shop", 256<<20)
}

func TestCluster_Commands(t *testing.T) {
	server := natstest.New(t, 1, natstest.Options{Logins: "shop"}).URL()
	natstest.Create(t, server, "shop")
	replica, err := natscluster.StartReplica(t.Context(), server, "shop", natscluster.ReplicaOptions{})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, replica.Close()) })
	address := server + "/shop"
	assert.Contains(t, run(t, "create", address, "orders").err, "name its groups")
	assert.Contains(t, run(t, "create", address, "orders", "billing", "--partitions", "2").err, "needs --order")
	assert.Contains(t, run(t, "status", address).err, "the cluster runs, but has no event broker yet",
		"a query must not create the broker")

	// Unlike create, Connect makes a broker without max_bytes.
	b, err := natscluster.Connect(t.Context(), server, "shop", 10, natscluster.Options{})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, b.Close()) })
	ok(t, "create", address, "orders", "--order", "partition", "--", "billing", "mail", "report", "shipping")
	f := &fixture{b, t, address, time.Now().Add(-3 * time.Hour)}
	f.makeTrouble()
	f.checkTrouble(troubleText(t))

	withPassword := ok(t, "status", natstest.As("admin", address))
	assert.Contains(t, withPassword, "eventbroker peek "+shellWord(strings.Replace(address, "://", "://***@", 1)))
	assert.NotContains(t, withPassword, "secret")

	t.Setenv("NATS_URL", server)
	f.home = "nats:///shop"
	assert.Equal(t, "1 dead letter redelivered.\n", ok(t, "redeliver", f.home, "orders", "shipping", "--all"))
	ok(t, "seek", f.home, "orders", "mail", "--to", "end", "--yes")
	ok(t, "delete", f.home, "orders", "--group", "report", "--yes")
	assert.Zero(t, f.pipe(strings.NewReader("a\nb\n")).code)
	assert.Equal(t, []string{"a", "b"}, f.payloads("mail"))
	assert.Contains(t, run(t, f.on("create", "mail", "--retain", "1d")...).err, "needs --retain-bytes")
	ok(t, f.on("retain", "--for", "1d", "--max-bytes", "1MB")...)
	for _, group := range []string{"billing", "mail", "shipping"} {
		ok(t, f.on("seek", group, "--to", "end", "--yes")...)
	}
	assert.Equal(t, []string{"a", "b"}, f.payloads("--since", "1h"))
	ok(t, f.on("pause", "mail")...)
	assert.Contains(t, ok(t, f.on("seek", "mail", "--to", "1h", "--yes")...), "get 2 settled records again")
	assert.Regexp(t, `mail .* replay .* paused for`, ok(t, "status", f.home))
	ok(t, "create", f.home, "orders", "--id-window", "2h")
	require.Zero(t, f.pipe(asInput(`{"n": 1}`, `{"n": 2}`, `{"n": 1}`), "--id-field", "n", "--delay", "1h").code)
	ok(t, "cancel", f.home, "orders", "1", "--yes")
	assert.Equal(t, []string{"2"}, f.delayedIDs())
	ok(t, f.on("end-delay", "2", "--yes")...)
	f.then = time.Now().Add(time.Minute)
	f.settle("billing", event.Retry, "declined")
	ok(t, f.on("reject", "billing", "--id", "2", "--yes")...)
	assert.Regexp(t, `billing: dead_letter, .*declined`, ok(t, f.on("find", "2")...))
	assert.Equal(t, "Forgot 1 id.\n", ok(t, f.on("forget", "2", "--yes")...))
	assert.Equal(t, []string{"billing", "mail", "shipping"}, groupNames(f.status()))

	ok(t, "create", f.home, "import", "billing")
	r := runWith(t.Context(), &app{in: asInput(numbered(30)...)}, "send", f.home, "import")
	assert.Contains(t, r.err, "Sent 10 records, and nothing from line 11 on.")
}
