package model

import (
	"cmp"
	"slices"
)

// Limits of a window, and of the work of one call in one partition (EX-23, EX-28).
const (
	maxHeads       = 1024
	recordsPerCall = 256
	bytesPerCall   = 262_144
)

// An EventWindow has the records of a partition that a group ordered by key has read and not
// settled (EX-23). A record is ahead of those with a higher index.
type EventWindow []EventEntry

// An EventEntry is a record in a window.
type EventEntry struct {
	EventRecord
	Again      bool   // it is a dead letter that is offered again
	Replayed   bool   // it has entered from the history (EX-44)
	Attempts   int64  // failed attempts
	Reason     string // of the last of them (EX-30)
	BackoffEnd int64  // until when it is not taken, or 0
	Holder     string // the member that has it in flight, or ""
	Delivery   int64  // the number of that delivery
	Since      int64  // when it began
}

// work is what one call has held back or published in one partition.
type work struct{ records, bytes int64 }

func (w *work) add(r EventRecord) { w.records, w.bytes = w.records+1, w.bytes+r.size() }

func (w *work) isEnough() bool { return w.records >= recordsPerCall || w.bytes >= bytesPerCall }

// Heads returns the indexes of the records that are not held back.
func (w EventWindow) Heads() (heads []int) {
	seen := map[string]bool{}
	for i, entry := range w {
		if entry.Key == "" || !seen[entry.Key] {
			heads = append(heads, i)
		}
		seen[entry.Key] = true
	}
	return heads
}

// Count returns the number of records for which is returns true.
func (w EventWindow) Count(is func(EventEntry) bool) (n int64) {
	for _, entry := range w {
		if is(entry) {
			n++
		}
	}
	return n
}

// InFlight reports whether a member has the record.
func (e EventEntry) InFlight() bool { return e.Holder != "" }

// HasBackoff reports whether the record has a back-off, even if its time has passed.
func (e EventEntry) HasBackoff() bool { return e.BackoffEnd != 0 }

func (e EventEntry) isLetter() bool { return e.Again }

func (e EventEntry) hasFailed() bool { return e.Attempts > 0 }

func (e EventEntry) letter(partition int) EventLetter {
	return EventLetter{Partition: partition, EventRecord: e.EventRecord, Attempt: e.Attempts + 1, Delivery: e.Delivery}
}

func (e *EventEntry) endDelivery() { e.Holder, e.Delivery, e.Since = "", 0, 0 }

// takeByKey goes round the partitions, and takes one record at each turn (EX-23). It also reports
// whether it has dropped a partition because it has held back too much there.
func (e *Event) takeByKey(topic *EventTopic, group *EventGroup, c eventCall) (taken []EventLetter, unfinished bool) {
	var turns []int
	for i := range group.Windows {
		turns = append(turns, (group.First[c.member]+i)%len(group.Windows))
	}
	heldBack := make([]work, len(group.Windows))
	for ; len(turns) > 0 && int64(len(taken)) < c.maxRecords; turns = turns[1:] {
		p := turns[0]
		i := group.Windows[p].readyHead(c.now)
		if i < 0 {
			i = e.enterHead(topic, group, p, &heldBack[p])
		} else if e.Rules.GivesWay(group.Windows[p][i]) {
			i = e.displace(topic, group, p, group.Windows[p][i], &heldBack[p])
		}
		if i < 0 {
			unfinished = unfinished || heldBack[p].isEnough()
			continue
		}
		e.Deliveries++
		entry := &group.Windows[p][i]
		entry.Holder, entry.Delivery, entry.Since, entry.BackoffEnd = c.member, e.Deliveries, c.now, 0
		taken, turns = append(taken, entry.letter(p)), append(turns, p)
		group.First[c.member] = p + 1
	}
	return taken, unfinished
}

// readyHead returns the index of the head that is taken next, or -1. Heads with the same offset
// have no key, so their indexes are in the order in which they entered.
func (w EventWindow) readyHead(now int64) int {
	ready := slices.DeleteFunc(w.Heads(), func(i int) bool { return w[i].InFlight() || w[i].BackoffEnd > now })
	if len(ready) == 0 {
		return -1
	}
	end := func(i int) int64 { return cmp.Or(w[i].BackoffEnd, now+1) } // heads without a back-off come last
	return slices.MinFunc(ready, func(i, j int) int {
		return cmp.Or(cmp.Compare(end(i), end(j)), cmp.Compare(w[i].Offset, w[j].Offset), cmp.Compare(i, j))
	})
}

// enterHead lets records enter the window until one is a head. It returns its index, or -1.
func (e *Event) enterHead(topic *EventTopic, group *EventGroup, p int, heldBack *work) int {
	for !heldBack.isEnough() && e.Rules.Heads(group.Windows[p]) < maxHeads {
		entry, found := e.nextToEnter(topic, group, p)
		if !found {
			break
		}
		if e.enter(topic, group, p, entry) {
			return len(group.Windows[p]) - 1
		}
		heldBack.add(entry.EventRecord)
	}
	return -1
}

// enter adds a record to the window, and reports whether it is a head.
func (e *Event) enter(topic *EventTopic, group *EventGroup, p int, entry EventEntry) bool {
	window := group.Windows[p]
	head := slices.IndexFunc(window, func(other EventEntry) bool { return entry.Key != "" && other.Key == entry.Key })
	at := len(window)
	if entry.Again && head >= 0 { // behind the head and earlier dead letters (EX-24)
		for i, other := range window {
			if i == head || (other.Again && other.Key == entry.Key) {
				at = i + 1
			}
		}
	}
	group.Windows[p] = slices.Insert(window, at, entry)
	e.RemoveAcknowledged(topic) // only now, because the history counts the records of the window (EX-49)
	return head < 0
}

func isKeyedRecord(head EventEntry) bool { return !head.Again && head.Key != "" }

// displace lets all dead letters that are offered again enter the window, and then puts those with the key of the
// head ahead of it (EX-24). It returns the index of the record that is taken, or -1.
func (e *Event) displace(topic *EventTopic, group *EventGroup, p int, head EventEntry, moved *work) int {
	for group.firstAgain(p) >= 0 {
		if moved.isEnough() {
			return -1
		}
		entry, _ := e.nextToEnter(topic, group, p)
		e.enter(topic, group, p, entry)
		moved.add(entry.EventRecord)
	}
	window := group.Windows[p]
	first := slices.Index(window, head)
	at := first
	for i := first + 1; i < len(window); i++ {
		if window[i].Again && window[i].Key == window[at].Key {
			window[at], window[i] = window[i], window[at]
			window[i].BackoffEnd = 0
			at = i
		}
	}
	return first
}

// headsWithoutBackoff relies on the fact that only heads have back-offs.
func headsWithoutBackoff(w EventWindow) int64 {
	return int64(len(w.Heads())) - w.Count(EventEntry.HasBackoff)
}

// nextToEnter takes a dead letter that is offered again, or else the next record of the log if the
// window has room for it (EX-23, EX-24).
func (e *Event) nextToEnter(topic *EventTopic, group *EventGroup, p int) (EventEntry, bool) {
	if i := group.firstAgain(p); i >= 0 {
		entry := EventEntry{EventRecord: group.Again[i].EventRecord, Again: true}
		group.Again = slices.Delete(group.Again, i, i+1)
		return entry, true
	}
	window := group.Windows[p]
	record, found := topic.Partitions[p].At(group.Cursors[p].Committed)
	if !found || int64(len(window))-window.Count(EventEntry.isLetter) >= e.Capacity {
		return EventEntry{}, false
	}
	entry := EventEntry{EventRecord: record, Replayed: record.Offset < earliestRetained(topic.Partitions[p])}
	group.Cursors[p].Committed++
	return entry, true
}

// settleByKey is settle for a group ordered by key, in which attempts and back-offs belong to the record (EX-24).
func (e *Event) settleByKey(group *EventGroup, c, s eventCall) int64 {
	window := group.Windows[s.partition]
	i := slices.IndexFunc(window, func(entry EventEntry) bool { return entry.Holder == c.member && entry.Delivery == s.delivery })
	if i < 0 {
		return 0
	}
	entry := &window[i]
	s, result := e.resolve(group, c, s, entry.letter(s.partition), entry.Again)
	switch s.outcome {
	case "ack", "reject":
		group.Windows[s.partition] = slices.Delete(window, i, i+1)
	case "retry", "release":
		entry.endDelivery()
		entry.BackoffEnd = endOfBackoff(c.now, s.backoff)
		if s.outcome == "retry" {
			entry.Attempts++
			entry.Reason = e.Rules.Reason(c.reason)
		}
	}
	return result
}

// release ends the deliveries of a member that has left (EX-22).
func (w EventWindow) release(member string) {
	for i := range w {
		if w[i].Holder == member {
			w[i].endDelivery()
		}
	}
}

// describe returns what a cursor would show for the window. The log is read up to next (EX-25).
func (w EventWindow) describe(next int64) EventCursor {
	cursor := EventCursor{Committed: next, InFlight: NoDelivery}
	for _, entry := range w {
		if !entry.Again && entry.Offset < cursor.Committed {
			cursor.Committed, cursor.Attempts = entry.Offset, entry.Attempts
		}
		if entry.InFlight() && (cursor.InFlight == NoDelivery || entry.Since < cursor.Since) {
			cursor.InFlight, cursor.Since = entry.Offset, entry.Since
		}
	}
	return cursor
}
