package progress

import (
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// killer is a topic whose record crashes its process. The other topic is healthy.
const killer = "killer"

// SV-38.
func TestTwoConnections_InAFile(t *testing.T) {
	skipUnlessLong(t)
	folder := t.TempDir()
	path := filepath.Join(folder, "orders.db")
	testTwoConnections(t, path, folder+"/../"+filepath.Base(folder)+"/orders.db")
}

// SV-38.
func TestTwoConnections_OnACluster(t *testing.T) {
	skipUnlessLong(t)
	address := startCluster(t)
	testTwoConnections(t, address, strings.Replace(address, "127.0.0.1", "localhost", 1))
}

// testTwoConnections restarts a worker until both records are settled. The addresses lead to the same broker.
func testTwoConnections(t *testing.T, address, otherSpelling string) {
	b, err := eventbroker.At(t.Context(), address, eventbroker.Options{})
	require.NoError(t, err)
	defer func() { assert.NoError(t, b.Close()) }()
	for _, name := range []string{killer, healthy} {
		_, err = b.CreateWith(name, event.CreateOptions{Groups: []string{group}})
		require.NoError(t, err)
		_, err = b.Send(t.Context(), name, name, event.SendOptions{})
		require.NoError(t, err)
	}
	idle := make(chan error, 1)
	go func() {
		_ = b.WaitIdle(t.Context(), killer, group) // the second wait has the same error
		idle <- b.WaitIdle(t.Context(), healthy, group)
	}()

	program, err := os.Executable()
	require.NoError(t, err)
	for crashes := 0; len(idle) == 0; crashes++ {
		require.Less(t, crashes, 5)
		w := start(t, program, "-serve-twice", address+" "+otherSpelling)
		isOver := func() bool { return !w.Running() || len(idle) > 0 }
		require.Eventually(t, isOver, time.Minute, 20*time.Millisecond)
	}
	require.NoError(t, <-idle)
	for name, want := range map[string]int{killer: 1, healthy: 0} {
		deadLetters, err := b.Failures(name, group)
		require.NoError(t, err)
		assert.Len(t, deadLetters, want, name)
	}
}

// serveTwice serves each topic from a connection of its own. The two handlers meet if the broker lets them, and the
// process then crashes. The killer also crashes it alone.
func serveTwice(addresses []string) error {
	slog.SetLogLoggerLevel(slog.LevelError)
	meeting := make(chan struct{})
	handle := func(_ context.Context, r *event.HeldRecord) error {
		select {
		case meeting <- struct{}{}:
		case <-meeting:
		case <-time.After(3 * time.Second): // longer than the leases differ
			if r.Topic == healthy {
				return nil
			}
		}
		os.Exit(1)
		return nil
	}
	var services []*event.Service
	for i, name := range []string{killer, healthy} {
		// On a cluster, the two leases end at different checks.
		o := eventbroker.Options{Lease: time.Duration(4+i) * time.Second}
		b, err := eventbroker.At(context.Background(), addresses[i], o)
		if err != nil {
			return err
		}
		service, err := b.Serve(name, group, handle, event.ServeOptions{})
		if err != nil {
			return err
		}
		services = append(services, service)
	}
	return event.Run(context.Background(), services...)
}
