package fuzz

import (
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// An id is forgotten or replaced only after several calls about it, which would be rare by chance. So
// few traces begin to use ids, and those then use them often (EX-35 to EX-41).

// recordIDs are so few that sends repeat them.
var recordIDs = []string{"x", "x", "x", "X", "X", "x\x00", "é", "123456789", strings.Repeat("x", 256)}

// idWindows are 0 or longer than any trace, because no time passes in the model.
var idWindows = []int64{0, 0, 0, 600_000, 315_360_000_000}

// usesIDs reports whether a topic remembers an id, or has no id window.
func usesIDs(e *model.Event) bool {
	return anyTopic(e, func(t *model.EventTopic) bool {
		return t.IDWindow == 0 || len(t.RecentIDs) > 0 || len(delayedIDs(t)) > 0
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
func idOp(d drawer) string {
	return pick(d, "send", "send", "send", "send", "send_many", "send_many", "cancel", "delayed", "set_id_window")
}

// addID sometimes gives a record an id, and lets it replace a delayed record.
func (d drawer) addID(options map[string]any, e *model.Event) {
	if usesIDs(e) && d.oneIn(4) || !usesIDs(e) && !d.oneIn(24) {
		return
	}
	options[surface.ID] = pick(d, recordIDs...)
	if d.oneIn(3) {
		options[surface.NotBefore], options[surface.Replace] = pick(d, 0, 1, 1, 2, 2, 1000, 1000, future), !d.oneIn(4)
	}
}

// drawIDArguments aims cancel and delayed at a delayed record of the topic, if there is one.
func (d drawer) drawIDArguments(args arguments, topic *model.EventTopic) {
	args["id"], args["window"] = pick(d, recordIDs...), pick(d, idWindows...)
	args["after_due"], args["after_sequence"] = int64(0), int64(0)
	if topic == nil {
		return
	}
	if ids := delayedIDs(topic); len(ids) > 0 && !d.oneIn(4) {
		args["id"] = pick(d, ids...)
	}
	if records := delayedRecords(topic); len(records) > 0 && d.oneIn(2) {
		record := pick(d, records...)
		args["after_due"], args["after_sequence"] = record.Due, record.Sequence-d.Int64N(2)
	}
}
