package fuzz

import (
	"maps"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// future is a time that neither a broker's clock nor the model's clock has reached. Other times in
// traces are in the past for both. For the same reason, a trace has no valid delay but 0.
const future int64 = 1 << 43

// soon is a time after the clocks of brokers and of the model, and before the future.
const soon int64 = 3 << 41

// sendOptions draws a time, and sometimes the other options of send. A timeout is rare and short,
// because no other call makes room meanwhile.
func (d drawer) sendOptions(e *model.Event, partitions int64) map[string]any {
	options := map[string]any{"time": pick[int64](d, 0, 1, 253_402_300_799_999)}
	if usesHistory(e) && !d.oneIn(4) {
		options["time"] = d.Int64N(4)
		if d.oneIn(4) {
			options["not_before"] = 1 + d.Int64N(3)
		}
	}
	if d.oneIn(2) {
		options["key"] = d.payload(e.Limits)
	}
	if d.oneIn(2) {
		headers := make([]any, d.IntN(3))
		for i := range headers {
			headers[i] = []any{pick(d, "", "traceparent", "é"), d.payload(e.Limits)}
		}
		options["headers"] = headers
	}
	if anyGroup(e, isByKey) && !d.oneIn(4) {
		options["key"] = pick(d, "a", "a", "a", "b", "")
	}
	if d.oneIn(4) {
		options["not_before"] = pick(d, 0, 1, 2, 2, 3, 1000, future)
	}
	if d.oneIn(8) {
		options["delay"] = int64(0)
	}
	if d.oneIn(4) {
		options["partition"] = d.Int64N(partitions)
	}
	if d.oneIn(16) {
		options["timeout"] = int64(1)
	}
	d.addID(options, e)
	return options
}

// records returns a few records for send_many, or rarely a batch of the greatest length.
func (d drawer) records(e *model.Event, partitions int64) []any {
	list := make([]any, pick(d, 0, 1, 2, 2, 2, 3, 3, 5))
	if e.Capacity >= 1000 && d.oneIn(20) {
		list = make([]any, longestBatch-d.IntN(2))
	}
	for i := range list {
		record := map[string]any{"payload": "a", "time": int64(0)}
		if len(list) <= 5 {
			record = d.sendOptions(e, partitions)
			record["payload"] = d.payload(e.Limits)
			delete(record, "timeout")
			if !usesIDs(e) { // most batches need no feature but send_many
				maps.DeleteFunc(record, func(name string, _ any) bool { return surface.Param{Name: name}.IsFeature() })
			}
		}
		list[i] = record
	}
	return list
}

// sendManyOptions draws a timeout like sendOptions.
func (d drawer) sendManyOptions() map[string]any {
	if d.oneIn(16) {
		return map[string]any{"timeout": int64(1)}
	}
	return map[string]any{"timeout": int64(0)}
}
