package file

import (
	"context"
	"log/slog"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// serveLogged starts a service of the group g, and returns it with the log of all services.
func serveLogged(t *testing.T, b *event.Broker, handler event.Handler) (*event.Service, *syncLog) {
	log := &syncLog{}
	before := slog.Default()
	slog.SetDefault(slog.New(slog.NewTextHandler(log, nil)))
	s := must(b.Serve("t", "g", handler, event.ServeOptions{Member: "a"}))
	t.Cleanup(func() {
		s.Stop(t.Context())
		slog.SetDefault(before)
	})
	return s, log
}

func succeed(context.Context, *event.HeldRecord) error { return nil }

// SV-06, FI-10.
func TestDrain_FailsIfOnlyDamageIsLeft(t *testing.T) {
	b := openQuietly(t, damagedFile(t, 2, event.ByPartition, func(b *event.Broker) {
		fillPartitions(b, 2, event.SendOptions{})
	}))
	s, _ := serveLogged(t, b, succeed)
	err := s.Drain(t.Context())
	require.ErrorIs(t, err, broker.ErrDamaged)
	assert.ErrorContains(t, err, remote.DamageAdvice(false))
	assert.Equal(t, err, s.Wait(t.Context()))
	assert.Zero(t, must(b.Describe("t")).Groups[0].Partitions[1].Lag, "the sound partition is drained")
}

// SV-06.
func TestDrain_FailsIfAnotherConnectionDeletesTheTopic(t *testing.T) {
	path := tempPath(t)
	b := openQuietly(t, path)
	must(b.Create("t", 1))
	s, log := serveLogged(t, b, succeed)
	must(b.Send(t.Context(), "t", "later", event.SendOptions{Delay: time.Hour}))
	drained := make(chan error)
	go func() {
		err := s.Drain(t.Context())
		drained <- err
	}()
	eventually(t, "the drain waits", func() bool { return log.count("drain waits") > 0 })
	must(openQuietly(t, path).DeleteTopic("t"))
	require.ErrorIs(t, <-drained, broker.ErrInvalidArgument)
}

// SV-05. A copy of the file has the same ID and the same names, but other groups.
func TestWaitIdle_KnowsItsOwnGroupInAnotherConnection(t *testing.T) {
	path := tempPath(t)
	first := openQuietly(t, path)
	must(first.Create("t", 1))
	require.NoError(t, first.Close())
	copied := tempPath(t)
	require.NoError(t, os.WriteFile(copied, must(os.ReadFile(path)), 0o600))

	b := openQuietly(t, path)
	own := must(openQuietly(t, path).Serve("t", "g", succeed, event.ServeOptions{Member: "z"}))
	defer own.Stop(t.Context())
	inCopy := openQuietly(t, copied)
	must(inCopy.Send(t.Context(), "t", "soon", event.SendOptions{Delay: 200 * time.Millisecond}))
	other, _ := serveLogged(t, inCopy, succeed)
	waited := make(chan error, 2)
	serveLogged(t, b, func(ctx context.Context, _ *event.HeldRecord) error {
		ctx, cancel := context.WithTimeout(ctx, time.Minute)
		defer cancel()
		waited <- other.WaitIdle(ctx)
		waited <- own.WaitIdle(ctx)
		return nil
	})
	must(b.Publish("t", 0, "a"))
	require.NoError(t, <-waited)
	err := <-waited
	require.ErrorIs(t, err, broker.ErrTimedOut)
	assert.ErrorContains(t, err, "would wait for itself")
}

// SV-23. A service with prefetch compares this number before it begins a record.
func TestInterruptions_ShowTheCallsOfOtherConnections(t *testing.T) {
	path := tempPath(t)
	_, c := connect(t, path, Options{}, quiet(&fakeDisk{}))
	other := openTuned(t, path, Options{}, quiet(&fakeDisk{}))
	must(other.Create("t", 1))
	interrupts := func(call func()) bool {
		before := c.Interruptions()
		call()
		return c.Interruptions() > before
	}
	assert.True(t, interrupts(func() { must(other.Join("t", "g", "m")) }))
	assert.False(t, interrupts(func() { must(other.Send(t.Context(), "t", "x", event.SendOptions{})) }))
	assert.False(t, interrupts(func() { must(other.NextAt("t", "g", "m", nil, 1, time.Now())) }))
	assert.True(t, interrupts(func() { must(other.Seek("t", "g", 0, 1)) }))
	assert.True(t, interrupts(func() { must(other.Pause("t", "g")) }))
	assert.True(t, interrupts(func() { must(other.Leave("t", "g", "m")) }))
	assert.True(t, interrupts(func() { require.NoError(t, other.Close()) }))
}
