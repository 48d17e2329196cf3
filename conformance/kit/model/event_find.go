package model

import (
	"cmp"
	"maps"
	"slices"
)

// RecordStates has the states of EX-55 in the order in which they decide the state of the whole result.
var RecordStates = []string{"delayed", "dead_letter", "retrying", "running", "waiting", "dropped", "unknown", "handled"}

// nowhere is the position of a record that is unknown.
var nowhere = EventPosition{-1, -1}

// A finding is the state of a record in one group.
type finding struct {
	state, reason     string
	attempt, delivery int64
	isOutdated        bool
}

// find says what has become of the record with the id (EX-55, EX-64).
func (e *Event) find(c eventCall) any {
	topic := e.Topics[c.topic]
	receipt, isRemembered := e.Rules.Remembers(topic, c.id)
	at := EventPosition{receipt.Partition, receipt.Offset}
	var due int64
	var record any
	var common string // the state of every group, if the record is not in the log
	switch p, i, isDelayed := topic.delayedByID(c.id); {
	case isDelayed:
		delayed := EventLetter{Partition: p, EventRecord: topic.Partitions[p].Delayed[i].EventRecord}
		delayed.Offset = Delayed
		common, due, record = "delayed", delayed.Due, letterValue(c.topic, delayed)
	case !isRemembered:
		at = topic.lastLetter(c.id)
	case at.Offset == Delayed:
		common = "dropped"
	}
	content, isKept := topic.contentAt(at)
	if isKept {
		record = letterValue(c.topic, EventLetter{Partition: at.Partition, EventRecord: content})
	}
	groups := []any{}
	var states []string
	for _, name := range slices.Sorted(maps.Keys(topic.Groups)) {
		f := finding{state: common}
		if common == "" {
			f = topic.Groups[name].find(topic, at, isRemembered)
		}
		if f.state != "dropped" || !topic.Groups[name].isLate(at) {
			states = append(states, f.state)
		}
		group := map[string]any{
			"name": name, "state": f.state, "attempt": f.attempt, "reason": f.reason, "delivery": f.delivery,
			"waits_for": "", "head": nil,
		}
		if slices.Contains([]string{"delayed", "waiting", "running", "retrying"}, f.state) {
			w := waiting{topic, topic.Groups[name], at, content.Key, due}
			group["waits_for"], group["head"] = e.explain(w, f.state)
		}
		groups = append(groups, group)
	}
	return map[string]any{
		"state":     cmp.Or(common, topic.sumUp(states, at)),
		"partition": int64(at.Partition), "offset": at.Offset, "due": timeValue(due), "groups": groups, "record": record,
	}
}

// sumUp returns the state of a published or unknown record from its states in the groups.
func (t *EventTopic) sumUp(states []string, at EventPosition) string {
	for _, state := range RecordStates {
		if slices.Contains(states, state) {
			return state
		}
	}
	if len(t.Groups) == 0 && at.Offset >= 0 && at.Offset >= earliestRetained(t.Partitions[at.Partition]) {
		return "waiting"
	}
	return "unknown"
}

// lastLetter returns the position of the dead letter with the id that has the highest delivery number in any group.
// Outdated dead letters come last.
func (t *EventTopic) lastLetter(id string) EventPosition {
	letters := t.lettersWith(id)
	if len(letters) == 0 {
		return nowhere
	}
	if current := slices.DeleteFunc(slices.Clone(letters), isOutdated); len(current) > 0 {
		letters = current
	}
	return slices.MaxFunc(letters, func(a, b *EventLetter) int { return cmp.Compare(a.Delivery, b.Delivery) }).position()
}

func isOutdated(l *EventLetter) bool { return l.Outdated }

// lettersWith returns the dead letters of all groups that have the id. The empty id has none.
func (t *EventTopic) lettersWith(id string) (letters []*EventLetter) {
	if id == "" {
		return nil
	}
	for _, group := range t.Groups {
		for i, letter := range group.DeadLetters {
			if letter.ID == id {
				letters = append(letters, &group.DeadLetters[i])
			}
		}
	}
	return letters
}

// outdate follows a new record with the id.
func (t *EventTopic) outdate(id string) {
	for _, letter := range t.lettersWith(id) {
		letter.Outdated = true
	}
}

// addLetter adds a dead letter. It is outdated if its id belongs to another published record that is no dead letter.
func (t *EventTopic) addLetter(group *EventGroup, letter EventLetter) {
	owner, found := t.RecentIDs[letter.ID]
	if !found && letter.ID != "" {
		owner, found = t.Kept(letter.ID)
	}
	letter.Outdated = found && owner.Offset >= 0 && EventPosition{owner.Partition, owner.Offset} != letter.position()
	group.DeadLetters = append(group.DeadLetters, letter)
}

func (g *EventGroup) isLate(at EventPosition) bool {
	return at.Offset >= 0 && at.Offset < g.Starts[at.Partition]
}

// find returns the first state that holds for the record. If its id is not remembered, only dead letters count.
func (g *EventGroup) find(topic *EventTopic, at EventPosition, isRemembered bool) finding {
	if !isRemembered {
		f := g.findLetter(at)
		if f.state == "" || f.isOutdated {
			f.state = "unknown"
		}
		return f
	}
	ending := finding{state: "dropped"}
	if g.Handled[at] {
		ending.state = "handled"
	}
	return cmp.Or(g.findUnsettled(topic, at), g.findLetter(at), ending)
}

// findUnsettled returns the zero finding if the group has settled the record, and offers no dead letter of it again.
func (g *EventGroup) findUnsettled(topic *EventTopic, at EventPosition) finding {
	copies := slices.DeleteFunc(g.Pending(topic), func(r EventPending) bool {
		return EventPosition{r.Partition, r.Offset} != at
	})
	if i := slices.IndexFunc(copies, EventPending.InFlight); i >= 0 {
		return finding{state: "running", attempt: copies[i].Attempts + 1, reason: copies[i].Reason}
	}
	if len(copies) > 0 {
		return finding{state: "retrying", attempt: copies[0].Attempts + 1, reason: copies[0].Reason}
	}
	isOffered := slices.ContainsFunc(g.Again, func(l EventLetter) bool { return l.position() == at })
	isInWindow := slices.ContainsFunc(g.window(at.Partition), func(e EventEntry) bool { return e.Offset == at.Offset })
	if isOffered || isInWindow || at.Offset >= g.Cursors[at.Partition].Committed {
		return finding{state: "waiting"}
	}
	return finding{}
}

// findLetter returns the dead letter at the position with the highest delivery number, or the zero finding.
func (g *EventGroup) findLetter(at EventPosition) (f finding) {
	for _, l := range g.DeadLetters {
		if l.position() == at && l.Delivery > f.delivery {
			f = finding{"dead_letter", l.Cause.Reason, l.Attempt, l.Delivery, l.Outdated}
		}
	}
	return f
}

func (l EventLetter) position() EventPosition { return EventPosition{l.Partition, l.Offset} }

// markHandled follows an ack. A record without an id cannot be found.
func (g *EventGroup) markHandled(record EventLetter) {
	if record.ID != "" {
		g.Handled[record.position()] = true
	}
}

// markDropped follows each ending of a record without an ack, except a reject, whose dead letter ends later.
func (g *EventGroup) markDropped(partition int, record EventRecord) {
	delete(g.Handled, EventPosition{partition, record.Offset})
}
