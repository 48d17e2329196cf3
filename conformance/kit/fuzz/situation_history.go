package fuzz

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

// The subject for histories, and its situations.
const (
	histories                 = "(history)"
	entered, dropped, gaveWay = "record entered", "record dropped", "gave way"
	overLimit, turnedOff      = "needed beyond its limit", "needed without limits"
	replayed, replayedByKey   = "replayed", "replayed by key"
)

var historySituations = row{histories, []string{
	entered, dropped, gaveWay, overLimit, turnedOff, replayed, replayedByKey,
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
			for situation, happened := range historySituationsOf(before.Topics[name], topic, call.Op) {
				if happened {
					r.times[pair{"event", histories, situation}]++
				}
			}
		}
	}
}

// historySituationsOf returns the situations that an operation has reached in a topic.
func historySituationsOf(was, is *model.EventTopic, op string) map[string]bool {
	limit, bytes := is.Retention.MaxBytes, is.HistoryBytes()
	shrunk, publishes := bytes < was.HistoryBytes(), op == "publish" || op == "send"
	reached := map[string]bool{
		entered: bytes > was.HistoryBytes(), dropped: shrunk && !publishes, gaveWay: shrunk && publishes,
		overLimit: limit > 0 && bytes > limit, turnedOff: limit == 0 && bytes > 0,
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
