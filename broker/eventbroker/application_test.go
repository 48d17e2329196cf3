package eventbroker_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/admin/transfer"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

func TestShop_InMemory(t *testing.T) {
	t.Parallel()
	runShop(t, "memory:")
}

func TestShop_InAFile(t *testing.T) {
	t.Parallel()
	runShop(t, filepath.Join(t.TempDir(), "shop.db"))
}

func TestCluster_Shop(t *testing.T) {
	t.Parallel()
	runShop(t, startCluster(t)+"/shop")
}

// must returns the value, and panics if there is an error.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// startShop is what the shop does each time it starts.
func startShop(t *testing.T, address string) *event.Broker {
	t.Helper()
	b := open(t, address, eventbroker.Options{})
	must(b.CreateWith("orders.v1", event.CreateOptions{Groups: []string{"billing"}}))
	must(b.CreateWith("reminders", event.CreateOptions{Groups: []string{"mail"}}))
	must(b.Retain("orders.v1", event.Retention{Duration: 7 * 24 * time.Hour}))
	return b
}

// restore returns the path of a new broker with the content of the backup.
func restore(t *testing.T, backup string) string {
	to := transfer.Home{Path: filepath.Join(t.TempDir(), "shop.db")}
	must(transfer.Copy(t.Context(), transfer.Home{Path: backup}, to, transfer.Changes{}, transfer.Options{}))
	return to.Path
}

// handle serves the group until it is idle, and returns the payloads that the handler has accepted.
func handle(t *testing.T, b *event.Broker, group string) (payloads []string) {
	t.Helper()
	s := must(b.Serve("orders.v1", group, func(_ context.Context, r *event.HeldRecord) error {
		if r.Payload == "poison" {
			r.RejectBecause("no order")
		} else {
			payloads = append(payloads, r.Payload)
		}
		return nil
	}, event.ServeOptions{}))
	require.NoError(t, s.WaitIdle(t.Context()))
	require.NoError(t, s.Close())
	return payloads
}

// runShop knows nothing about the home.
func runShop(t *testing.T, address string) {
	ctx := t.Context()
	b := startShop(t, address)
	large := strings.Repeat("x", 100_000)
	for i, payload := range []string{large, "poison", "pen"} {
		must(b.Send(ctx, "orders.v1", payload, event.SendOptions{Key: "bob", ID: fmt.Sprint("order-", i)}))
	}
	for batch := range 5 {
		reminders := make([]event.ProducerRecord, 1000)
		for i := range reminders {
			reminders[i] = event.ProducerRecord{Payload: "call", ID: fmt.Sprint(batch, "-", i), Delay: 72 * time.Hour}
		}
		must(b.SendMany(ctx, "reminders", reminders, event.SendManyOptions{}))
	}
	assert.Equal(t, []string{large, "pen"}, handle(t, b, "billing"))

	backup := filepath.Join(t.TempDir(), "shop.backup")
	require.NoError(t, b.Backup(backup))
	must(b.Send(ctx, "orders.v1", "cup", event.SendOptions{Key: "bob"}))
	require.NoError(t, b.Backup(backup), "it replaces the first backup")
	assert.Len(t, must(os.ReadDir(filepath.Dir(backup))), 1, "no temporary file is left")

	_, err := open(t, backup, eventbroker.Options{}).Create("orders.v1", 1)
	require.ErrorContains(t, err, "restore it first")
	path := restore(t, backup)
	restored := startShop(t, path)
	assert.Equal(t, b.Options(), restored.Options())
	assert.ErrorIs(t, b.Backup(path), broker.ErrInUse)
	for _, b := range []*event.Broker{b, restored} {
		assert.Equal(t, 5000, must(b.Inspect("reminders")).Delayed)
		assert.True(t, must(b.Cancel("reminders", "4-999")))
		assert.True(t, must(b.Send(ctx, "orders.v1", "pen", event.SendOptions{ID: "order-2"})).Duplicate)
		assert.Equal(t, "no order", must(b.Failures("orders.v1", "billing"))[0].Reason)
		assert.Equal(t, []string{"cup"}, handle(t, b, "billing"))
		must(b.CreateGroup("orders.v1", "report", event.Oldest))
		assert.Equal(t, []string{large, "pen", "cup"}, handle(t, b, "report"))
	}
	require.NoError(t, restored.Close())
	assert.ErrorContains(t, b.Backup(path), "has a broker that was in use")
	assert.ErrorContains(t, b.Backup(filepath.Join(backup+".d", "x")), "folder that does not exist")
	require.NoError(t, b.Close())
	assert.ErrorIs(t, b.Backup(backup+"2"), broker.ErrClosed)
}

// MV-03
func TestCluster_ShopMovesFromAFile(t *testing.T) {
	t.Parallel()
	from := transfer.Home{Path: filepath.Join(t.TempDir(), "shop.db")}
	to := transfer.Home{URL: startCluster(t), Name: "shop"}
	must(startShop(t, from.Path).Send(t.Context(), "orders.v1", "pen", event.SendOptions{}))
	_, err := transfer.Copy(t.Context(), from, to, transfer.Changes{}, transfer.Options{})
	require.ErrorContains(t, err, "give the copy max_bytes")
	must(transfer.Copy(t.Context(), from, to, transfer.Changes{MaxBytes: new(int64(1 << 30))}, transfer.Options{}))
	assert.Equal(t, []string{"pen"}, handle(t, startShop(t, to.URL+"/shop"), "billing"))
}

func TestBackup_InMemoryIsOfOneInstant(t *testing.T) {
	t.Parallel()
	checkOneInstant(t, "memory:")
}

func TestCluster_BackupIsOfOneInstant(t *testing.T) {
	t.Parallel()
	checkOneInstant(t, startCluster(t)+"/shop")
}

// checkOneInstant makes backups while a sender goes round the topics, and a member holds a record (FI-09).
func checkOneInstant(t *testing.T, address string) {
	b := open(t, address, eventbroker.Options{})
	topics := strings.Split("abcdefgh", "")
	for _, topic := range topics {
		must(b.Create(topic, 1))
		must(b.Publish(topic, 0, "first"))
	}
	must(b.Join("a", "g", "m"))
	require.Len(t, must(b.Poll("a", "g", "m", 1)), 1)
	sent := 0
	for range 3 {
		path := filepath.Join(t.TempDir(), "backup")
		done := make(chan error, 1)
		go func() { done <- b.Backup(path) }()
		for limit := sent + 30_000; len(done) == 0 && sent < limit; sent++ {
			must(b.Publish(topics[sent%len(topics)], 0, "next"))
		}
		require.NoError(t, <-done)
		restored := open(t, restore(t, path), eventbroker.Options{})
		status := must(restored.InspectAll())
		for k := 1; k < len(topics); k++ {
			assert.LessOrEqual(t, status[topics[k]].Retained, status[topics[k-1]].Retained)
		}
		assert.LessOrEqual(t, status["a"].Retained, status["h"].Retained+1)
		must(restored.Join("a", "g", "other"))
		assert.Equal(t, "first", must(restored.Poll("a", "g", "other", 1))[0].Payload)
	}
}
