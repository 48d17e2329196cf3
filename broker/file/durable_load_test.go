package file

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
)

// A sighting says that a program has learned the offset of a record, as its sender or its handler.
type sighting struct {
	ops       int // how many the disk had got by then
	offset    int64
	payload   string
	isHandled bool
}

// sendsUnderLoad are the kinds of senders. Each returns when its record counts as sent.
var sendsUnderLoad = []func(ctx context.Context, b *event.Broker, payload string) event.Receipt{
	func(ctx context.Context, b *event.Broker, payload string) event.Receipt {
		return must(b.Send(ctx, "t", payload, event.SendOptions{Timeout: event.Forever}))
	},
	func(ctx context.Context, b *event.Broker, payload string) event.Receipt {
		batch := []event.ProducerRecord{{Payload: payload}}
		return must(b.SendMany(ctx, "t", batch, event.SendManyOptions{Timeout: event.Forever}))[0]
	},
	func(ctx context.Context, b *event.Broker, payload string) event.Receipt {
		o := event.SendOptions{Timeout: event.Forever}
		at, err := b.Send(private.WithSyncLater(ctx), "t", payload, o)
		if err != nil {
			return must(b.Send(ctx, "t", payload, o))
		}
		return must(at, private.AwaitSends(b))
	},
}

// runLoad lets six senders and four workers of two connections share a small partition, and returns all that the disk
// has got and that they have seen.
func runLoad(t *testing.T) (h history, seen []sighting) {
	disk := recordedDisk(&h.ops)
	note := func(s sighting) {
		disk.locked(func() {
			s.ops = len(h.ops)
			seen = append(seen, s)
		})
	}
	tuned := small(disk)
	tuned.room, tuned.maxRoom = 2048, 2048
	tuned.wrap = func(d device) device { return slowDevice{fakeDevice{d, disk}} }
	path := tempPath(t)
	var senders sync.WaitGroup
	var brokers []*event.Broker
	for connection := range 2 {
		b := openTuned(t, path, Options{Capacity: 8}, tuned)
		brokers = append(brokers, b)
		must(b.Create("t", 1))
		s := must(b.Serve("t", "g", func(_ context.Context, r *event.HeldRecord) error {
			note(sighting{offset: r.Offset, payload: r.Payload, isHandled: true})
			return nil
		}, event.ServeOptions{Workers: 2, Order: event.ByKey}))
		defer s.Stop(t.Context())
		for kind, send := range sendsUnderLoad {
			senders.Go(func() {
				for i := range 20 {
					payload := fmt.Sprint(connection, kind, i, strings.Repeat(".", i*i))
					note(sighting{offset: send(t.Context(), b, payload).Offset, payload: payload})
					if i%5 == 0 {
						must(b.Send(t.Context(), "t", "late "+payload, event.SendOptions{Delay: time.Millisecond}))
					}
				}
			})
		}
	}
	senders.Wait()
	for _, b := range brokers {
		require.NoError(t, b.WaitIdle(t.Context(), "t", "g"))
	}
	disk.locked(func() { disk.observe = nil })
	h.returned = slices.Repeat([]int{1}, len(h.ops)) // the file exists, so its headers may be torn
	return h, seen
}

// A slowDevice takes a moment before a sync reaches the disk, so that a call which does not wait gets ahead of it. It
// takes another moment afterwards, so that other calls write during the sync.
type slowDevice struct{ device }

func (d slowDevice) Sync() error {
	sleepThread(100 * time.Microsecond)
	defer sleepThread(100 * time.Microsecond)
	return d.device.Sync()
}

// FI-03. Each round has 25 losses of power, also during checkpoints and while the header advances.
func TestLossOfPower_UnderLoad(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	path := tempPath(t)
	for round := range rounds() {
		random := rand.New(rand.NewPCG(uint64(seedAt(t, round)), 0))
		h, seen := runLoad(t)
		for range 25 {
			crash := seen[random.IntN(len(seen))].ops
			file, _ := h.content(random, crash)
			require.NoError(t, os.WriteFile(path, file, 0o600))
			b, c := connect(t, path, withoutWarnings, small(&fakeDisk{}))
			checkSightings(t, b, seen, crash)
			kill(b, c)
		}
	}
}

// checkSightings demands each record that a program has seen before the crash: handled, or still at its offset.
func checkSightings(t *testing.T, b *event.Broker, seen []sighting, crash int) {
	end := must(b.Describe("t")).Partitions[0].Next
	stored := map[int64]string{}
	must(b.JoinWith("t", "g", "reader", event.Rules{Order: event.ByKey}))
	for acks, isFirst := []event.Settlement(nil), true; isFirst || len(acks) > 0; isFirst = false {
		records := must(b.NextAt("t", "g", "reader", acks, 64, time.Now().Add(time.Hour))).Records
		acks = nil
		for _, r := range records {
			stored[r.Offset] = r.Payload
			acks = append(acks, r.Settle(event.Ack))
		}
	}
	for _, s := range seen {
		if s.isHandled && s.ops <= crash {
			if _, isStored := stored[s.offset]; !isStored {
				stored[s.offset] = s.payload
			}
		}
	}
	for _, s := range seen {
		if s.ops <= crash && s.offset == event.Delayed { // it was sent behind a due record
			require.Contains(t, slices.Collect(maps.Values(stored)), s.payload)
		} else if s.ops <= crash {
			require.Less(t, s.offset, end, "handled: %t", s.isHandled)
			require.Equal(t, s.payload, stored[s.offset], "offset %d", s.offset)
		}
	}
}

// FI-03, FI-13.
func TestSyncLater(t *testing.T) {
	open := func(t *testing.T) (*powerDisk, *event.Broker) {
		disk, tuned := newPowerDisk()
		tuned.room, tuned.maxRoom, tuned.step = 4096, 4096, 64<<10
		b := openTuned(t, tempPath(t), Options{}, tuned)
		must(b.Create("t", 1))
		for range 3 {
			soon(t, b, func() bool {
				_, err := b.Send(private.WithSyncLater(t.Context()), "t", "x", event.SendOptions{})
				return err == nil
			})
		}
		require.Zero(t, must(disk.restart(t).Describe("t")).Partitions[0].Next, "the sends have not waited")
		return disk, b
	}
	t.Run("one wait serves all sends", func(t *testing.T) {
		disk, b := open(t)
		require.NoError(t, private.AwaitSends(b))
		assert.EqualValues(t, 3, must(disk.restart(t).Describe("t")).Partitions[0].Next)
	})
	t.Run("after Close", func(t *testing.T) {
		disk, b := open(t)
		require.NoError(t, b.Close())
		require.NoError(t, private.AwaitSends(b))
		assert.EqualValues(t, 3, must(disk.restart(t).Describe("t")).Partitions[0].Next)
	})
	t.Run("the sync fails", func(t *testing.T) {
		disk, b := open(t)
		disk.locked(func() { disk.refuse = refuseSyncs })
		require.ErrorIs(t, private.AwaitSends(b), broker.ErrUnknownOutcome)
	})
	t.Run("the sync of Close fails", func(t *testing.T) {
		disk, b := open(t)
		disk.locked(func() { disk.refuse = refuseSyncs })
		require.ErrorIs(t, b.Close(), broker.ErrStorage)
		require.ErrorIs(t, private.AwaitSends(b), broker.ErrUnknownOutcome)
	})
}
