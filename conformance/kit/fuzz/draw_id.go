package fuzz

import (
	"maps"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// An id is forgotten or replaced only after several calls about it, which would be rare by chance. So
// few traces begin to use ids, and those then use them often (EX-35 to EX-41, EX-52 to EX-55).

// recordIDs are so few that sends repeat them.
var recordIDs = []string{"x", "x", "x", "X", "X", "x\x00", "é", "123456789", strings.Repeat("x", 256)}

// idWindows are 0 or longer than any trace, because no time passes in the model.
var idWindows = []int64{0, 0, 0, 600_000, 315_360_000_000}

// usesIDs reports whether a topic remembers an id, or has no id window.
func usesIDs(e *model.Event) bool {
	return anyTopic(e, func(t *model.EventTopic) bool {
		return t.IDWindow == 0 || len(t.RecentIDs) > 0 || hasDelayedIDs(t)
	})
}

func delayedIDs(t *model.EventTopic) (ids []string) {
	for _, record := range delayedRecords(t) {
		if record.ID != "" {
			ids = append(ids, record.ID)
		}
	}
	return ids
}

func delayedRecords(t *model.EventTopic) (records []model.EventDelayed) {
	for _, partition := range t.Partitions {
		records = append(records, partition.Delayed...)
	}
	return records
}

// idOp returns an operation that adds, removes or shows ids.
func idOp(d drawer, e *model.Event) string {
	if anyTopic(e, hasDelayedIDs) && d.oneIn(3) {
		return pick(d, "cancel_keeping_id", "end_delay", "end_delay", "end_delays", "find", "forget")
	}
	return pick(d, "send", "send", "send", "send", "send_many", "send_many", "cancel", "delayed", "set_id_window")
}

// followingOp returns an operation that takes a record with an id through its states, or shows its state.
func followingOp(d drawer, e *model.Event) string {
	switch {
	case d.oneIn(4), anyGroup(e, func(g *model.EventGroup) bool { return len(g.Handled) > 0 }) && d.oneIn(2):
		return "find"
	case !anyGroup(e, hasMembers):
		return pick(d, "join", "join_with")
	case slices.ContainsFunc(pendingPlaces(e), pendingPlace.hasID) && !d.oneIn(3):
		return pick(d, "reject_id", "reject_id", "ack", "ack", "retry", "settle_with", "next_at")
	case anyGroup(e, hasLetters) && d.oneIn(2):
		return pick(d, "redeliver", "redeliver", "redeliver", "discard", "set_id_window", "forget")
	case anyGroup(e, func(g *model.EventGroup) bool { return len(g.Again) > 0 }) && d.oneIn(2):
		return pick(d, "send", "send", "send_many", "set_id_window")
	}
	return pick(d, "next_at", "next_at", "next_at", "next_at", "poll", "forget", "seek")
}

func hasDelayedIDs(t *model.EventTopic) bool { return len(delayedIDs(t)) > 0 }

func hasPublishedIDs(t *model.EventTopic) bool { return len(publishedIDs(t)) > 0 }

// publishedIDs returns the ids in their window, the ids of the records in the log, and the ids of dead letters.
func publishedIDs(t *model.EventTopic) []string {
	ids := slices.Collect(maps.Keys(t.RecentIDs))
	for _, log := range t.Partitions {
		for _, record := range log.Retained {
			ids = append(ids, record.ID)
		}
	}
	for _, group := range t.Groups {
		for _, letter := range slices.Concat(group.DeadLetters, group.Again) {
			ids = append(ids, letter.ID)
		}
	}
	ids = slices.DeleteFunc(ids, func(id string) bool { return id == "" })
	slices.Sort(ids)
	return ids
}

// sendsRedeliveredID reports whether the call sends an id that a dead letter keeps, because it is offered
// again (EX-36).
func sendsRedeliveredID(m model.System, call corpus.Call) bool {
	if call.Op != "send" && call.Op != "send_many" {
		return false
	}
	name, _ := call.Args[0].(string)
	topic := m.(*model.Event).Topics[name]
	records := call.Args[2:]
	if call.Op == "send_many" {
		records = call.Args[1].([]any)
	}
	return topic != nil && slices.ContainsFunc(records, func(record any) bool {
		id, _ := record.(map[string]any)["id"].(string)
		if id == "" {
			return false
		}
		_, isKept := topic.Redelivered(id)
		return isKept
	})
}

// addID sometimes gives a record an id, and the option latest.
func (d drawer) addID(options map[string]any, e *model.Event) {
	var getsID bool
	if usesIDs(e) {
		getsID = !d.oneIn(4)
	} else {
		getsID = d.oneIn(12)
	}
	if !getsID {
		return
	}
	options[surface.ID] = pick(d, recordIDs...)
	if d.oneIn(3) {
		options[surface.NotBefore] = pick(d, 0, 1, 1, 2, 2, 1000, 1000, future, future, future+1)
		options[surface.Latest] = !d.oneIn(4)
	}
	if d.oneIn(10) {
		options[surface.Latest] = true // mostly without a delay
		if d.oneIn(5) {
			delete(options, surface.ID) // which is invalid
		}
	}
}

// drawIDArguments aims a call at a record of the topic, if there is one.
func (d drawer) drawIDArguments(args arguments, topic *model.EventTopic, op string) {
	args["id"], args["window"] = pick(d, recordIDs...), pick(d, idWindows...)
	args["after_due"], args["after_sequence"] = int64(0), int64(0)
	if topic == nil {
		return
	}
	if ids := delayedIDs(topic); len(ids) > 0 && !d.oneIn(4) {
		args["id"] = pick(d, ids...)
	}
	if ids := publishedIDs(topic); len(ids) > 0 && (op == "find" || op == "forget") && !d.oneIn(4) {
		args["id"] = pick(d, ids...)
	}
	if records := delayedRecords(topic); len(records) > 0 && d.oneIn(2) {
		record := pick(d, records...)
		args["after_due"], args["after_sequence"] = record.Due, record.Sequence+pick[int64](d, 0, -1, 1<<32-1)
	}
}
