package file

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// From level 6 on, the samples have records in each state of Find. Their ids are numbers below sampleIDs.

// sampleIDs must stay as it is.
const sampleIDs = 11

// sendIDs is like [sampleWriter.sendKeys], but each record has its index as its id.
func (w *sampleWriter) sendIDs(b *event.Broker, topic, keys string) {
	for n, key := range strings.Split(keys, "") {
		must(b.Send(w.t.Context(), topic, key, event.SendOptions{ID: fmt.Sprint(n), Key: strings.TrimSpace(key)}))
	}
}

// fillTickets leaves dead letters with ids, and held-back records in two groups.
func (w *sampleWriter) fillTickets(b *event.Broker) {
	must(b.Create("tickets", 1))
	must(b.CreateGroup("tickets", "cramped"))
	must(b.JoinWith("tickets", "audit", "agent", byKey))
	must(b.JoinWith("tickets", "work", "agent", byKey))
	w.sendIDs(b, "tickets", "abcdefgaagh")
	must(b.NextAt("tickets", "audit", "agent", nil, event.MaxRecords, time.Now()))
	taken := w.take(b, "tickets", "agent", 8)
	for _, r := range taken[:4] {
		w.settle(b, "agent", r, event.Reject, event.Settled)
	}
	w.settle(b, "agent", taken[4], event.Ack, event.Settled)
	w.settle(b, "agent", taken[5], event.Fail, event.Settled)
	must(b.Redeliver("tickets", "work", []int64{taken[0].Delivery}))
}

// endTickets drops and rejects records of [sampleWriter.fillTickets], and forgets ids that are in blocks.
func (w *sampleWriter) endTickets(*event.Broker) {
	b, c := w.connect()
	w.settle(b, "agent", w.take(b, "tickets", "agent", 1)[0], event.Ack, event.Settled) // the redelivery now leads "a"
	dead := event.Deliveries(must(b.Failures("tickets", "work")))
	must(b.Discard("tickets", "work", dead[:1]))
	must(b.Redeliver("tickets", "work", dead[1:2]))
	require.True(w.t, must(b.Forget("tickets", "2")), "a redelivery")
	require.True(w.t, must(b.Forget("tickets", "3")), "a dead letter")
	require.True(w.t, must(b.Reject("tickets", "work", 0, 5)), "in a back-off")
	require.True(w.t, must(b.RejectID("tickets", "work", "10")), "in flight")
	must(b.Send(w.t.Context(), "tickets", "latest", event.SendOptions{ID: "4", Latest: true}))
	must(b.Seek("tickets", "audit", 0, 8))
	w.fillDiskOnce(c)
	_, _ = b.Seek("tickets", "cramped", 0, 2)
}

// fillTimers delays records. Those of a topic need several small blocks.
func (w *sampleWriter) fillTimers(b *event.Broker) {
	for _, topic := range []string{"timers", "snoozes"} {
		w.create(b, topic, 1, 0)
		for n := range 5 {
			o := event.SendOptions{ID: fmt.Sprint(n), Delay: time.Duration(n+1) * 11 * time.Minute}
			must(b.Send(w.t.Context(), topic, strings.Repeat(o.ID, 130), o))
		}
	}
}

// endTimers ends delays of [sampleWriter.fillTimers] in each way, and publishes the snoozes with their due times.
func (w *sampleWriter) endTimers(b *event.Broker) {
	require.True(w.t, must(b.CancelKeepingID("timers", "2")))
	require.True(w.t, must(b.EndDelay("timers", "3")))
	latest := []event.ProducerRecord{{ID: "1", Payload: "at once", Latest: true}}
	must(b.SendMany(w.t.Context(), "timers", latest, event.SendManyOptions{}))

	require.Equal(w.t, 5, must(b.EndDelays("snoozes")))
	must(b.JoinWith("snoozes", "work", "sleeper", event.Rules{}))
	w.take(b, "snoozes", "sleeper", 1)
}

// inspectRecords prints what level 6 has added to a status, and what has become of the records with ids.
func (r *sampleReader) inspectRecords(topic string) {
	status := must(r.Inspect(topic))
	r.print("  full", status.Full, "history cut", milliseconds(status.HistoryCutAt))
	for _, g := range status.Groups {
		for _, p := range must(r.Pending(topic, g.Name, 100)) {
			r.print("    reason", g.Name, p.Record.Partition, p.Record.Offset, fmt.Sprintf("%q", p.Reason))
		}
	}
	for n := range sampleIDs {
		found := must(r.Find(topic, fmt.Sprint(n)))
		if found.Partition < 0 {
			continue
		}
		r.print("  id", n, found.State, found.Partition, found.Offset, "due", milliseconds(found.Due))
		for _, g := range found.Groups {
			r.print("   ", g.Name, g.State, "attempt", g.Attempt, "delivery", g.Delivery, fmt.Sprintf("%q", g.Reason))
		}
	}
}

// sendFirstIDsAgain shows which ids were forgotten or kept.
func (r *sampleReader) sendFirstIDsAgain() {
	for _, topic := range []string{"tickets", "timers"} {
		for n := range 5 {
			o := event.SendOptions{ID: fmt.Sprint(n)}
			receipt := must(r.Send(context.Background(), topic, "again", o))
			r.print("   ", topic, n, receipt.Partition, receipt.Offset, receipt.Duplicate)
		}
	}
}

// seekByDueTime shows that a start by time finds the snoozes, which were sent before that time but were due after it.
func (r *sampleReader) seekByDueTime() {
	sent := must(r.Peek("snoozes", "", 0, 0, 1))[0].Time()
	r.print("\n# seek by due time: lag", must(r.SeekTo("snoozes", "work", event.StartAt(sent.Add(time.Second)))))
}
