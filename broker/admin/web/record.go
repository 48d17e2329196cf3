package web

import (
	"cmp"
	"context"
	"math"
	"net/http"
	"net/url"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

var errRecordGone = refusal{http.StatusGone, "the record has left this list"}

// record returns a record without cutting its texts. The query names a dead letter by its "delivery", a delayed record
// by the [admin.Cursor] "from" just before it, and any other record by its "id", or by "partition" and "offset".
func (h *Handler) record(ctx context.Context, query url.Values) (any, error) {
	read := h.recordAt
	switch {
	case query.Has("delivery"):
		read = h.deadLetter
	case query.Has("from"):
		read = h.delayedRecord
	case query.Has("id"):
		read = h.recordWithID
	}
	record, err := read(ctx, query)
	return admin.NewRecord(record, 0), err
}

func (h *Handler) deadLetter(_ context.Context, query url.Values) (none event.ConsumerRecord, _ error) {
	delivery, err := number("delivery", query.Get("delivery"), math.MaxInt64)
	if err != nil {
		return none, err
	}
	page, err := h.broker.FailuresAfter(query.Get("topic"), query.Get("group"), max(delivery-1, 0), 1)
	if len(page) == 0 || page[0].Record.Delivery != delivery {
		return none, cmp.Or[error](err, errRecordGone)
	}
	return page[0].Record, nil
}

func (h *Handler) delayedRecord(ctx context.Context, query url.Values) (none event.ConsumerRecord, _ error) {
	before, err := admin.ParseCursor(query.Get("from"))
	if err != nil {
		return none, invalid("from %v", err)
	}
	for delayed, err := range admin.DelayedRecords(ctx, h.broker, query.Get("topic"), before, 1) {
		delayed.Sequence-- // makes its cursor the one just before it
		if err == nil && admin.CursorAfter(delayed) != before {
			break
		}
		return delayed.Record, err
	}
	return none, errRecordGone
}

func (h *Handler) recordWithID(_ context.Context, query url.Values) (none event.ConsumerRecord, _ error) {
	found, err := h.broker.Find(query.Get("topic"), query.Get("id"))
	if found.Record == nil {
		return none, cmp.Or[error](err, errRecordGone)
	}
	return *found.Record, nil
}

func (h *Handler) recordAt(_ context.Context, query url.Values) (none event.ConsumerRecord, _ error) {
	partition, offset, err := position(query)
	if err != nil {
		return none, err
	}
	name, group := query.Get("topic"), query.Get("group")
	topic, err := h.broker.Inspect(name)
	if err != nil {
		return none, err
	}
	records, err := h.peek(name, sources(&topic, group, partition, offset), partition, offset, 1)
	if err != nil {
		return none, err
	}
	if len(records) > 0 && records[0].Offset == offset {
		return records[0], nil
	}
	if group == "" {
		return none, errRecordGone
	}
	// A redelivered dead letter is pending, but Peek leaves it out.
	at := remote.RecordName{Partition: partition, Offset: offset}
	outline, err := remote.InternalsOf(h.broker).OutlinePending(name, group, at)
	if err != nil {
		return none, err
	}
	for _, pending := range outline.([]event.PendingRecord) {
		if pending.Record.Partition == partition && pending.Record.Offset == offset {
			return pending.Record, nil
		}
	}
	return none, errRecordGone
}
