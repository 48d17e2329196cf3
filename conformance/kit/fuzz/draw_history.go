package fuzz

import (
	"math"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

// A history drops or replays a record only after several calls about it, which would be rare by chance. So the
// traces that have called retain use the history often (EX-44 to EX-50).

// longDuration is longer than any trace, because no time passes in the model.
const longDuration int64 = 600_000

// usesHistory reports whether a topic has a limit for its history, or records in it.
func usesHistory(e *model.Event) bool {
	return anyTopic(e, func(t *model.EventTopic) bool {
		return t.Retention.IsOn() || len(t.Entered) > 0
	})
}

// isNeeded reports whether a group has yet to read a record of the history.
func isNeeded(t *model.EventTopic) bool { return t.NeededBytes() > 0 }

func replays(g *model.EventGroup) bool {
	return slices.ContainsFunc(g.Cursors, func(c model.EventCursor) bool { return c.Replays })
}

// isUsedUp reports whether a replay has left the history no room.
func isUsedUp(t *model.EventTopic) bool {
	limit := t.Retention.MaxBytes
	return limit > 0 && hasGroup(t, replays) && t.NeededBytes()+t.ReplayedBytes() >= limit
}

func hasUnsettledRecords(t *model.EventTopic) bool {
	return slices.ContainsFunc(t.Partitions, func(log *model.EventPartition) bool { return log.Unsettled > 0 })
}

func hasDueRecords(t *model.EventTopic) bool {
	return slices.ContainsFunc(t.Partitions, func(log *model.EventPartition) bool {
		return len(log.Delayed) > 0 && log.Delayed[0].Due < past
	})
}

// hasArrivals reports whether the log or the history has a record that was delayed.
func hasArrivals(t *model.EventTopic) bool { return len(pastDueTimes(t)) > 0 }

// toReplay chooses a partition that a group replays, if there is one.
func (d drawer) toReplay(p *place, e *model.Event) {
	for _, name := range topicsWith(e, replays) {
		for i := range e.Topics[name].Partitions {
			if e.Topics[name].IsReplayed(i) && !d.oneIn(4) {
				p.topic, p.partition = name, i
				return
			}
		}
	}
}

// historyOp returns an operation that fills, reads or shows a history.
func historyOp(d drawer, e *model.Event) string {
	switch {
	case anyTopic(e, isUsedUp) && d.oneIn(2):
		return pick(d, "retain", "retain", "retain", "publish")
	case anyGroup(e, replays) && !d.oneIn(3):
		return pick(d, "publish", "publish", "publish", "publish", "send", "send_many", "inspect", "retain", "seek")
	case anyTopic(e, hasDueRecords) && d.oneIn(2):
		return pick(d, "join", "poll", "poll")
	case anyTopic(e, hasArrivals) && d.oneIn(3):
		return pick(d, "seek_to", "seek_to", "create_group_at", "history")
	case anyTopic(e, isNeeded) && d.oneIn(2):
		return pick(d, "retain", "retain", "next_at", "history")
	case anyTopic(e, hasUnsettledRecords) && d.oneIn(2):
		return pick(d, "retain", "create_group", "next_at", "history", "history")
	case anyGroup(e, isByKey) && d.oneIn(2):
		return byKeyOp(d, e)
	case d.oneIn(4):
		return pick(d, "retain", "retain", "create_group_at", "create_group_at", "seek", "peek", "delete_group")
	}
	return pick(d, "send", "send", "publish_many", "seek_to", "seek_to", "history")
}

// drawHistoryArguments draws a max_bytes that a few records reach, often to the byte, and a start among the times
// of the records.
func (d drawer) drawHistoryArguments(args arguments, e *model.Event, topic *model.EventTopic) {
	maxBytes := pick(d, 0, math.MaxInt64, 2000, 33*(1+d.Int64N(8))-d.Int64N(2), 1+d.Int64N(600), 1+d.Int64N(600))
	if topic != nil && len(topic.Entered) > 0 && !d.oneIn(4) {
		maxBytes = pick(d, 0, 0, topic.HistoryBytes()/2, topic.HistoryBytes()-1, topic.HistoryBytes())
	}
	if topic != nil && hasGroup(topic, replays) && !d.oneIn(4) {
		maxBytes = topic.NeededBytes() + topic.ReplayedBytes() + pick[int64](d, 0, 1, 100, 300, 2000)
	}
	args["max_bytes"], args["duration"] = maxBytes, int64(0)
	if maxBytes > 0 || e.MaxBytes > 0 {
		args["duration"] = pick(d, 0, 0, longDuration, 315_360_000_000)
	}
	args["start"] = pick(d, 0, 0, 0, 1+d.Int64N(4), 1+d.Int64N(4), model.End-1, model.End, model.End, model.End)
	if due := pastDueTimes(topic); len(due) > 0 && d.oneIn(2) {
		args["start"] = pick(d, due...) + d.Int64N(2)
	}
}

// pastDueTimes returns when the records were due that have been published after a delay. The topic may be nil.
func pastDueTimes(topic *model.EventTopic) (times []int64) {
	if topic == nil {
		return nil
	}
	for _, log := range topic.Partitions {
		for _, record := range log.Log() {
			if record.Due > 0 {
				times = append(times, record.Due)
			}
		}
	}
	return times
}

// past is a time that the clocks of brokers and of the model have passed, in the year 2004.
const past int64 = 1 << 40

// startOf returns 0 if the call has no start.
func startOf(call corpus.Call) int64 {
	if call.Op != "seek_to" && call.Op != "create_group_at" {
		return 0
	}
	start, _ := call.Args[2].(int64)
	return start
}

// dependsOnTimeOrHome reports whether the call is a retain whose duration could end during the trace, or that only
// a file accepts (EX-46). A time near the current one depends on the clock, too (EX-47, EX-53).
func dependsOnTimeOrHome(m model.System, call corpus.Call) bool {
	if call.Op != "retain" {
		return hasTimeNearNow(call.Args)
	}
	duration, _ := call.Args[1].(int64)
	mayEndInTrace := 0 < duration && duration < longDuration
	return mayEndInTrace || (retainsByTime(call) && m.(*model.Event).MaxBytes == 0)
}

// hasTimeNearNow reports whether an argument has a number that may be between the clocks of a broker and of the model.
func hasTimeNearNow(argument any) bool {
	switch v := argument.(type) {
	case int64:
		return past < v && v < model.Now+past
	case []any:
		return slices.ContainsFunc(v, hasTimeNearNow)
	case map[string]any:
		for _, field := range v {
			if hasTimeNearNow(field) {
				return true
			}
		}
	}
	return false
}

// retainsByTime reports whether the call is a retain with a duration, and without max_bytes.
func retainsByTime(call corpus.Call) bool {
	if call.Op != "retain" {
		return false
	}
	duration, _ := call.Args[1].(int64)
	return duration > 0 && call.Args[2] == int64(0)
}

func mayHaveSegments(m model.System) bool {
	e, is := m.(*model.Event)
	return is && e.MayHaveSegments
}
