package eventbroker_test

import (
	"context"
	"log/slog"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// A lineLog passes each line of a logger to the test.
type lineLog chan string

func (l lineLog) Write(line []byte) (int, error) {
	l <- string(line)
	return len(line), nil
}

func TestServe_WarnsOfASecondConnection(t *testing.T) {
	checkSecondConnection(t, filepath.Join(t.TempDir(), "shop.db"))
}

func TestCluster_ServeWarnsOfASecondConnection(t *testing.T) {
	checkSecondConnection(t, startCluster(t)+"/shop")
}

func checkSecondConnection(t *testing.T, address string) {
	log := make(lineLog, 100)
	defer slog.SetDefault(slog.Default())
	slog.SetDefault(slog.New(slog.NewTextHandler(log, nil)))
	// countWarnings stops the services first, because a stop returns after their last entry.
	countWarnings := func(services ...*event.Service) (count int) {
		for _, s := range services {
			s.Stop(t.Context())
		}
		for range len(log) {
			count += strings.Count(<-log, "this process serves from two connections")
		}
		return count
	}
	connect := func(address string) *event.Broker { return open(t, address, eventbroker.Options{}) }
	serve := func(b *event.Broker, topic string) *event.Service {
		must(b.Create(topic, 1))
		ignore := func(context.Context, *event.HeldRecord) error { return nil }
		return must(b.Serve(topic, "g", ignore, event.ServeOptions{}))
	}
	first := connect(address)
	second := connect(address)

	assert.Zero(t, countWarnings(serve(first, "a"), serve(first, "b")), "one connection serves")
	assert.Zero(t, countWarnings(serve(second, "a")), "one connection serves after the other")
	elsewhere := connect(filepath.Join(t.TempDir(), "other.db"))
	assert.Zero(t, countWarnings(serve(first, "a"), serve(elsewhere, "a")), "two homes")
	assert.Zero(t, countWarnings(serve(connect("memory:"), "a"), serve(connect("memory:"), "a")), "memory")
	closed := connect(address)
	forgotten := serve(closed, "a")
	assert.NoError(t, closed.Close())
	assert.Zero(t, countWarnings(serve(second, "a"), forgotten), "the earlier connection is closed")

	assert.Equal(t, 1, countWarnings(serve(first, "a"), serve(second, "b"), serve(second, "c")))
}
