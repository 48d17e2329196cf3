package event

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// waitAs starts a call of Next for a new member, and returns when that call waits.
func waitAs(t *testing.T, b *Broker, group, member string, order Order) <-chan []ConsumerRecord {
	must(b.JoinWith("t", group, member, Rules{Order: order}))
	c := must(must(b.Topic("t")).Consumer(group, member))
	got := make(chan []ConsumerRecord, 1)
	go func() {
		got <- must(c.next(t.Context(), nil, 1, &base.NextOptions{Timeout: MaxWait})).Records
	}()
	synctest.Wait()
	require.Empty(t, got)
	return got
}

// The member "busy" has the record "old" of the key a. Each event wakes another member, at the right time.
func TestNext_WakesByKey(t *testing.T) {
	send := func(b *Broker, key string, delay time.Duration) {
		must(b.Send(t.Context(), "t", "new", SendOptions{Key: key, Delay: delay}))
	}
	settle := func(b *Broker, outcome Outcome, backoff time.Duration) {
		s := Settlement{Partition: 0, Delivery: 1, Outcome: outcome, Rest: backoff}
		must(b.SettleWith("t", "g", "busy", s, "", time.Time{}))
	}
	for name, tc := range map[string]struct {
		event func(*Broker)
		want  string
		after time.Duration
	}{
		"end of a back-off": {func(b *Broker) { settle(b, Retry, time.Second) }, "old", time.Second},
		"leave":             {func(b *Broker) { must(b.Leave("t", "g", "busy")) }, "old", 0},
		"no key":            {func(b *Broker) { must(b.Publish("t", 0, "other")) }, "other", 0},
		"another key": {func(b *Broker) {
			send(b, "a", 0)
			synctest.Wait()
			send(b, "b", 0)
		}, "new", 0},
		"ack of the head of the key": {func(b *Broker) {
			send(b, "a", 0)
			synctest.Wait()
			settle(b, Ack, 0)
		}, "new", 0},
		"redeliver": {func(b *Broker) {
			settle(b, Reject, 0)
			must(b.Redeliver("t", "g", []int64{1}))
		}, "old", 0},
		"an earlier delay": {func(b *Broker) {
			send(b, "b", time.Hour)
			synctest.Wait()
			send(b, "b", time.Second)
		}, "new", 1001 * time.Millisecond},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				b := must(New(3, Options{}))
				must(b.Create("t", 1))
				must(b.JoinWith("t", "g", "busy", Rules{Order: ByKey}))
				must(b.Send(t.Context(), "t", "old", SendOptions{Key: "a"}))
				must(b.NextAt("t", "g", "busy", nil, 1, time.Now()))
				got := waitAs(t, b, "g", "idle", ByKey)
				began := time.Now()
				tc.event(b)
				records := <-got
				require.Len(t, records, 1)
				assert.Equal(t, tc.want, records[0].Payload)
				assert.Equal(t, tc.after, time.Since(began))
				assert.NoError(t, b.check())
			})
		})
	}
}

// A due record finds no room, because another group is behind. That group only polls, so its ack must publish
// the record.
func TestNext_WakesForADueRecordThatGetsRoom(t *testing.T) {
	for _, order := range []Order{ByPartition, ByKey} {
		t.Run(string(order), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				b := must(New(1, Options{}))
				must(b.Create("t", 1))
				must(b.Join("t", "slow", "m"))
				must(b.CreateGroup("t", "g", order))
				must(b.Publish("t", 0, "first"))
				must(b.Poll("t", "slow", "m", 1))
				must(b.Seek("t", "g", 0, 1))
				got := waitAs(t, b, "g", "m", order)
				must(b.Send(t.Context(), "t", "due", SendOptions{Delay: time.Second}))
				time.Sleep(time.Minute)
				require.Empty(t, got)
				must(b.Ack("t", "slow", "m", 0, 0))
				assert.Equal(t, "[t/0/1 \"due\"]", fmt.Sprint(<-got))
				assert.NoError(t, b.check())
			})
		})
	}
}
