package main

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

func TestCreate_LikeAt(t *testing.T) {
	checkCreate(t, filepath.Join(t.TempDir(), "shop.db"), 0)
}

func TestCreate_CanBeRepeated(t *testing.T) {
	f := newFixture(t, 1)
	for _, line := range []string{
		"billing --start 1h", "--start end -- mail audit", "report --order partition --partitions 1",
		"--partitions 1", "--id-window 2h --retain 1d",
	} {
		args := f.on("create", strings.Fields(line)...)
		ok(t, args...)
		f.send("", "gone")
		for _, g := range f.status().Groups {
			f.settle(g.Name, event.Ack, "")
		}
		before := f.status()
		assert.NotContains(t, ok(t, args...), "Created", line)
		assert.Equal(t, before, f.status(), line)
	}
}

func TestCreate_DemandsAnOrderOnlyForANewGroup(t *testing.T) {
	f := &fixture{t: t, home: filepath.Join(t.TempDir(), "shop.db")}
	ok(t, f.on("create", "billing", "--partitions", "4", "--order", "key")...)
	ok(t, f.on("create", "billing", "--partitions", "4")...)
	r := run(t, f.on("create", "--partitions", "4", "--id-window", "5h", "--", "billing", "mail")...)
	assert.Equal(t, exitUsage, r.code)
	assert.Contains(t, r.err, "the new group mail needs --order")
	assert.Contains(t, ok(t, f.on("create", "mail", "--id-window", "2h")...),
		"Its id window is 2h0m0s, and was 1h0m0s.\nCreated the group mail.")
}

func checkCreate(t *testing.T, address string, maxBytes int64) {
	ok(t, "create", address, "orders.v1", "billing", "--retain", "1d")
	ok(t, "create", address, "orders.v1", "audit", "--order", "partition")
	ok(t, "create", address, "orders.v1", "--", "audit", "billing")
	assert.Contains(t, run(t, "create", address, "orders.v1", "report").err, "the group audit is ordered by partition")
	ok(t, "create", address, "orders.v1", "report", "--order", "key", "--start", "end")
	ok(t, "retain", address, "orders.v1", "--for", "2d")
	assert.Contains(t, run(t, "create", address, "other", "g", "--capacity", "5").err, "created with 1000000")

	b, err := eventbroker.At(t.Context(), address, eventbroker.Options{})
	require.NoError(t, err)
	defer func() { assert.NoError(t, b.Close()) }()
	assert.Equal(t, broker.Options{MaxPayload: 1 << 20, KafkaLimits: true, MaxBytes: maxBytes}, b.Options())
	status, err := b.Inspect("orders.v1")
	require.NoError(t, err)
	assert.Equal(t, 1, status.Partitions)
	assert.Equal(t, 48*time.Hour, status.History.Duration)
	orders := map[string]event.Order{}
	for _, g := range status.Groups {
		orders[g.Name] = g.Order
	}
	assert.Equal(t, map[string]event.Order{"audit": event.ByPartition, "billing": event.ByKey, "report": event.ByKey},
		orders)
}
