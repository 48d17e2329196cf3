package file

import (
	"bytes"
	"context"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// From level 7 on, the samples have what services tell their groups, prime suspects and outdated dead letters.

// callAsService makes a call that only a service makes, for the member "worker" of the group "work". It borrows the
// encoding from AckMany, which has the same arguments.
func callAsService(c *client, operation, topic string, records ...event.Position) (result []byte) {
	var call []byte
	recorder := &sampleClient{client: c, detour: func(encoded []byte) { call = encoded }}
	_, _ = private.NewRemote(recorder, c.settings.Limits).AckMany(topic, "work", "worker", records)
	call = bytes.Replace(call, codec.Latest.Append(nil, "ack_many"), codec.Latest.Append(nil, operation), 1)
	return must(c.Call(context.Background(), call, false))
}

// A sampleLife is what a process does before it is killed.
type sampleLife func(worker *event.Broker, c *client, topic string)

// live runs each life in a new connection, in both orders, on a topic with two records. The last connection stays
// open, so the recovery of the sample counts its loss.
func (w *sampleWriter) live(b *event.Broker, name string, maxAttempts int, lives ...sampleLife) {
	for _, order := range sampleOrders {
		topic := name + "." + string(order)
		must(b.Create(topic, 2))
		w.sendIDs(b, topic, "  ")
		for i, life := range lives {
			worker, c := w.connect()
			must(worker.JoinWith(topic, "work", "worker", event.Rules{MaxAttempts: maxAttempts, Order: order}))
			life(worker, c.client, topic)
			if i < len(lives)-1 {
				kill(worker, c.client)
				time.Sleep(time.Second)
			}
		}
	}
}

// killAfterStops loses records in a way that costs no attempt.
func (w *sampleWriter) killAfterStops(b *event.Broker) {
	stop := func(worker *event.Broker, c *client, topic string) {
		require.Equal(w.t, 1, w.take(worker, topic, "worker", 2)[0].Attempt)
		callAsService(c, "set_stopping", topic)
	}
	w.live(b, "stops", 1, stop, stop)
}

// loseOverdueHandlers loses a handler that is out of time until its record is a dead letter, and then a second one.
// The recovery must make no dead letter here, because its number would depend on the random order of sessions.
func (w *sampleWriter) loseOverdueHandlers(b *event.Broker) {
	hang := func(partition int) sampleLife {
		return func(worker *event.Broker, c *client, topic string) {
			for _, r := range w.take(worker, topic, "worker", 2-partition) {
				w.settle(worker, "worker", r, event.Fail, event.Settled)
			}
			callAsService(c, "set_overdue", topic, event.Position{Partition: partition})
		}
	}
	w.live(b, "overdue", 0, hang(0), hang(0), hang(0), hang(1))
}

// makePrimeSuspects loses the last attempt of a suspect beside another record. The last connection has such a record,
// too, so it must wait before it can take the prime suspect.
func (w *sampleWriter) makePrimeSuspects(b *event.Broker) {
	takeBesideOther := func(want int) sampleLife {
		return func(worker *event.Broker, _ *client, topic string) {
			must(worker.JoinWith(topic, "audit", "worker", event.Rules{}))
			require.NotEmpty(w.t, must(worker.NextAt(topic, "audit", "worker", nil, 1, time.Now())).Records)
			require.Len(w.t, must(worker.NextAt(topic, "work", "worker", nil, 1, time.Now())).Records, want)
		}
	}
	first := func(worker *event.Broker, c *client, topic string) {
		must(worker.Seek(topic, "work", 1, 1))
		takeBesideOther(1)(worker, c, topic)
	}
	w.live(b, "primes", 2, first, takeBesideOther(1), takeBesideOther(0))
}

// correctRejected lets an operator reject a record in flight, and send a corrected record with its id. A service has
// begun to log the dead letter, and a late group misses both records.
func (w *sampleWriter) correctRejected(b *event.Broker) {
	w.live(b, "corrected", 0, func(worker *event.Broker, c *client, topic string) {
		w.settle(worker, "worker", w.take(worker, topic, "worker", 2)[1], event.Ack, event.Settled)
		require.True(w.t, must(b.RejectID(topic, "work", "0")))
		callAsService(c, "take_unlogged", topic)
		require.True(w.t, must(b.Forget(topic, "0")))
		w.sendIDs(b, topic, " ")
		w.settle(worker, "worker", w.take(worker, topic, "worker", 1)[0], event.Ack, event.Settled)
		must(b.CreateGroup(topic, "late"))
	})
}

// inspectUnlogged shows the used bytes, and the dead letters that the next service would log.
func (r *sampleReader) inspectUnlogged(c *client) {
	status := must(r.Inspect(orders))
	r.print("\n# used bytes:", status.UsedBytes, "of", status.BrokerMaxBytes)
	for _, order := range sampleOrders {
		for _, name := range []string{"overdue", "corrected"} {
			topic := name + "." + string(order)
			must(r.JoinWith(topic, "work", "worker", event.Rules{Order: order}))
			var list struct {
				Deliveries []int64
				LeftOut    int64
			}
			must(0, codec.Latest.Decode(callAsService(c, "take_unlogged", topic), &list))
			r.print("    unlogged", topic, list.Deliveries, list.LeftOut)
			must(r.Leave(topic, "work", "worker"))
		}
	}
}
