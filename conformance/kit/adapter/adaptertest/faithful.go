package adaptertest

import (
	"encoding/json"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// faithful answers like the reference model.
func faithful(r request) string { return line(r.respond()) }

func (r request) respond() map[string]any {
	m, err := r.model()
	if err != nil {
		return map[string]any{"id": r.ID, "new": failure(err), "results": []any{}}
	}
	threads := []any{}
	for _, calls := range r.lists() {
		results := []any{}
		for _, call := range calls {
			results = append(results, carryOut(m, decode(call).([]any)))
		}
		threads = append(threads, results)
	}
	return map[string]any{"id": r.ID, "results": threads}
}

// lists returns the lists of calls in the order of their results.
func (r request) lists() [][]json.RawMessage {
	if r.Before == nil {
		return r.Threads
	}
	return append([][]json.RawMessage{r.Before}, r.Threads...)
}

// concurrent answers like the model, and claims that many calls overlapped. The threads take turns, and a call begins
// every 10 ns. If they overlap, the calls of each turn return together.
func concurrent(overlap bool) func(request) string {
	return func(r request) string {
		m, err := r.model()
		if err != nil || !r.Record {
			return faithful(r)
		}
		var results, before []any
		for _, call := range r.Before {
			before = append(before, carryOut(m, decode(call).([]any)))
		}
		if r.Before != nil {
			results = append(results, before)
		}
		threads := make([][]any, len(r.Threads))
		longest := slices.MaxFunc(r.Threads, func(a, b []json.RawMessage) int { return len(a) - len(b) })
		for turn := range longest {
			for i, calls := range r.Threads {
				if turn < len(calls) {
					from, to := 10*(turn*len(threads)+i), 10*(turn+1)*len(threads)
					if !overlap {
						to = from + 10
					}
					result := carryOut(m, decode(calls[turn]).([]any))
					result["at"] = []any{int64(from), int64(to)}
					threads[i] = append(threads[i], result)
				}
			}
		}
		for _, thread := range threads {
			results = append(results, thread)
		}
		return line(map[string]any{"id": r.ID, "overlap": int64(1000), "results": results})
	}
}

// These match some requests and results that only extensions have.
var (
	extendedCall   = regexp.MustCompile(`"(max_\w+|dispatcher|retain|filter|policy|send|next_at|redeliver|encode_\w+|decode_assignment)"|"instance_id":"`)
	extendedResult = regexp.MustCompile(`"generation_id":-?\d+`)
)

// onlyTheCore is correct in the core, and wrong in much of the extensions.
func onlyTheCore(r request) string {
	if text, _ := json.Marshal(r); extendedCall.Match(text) {
		return line(map[string]any{"id": r.ID, "new": failure(errors.New("not in the core")), "results": []any{}})
	}
	answer := concurrent(true)(r)
	if r.System != "event" {
		answer = strings.ReplaceAll(answer, Error, "StubMisuse")
	}
	return extendedResult.ReplaceAllString(answer, `"generation_id":99`)
}

// timed answers like the model, and gives these times to each recorded call.
func timed(at string) func(request) string {
	return func(r request) string {
		if !r.Record {
			return faithful(r)
		}
		return strings.ReplaceAll(faithful(r), `{"ok":`, `{"at":`+at+`,"ok":`)
	}
}

// model makes the broker of the model.
func (r request) model() (model.System, error) {
	arguments := decode(r.New).([]any)
	if n := len(arguments) - 1; n >= 0 {
		if options, ok := arguments[n].(map[string]any); ok {
			return model.New(r.System, arguments[:n], options)
		}
	}
	return model.New(r.System, arguments, nil)
}

func carryOut(m model.System, call []any) map[string]any {
	value, err := m.Call(call[0].(string), call[1:])
	if err != nil {
		return failure(err)
	}
	return map[string]any{"ok": value}
}

func failure(err error) map[string]any {
	name := "StubMisuse"
	var invalid *model.InvalidArgument
	var late *model.TimedOut
	var room *model.NoRoom
	switch {
	case errors.As(err, &invalid):
		name = Error
	case errors.As(err, &late):
		name = "StubTimeout"
	case errors.As(err, &room):
		name = "StubFull"
	}
	return map[string]any{"error": name, "message": err.Error()}
}

func decode(data []byte) any {
	value, err := wire.Decode(data)
	if err != nil {
		panic(err)
	}
	return value
}

func line(value any) string {
	data, err := wire.Encode(value)
	if err != nil {
		panic(err)
	}
	return string(data) + "\n"
}
