package model

import (
	"cmp"
	"fmt"
	"slices"
	"unicode/utf8"
)

// defaultIDWindow is in milliseconds (EX-36).
const defaultIDWindow = 3_600_000

// An EventReceipt is the result of the send that has published or delayed a record.
type EventReceipt struct {
	Partition int
	Offset    int64
}

// value returns the result of send. Only a duplicate has the field duplicate (EX-35).
func (r EventReceipt) value(duplicate bool) map[string]any {
	value := map[string]any{"partition": int64(r.Partition), "offset": r.Offset}
	if duplicate {
		value["duplicate"] = true
	}
	return value
}

func (r EventRecord) receipt(partition int) EventReceipt {
	if r.Due > 0 {
		return EventReceipt{partition, Delayed}
	}
	return EventReceipt{partition, r.Offset}
}

// judgeID validates an id. It must be UTF-8 also with the option binary (EX-35).
func judgeID(value any, length Range) (string, error) {
	id, err := text("id", value)
	if err == nil && (!utf8.ValidString(id) || !length.contains(int64(len(id)))) {
		err = &InvalidArgument{"id", fmt.Sprintf("is not UTF-8 of %d through %d bytes", length.Min, length.Max)}
	}
	return id, err
}

// judgeIDOptions validates the options id and replace, after the time at which the record is due (EX-39).
func (e *Event) judgeIDOptions(c *eventCall, options map[string]any) (err error) {
	c.id, err = judgeID(cmp.Or[any](options["id"], ""), Range{0, e.Rules.MaxID})
	c.replace = options["replace"] == true
	if err == nil && c.replace && (c.id == "" || c.due == 0) {
		err = &InvalidArgument{"replace", "needs an id, and delay or not_before"}
	}
	return err
}

// Kept returns the result of the first send if a record with the id is delayed, retained or in a window (EX-36).
func (t *EventTopic) Kept(id string) (EventReceipt, bool) {
	for p, partition := range t.Partitions {
		records := slices.Clone(partition.Retained)
		for _, record := range partition.Delayed {
			records = append(records, record.EventRecord)
		}
		for _, group := range t.Groups {
			for _, entry := range group.window(p) {
				if !entry.Again && !entry.Replayed {
					records = append(records, entry.EventRecord)
				}
			}
		}
		if i := slices.IndexFunc(records, func(r EventRecord) bool { return r.ID == id }); i >= 0 {
			return records[i].receipt(p), true
		}
	}
	return EventReceipt{}, false
}

// recentOrKept reports whether the topic remembers the id (EX-36).
func recentOrKept(topic *EventTopic, id string) (EventReceipt, bool) {
	if receipt, found := topic.RecentIDs[id]; found {
		return receipt, true
	}
	return topic.Kept(id)
}

// firstSend returns the result of the first send if a send with this id is a duplicate (EX-35).
func (e *Event) firstSend(topic *EventTopic, id string) (EventReceipt, bool) {
	if id == "" {
		return EventReceipt{}, false
	}
	return e.Rules.Remembers(topic, id)
}

// setIDWindow returns the earlier window. No time passes in the model, so only 0 ends the windows of ids (EX-36).
func (e *Event) setIDWindow(c eventCall) any {
	topic := e.Topics[c.topic]
	earlier := topic.IDWindow
	topic.IDWindow = c.window
	if c.window == 0 {
		clear(topic.RecentIDs)
	}
	return earlier
}

func (e *Event) cancel(c eventCall) any { return e.Topics[c.topic].cancel(c.id) }

// cancel reports whether it has removed a delayed record (EX-39).
func (t *EventTopic) cancel(id string) bool {
	for _, partition := range t.Partitions {
		if i := slices.IndexFunc(partition.Delayed, func(d EventDelayed) bool { return d.ID == id }); i >= 0 {
			partition.Delayed = slices.Delete(partition.Delayed, i, i+1)
			partition.Overdue = partition.Overdue && i > 0 // the next record may not be due
			return true
		}
	}
	return false
}

// replacing cancels the records that are replaced, and then calls send. If that fails, they stay (EX-39, EX-40).
func (e *Event) replacing(c eventCall, records []eventCall, send func(eventCall) (any, error)) (any, error) {
	if !slices.ContainsFunc(records, func(r eventCall) bool { return r.replace }) {
		return send(c)
	}
	before := e.Topics[c.topic].copy()
	for _, r := range records {
		if r.replace {
			e.Topics[c.topic].cancel(r.id)
		}
	}
	result, err := send(c)
	if err != nil {
		e.Topics[c.topic] = before
	}
	return result, err
}
