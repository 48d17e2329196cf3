package model

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

func (e *Event) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "capacity %d, payloads of at most %d bytes%s\n", e.Capacity, e.MaxPayload, unlessZero(", last delivery %d", e.Deliveries))
	if e.MaxBytes > 0 {
		fmt.Fprintf(&b, "stores %d of %d bytes\n", e.Rules.Stored(e), e.MaxBytes)
	}
	for _, name := range slices.Sorted(maps.Keys(e.Topics)) {
		fmt.Fprintf(&b, "topic %s\n%s", name, e.Topics[name])
	}
	return b.String()
}

func (t *EventTopic) String() string {
	var b strings.Builder
	if t.IDWindow != defaultIDWindow || len(t.RecentIDs) > 0 {
		fmt.Fprintf(&b, "  id window %d ms, with the ids %.20q\n", t.IDWindow, slices.Sorted(maps.Keys(t.RecentIDs)))
	}
	if t.Retention.IsOn() || len(t.Entered) > 0 {
		fmt.Fprintf(&b, "  history %+v: %d bytes, from partitions %d\n", t.Retention, t.HistoryBytes(), t.Entered)
	}
	for p, partition := range t.Partitions {
		fmt.Fprintf(&b, "  partition %d: %s\n", p, partition)
	}
	for _, name := range slices.Sorted(maps.Keys(t.Groups)) {
		group := t.Groups[name]
		fmt.Fprintf(&b, "  group %s: members %s%s\n", name, group.Members, group.letters())
		for p, cursor := range group.Cursors {
			if group.ByKey() {
				fmt.Fprintf(&b, "    partition %d: window %v, next to enter %d\n", p, group.Windows[p], cursor.Committed)
			} else {
				fmt.Fprintf(&b, "    partition %d: %s\n", p, cursor)
			}
			if cursor.Replays {
				b.WriteString("      replays it\n")
			}
		}
	}
	return b.String()
}

func (p *EventPartition) String() string {
	var retained []int64
	for _, record := range p.Retained {
		retained = append(retained, record.Offset)
	}
	s := fmt.Sprintf("retains %d, next %d", retained, p.Next)
	if len(p.History) > 0 {
		s += fmt.Sprintf(", history from %d", p.History[0].Offset) + unlessZero(" with %d open", int64(p.Unsettled))
	}
	if len(p.Delayed) > 0 {
		s += fmt.Sprintf(", delays %v", p.Delayed)
	}
	if p.Overdue {
		s += ", the first waits for room"
	}
	return s
}

func (d EventDelayed) String() string {
	if d.ID != "" {
		return fmt.Sprintf("(%.20q with the id %.20q until %d)", d.Payload, d.ID, d.Due)
	}
	return fmt.Sprintf("(%.20q until %d)", d.Payload, d.Due)
}

func (e EventEntry) String() string {
	s := fmt.Sprintf("(offset %d, key %.20q", e.Offset, e.Key)
	if e.Again {
		s += ", a dead letter"
	}
	if e.Replayed {
		s += ", from the history"
	}
	if e.InFlight() {
		s += fmt.Sprintf(", in flight to %s as delivery %d", e.Holder, e.Delivery)
	}
	return s + unlessZero(" since %d", e.Since) + unlessZero(", failed %d times", e.Attempts) + unlessZero(", rests until %d", e.BackoffEnd) + ")"
}

// letters returns what only pause, join_with, next_at and settlements change. It is "" for other groups.
func (g *EventGroup) letters() string {
	var b strings.Builder
	if g.Paused {
		b.WriteString(", paused")
	}
	if len(g.First) > 0 {
		fmt.Fprintf(&b, ", next_at begins with %v", g.First)
	}
	if len(g.MemberRules) > 0 {
		fmt.Fprintf(&b, ", rules %+v", g.MemberRules)
	}
	if len(g.DeadLetters) > 0 {
		fmt.Fprintf(&b, ", dead letters %v", g.DeadLetters)
	}
	if len(g.Again) > 0 {
		fmt.Fprintf(&b, ", again %v", g.Again)
	}
	return b.String()
}

func (l EventLetter) String() string {
	s := fmt.Sprintf("%d of partition %d, attempt %d, delivery %d", l.Offset, l.Partition, l.Attempt, l.Delivery)
	if l.Cause.Reason != "" {
		s += fmt.Sprintf(", reason %.40q", l.Cause.Reason)
	}
	return s
}

func (c EventCursor) String() string {
	owner, delivery := "nobody", "nothing in flight"
	if c.Owner != "" {
		owner = c.Owner
	}
	switch c.InFlight {
	case NoDelivery:
	case LetterInFlight:
		delivery = "a dead letter in flight"
	default:
		delivery = fmt.Sprintf("offset %d in flight", c.InFlight)
	}
	if c.Previous != "" {
		delivery += " to " + c.Previous
	}
	return fmt.Sprintf("owned by %s, committed %d, %s", owner, c.Committed, delivery) +
		unlessZero(" as delivery %d", c.Delivery) + unlessZero(" since %d", c.Since) +
		unlessZero(", failed %d times", c.Attempts) + unlessZero(", rests until %d", c.BackoffEnd)
}

func unlessZero(format string, n int64) string {
	if n == 0 {
		return ""
	}
	return fmt.Sprintf(format, n)
}
