package fuzz

import "github.com/eventbroker/eventbroker/conformance/model"

// future is a time that neither the clock of a broker nor that of the model has reached. Other times in
// traces are in the past for both. For the same reason, a trace has no valid delay but 0.
const future int64 = 1 << 43

// sendOptions draws a time, and sometimes the other options of send. A timeout is rare and short,
// because no other call makes room meanwhile.
func (d drawer) sendOptions(e *model.Event, partitions int64) map[string]any {
	options := map[string]any{"time": pick[int64](d, 0, 1, 253_402_300_799_999)}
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
	return options
}
