// Package sparsetest gives the samples of the file and of the cluster each kind of block that a checkpoint can rewrite.
package sparsetest

import (
	"fmt"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// With these settings, each list alone wastes enough for a rewrite.
const (
	BlockSize = 512
	Capacity  = 512
)

// keptEvery says which records stay: those whose number is a multiple of it.
const keptEvery = 8

// A Writer makes sparse lists. It needs the clock of package synctest.
type Writer struct {
	T          *testing.T
	Broker     *event.Broker
	Checkpoint func() // writes blocks of BlockSize
}

// EachList makes a topic for each list, with the group "work". It calls rewrite whenever a list has become sparse.
func (w Writer) EachList(rewrite func(topic string)) {
	for _, list := range []struct {
		topic string
		thin  func(topic string)
	}{
		{"sparse.failing", w.FailSome},
		{"sparse.held", w.holdBackSome},
		{"sparse.dead", w.discardMost},
		{"sparse.delayed", w.cancelMost},
		{"sparse.ids", w.forgetMostIDs},
	} {
		list.thin(list.topic)
		rewrite(list.topic)
	}
}

// FailSome creates a topic, and leaves one failing record in most of its blocks.
func (w Writer) FailSome(topic string) {
	w.fill(topic, 200, func(int) event.ProducerRecord { return event.ProducerRecord{} })
	w.settle(topic, w.take(topic), failEvery(keptEvery))
}

func (w Writer) holdBackSome(topic string) {
	const keys = 40
	w.fill(topic, 7*keys, func(n int) event.ProducerRecord { return event.ProducerRecord{Key: strconv.Itoa(n % keys)} })
	heads := w.take(topic)
	w.Checkpoint()
	for range 5 {
		w.settle(topic, heads, failEvery(keys+1)) // these keys keep more records, so not all blocks become sparse
		heads = w.take(topic)
	}
	w.settle(topic, heads, failEvery(1))
	// The log keeps as many of its last records as the window has, and an entry would prefer that copy.
	later := make([]event.ProducerRecord, 4*keys)
	w.check(w.Broker.SendMany(w.T.Context(), topic, later, event.SendManyOptions{}))
	w.settle(topic, w.take(topic), func(int64) event.Outcome { return event.Ack })
}

func (w Writer) discardMost(topic string) {
	w.fill(topic, 160, func(n int) event.ProducerRecord { return event.ProducerRecord{ID: strconv.Itoa(n)} })
	dead := w.take(topic)
	w.settle(topic, dead, func(int64) event.Outcome { return event.Reject })
	w.Checkpoint()
	var discarded []int64
	for _, r := range dead {
		if r.Offset%4 != 0 { // a block has fewer dead letters than records
			discarded = append(discarded, r.Delivery)
		}
	}
	w.check(w.Broker.Discard(topic, "work", discarded))
}

func (w Writer) cancelMost(topic string) {
	const count = 160
	w.fill(topic, count, func(n int) event.ProducerRecord {
		return event.ProducerRecord{ID: strconv.Itoa(n), Delay: 10 * time.Hour}
	})
	for n := range count {
		if n%keptEvery != 0 {
			w.check(w.Broker.Cancel(topic, strconv.Itoa(n)))
		}
	}
}

func (w Writer) forgetMostIDs(topic string) {
	w.fill(topic, 400, func(n int) event.ProducerRecord { return event.ProducerRecord{ID: strconv.Itoa(n)} })
	w.check(w.Broker.SetIDWindow(topic, time.Second))
	time.Sleep(3 * time.Second)
	w.check(w.Broker.Send(w.T.Context(), topic, "ends the windows", event.SendOptions{ID: "last"}))
	for range 5 { // otherwise an ordinary merge would drop the ids before the rewrite
		w.check(w.Broker.SetIDWindow(topic, time.Second)) // a file writes a checkpoint only after a change
		w.Checkpoint()
	}
	w.settle(topic, w.take(topic), failEvery(100))
}

// fill creates a topic whose records are in blocks. It gives each record its payload.
func (w Writer) fill(topic string, count int, record func(n int) event.ProducerRecord) {
	w.check(w.Broker.Create(topic, 1))
	w.check(w.Broker.Retain(topic, event.Retention{MaxBytes: 1})) // otherwise the log stays behind a failing record
	w.check(w.Broker.JoinWith(topic, "work", "m", event.Rules{Order: event.ByKey, Backoff: time.Hour}))
	records := make([]event.ProducerRecord, count)
	for n := range records {
		records[n] = record(n)
		records[n].Payload = fmt.Sprintf("%-60s", fmt.Sprint(topic, " ", n))
	}
	w.check(w.Broker.SendMany(w.T.Context(), topic, records, event.SendManyOptions{}))
	w.Checkpoint()
}

// take returns all records that the member can take.
func (w Writer) take(topic string) (all []event.ConsumerRecord) {
	for {
		taken, err := w.Broker.NextAt(topic, "work", "m", nil, event.MaxRecords, time.Now())
		require.NoError(w.T, err)
		if len(taken.Records) == 0 {
			return all
		}
		all = append(all, taken.Records...)
	}
}

func (w Writer) settle(topic string, records []event.ConsumerRecord, outcome func(offset int64) event.Outcome) {
	var settlements []event.Settlement
	for _, r := range records {
		settlements = append(settlements, r.Settle(outcome(r.Offset)))
	}
	w.check(w.Broker.NextAt(topic, "work", "m", settlements, 0, time.Now()))
}

func failEvery(n int64) func(int64) event.Outcome {
	return func(offset int64) event.Outcome {
		if offset%n == 0 {
			return event.Fail
		}
		return event.Ack
	}
}

func (w Writer) check(_ any, err error) { require.NoError(w.T, err) }
