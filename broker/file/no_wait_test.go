package file

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/event/service"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/internal/stopwatch"
)

var notWaiting = private.WithoutWaiting(context.Background())

// roomy returns a tuning with a long journal, and without syncs in the background.
func roomy(disk *fakeDisk) tuning {
	tuned := quiet(disk)
	tuned.room = 64 << 10
	tuned.maxRoom = tuned.room
	tuned.retired = 1 << 30
	return tuned
}

func trySend(b *event.Broker, payload string) error {
	_, err := b.Send(notWaiting, "t", payload, event.SendOptions{Timeout: event.Forever})
	return err
}

// soon waits until a call succeeds without waiting. A busy machine can make any disk look slow.
func soon(t *testing.T, b *event.Broker, call func() bool) {
	t.Helper()
	eventually(t, "a call succeeds without waiting", func() bool {
		must(b.Topics()) // reads the header from time to time
		return call()
	})
}

// FI-13.
func TestWithoutWaiting(t *testing.T) {
	type rig struct {
		b, other  *event.Broker
		c, holder *client
		disk      *fakeDisk
	}
	for name, obstruct := range map[string]func(r rig) (end func()){
		"a stopped process": func(r rig) func() { return stop(r.holder) },
		"another call": func(r rig) func() {
			r.c.mu.Lock()
			return r.c.mu.Unlock
		},
		"a sync that hangs": func(r rig) func() {
			r.disk.mu.Lock()
			synced := make(chan error)
			go func() { synced <- r.c.sync() }()
			eventually(t, "the sync has taken long", r.c.disk.mayBlock)
			return func() {
				r.disk.mu.Unlock()
				assert.NoError(t, <-synced) // Close does not wait for a sync that no call has begun
			}
		},
		"a slow disk": func(r rig) func() {
			r.disk.locked(func() { r.disk.observe = func(diskOp) { time.Sleep(slowAccess) } })
			must(r.b.Create("slow", 1))
			return func() { r.disk.locked(func() { r.disk.observe = nil }) }
		},
		"a full partition": func(r rig) func() {
			must(r.b.Publish("t", 0, "fills"))
			return func() { must(r.b.Seek("t", "g", 0, 2)) }
		},
		"a dead process": func(r rig) func() {
			must(r.other.Join("t", "g", "m"))
			kill(r.other, r.holder)
			r.c.shared.reaped.Store(0)
			return func() {}
		},
		"a clock that was set back": func(r rig) func() { // the logger may wait
			r.c.local.saved.Time += time.Hour.Milliseconds()
			r.c.local.saved.HighestTime = r.c.local.saved.Time
			return func() {}
		},
		"a long way to catch up": func(r rig) func() {
			must(r.other.Create("long", 1))
			for range 2 {
				must(r.other.Publish("long", 0, strings.Repeat("x", quickBytes*2/3)))
			}
			return func() {}
		},
	} {
		t.Run(name, func(t *testing.T) {
			path := tempPath(t)
			r := rig{disk: &fakeDisk{}}
			tuned := roomy(r.disk)
			tuned.room, tuned.maxRoom = 1<<20, 1<<20
			o := Options{Capacity: 2, NoSync: true, Logger: slog.New(slog.DiscardHandler)}
			r.b, r.c = connect(t, path, o, tuned)
			tuned.wrap = roomy(&fakeDisk{}).wrap
			r.other, r.holder = connect(t, path, Options{NoSync: true}, tuned)
			must(r.b.Create("t", 1))
			must(r.b.CreateGroup("t", "g"))
			soon(t, r.b, func() bool { return trySend(r.b, "first") == nil })

			end := obstruct(r)
			err := trySend(r.b, "refused")
			end()
			require.ErrorIs(t, err, broker.ErrWouldWait)
			soon(t, r.b, func() bool { return trySend(r.b, "last") == nil })
			for _, record := range must(r.b.Peek("t", "", 0, 0, 10)) {
				assert.NotEqual(t, "refused", record.Payload)
			}
		})
	}
}

// Checkpoints and growth are left to the repetition, and each record is stored once.
func TestWithoutWaiting_WritesOnlyItsCall(t *testing.T) {
	disk := &fakeDisk{}
	b := openTuned(t, tempPath(t), Options{NoSync: true}, roomy(disk))
	must(b.Create("t", 1))
	var writes, direct int
	disk.locked(func() { disk.observe = func(diskOp) { writes++ } })
	payload := strings.Repeat("x", 1000)
	const count = 1000
	for range count {
		writes = 0
		err := trySend(b, payload)
		if err == nil {
			require.Equal(t, 1, writes)
			direct++
			continue
		}
		require.ErrorIs(t, err, broker.ErrWouldWait)
		require.Zero(t, writes)
		must(b.Send(t.Context(), "t", payload, event.SendOptions{}))
	}
	assert.Less(t, direct, count)
	assert.EqualValues(t, count, must(b.Describe("t")).Partitions[0].Next)
}

func TestWithoutWaiting_WithSync(t *testing.T) {
	for _, o := range []Options{{Sync: true}, {}} {
		b := openTuned(t, tempPath(t), o, roomy(&fakeDisk{}))
		must(b.Create("t", 1))
		must(b.Publish("t", 0, "first"))
		consumer := must(must(b.Topic("t")).Join("g", "m"))
		require.ErrorIs(t, trySend(b, "refused"), broker.ErrWouldWait)
		syncsLater := private.WithSyncLater(t.Context())
		_, err := private.Next(syncsLater, consumer, event.Taken{}, nil, 1, &private.NextOptions{})
		require.ErrorIs(t, err, broker.ErrWouldWait, "the disk might lack the record")
		ack := []event.Settlement{must(consumer.Next(t.Context(), nil, 1)).Records[0].Settle(event.Ack)}
		settles := func() bool {
			_, err := private.Next(notWaiting, consumer, event.Taken{}, ack, 0, &private.NextOptions{})
			return !errors.Is(err, broker.ErrWouldWait)
		}
		if o.Sync {
			assert.False(t, settles())
		} else {
			soon(t, b, settles)
		}
	}
}

// A worker that is refused still holds its record, so the repetition acknowledges it.
func TestTryNext(t *testing.T) {
	for _, prefetch := range []int{0, 8} {
		path := tempPath(t)
		b := openTuned(t, path, Options{NoSync: true}, roomy(&fakeDisk{}))
		_, holder := connect(t, path, Options{NoSync: true}, roomy(&fakeDisk{}))
		must(b.Create("t", 1))
		for range 3 {
			must(b.Publish("t", 0, "x"))
		}
		s, err := private.NewService(b, "t", "g", service.Options{Workers: 1, Prefetch: prefetch})
		require.NoError(t, err)
		must(s.Join(t.Context()))
		var step service.Step
		soon(t, b, func() bool {
			step = s.TryNext(1, 0, service.Forever)
			return !step.WouldWait
		})
		first := step.Delivery.Delivery

		resume := stop(holder)
		step = s.TryNext(1, first, service.Forever)
		resume()
		require.Equal(t, service.Step{WouldWait: true}, step)
		second := s.Next(1, first, service.Forever, service.Forever).Delivery
		assert.EqualValues(t, 1, second.Offset)

		resume = stop(holder)
		isAcked := s.TryAck(second.Delivery)
		resume()
		require.Equal(t, prefetch > 0, isAcked)
		assert.EqualValues(t, 2, s.Next(1, second.Delivery, service.Forever, service.Forever).Delivery.Offset)
		s.Close()
	}
}

// A postponingClient leaves each call to the next call of its client.
type postponingClient struct{ *client }

func (c postponingClient) Do(_ context.Context, r *remote.Request) ([]byte, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.pending = append(c.pending, bytes.Clone(r.Call))
	return nil, broker.ErrUnknownOutcome
}

// One of the postponed calls needs a quarantine, which only a call that may wait can begin.
func TestWithoutWaiting_DropsNoPostponedCall(t *testing.T) {
	path := damagedFile(t, 2, event.ByPartition, func(b *event.Broker) { fillPartitions(b, 2, event.SendOptions{}) })
	b, c := connect(t, path, Options{NoSync: true, Logger: slog.New(slog.DiscardHandler)}, roomy(&fakeDisk{}))
	must(b.Join("t", "g", "m"))
	postponing := private.NewRemote(postponingClient{c}, c.settings.Limits)
	for range recordsOfAPartition {
		var acks []event.Settlement
		for _, r := range must(b.NextAt("t", "g", "m", nil, 2, time.Now())).Records {
			acks = append(acks, r.Settle(event.Ack))
		}
		_, err := postponing.NextAt("t", "g", "m", acks, 2, time.Now())
		require.ErrorIs(t, err, broker.ErrUnknownOutcome)
		_ = trySend(b, "x")
	}
	assert.EqualValues(t, recordsOfAPartition, must(b.Describe("t")).Groups[0].Partitions[1].Committed)
}

// A key with many records makes a call repeat itself until they have all moved out of the window.
func TestWithoutWaiting_DoesNotRepeatItself(t *testing.T) {
	disk := &fakeDisk{}
	tuned := roomy(disk)
	tuned.room, tuned.maxRoom = 16<<20, 16<<20
	b := openTuned(t, tempPath(t), Options{Capacity: 1 << 20, NoSync: true}, tuned)
	must(b.Create("t", 1))
	must(b.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey}))
	consumer := must(must(b.Topic("t")).Consumer("g", "m"))
	batch := slices.Repeat([]event.ProducerRecord{{Key: "k"}}, 1000)
	for range 10 {
		must(b.SendMany(t.Context(), "t", batch, event.SendManyOptions{}))
	}
	must(b.Send(t.Context(), "t", "other", event.SendOptions{Key: "other"}))
	next := func(ctx context.Context, settlements ...event.Settlement) (event.Taken, error) {
		return private.Next(ctx, consumer, event.Taken{}, settlements, 1, &private.NextOptions{})
	}
	first := must(next(t.Context())).Records[0]
	var writes int
	disk.locked(func() { disk.observe = func(diskOp) { writes++ } })
	soon(t, b, func() bool {
		taken, _ := next(notWaiting, first.Settle(event.Keep))
		return len(taken.Settled) == 1 // a call that has settled must not fail
	})
	assert.Equal(t, 1, writes)
	_, err := next(notWaiting)
	require.ErrorIs(t, err, broker.ErrWouldWait)
	assert.Equal(t, "other", must(next(t.Context())).Records[0].Payload)
}

// A busy machine makes some steps long, but a coarse clock makes all of them long.
func TestStopwatch_CanMeasureASpin(t *testing.T) {
	eventually(t, "most steps are shorter than a spin", func() bool {
		short := 0
		for range 100 {
			began := stopwatch.Now()
			now := began
			for now == began {
				now = stopwatch.Now()
			}
			if now-began < spinTime {
				short++
			}
		}
		return short > 90
	})
}
