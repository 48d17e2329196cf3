package admin

import (
	"fmt"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/problem"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// explainAbsence says why the status has no record, or returns "" if it has a record.
func (s *RecordStatus) explainAbsence(t *Topic) string {
	isDamaged := func(g GroupRecordStatus) bool { return g.WaitsFor == event.WaitSalvage }
	switch {
	case s.Record != nil:
		return ""
	case s.Partition == nil:
		return t.explainUnknownID()
	case slices.ContainsFunc(s.Groups, isDamaged):
		return "Its content is in a damaged block."
	case s.Offset == nil || t.History != (History{}):
		return "The topic no longer has its content."
	}
	return "The topic no longer has its content, because it keeps no history."
}

func (t *Topic) explainUnknownID() string {
	window := event.DefaultIDWindow
	if t.IDWindow != nil {
		window = time.Duration(*t.IDWindow) * time.Millisecond
	}
	text := fmt.Sprintf("It was never sent to %s, or the topic has forgotten it: %[1]s remembers an id for %s, and "+
		"while its record is unsettled.", t.Name, Age(window))
	if t.History.Records > 0 {
		text += " The history may still have the record."
	}
	return text
}

// explain returns the sentences for the record's state in a group. totals describes that group.
func (s *RecordStatus) explain(g *GroupRecordStatus, totals *Group, now time.Time) string {
	switch {
	case s.IsLate(g):
		return "The group was added too late to get it."
	case g.IsOutdated():
		return "A later record took the id of this outdated dead letter."
	}
	switch g.WaitsFor {
	case event.WaitHandler:
		return g.Head.describe("It", now)
	case event.WaitDelay:
		return "It waits until it is due " + when(*s.Due, now) + "."
	case event.WaitSalvage:
		return "It waits for a salvage, because a damaged block holds it up."
	case event.WaitPause:
		return "It waits because the group has been paused" + forHowLong(" for ", totals.PausedSince, now) + "."
	case event.WaitWorker:
		return "It waits for a worker, because the group has no members. Start its worker."
	case event.WaitKey:
		return "It waits behind " + g.Head.name() + ", which has the same key. " + g.describeBlocker(totals, now)
	case event.WaitPartition:
		return "It waits behind " + g.Head.name() + ", because the group handles each partition in order. " +
			g.describeBlocker(totals, now)
	case event.WaitBackoff:
		return "It waits for its back-off, which ends " + when(*g.Head.RestsUntil, now) + "."
	case event.WaitRoom:
		return "It is due, but waits for room, because its partition is full."
	case event.WaitWindow:
		return "It waits because stuck or failing records of other keys fill the group's window."
	case event.WaitIsolation:
		return "It waits because it or another record may have crashed a process. Such records run one at a time."
	case event.WaitTurn:
		return "It waits for a free worker. " + totals.describeLoad(now)
	}
	return ""
}

// describeBlocker says what a head that is another record does.
func (g *GroupRecordStatus) describeBlocker(totals *Group, now time.Time) string {
	h := g.Head
	text := h.describe("That record", now)
	if text == "" {
		text = "That record waits for a free worker. " + totals.describeLoad(now)
	}
	if h.Attempt > 1 {
		text += " That record has " + figure.Count(h.Attempt-1, "failed attempt")
		if h.Reason != "" {
			return text + ", reason: " + h.Reason
		}
		text += "."
	}
	return text
}

func (h *Head) name() string {
	if h.ID == "" {
		return fmt.Sprintf("the record at offset %d", h.Offset)
	}
	return fmt.Sprintf("the record %q at offset %d", h.ID, h.Offset)
}

// describe returns a sentence about a head that is in flight or in a back-off, and otherwise "". h may be nil.
func (h *Head) describe(subject string, now time.Time) string {
	switch {
	case h == nil:
	case h.Member != "":
		return subject + " has been in a handler of " + h.Member + forHowLong(" for ", h.Since, now) + "."
	case h.RestsUntil != nil && h.RestsUntil.After(now):
		return subject + " is in a back-off, which ends " + when(*h.RestsUntil, now) + "."
	}
	return ""
}

// describeLoad says how busy the members are.
func (g *Group) describeLoad(now time.Time) string {
	text := fmt.Sprintf("The group has %s, %s, and %s in flight.", figure.Count(len(g.Members), "member"),
		figure.Count(g.Lag, "unsettled record"), figure.Number(g.InFlight))
	if g.Since != nil && now.Sub(*g.Since) >= problem.StuckAfter {
		text += " A handler has run for " + Age(now.Sub(*g.Since)) + ", and may be stuck."
	}
	return text
}

// when names a time in the future. An age alone may be too short by almost its unit.
func when(t, now time.Time) string {
	return fmt.Sprintf("at %s (in %s)", t.Format(time.RFC3339), Age(t.Sub(now)))
}

// forHowLong returns the words and the age of the time, or "" if the time is missing.
func forHowLong(words string, since *time.Time, now time.Time) string {
	if since == nil {
		return ""
	}
	return words + Age(now.Sub(*since))
}
