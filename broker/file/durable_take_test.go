package file

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/event/service"
)

// waysToAnOffset give the record "new" the offset 1 of the topic t, which holds one record, or leave that to the take.
// The broker does not sync. Only its member m of the group g holds the offset 0.
var waysToAnOffset = map[string]func(ctx context.Context, b *event.Broker, ack func()){
	"publish": func(_ context.Context, b *event.Broker, ack func()) {
		ack()
		must(b.Publish("t", 0, "new"))
	},
	"publish_many": func(_ context.Context, b *event.Broker, ack func()) {
		ack()
		must(b.PublishMany("t", []event.Message{{Payload: "new"}}))
	},
	"send_many": func(ctx context.Context, b *event.Broker, ack func()) {
		ack()
		must(b.SendMany(ctx, "t", []event.ProducerRecord{{Payload: "new"}}, event.SendManyOptions{}))
	},
	"a send before a checkpoint": func(ctx context.Context, b *event.Broker, ack func()) {
		ack()
		must(b.Send(ctx, "t", "new", event.SendOptions{}))
		must(b.Send(ctx, "t", strings.Repeat("x", 5000), event.SendOptions{Delay: time.Hour}))
	},
	"a due record": func(ctx context.Context, b *event.Broker, ack func()) {
		ack()
		must(b.Send(ctx, "t", "new", event.SendOptions{Delay: time.Millisecond}))
	},
	"end_delay": func(ctx context.Context, b *event.Broker, ack func()) {
		ack()
		must(b.Send(ctx, "t", "new", event.SendOptions{ID: "x", Delay: time.Hour}))
		must(b.EndDelay("t", "x"))
	},
	"room after an ack": func(_ context.Context, b *event.Broker, ack func()) {
		must(b.StartSend("t", "new", event.SendOptions{}, time.Hour))
		ack()
	},
}

// waysToTake join the group g, and return a function that makes one attempt to take a record, and returns its payload.
var waysToTake = map[string]func(t *testing.T, b *event.Broker) (take func() string){
	"poll": func(_ *testing.T, b *event.Broker) func() string {
		must(b.Join("t", "g", "w"))
		return func() string {
			for _, r := range must(b.Poll("t", "g", "w", 1)) {
				return r.Payload
			}
			return ""
		}
	},
	"next": func(_ *testing.T, b *event.Broker) func() string {
		must(b.Join("t", "g", "w"))
		return func() string {
			for _, r := range must(b.NextAt("t", "g", "w", nil, 1, time.Now())).Records {
				return r.Payload
			}
			return ""
		}
	},
	"a service":               takerOf(service.Options{Workers: 1}),
	"a service with prefetch": takerOf(service.Options{Workers: 1, Prefetch: 8}),
}

func joinService(t *testing.T, b *event.Broker, o service.Options) *service.Service {
	s, err := private.NewService(b, "t", "g", o)
	require.NoError(t, err)
	t.Cleanup(s.Close)
	must(s.Join(t.Context()))
	return s
}

// takerOf takes like a binding, which first tries without waiting.
func takerOf(o service.Options) func(*testing.T, *event.Broker) func() string {
	return func(t *testing.T, b *event.Broker) func() string {
		s := joinService(t, b, o)
		return func() string {
			step := s.TryNext(1, 0, service.Forever)
			if step.WouldWait {
				step = s.Next(1, 0, service.Forever, 0)
			}
			if step.Delivery == nil {
				return ""
			}
			return step.Delivery.Payload
		}
	}
}

// FI-03. The power fails as soon as a worker has the record.
func TestLossOfPower_KeepsTheOffsetOfEachTakenRecord(t *testing.T) {
	for way, giveOffset := range waysToAnOffset {
		for taker, join := range waysToTake {
			t.Run(way+", taken by "+taker, func(t *testing.T) {
				disk, tuned := newPowerDisk()
				tuned.room, tuned.maxRoom = 4096, 4096
				path := tempPath(t)
				sender := openTuned(t, path, Options{Capacity: 1, NoSync: true}, tuned)
				worker := openTuned(t, path, Options{}, tuned)
				must(sender.Create("t", 1))
				must(sender.Join("t", "g", "m"))
				must(sender.Publish("t", 0, "old"))
				must(sender.Poll("t", "g", "m", 1))
				take := join(t, worker) // m comes first, so it keeps the partition
				giveOffset(t.Context(), sender, func() {
					must(sender.Ack("t", "g", "m", 0, 0))
					must(sender.Leave("t", "g", "m"))
				})
				eventually(t, "the worker gets the record", func() bool { return take() == "new" })
				left := must(disk.restart(t).Peek("t", "", 0, 1, 1))
				require.Len(t, left, 1, "another record would get the offset")
				assert.Equal(t, "new", left[0].Payload)
			})
		}
	}
}

// FI-03. The end of a crashed session makes a dead letter, and so gives the waiting record its offset.
func TestLossOfPower_KeepsTheOffsetThatACrashHasMadeRoomFor(t *testing.T) {
	disk, tuned := newPowerDisk()
	tuned.room, tuned.maxRoom = 4096, 4096
	path := tempPath(t)
	sender := openTuned(t, path, Options{Capacity: 1, NoSync: true}, tuned)
	worker := openTuned(t, path, Options{}, tuned)
	must(sender.Create("t", 1))
	must(sender.CreateGroup("t", "g"))
	must(sender.Publish("t", 0, "old"))
	must(sender.StartSend("t", "new", event.SendOptions{}, time.Hour))
	must(worker.Join("t", "g", "w"))
	for len(must(sender.Failures("t", "g"))) == 0 {
		crashing, c := connect(t, path, Options{NoSync: true}, tuned)
		must(crashing.JoinWith("t", "g", "m", event.Rules{MaxAttempts: 1})) // it comes before w
		eventually(t, "m gets the record", func() bool {
			return len(must(crashing.NextAt("t", "g", "m", nil, 1, time.Now())).Records) == 1
		})
		kill(crashing, c)
		eventually(t, "m has left", func() bool { return len(must(sender.Inspect("t")).Groups[0].Members) == 1 })
	}
	require.Equal(t, "new", must(worker.Poll("t", "g", "w", 1))[0].Payload)
	assert.EqualValues(t, 2, must(disk.restart(t).Describe("t")).Partitions[0].Next)
}

// tryUntilTaken repeats TryNext until it has taken the topic's only waiting record. A busy machine can make any disk
// look slow, and the call then takes nothing.
func tryUntilTaken(t *testing.T, b *event.Broker, s *service.Service, last int64) {
	soon(t, b, func() bool {
		assert.Equal(t, service.Step{WouldWait: true}, s.TryNext(1, last, service.Forever))
		group := must(b.Inspect("t")).Groups[0]
		return group.InFlight == 1 && group.Lag == 1
	})
}

// FI-03, FI-13.
func TestTryNext_LeavesARecordThatTheDiskLacksToTheRepetition(t *testing.T) {
	type rig struct {
		b    *event.Broker
		s    *service.Service
		disk *fakeDisk
	}
	for name, test := range map[string]func(t *testing.T, r rig, repeat func() service.Step){
		"it is handled": func(t *testing.T, _ rig, repeat func() service.Step) {
			d := repeat().Delivery
			assert.Equal(t, []any{"second", 1}, []any{d.Payload, d.Attempt})
		},
		"it is revoked": func(t *testing.T, r rig, repeat func() service.Step) {
			must(r.b.Seek("t", "g", 0, 2))
			if d := repeat().Delivery; d != nil { // the service's watch had not learned of the seek yet
				assert.True(t, r.s.Revoked(d))
			}
		},
		"the service stops": func(t *testing.T, r rig, repeat func() service.Step) {
			r.s.Stop()
			assert.Equal(t, service.Step{End: true}, repeat())
			d := joinService(t, r.b, service.Options{Workers: 1}).Next(1, 0, service.Forever, service.Forever).Delivery
			assert.Equal(t, []any{"second", 1}, []any{d.Payload, d.Attempt})
		},
		"the worker goes on with batches": func(t *testing.T, r rig, _ func() service.Step) {
			d := r.s.NextBatch(1, 0, 8, 0, service.Forever, 0).Delivery
			require.NotNil(t, d)
			assert.Equal(t, []any{"second", 1}, []any{d.Payload, d.Attempt})
		},
		"the sync fails": func(t *testing.T, r rig, repeat func() service.Step) {
			r.disk.locked(func() { r.disk.refuse = refuseSyncs })
			assert.Nil(t, repeat().Delivery)
			assert.ErrorIs(t, r.s.WaitEnd(t.Context(), service.Caller{}), broker.ErrStorage)
		},
	} {
		t.Run(name, func(t *testing.T) {
			path := tempPath(t)
			r := rig{disk: &fakeDisk{}}
			r.b = openTuned(t, path, Options{}, roomy(r.disk))
			sender := openTuned(t, path, Options{NoSync: true}, roomy(r.disk))
			must(r.b.Create("t", 1))
			must(r.b.Publish("t", 0, "first"))
			r.s = joinService(t, r.b, service.Options{Workers: 1})
			first := r.s.Next(1, 0, service.Forever, service.Forever).Delivery.Delivery
			must(sender.Publish("t", 0, "second"))
			tryUntilTaken(t, r.b, r.s, first)
			test(t, r, func() service.Step { return r.s.Next(1, first, service.Forever, 0) })
		})
	}
}

func refuseSyncs(op diskOp) error {
	if op.kind == "sync" {
		return errors.New("the disk is gone")
	}
	return nil
}
