package fuzz

import (
	"math"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

// A history drops or replays a record only after several calls about it, which would be rare by chance. So the
// traces that have called retain use the history often (EX-44 to EX-48).

// longDuration is longer than any trace, because no time passes in the model.
const longDuration int64 = 600_000

// usesHistory reports whether a topic has a limit for its history, or records in it.
func usesHistory(e *model.Event) bool {
	return anyTopic(e, func(t *model.EventTopic) bool {
		return t.Retention.MaxBytes > 0 || len(t.Entered) > 0
	})
}

// isReplaying reports whether a group is at the beginning of a history.
func isReplaying(e *model.Event) bool {
	return anyTopic(e, func(t *model.EventTopic) bool {
		return slices.ContainsFunc(t.Entered, t.Needs)
	})
}

// historyOp returns an operation that fills, reads or shows a history.
func historyOp(d drawer, e *model.Event) string {
	switch {
	case isReplaying(e) && d.oneIn(2):
		return pick(d, "retain", "retain", "next_at", "history")
	case d.oneIn(4):
		return pick(d, "retain", "retain", "create_group_at", "create_group_at", "seek", "peek", "delete_group")
	}
	return pick(d, "send", "send", "publish_many", "seek_to", "seek_to", "history")
}

// drawHistoryArguments draws a max_bytes that a few records reach, often to the byte, and a start among the times
// of the records.
func (d drawer) drawHistoryArguments(args arguments, topic *model.EventTopic) {
	maxBytes := pick(d, 0, math.MaxInt64, 2000, 33*(1+d.Int64N(8))-d.Int64N(2), 1+d.Int64N(600), 1+d.Int64N(600))
	if topic != nil && len(topic.Entered) > 0 && !d.oneIn(4) {
		maxBytes = pick(d, 0, 0, topic.HistoryBytes()/2, topic.HistoryBytes()-1, topic.HistoryBytes())
	}
	args["max_bytes"], args["duration"] = maxBytes, int64(0)
	if maxBytes > 0 {
		args["duration"] = pick(d, 0, 0, longDuration, 315_360_000_000)
	}
	args["start"] = pick(d, 0, 0, 0, 1+d.Int64N(4), 1+d.Int64N(4), model.End-1, model.End, model.End, model.End)
}

// dependsOnTimeOrHome reports whether the call is a retain whose duration could end during the trace, or that only
// a file accepts (EX-46).
func dependsOnTimeOrHome(call corpus.Call) bool {
	if call.Op != "retain" {
		return false
	}
	duration, _ := call.Args[1].(int64)
	return duration > 0 && (duration < longDuration || call.Args[2] == int64(0))
}

func mayHavePieces(m model.System) bool {
	e, is := m.(*model.Event)
	return is && e.MayHavePieces
}
