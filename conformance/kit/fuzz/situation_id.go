package fuzz

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// The subject for ids, and its situations.
const (
	withID                            = "(id)"
	onlyRecent, onlyKept, inBatch     = "duplicate of a handled record", "without a window", "in a batch"
	replaced, replacedInBatch         = "replaced", "replaced in a batch"
	cancelledOverdue, windowEndsForID = "cancelled when due", "window ended"
	onlyRedelivered, takenOver        = "of a redelivery", "taken by the latest"
)

var idSituations = row{withID, []string{
	onlyRecent, onlyKept, inBatch, replaced, replacedInBatch, cancelledOverdue, windowEndsForID,
	onlyRedelivered, takenOver,
}}

// idSituationsOf returns the situations that the call reaches in this state, if it succeeds.
func idSituationsOf(e *model.Event, call corpus.Call) map[string]bool {
	if len(call.Args) < 2 {
		return nil
	}
	name, _ := call.Args[0].(string)
	topic := e.Topics[name]
	if topic == nil {
		return nil
	}
	remembered := func(record any) (recent, kept bool) {
		id, _ := record.(map[string]any)["id"].(string)
		_, recent = topic.RecentIDs[id]
		_, kept = topic.Kept(id)
		return recent, kept && id != ""
	}
	replaces := func(record any) bool {
		options := record.(map[string]any)
		id, _ := options["id"].(string)
		return options[surface.Latest] == true && slices.Contains(delayedIDs(topic), id)
	}
	switch call.Op {
	case "send":
		recent, kept := remembered(call.Args[2])
		if call.Args[2].(map[string]any)[surface.Latest] == true {
			return map[string]bool{takenOver: recent, replaced: replaces(call.Args[2])}
		}
		return map[string]bool{
			onlyRecent: recent && !kept, onlyKept: kept && !recent,
			onlyRedelivered: !recent && !kept && sendsRedeliveredID(e, call),
		}
	case "send_many":
		records := call.Args[1].([]any)
		isRecent := func(record any) bool {
			recent, _ := remembered(record)
			return recent
		}
		return map[string]bool{
			inBatch: slices.ContainsFunc(records, isRecent), replacedInBatch: slices.ContainsFunc(records, replaces),
		}
	case "cancel":
		isOverdue := func(p *model.EventPartition) bool { return p.Overdue && p.Delayed[0].ID == call.Args[1] }
		return map[string]bool{cancelledOverdue: slices.ContainsFunc(topic.Partitions, isOverdue)}
	case "set_id_window":
		return map[string]bool{windowEndsForID: call.Args[1] == int64(0) && len(topic.RecentIDs) > 0}
	}
	return nil
}
