package model

import "cmp"

// Holder returns the member that may settle what is in flight: the owner, except during a
// hand-over (EX-20).
func (c EventCursor) Holder() string { return cmp.Or(c.Previous, c.Owner) }

// keepDelivery begins, continues or ends a hand-over after members changed. If the delivery goes
// on, the cursor already has the new owner, so that EB-10 does not end the delivery.
func (e *Event) keepDelivery(group *EventGroup, cursor EventCursor, owner string) EventCursor {
	switch goesOn := e.Rules.GoesOn(group, cursor, owner); {
	case goesOn && owner == cursor.Holder():
		cursor.Owner, cursor.Previous = owner, ""
	case goesOn:
		cursor.Owner, cursor.Previous = owner, cursor.Holder()
	case cursor.Previous != "":
		cursor = clearDelivery(cursor)
	}
	return cursor
}

// endHandOvers ends the deliveries for which the new owner has waited long enough.
func (e *Event) endHandOvers(group *EventGroup, owner string, now int64) {
	for p, cursor := range group.Cursors {
		if cursor.Previous != "" && cursor.Owner == owner && now >= e.Rules.Deadline(group, cursor) {
			group.Cursors[p] = clearDelivery(cursor)
		}
	}
}

// bothHaveRules is false for a delivery that poll began, which has no number, and for a holder that
// has left, because its rules are gone.
func bothHaveRules(group *EventGroup, cursor EventCursor, owner string) bool {
	return cursor.Delivery > 0 && group.HasRules(cursor.Holder()) && group.HasRules(owner)
}

// endOfHandOver counts from the beginning of the delivery, with the rule of the member that took it.
func endOfHandOver(group *EventGroup, cursor EventCursor) int64 {
	return cursor.Since + cmp.Or(group.MemberRules[cursor.Previous].HandOver, 300_000)
}
