package main

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

func TestCreate_LikeAt(t *testing.T) {
	checkCreateLikeAt(t, filepath.Join(t.TempDir(), "shop.db"), 0)
}

func TestCreate_WarnsInTheOrderOfTheGroups(t *testing.T) {
	path := filepath.Join(t.TempDir(), "shop.db")
	ok(t, "create", path, "orders", "billing", "--like-at")
	assert.Regexp(t, `(?s)audit is ordered by partition.*mail is ordered by partition`,
		run(t, "create", path, "orders", "audit", "mail").err)
}

func checkCreateLikeAt(t *testing.T, address string, maxBytes int64) {
	ok(t, "create", address, "orders.v1", "billing", "--like-at", "--retain", "1d")
	assert.Contains(t, run(t, "create", address, "orders.v1", "audit").err, "audit is ordered by partition, unlike")
	assert.Contains(t, ok(t, "create", address, "orders.v1", "audit", "report", "--like-at", "--start", "end"),
		"The group audit exists already.")
	ok(t, "retain", address, "orders.v1", "--for", "2d")
	assert.Contains(t, run(t, "create", address, "other", "--like-at", "--capacity", "5").err, "created with 1000000")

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
