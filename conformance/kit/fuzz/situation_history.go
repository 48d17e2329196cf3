package fuzz

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

// The subject for histories, and its situations.
const (
	histories                    = "(history)"
	entered, dropped, gaveWay    = "record entered", "record dropped", "gave way"
	overLimit, turnedOff         = "needed beyond its limit", "needed without limits"
	replayed, replayedByKey      = "replayed", "replayed by key"
	unsettled, exempt            = "record open", "unsettled beyond its limit"
	beganAtUnsettled, startAtDue = "group began at an open record", "start found by the due time"
	beyondCapacity, usedUp       = "sent beyond the capacity", "used up by a replay"
)

var historySituations = row{histories, []string{
	entered, dropped, gaveWay, overLimit, turnedOff, replayed, replayedByKey,
	unsettled, exempt, beganAtUnsettled, startAtDue, beyondCapacity, usedUp,
}}

// watchHistory is like watch, for the situations of histories.
func (r *Reached) watchHistory(m model.System, call corpus.Call) func() {
	e, _ := m.(*model.Event)
	if r == nil || e == nil || !usesHistory(e) {
		return func() {}
	}
	before := e.Copy().(*model.Event)
	return func() {
		for name, topic := range e.Topics {
			if before.Topics[name] == nil {
				continue
			}
			for situation, happened := range historySituationsOf(e, before.Topics[name], topic, call) {
				if happened {
					r.times[pair{"event", histories, situation}]++
				}
			}
		}
	}
}

// historySituationsOf returns the situations that a call has reached in a topic.
func historySituationsOf(e *model.Event, was, is *model.EventTopic, call corpus.Call) map[string]bool {
	limit, bytes := is.Retention.MaxBytes, is.HistoryBytes()
	shrunk, publishes := bytes < was.HistoryBytes(), call.Op == "publish" || call.Op == "send"
	reached := map[string]bool{
		entered: bytes > was.HistoryBytes(), dropped: shrunk && !publishes, gaveWay: shrunk && publishes,
		overLimit: limit > 0 && e.CountedBytes(is) > limit, turnedOff: !is.Retention.IsOn() && bytes > 0,
		unsettled: hasUnsettledRecords(is), exempt: limit > 0 && e.CountedBytes(is) <= limit && bytes > limit,
		beganAtUnsettled: hasUnsettledRecords(was) && len(is.Groups) > len(was.Groups) && call.Op != "create_group_at",
		usedUp:           isUsedUp(is),
	}
	start := startOf(call)
	for p, log := range was.Partitions {
		now := is.Partitions[p]
		if now.Next > log.Next && int64(len(now.Retained)) > e.Capacity {
			reached[beyondCapacity] = true
		}
		if first, found := log.At(e.Rules.StartOffset(log, start)); found && first.Due > 0 && first.Time < start {
			reached[startAtDue] = true
		}
	}
	isReplayed := func(entry model.EventEntry) bool { return entry.Replayed }
	for _, group := range is.Groups {
		for p, cursor := range group.Cursors {
			log := is.Partitions[p]
			if cursor.InFlight >= 0 && cursor.InFlight < log.Next-int64(len(log.Retained)) {
				reached[replayed] = true
			}
		}
		if slices.ContainsFunc(slices.Concat(group.Windows...), isReplayed) {
			reached[replayedByKey] = true
		}
	}
	return reached
}
