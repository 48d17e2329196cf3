package fuzz

import "github.com/eventbroker/eventbroker/conformance/kit/model"

// longestBatch is the greatest number of items (EB-17).
const longestBatch = 1024

// messages returns a few messages, or rarely a batch of the greatest length.
func (d drawer) messages(e *model.Event, partitions int64) []any {
	list := make([]any, d.IntN(6))
	if d.oneIn(50) {
		list = make([]any, longestBatch-d.IntN(2))
	}
	for i := range list {
		payload := any("a")
		if len(list) < 6 {
			payload = d.payload(e.Limits)
		}
		list[i] = []any{d.Int64N(partitions), payload}
	}
	return list
}

// positions returns what the member has in flight, sometimes in another order, twice,
// or with a wrong offset.
func (d drawer) positions(e *model.Event, p place) []any {
	list := []any{}
	topic := e.Topics[p.topic]
	if topic == nil || topic.Groups[p.group] == nil {
		return append(list, []any{int64(p.partition), p.offset})
	}
	for i, cursor := range topic.Groups[p.group].Cursors {
		isHeld := cursor.Holder() == p.member && hasRecord(cursor)
		if (isHeld && !d.oneIn(8)) || d.oneIn(8) {
			list = append(list, []any{int64(i), cursor.Committed})
		}
		if d.oneIn(8) {
			list = append(list, []any{int64(i), cursor.Committed + d.Int64N(2)})
		}
	}
	if d.oneIn(2) {
		d.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	}
	return list
}
