package file

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

const smallCapacity = 4

// fillPartition publishes until the partition 0 of the topic t is full.
func fillPartition(b *event.Broker) {
	room := smallCapacity - must(b.Describe("t")).Partitions[0].Retained
	must(b.PublishMany("t", make([]event.Message, room)))
}

// settleOne takes a record as the member m of the group g, and settles it.
func settleOne(b *event.Broker, outcome event.Outcome) {
	r := must(b.NextAt("t", "g", "m", nil, 1, time.Now())).Records[0]
	must(b.NextAt("t", "g", "m", []event.Settlement{r.Settle(outcome)}, 0, time.Now()))
}

func awaitSender(s *event.Sender) {
	if err := s.Wait(context.Background()); err != nil {
		panic(err)
	}
	must(s.Stop())
}

// durableChanges end with a call of b that must wait for the disk. The partition has two records and room for two more,
// and the member m belongs to the other connection.
var durableChanges = map[string]func(ctx context.Context, b, other *event.Broker){
	"publish": func(_ context.Context, b, _ *event.Broker) { must(b.Publish("t", 0, "new")) },
	"publish_many": func(_ context.Context, b, _ *event.Broker) {
		must(b.PublishMany("t", []event.Message{{Payload: "a"}, {Payload: "b"}}))
	},
	"send": func(ctx context.Context, b, _ *event.Broker) { must(b.Send(ctx, "t", "new", event.SendOptions{})) },
	"a send that becomes a checkpoint": func(ctx context.Context, b, _ *event.Broker) {
		must(b.Send(ctx, "t", strings.Repeat("x", 5000), event.SendOptions{}))
	},
	"a send after an ack": func(ctx context.Context, b, other *event.Broker) {
		settleOne(other, event.Ack)
		must(b.Send(ctx, "t", "new", event.SendOptions{}))
	},
	"send_many": func(ctx context.Context, b, _ *event.Broker) {
		must(b.SendMany(ctx, "t", []event.ProducerRecord{{Payload: "a"}, {Payload: "b"}}, event.SendManyOptions{}))
	},
	"a delayed send": func(ctx context.Context, b, _ *event.Broker) {
		must(b.Send(ctx, "t", "new", event.SendOptions{Delay: time.Hour}))
	},
	"a replacement": func(ctx context.Context, b, other *event.Broker) {
		must(other.Send(ctx, "t", "old", event.SendOptions{ID: "x", Delay: time.Hour}))
		must(b.Send(ctx, "t", "new", event.SendOptions{ID: "x", Delay: time.Hour, Latest: true}))
	},
	"a duplicate": func(ctx context.Context, b, other *event.Broker) {
		must(other.Send(ctx, "t", "first", event.SendOptions{ID: "x"}))
		must(b.Send(ctx, "t", "second", event.SendOptions{ID: "x"}))
	},
	"a batch of duplicates": func(ctx context.Context, b, other *event.Broker) {
		records := []event.ProducerRecord{{Payload: "a", ID: "x"}, {Payload: "b", ID: "y"}}
		must(other.SendMany(ctx, "t", records, event.SendManyOptions{}))
		must(b.SendMany(ctx, "t", records, event.SendManyOptions{}))
	},
	"a send that waits for another connection's ack": func(_ context.Context, b, other *event.Broker) {
		fillPartition(other)
		s := must(b.StartSend("t", "new", event.SendOptions{}, time.Hour))
		settleOne(other, event.Ack)
		awaitSender(s)
	},
	"a send that waits for its own connection's ack": func(_ context.Context, b, _ *event.Broker) {
		must(b.Join("t", "g", "m"))
		fillPartition(b)
		s := must(b.StartSend("t", "new", event.SendOptions{}, time.Hour))
		settleOne(b, event.Ack)
		awaitSender(s)
	},
	"a batch that waits": func(_ context.Context, b, other *event.Broker) {
		s := must(b.StartSendMany("t", make([]event.ProducerRecord, 3), time.Hour))
		settleOne(other, event.Ack)
		awaitSender(s)
	},
	"a send that waits, and ends as a duplicate": func(ctx context.Context, b, other *event.Broker) {
		fillPartition(other)
		s := must(b.StartSend("t", "second", event.SendOptions{ID: "x"}, time.Hour))
		must(other.Send(ctx, "t", "first", event.SendOptions{ID: "x", Delay: time.Hour}))
		awaitSender(s)
	},
	"redeliver": func(_ context.Context, b, other *event.Broker) {
		settleOne(other, event.Reject)
		must(b.Redeliver("t", "g", event.Deliveries(must(b.Failures("t", "g")))))
	},
	"discard": func(_ context.Context, b, other *event.Broker) {
		settleOne(other, event.Reject)
		must(b.Discard("t", "g", event.Deliveries(must(b.Failures("t", "g")))))
	},
	"seek":  func(_ context.Context, b, _ *event.Broker) { must(b.Seek("t", "g", 0, 1)) },
	"pause": func(_ context.Context, b, _ *event.Broker) { must(b.Pause("t", "g")) },
	"a repeated pause": func(_ context.Context, b, other *event.Broker) {
		must(other.Pause("t", "g"))
		must(b.Pause("t", "g"))
	},
	"create_group": func(_ context.Context, b, _ *event.Broker) { must(b.CreateGroup("t", "new")) },
}

// contentOf adds the payloads and the pause to stateOf.
func contentOf(b *event.Broker) string {
	content := fmt.Sprint(must(stateOf(b)), must(b.IsPaused("t", "g")), must(b.Peek("t", "", 0, 0, event.MaxPage)))
	for _, d := range must(b.Delayed("t", time.Time{}, 0, event.MaxPage)) {
		content += " " + d.Record.Payload
	}
	return content
}

// FI-03. The power fails as soon as the call has returned, and no maintenance has synced by chance.
func TestLossOfPower_KeepsEachDurableChange(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for name, change := range durableChanges {
		for _, modes := range [][2]string{{"sends", "no sync"}, {"sends", "sends"}, {"sync", "sends"}} {
			t.Run(fmt.Sprint(name, " with ", modes[0], " beside ", modes[1]), func(t *testing.T) {
				testDurableChange(t, change, syncModes[modes[0]], syncModes[modes[1]])
			})
		}
	}
}

// A powerDisk keeps all that it gets, so that it can imitate a loss of power.
type powerDisk struct {
	*fakeDisk
	ops []diskOp
}

// newPowerDisk also returns a tuning with which no maintenance syncs by chance.
func newPowerDisk() (*powerDisk, tuning) {
	disk := &powerDisk{}
	disk.fakeDisk = recordedDisk(&disk.ops)
	tuned := small(disk.fakeDisk)
	tuned.delay = time.Hour
	tuned.retired = 1 << 30
	return disk, tuned
}

// restart opens the file as the worst loss of power would leave it now: without all writes after the last sync.
func (d *powerDisk) restart(t *testing.T) *event.Broker {
	var h history
	d.locked(func() { h = history{ops: d.ops, returned: make([]int, len(d.ops))} })
	random := rand.New(rand.NewPCG(0, 0))
	_, synced := h.content(random, len(h.ops))
	file, _ := h.content(random, synced)
	path := tempPath(t)
	require.NoError(t, os.WriteFile(path, file, 0o600))
	return openTuned(t, path, withoutWarnings, small(&fakeDisk{}))
}

func testDurableChange(t *testing.T, change func(context.Context, *event.Broker, *event.Broker), own, others Options) {
	disk, tuned := newPowerDisk()
	path := tempPath(t)
	own.Capacity = smallCapacity
	b := openTuned(t, path, own, tuned)
	other := openTuned(t, path, others, tuned)
	must(b.Create("t", 1))
	must(other.Join("t", "g", "m"))
	must(b.PublishMany("t", make([]event.Message, 2)))
	before := contentOf(b)

	change(t.Context(), b, other)
	restarted := disk.restart(t)
	want := contentOf(b)
	require.NotEqual(t, want, before)
	assert.Equal(t, want, contentOf(restarted))
}

// A heldDisk counts the syncs, and keeps them from returning while it is locked.
type heldDisk struct {
	sync.RWMutex
	syncs atomic.Int64
}

type heldDevice struct {
	device
	disk *heldDisk
}

func (d heldDevice) Sync() error {
	d.disk.syncs.Add(1)
	d.disk.RLock()
	defer d.disk.RUnlock()
	return nil
}

// settlements take the only record that the member m can get, and settle it for good, each with other calls.
var settlements = []func(b *event.Broker){
	func(b *event.Broker) { settleOne(b, event.Ack) },
	func(b *event.Broker) { settleOne(b, event.Reject) },
	func(b *event.Broker) {
		settleOne(b, event.Retry)
		settleOne(b, event.Release)
		settleOne(b, event.Ack)
	},
	func(b *event.Broker) {
		r := must(must(must(b.Topic("t")).Consumer("g", "m")).Next(context.Background(), nil, 1)).Records[0]
		must(b.SettleWith("t", "g", "m", r.Settle(event.Reject), "a reason", time.Now()))
	},
	func(b *event.Broker) {
		r := must(b.Poll("t", "g", "m", 1))[0]
		must(b.Retry("t", "g", "m", 0, r.Offset))
		must(b.Poll("t", "g", "m", 1))
		must(b.Ack("t", "g", "m", 0, r.Offset))
	},
	func(b *event.Broker) {
		r := must(b.Poll("t", "g", "m", 1))[0]
		must(b.AckMany("t", "g", "m", []event.Position{{Offset: r.Offset}}))
	},
}

// FI-03. The workers also write checkpoints, after which they no longer know which call has sent a record.
func TestWorkersDoNotWaitForTheDiskIfItHasTheirRecords(t *testing.T) {
	for _, sender := range []string{"none", "own connection", "sends", "sync"} {
		t.Run("sender: "+sender, func(t *testing.T) {
			disk := &heldDisk{}
			tuned := small(nil)
			if sender != "none" { // a checkpoint would hide that only the last record is new
				tuned.room, tuned.maxRoom = 1<<20, 1<<20
			}
			tuned.delay = time.Hour
			tuned.retired = 1 << 30
			tuned.wrap = func(d device) device { return heldDevice{d, disk} }
			path := tempPath(t)
			b := openTuned(t, path, Options{}, tuned)
			sending := b
			if o, found := syncModes[sender]; found {
				sending = openTuned(t, path, o, tuned)
			}
			records := 10 * len(settlements)
			must(b.Create("t", 1))
			must(b.Join("t", "g", "m"))
			proceed := make(chan struct{})
			var handled atomic.Int64
			s := must(b.Serve("t", "served", func(context.Context, *event.HeldRecord) error {
				<-proceed
				handled.Add(1)
				return nil
			}, event.ServeOptions{Member: "m"}))
			defer s.Stop(t.Context())
			must(b.PublishMany("t", make([]event.Message, records)))

			var calls sync.WaitGroup
			defer calls.Wait()
			disk.Lock()
			defer disk.Unlock()
			syncs := disk.syncs.Load()
			var sent, settled atomic.Bool
			if sender != "none" {
				syncs++
				calls.Go(func() {
					must(sending.Send(t.Context(), "t", "waits", event.SendOptions{}))
					sent.Store(true)
				})
				assert.Eventually(t, func() bool { return disk.syncs.Load() == syncs }, time.Minute, time.Millisecond)
			}
			close(proceed)
			calls.Go(func() {
				for i := range records {
					settlements[i%len(settlements)](b)
				}
				settled.Store(true)
			})
			eventually(t, "the workers finish while the disk stands still", func() bool {
				groups := must(b.Describe("t")).Groups
				return settled.Load() && groups[0].Partitions[0].Committed == groups[1].Partitions[0].Committed
			})
			assert.EqualValues(t, records, handled.Load())
			assert.False(t, sent.Load(), "the send has returned before its sync")
			if sender == "none" { // otherwise the service waits for the new record, and may take the sync over
				assert.Equal(t, syncs, disk.syncs.Load(), "syncs")
			}
		})
	}
}
