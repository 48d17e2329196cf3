package model

import (
	"cmp"
	"fmt"
	"slices"
	"unicode/utf8"
)

// defaultIDWindow is in milliseconds (EX-36).
const defaultIDWindow = 3_600_000

// An EventReceipt is the position of the record that an id belongs to.
type EventReceipt struct {
	Partition  int
	Offset     int64 // Delayed if the record has not entered the log
	WasDelayed bool  // then its send has returned the offset Delayed
}

// value returns the result of send. Only a duplicate has the field duplicate (EX-35).
func (r EventReceipt) value(duplicate bool) map[string]any {
	value := map[string]any{"partition": int64(r.Partition), "offset": r.Offset}
	if r.WasDelayed {
		value["offset"] = Delayed
	}
	if duplicate {
		value["duplicate"] = true
	}
	return value
}

func (r EventRecord) receipt(partition int) EventReceipt {
	return EventReceipt{partition, r.Offset, r.Due > 0}
}

func delayedReceipt(partition int) EventReceipt { return EventReceipt{partition, Delayed, true} }

// validateID checks an id. It must be UTF-8 also with the option binary (EX-35).
func validateID(value any, length Range) (string, error) {
	id, err := text("id", value)
	if err == nil && (!utf8.ValidString(id) || !length.contains(int64(len(id)))) {
		err = &InvalidArgument{"id", fmt.Sprintf("is not UTF-8 of %d through %d bytes", length.Min, length.Max)}
	}
	return id, err
}

// validateIDOptions checks the options id and latest (EX-35, EX-52).
func (e *Event) validateIDOptions(c *eventCall, options map[string]any) (err error) {
	c.id, err = validateID(cmp.Or[any](options["id"], ""), Range{0, e.Rules.MaxID})
	c.latest = options["latest"] == true
	if err == nil && c.latest && c.id == "" {
		err = &InvalidArgument{"latest", "needs an id"}
	}
	return err
}

// A keeper is a copy of a published record that keeps its id, unless that is forgotten (EX-36).
type keeper struct {
	*EventRecord
	partition int
	isLetter  bool
}

// keepers returns the retained records, those in windows, and the dead letters that are offered again.
func (t *EventTopic) keepers() (all []keeper) {
	for p, log := range t.Partitions {
		for i := range log.Retained {
			all = append(all, keeper{&log.Retained[i], p, false})
		}
	}
	for _, group := range t.Groups {
		for p, window := range group.Windows {
			for i, entry := range window {
				if !entry.Replayed {
					all = append(all, keeper{&window[i].EventRecord, p, entry.Again})
				}
			}
		}
		for i, letter := range group.Again {
			all = append(all, keeper{&group.Again[i].EventRecord, letter.Partition, true})
		}
	}
	return all
}

func (k keeper) keeps(id string) bool { return k.ID == id && !k.Forgotten }

// Kept returns the record with the id that is delayed, retained or in a window, without dead letters (EX-36).
func (t *EventTopic) Kept(id string) (EventReceipt, bool) {
	if p, _, found := t.delayedByID(id); found {
		return delayedReceipt(p), true
	}
	for _, k := range t.keepers() {
		if k.keeps(id) && !k.isLetter {
			return k.receipt(k.partition), true
		}
	}
	return EventReceipt{}, false
}

// Redelivered returns the first dead letter with the id that is offered again, by partition and offset (EX-36).
func (t *EventTopic) Redelivered(id string) (EventReceipt, bool) {
	letters := slices.DeleteFunc(t.keepers(), func(k keeper) bool { return !k.keeps(id) || !k.isLetter })
	if len(letters) == 0 {
		return EventReceipt{}, false
	}
	first := slices.MinFunc(letters, func(a, b keeper) int {
		return cmp.Or(a.partition-b.partition, cmp.Compare(a.Offset, b.Offset))
	})
	return EventReceipt{Partition: first.partition, Offset: first.Offset}, true
}

// recentOrKept reports whether the topic remembers the id (EX-36).
func recentOrKept(topic *EventTopic, id string) (EventReceipt, bool) {
	if receipt, found := topic.RecentIDs[id]; found {
		return receipt, true
	}
	if receipt, found := topic.Kept(id); found {
		return receipt, true
	}
	return topic.Redelivered(id)
}

// firstSend returns the result of the first send if the record is a duplicate (EX-35, EX-52).
func (e *Event) firstSend(topic *EventTopic, record eventCall) (EventReceipt, bool) {
	if record.id == "" || record.latest {
		return EventReceipt{}, false
	}
	return e.Rules.Remembers(topic, record.id)
}

// forget reports whether the topic has remembered the id (EX-52).
func (e *Event) forget(c eventCall) any {
	topic := e.Topics[c.topic]
	_, remembered := e.Rules.Remembers(topic, c.id)
	topic.forget(c.id)
	return remembered
}

func (t *EventTopic) forget(id string) {
	delete(t.RecentIDs, id)
	for _, k := range t.keepers() {
		k.Forgotten = k.Forgotten || k.ID == id
	}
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

// cancelKeepingID begins the window of the id, if the topic has one (EX-52).
func (e *Event) cancelKeepingID(c eventCall) any {
	topic := e.Topics[c.topic]
	p, _, found := topic.delayedByID(c.id)
	if topic.cancel(c.id) && topic.IDWindow > 0 {
		topic.RecentIDs[c.id] = delayedReceipt(p)
	}
	return found
}

// cancel reports whether it has removed a delayed record (EX-39).
func (t *EventTopic) cancel(id string) bool {
	p, i, found := t.delayedByID(id)
	if found {
		log := t.Partitions[p]
		log.Delayed = slices.Delete(log.Delayed, i, i+1)
		log.Overdue = log.Overdue && i > 0 // the next record may not be due
	}
	return found
}

// delayedByID returns the partition of the delayed record with the id, and its index there.
func (t *EventTopic) delayedByID(id string) (partition, index int, found bool) {
	for p, log := range t.Partitions {
		if i := slices.IndexFunc(log.Delayed, func(d EventDelayed) bool { return d.ID == id }); i >= 0 {
			return p, i, true
		}
	}
	return 0, 0, false
}

// sendOrReplace performs send or send_many. It first cancels the records that are replaced. If the call then fails,
// they stay (EX-40, EX-52).
func (e *Event) sendOrReplace(c eventCall) (any, error) {
	send, records := e.send, []*eventCall{&c}
	if c.op == "send_many" {
		send, records = e.sendMany, nil
		for i := range c.batch {
			records = append(records, &c.batch[i])
		}
	}
	if !slices.ContainsFunc(records, func(r *eventCall) bool { return r.latest }) {
		return send(c)
	}
	before := e.Topics[c.topic].copy()
	for _, r := range records {
		r.hasReplaced = r.latest && e.Topics[c.topic].cancel(r.id)
	}
	result, err := send(c)
	if err != nil {
		e.Topics[c.topic] = before
	}
	return result, err
}

// forgetForLatest frees the ids of the records with the option latest, after they have found room (EX-52).
func (t *EventTopic) forgetForLatest(records ...eventCall) {
	for _, r := range records {
		if r.latest && !r.hasReplaced {
			t.forget(r.id)
		}
		if r.latest {
			t.outdate(r.id)
		}
	}
}
