package file

import (
	"context"
	"fmt"
	"hash/crc32"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// The samples have ids from level 5 on. The topic "payments" has many; "calls" and "alarms" have delayed records.

// samplePayments is so high that the ids of a file with small blocks form a tree. It must stay as it is.
const samplePayments = 560

// pay sends records with these numbers in their ids, and skips them, so that only their ids remain.
func (w *sampleWriter) pay(b *event.Broker, from, to int) {
	for ; from < to; from += 20 {
		var records []event.ProducerRecord
		for n := from; n < from+20; n++ {
			records = append(records, event.ProducerRecord{ID: fmt.Sprint("payment ", n)})
		}
		must(b.SendMany(w.t.Context(), "payments", records, event.SendManyOptions{}))
		must(b.SeekTo("payments", "work", event.End))
	}
}

func (w *sampleWriter) call(b *event.Broker, n int, o event.SendOptions) event.Receipt {
	o.ID = fmt.Sprint("call ", n)
	o.Partition = new(n % 2)
	return must(b.Send(w.t.Context(), "calls", fmt.Sprint(o.ID, " after ", o.Delay), o))
}

// fillIDs leaves ids whose window has ended, ids without records, and ids of retained and of delayed records.
func (w *sampleWriter) fillIDs(b *event.Broker) {
	w.create(b, "payments", 2, 0)
	w.pay(b, 0, 20)
	must(b.SetIDWindow("payments", 0))
	must(b.SetIDWindow("payments", 90*time.Minute))
	w.sendIDs(b, "payments", "a")
	w.pay(b, 20, samplePayments-20)

	w.create(b, "calls", 2, 0)
	w.call(b, 0, event.SendOptions{Key: "retained"})
	w.call(b, 1, event.SendOptions{Delay: time.Second})
	for n := 2; n < 8; n++ {
		w.call(b, n, event.SendOptions{Delay: time.Duration(n) * 10 * time.Minute})
	}
	w.call(b, 8, event.SendOptions{NotBefore: time.Now().Add(25 * time.Minute)})

	w.create(b, "alarms", 1, 0) // gets no later records, so a cancelled record stays in its block
	for n := 1; n <= 5; n++ {
		o := event.SendOptions{ID: fmt.Sprint("alarm ", n), Delay: time.Duration(n) * 20 * time.Minute}
		must(b.Send(w.t.Context(), "alarms", o.ID, o))
	}
}

// useIDs finds, cancels and replaces the records of [sampleWriter.fillIDs] in their blocks, and adds other ids.
func (w *sampleWriter) useIDs(b *event.Broker) {
	w.pay(b, samplePayments-30, samplePayments-10) // half of this batch are duplicates
	require.True(w.t, must(b.Forget("payments", "0")), "an older run still has it (level 6)")
	require.True(w.t, w.call(b, 0, event.SendOptions{}).Duplicate)
	require.True(w.t, must(b.Cancel("alarms", "alarm 3")), "in the middle of its run")
	require.True(w.t, must(b.Cancel("calls", "call 4")))
	require.True(w.t, must(b.Cancel("calls", "call 2")), "the first of its run")
	require.False(w.t, w.call(b, 5, event.SendOptions{Delay: 3 * time.Hour, Latest: true}).Duplicate)
	must(b.SendMany(w.t.Context(), "calls", []event.ProducerRecord{
		{ID: "call 9", Payload: "at once"},
		{ID: "call 9", Payload: "a duplicate in its batch"},
		{ID: "call 10", Payload: "at a time", NotBefore: time.Now().Add(time.Hour)},
		{ID: "call 6", Payload: "moved", Delay: 15 * time.Minute, Latest: true},
	}, event.SendManyOptions{}))
	must(b.JoinWith("calls", "work", "caller", event.Rules{}))
	w.settle(b, "caller", w.take(b, "calls", "caller", 2)[0], event.Ack, event.Settled) // publishes "call 1"
	must(b.SetIDWindow("calls", 5*time.Minute))
}

// sendAgain shows which ids the topics remember. It deletes the records of the payments that were forgotten.
func (r *sampleReader) sendAgain() {
	send := func(topic, id string) event.Receipt {
		return must(r.Send(context.Background(), topic, "again", event.SendOptions{ID: id}))
	}
	r.print("\n# send again")
	duplicates := 0
	places := crc32.NewIEEE()
	for n := range samplePayments {
		receipt := send("payments", fmt.Sprint("payment ", n))
		must(fmt.Fprintln(places, receipt.Partition, receipt.Offset, receipt.Duplicate))
		if receipt.Duplicate {
			duplicates++
		} else {
			must(r.SeekTo("payments", "work", event.End))
		}
	}
	r.print("   ", duplicates, "payments are duplicates; the sum of all receipts is", places.Sum32())
	for n := range 11 {
		receipt := send("calls", fmt.Sprint("call ", n))
		r.print("    call", n, receipt.Partition, receipt.Offset, receipt.Duplicate)
	}
	r.print("    cancelled", must(r.Cancel("calls", "call 7")), must(r.Cancel("calls", "call 0")))
}
