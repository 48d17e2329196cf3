package eventbroker_test

import (
	"context"
	"errors"
	"path/filepath"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

func TestNewGroup_GetsTheRecordsOfAnOutage(t *testing.T) {
	checkOutage(t, "memory:")
	checkOutage(t, filepath.Join(t.TempDir(), "shop.db"))
}

func TestCluster_NewGroupGetsTheRecordsOfAnOutage(t *testing.T) {
	checkOutage(t, startCluster(t)+"/shop")
}

func checkOutage(t *testing.T, address string) {
	const records = 30
	b := open(t, address, eventbroker.Options{})
	must(b.CreateWith("t", event.CreateOptions{Groups: []string{"billing"}}))
	for i := range records {
		must(b.Send(t.Context(), "t", "", event.SendOptions{Key: strconv.Itoa(i % 3)}))
	}
	fail := func(context.Context, *event.HeldRecord) error { return errors.New("an outage") }
	billing := must(b.Serve("t", "billing", fail, event.ServeOptions{Backoff: time.Minute}))
	isRead := func() bool { return must(b.Inspect("t")).Retained == 0 }
	require.Eventually(t, isRead, time.Minute, time.Millisecond)
	assert.Empty(t, billing.Stop(t.Context()))

	// The first group is last, because it settles the records.
	for _, create := range []struct {
		group string
		call  func(group string)
	}{
		{"serve", func(string) {}},
		{"create", func(g string) { must(b.CreateWith("t", event.CreateOptions{Groups: []string{g}})) }},
		{"by-partition", func(g string) { must(b.CreateGroup("t", g, event.ByPartition)) }},
		{"oldest", func(g string) { must(b.CreateGroup("t", g, event.Oldest)) }},
		{"time", func(g string) { must(b.CreateGroup("t", g, event.StartAt(time.Now().Add(-time.Hour)))) }},
		{"join", func(g string) { must(b.Join("t", g, "m")); must(b.Leave("t", g, "m")) }},
		{"seek", func(g string) { must(b.CreateGroup("t", g, event.End)); must(b.SeekTo("t", g, event.Oldest)) }},
		{"billing", func(g string) { must(b.SeekTo("t", g, event.Oldest)) }},
	} {
		create.call(create.group)
		var handled atomic.Int64
		count := func(context.Context, *event.HeldRecord) error { handled.Add(1); return nil }
		s := must(b.Serve("t", create.group, count, event.ServeOptions{}))
		require.NoError(t, b.WaitIdle(t.Context(), "t", create.group))
		assert.Empty(t, s.Stop(t.Context()))
		assert.EqualValues(t, records, handled.Load(), "%s in %s", create.group, address)
	}
	assert.Equal(t, []int64{records}, must(b.History("t")).Oldest, "the topic keeps no settled record")
}
