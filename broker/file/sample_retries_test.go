package file

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// The samples have the rule RetryFor and each record's reason from level 6 on.

var sampleOrders = []event.Order{event.ByPartition, event.ByKey}

// joinRetrier adds the member "retrier" to the group "work". Only a service can give its member the rule RetryFor, so
// this function writes it into the call, behind the other rules.
func joinRetrier(t *testing.T, c *client, topic string, order event.Order) {
	rules := event.Rules{Backoff: 10 * time.Minute, Order: order}
	encode := func(retryFor time.Duration) []byte {
		return codec.Latest.Append(codec.Latest.Append(nil, rules), retryFor)
	}
	editor := &sampleClient{client: c, edit: func(call []byte) []byte {
		require.Equal(t, 1, bytes.Count(call, encode(0)))
		return bytes.Replace(call, encode(0), encode(35*time.Minute), 1)
	}}
	must(private.NewRemote(editor, c.settings.Limits).JoinWith(topic, "work", "retrier", rules))
}

// retryByTime leaves a record and a redelivery that have failed twice, each with a new record behind it. The id window
// is 0, so only the redelivery holds its id.
func (w *sampleWriter) retryByTime(*event.Broker) {
	b, c := w.connect()
	for _, order := range sampleOrders {
		topic := "retries." + string(order)
		must(b.Create(topic, 2))
		must(b.SetIDWindow(topic, 0))
		joinRetrier(w.t, c.client, topic, order)
		w.sendIDs(b, topic, "  ")
		taken := w.take(b, topic, "retrier", 2)
		w.settle(b, "retrier", taken[0], event.Release, event.Settled)
		w.settle(b, "retrier", taken[1], event.Reject, event.Settled)
		must(b.Redeliver(topic, "work", []int64{taken[1].Delivery}))
		for _, at := range []time.Time{time.Now(), time.Now().Add(15 * time.Minute)} {
			for _, r := range must(b.NextAt(topic, "work", "retrier", nil, 2, at)).Records {
				must(b.SettleWith(topic, "work", "retrier", r.Settle(event.Fail), "timeout of "+r.ID(), at))
			}
		}
		w.sendKeys(b, topic, "  ")
	}
}

// loseRetriers loses a record twice, so that the recovery of the sample makes it a dead letter.
func (w *sampleWriter) loseRetriers(b *event.Broker) {
	for _, order := range sampleOrders {
		topic := "losses." + string(order)
		must(b.Create(topic, 1))
		w.sendIDs(b, topic, "a")
		for i := range 3 {
			worker, c := w.connect()
			joinRetrier(w.t, c.client, topic, order)
			must(worker.RetryNow(topic, "work"))
			w.take(worker, topic, "retrier", 1)
			if i < 2 {
				kill(worker, c.client)
				time.Sleep(time.Second)
			}
		}
	}
}

// useUpRetries shows how much time the records of [sampleWriter.retryByTime] have left, and which record comes first.
func (r *sampleReader) useUpRetries(t *testing.T, c *client) {
	for _, order := range sampleOrders {
		topic := "retries." + string(order)
		r.print("\n# use up the retries:", topic)
		joinRetrier(t, c, topic, order)
		at := time.Now().Add(15 * time.Minute)
		for range 3 {
			at = at.Add(10 * time.Minute)
			for _, record := range must(r.NextAt(topic, "work", "retrier", nil, event.MaxRecords, at)).Records {
				result := must(r.SettleWith(topic, "work", "retrier", record.Settle(event.Fail), "", at))
				r.printRecord(fmt.Sprint("settled ", result), record)
			}
		}
		must(r.Leave(topic, "work", "retrier"))
	}
}
