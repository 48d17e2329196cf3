package cluster

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

const (
	mixedMaxBytes = 2 << 20
	mixedBatch    = 96 // a checkpoint would merge shorter runs of delayed records
	mixedRounds   = 8  // their long records have twice the quota
)

var mixedQuota = 2*mixedMaxBytes + manualRoom(0, 256<<10)

// withMixedSizes runs the test in the manual's quota, with these ways to remove long records from between short ones.
func withMixedSizes(t *testing.T, removals []string, test func(t *testing.T, q *quota, removal string)) {
	if testing.Short() {
		removals = removals[:1]
	}
	for _, removal := range removals {
		t.Run(removal, func(t *testing.T) {
			inSmallQuota(t, mixedQuota, func(t *testing.T, q *quota) { test(t, q, removal) })
		})
	}
}

// CL-19
func TestMixedSizes_ShortRecordsDoNotKeepThePagesOfLongOnes(t *testing.T) {
	withMixedSizes(t, []string{"discard", "cancel", "latest"}, func(t *testing.T, q *quota, removal string) {
		b := q.newBacklogger(mixedMaxBytes, 0)
		short, err := b.removeLongRecords(removal)
		require.NoError(t, err)
		b.requireSettled()
		assert.Equal(t, short, b.countShortRecords())
	})
}

// CL-19. The blocks of a log of level 8 have no counts.
func TestMixedSizes_AnUpgradeFreesFullServers(t *testing.T) {
	withMixedSizes(t, []string{"discard", "cancel"}, func(t *testing.T, q *quota, removal string) {
		old := q.newOldBacklogger()
		q.limit.Store(1 << 30) // a burst could leave no room for a snapshot, and no rewrite helps then
		short := must(old.removeLongRecords(removal))
		q.awaitQuiet()
		require.Greater(t, q.blockBytes(), mixedQuota)
		var err error
		for i := 0; i < 16 && err == nil; i++ { // a refusal may start a checkpoint, which frees old entries and pages
			q.awaitQuiet()
			q.limit.Store(q.used() + 32<<10)
			err = insist(func() error { return errorOf(old.Publish("t", 0, strings.Repeat("y", 64<<10))) })
		}
		require.ErrorIs(t, err, broker.ErrDiskFull)
		require.NoError(t, old.Close())
		q.limit.Store(q.used() + 32<<10) // less than a page of the wanted reserve

		b := q.upgrade(0)
		for began := time.Now(); b.trySend() != nil; time.Sleep(time.Second) {
			require.Less(t, time.Since(began), 5*time.Minute, "sends do not work again")
		}
		b.requireSettled()
		must(b.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey}))
		assert.Equal(t, short, b.countShortRecords())
	})
}

// newOldBacklogger is newBacklogger for a client of level 8.
func (q *quota) newOldBacklogger() *backlogger {
	o := Options{Options: broker.Options{MaxPayload: 1 << 20, MaxBytes: mixedMaxBytes}, Lease: time.Hour}
	o.KafkaLimits = true
	c := must(connect(q.t.Context(), &fakeTransport{world: q.world}, codec.Rewrites, "event", new(1<<20), o))
	b := &backlogger{Broker: private.NewRemote(olderClient{c, codec.Rewrites}, c.limits), q: q}
	q.t.Cleanup(func() { _ = b.Close() })
	must(b.Create("t", 1))
	must(b.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey}))
	return b
}

// insist repeats a send until it works, and gives up after five minutes.
func insist(send func() error) error {
	for began := time.Now(); ; time.Sleep(10 * time.Second) {
		if err := send(); err == nil || time.Since(began) > 5*time.Minute {
			return err
		}
	}
}

// removeLongRecords sends three short records and a long one, again and again. They become dead letters or stay
// delayed, and then the long ones go. It stops at the first send that keeps failing.
func (b *backlogger) removeLongRecords(removal string) (short int, err error) {
	ctx := b.q.t.Context()
	delay := 24 * time.Hour
	if removal == "discard" {
		delay = 0
	}
	for round := 0; round < mixedRounds && err == nil; round++ {
		records := make([]event.ProducerRecord, mixedBatch)
		for i := range records {
			payload := strings.Repeat("x", 1+i%4/3*(64<<10))
			records[i] = event.ProducerRecord{Payload: payload, ID: fmt.Sprint(round, "/", i), Delay: delay}
		}
		err = insist(func() error { return errorOf(b.SendMany(ctx, "t", records, event.SendManyOptions{})) })
		if err != nil {
			break
		}
		short += len(records) / 4 * 3
		dead := b.settleAll(event.Reject)
		time.Sleep(time.Minute) // for a checkpoint
		for i := 3; i < len(records) && err == nil; i += 4 {
			switch id := records[i].ID; removal {
			case "discard":
				must(b.Discard("t", "g", []int64{dead[i].Delivery}))
			case "cancel":
				must(b.Cancel("t", id))
			case "latest":
				o := event.SendOptions{ID: id, Delay: delay, Latest: true}
				err = insist(func() error { return errorOf(b.Send(ctx, "t", "replaced", o)) })
			}
		}
	}
	return short, err
}

// countShortRecords works off the dead letters and the delayed records.
func (b *backlogger) countShortRecords() (count int) {
	must(b.Redeliver("t", "g", event.Deliveries(must(b.Failures("t", "g")))))
	must(b.EndDelays("t"))
	for _, r := range b.settleAll(event.Ack) {
		if r.Payload == "x" {
			count++
		}
	}
	return count
}

func (b *backlogger) settleAll(outcome event.Outcome) (taken []event.ConsumerRecord) {
	for {
		records := must(nextOf(b.Broker, 1))
		if len(records) == 0 {
			return taken
		}
		must(nextOf(b.Broker, 0, records[0].Settle(outcome)))
		taken = append(taken, records[0])
	}
}
