package web

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
)

const (
	pageSize = 25   // records
	maxText  = 4096 // bytes that a list shows of a payload, a key or a header
)

// A list is one page of records. The parameter "from" selects the page; the first one needs none.
type list struct {
	Records []admin.Record `json:"records"`
	Next    string         `json:"next"` // "from" of the next page; empty on the last page

	Cut bool `json:"cut,omitempty"` // the last page ends at a limit of the broker, so records may be missing
}

func newList() list { return list{Records: []admin.Record{}} }

// number parses a parameter that is from 0 through most. An empty one is 0.
func number(name, text string, most int64) (int64, error) {
	if text == "" {
		return 0, nil
	}
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil || n < 0 || n > most {
		return 0, invalid("%s must be a number from 0 through %d, not %.40q", name, most, text)
	}
	return n, nil
}

// pending lists the records in flight, and then those that wait for another attempt.
// "from" is the number of records to skip.
func (h *Handler) pending(_ context.Context, query url.Values) (any, error) {
	from, err := number("from", query.Get("from"), event.MaxPage-1)
	if err != nil {
		return nil, err
	}
	skip := int(from)
	end := min(skip+pageSize, event.MaxPage)
	records, err := h.broker.Pending(query.Get("topic"), query.Get("group"), min(end+1, event.MaxPage))
	page := newList()
	for _, record := range records[min(skip, len(records)):min(end, len(records))] {
		page.Records = append(page.Records, admin.NewPending(record, maxText))
	}
	if len(records) > end && end < event.MaxPage {
		page.Next = strconv.Itoa(end)
		return page, err
	}
	page.Cut = private.FillsPage(records)
	return page, err
}

// waiting lists the records that the group has not settled, partition after partition. Without a
// group it lists the history and the queued records. "from" is PARTITION-OFFSET.
func (h *Handler) waiting(ctx context.Context, query url.Values) (any, error) {
	first, rest, _ := strings.Cut(query.Get("from"), "-")
	partition, err := number("the partition", first, event.MaxPartitions-1)
	if err != nil {
		return nil, err
	}
	offset, err := number("the offset", rest, math.MaxInt64)
	if err != nil {
		return nil, err
	}
	topic, err := h.broker.Inspect(query.Get("topic"))
	if err != nil {
		return nil, err
	}
	page := newList()
	for int(partition) < topic.Partitions && ctx.Err() == nil {
		groups := sources(&topic, query.Get("group"), int(partition), offset)
		records, err := h.peek(query.Get("topic"), groups, int(partition), offset, pageSize+1-len(page.Records))
		if err != nil {
			return nil, err
		}
		if len(records) == 0 { // a short answer is not the end, because answers have a limit in bytes
			partition++
			offset = 0
		}
		for _, record := range records {
			if len(page.Records) == pageSize {
				page.Next = fmt.Sprintf("%d-%d", partition, record.Offset)
				return page, nil
			}
			page.Records = append(page.Records, admin.NewRecord(record, maxText))
			offset = record.Offset + 1
		}
	}
	return page, ctx.Err()
}

// sources returns the groups whose records make up the list of a group, or without a group of the topic, from this
// offset on. The empty name stands for the history and the retained records.
func sources(topic *event.TopicStatus, group string, partition int, offset int64) []string {
	if group != "" {
		return []string{group}
	}
	var behind, byKey []string
	for _, g := range topic.Groups {
		if g.Lag > g.Redeliveries {
			behind = append(behind, g.Name)
			if g.Order == event.ByKey {
				byKey = append(byKey, g.Name)
			}
		}
	}
	switch h := topic.History; {
	case h.Duration == 0 && h.MaxBytes == 0 && len(byKey) > 0: // the topic keeps settled records for a new group
		return behind
	case partition < len(h.Oldest) && offset < h.Oldest[partition]: // only windows have these records
		return append(byKey, "")
	}
	return []string{""}
}

// peek merges the results of [event.Broker.Peek] for the groups. Each may be cut short, so the list ends with the
// result that ends first.
func (h *Handler) peek(
	topic string, groups []string, partition int, offset int64, limit int,
) (merged []event.ConsumerRecord, _ error) {
	last := int64(math.MaxInt64)
	for _, group := range groups {
		records, err := h.broker.Peek(topic, group, partition, offset, limit)
		if err != nil {
			return nil, err
		}
		if len(records) > 0 {
			last = min(last, records[len(records)-1].Offset)
		}
		merged = append(merged, records...)
		merged = slices.DeleteFunc(merged, func(r event.ConsumerRecord) bool { return r.Offset > last })
		slices.SortFunc(merged, func(a, b event.ConsumerRecord) int { return cmp.Compare(a.Offset, b.Offset) })
		merged = slices.CompactFunc(merged, func(a, b event.ConsumerRecord) bool { return a.Offset == b.Offset })
	}
	return merged, nil
}

// delayed lists the delayed records of a topic by the time at which they are due. "from" is an [admin.Cursor].
func (h *Handler) delayed(ctx context.Context, query url.Values) (any, error) {
	after, err := admin.ParseCursor(query.Get("from"))
	if err != nil {
		return nil, invalid("from %v", err)
	}
	page := newList()
	for record, err := range admin.DelayedRecords(ctx, h.broker, query.Get("topic"), after, pageSize+1) {
		if err != nil {
			return nil, err
		}
		if len(page.Records) == pageSize {
			page.Next = after.String()
			break
		}
		page.Records = append(page.Records, admin.NewDelayed(record, maxText))
		after = admin.CursorAfter(record)
	}
	return page, nil
}
