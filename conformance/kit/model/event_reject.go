package model

import (
	"cmp"
	"fmt"
	"slices"
)

// operatorsReason is the reason of a rejected record that has none (EX-54).
const operatorsReason = "rejected by an operator"

// toReject returns the first pending record that a call of reject or reject_id names (EX-54).
func (e *Event) toReject(c eventCall) (EventPending, bool) {
	topic := e.Topics[c.topic]
	for _, r := range topic.Groups[c.group].Pending(topic) {
		isNamedByPosition := c.op == "reject" && r.Partition == c.partition && r.Offset == c.offset
		isNamedByID := c.op == "reject_id" && r.ID == c.id
		if isNamedByPosition || isNamedByID {
			return r, true
		}
	}
	return EventPending{}, false
}

// checkRoomToReject returns an error if the group cannot keep the dead letter. One that is offered again has its room.
func (e *Event) checkRoomToReject(c eventCall) error {
	r, found := e.toReject(c)
	if found && !r.Again && !e.Rules.HasRoom(e, e.Topics[c.topic].Groups[c.group], r.Partition) {
		return &NoRoom{fmt.Sprintf("the dead letters of partition %d of group %s", r.Partition, c.group)}
	}
	return nil
}

// reject reports whether it has made a dead letter (EX-54).
func (e *Event) reject(c eventCall) any {
	r, found := e.toReject(c)
	if !found {
		return false
	}
	topic := e.Topics[c.topic]
	group := topic.Groups[c.group]
	e.Deliveries++
	letter := EventLetter{r.Partition, r.EventRecord, r.Attempts, e.Deliveries, EventCause{Time: Now}, false}
	letter.Cause.Reason = cmp.Or(r.Reason, operatorsReason)
	if r.InFlight() {
		letter.Attempt++
		group.Counters.Failed++
	}
	topic.addLetter(group, letter)
	group.remove(r)
	e.RemoveAcknowledged(topic)
	return true
}

// remove settles a pending record, and ends its delivery and its back-off. Another record of the partition stays in
// flight.
func (g *EventGroup) remove(r EventPending) {
	if g.ByKey() {
		i := slices.Index(g.Windows[r.Partition], r.EventEntry)
		g.Windows[r.Partition] = slices.Delete(g.Windows[r.Partition], i, i+1)
		return
	}
	cursor := &g.Cursors[r.Partition]
	if r.InFlight() {
		*cursor = clearDelivery(*cursor)
	}
	cursor.BackoffEnd = 0
	if r.Again {
		g.settleAgain(r.Partition, "reject", "")
	} else {
		cursor.Committed, cursor.Attempts, cursor.Reason = cursor.Committed+1, 0, ""
	}
}
