package adapter

import (
	"errors"
	"fmt"
	"strconv"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"github.com/tidwall/gjson"
)

// A Result is the result of one call.
type Result struct {
	Value   any    // a value of package wire, or Unreadable; nil after an error
	Error   string // full name of the native type; "" if the call succeeded
	Message string // message of the error
	At      *Span  // nil if the adapter does not record times
}

// A Span has the times of a call and of its return, in nanoseconds of one clock.
type Span struct{ Call, Return int64 }

// Unreadable is JSON that is no value of the protocol, for example a fraction. That is
// a fault of the implementation, not of the adapter.
type Unreadable string

// A Response is the answer to a Request.
type Response struct {
	New     *Result    // error of the constructor; nil if it succeeded
	Results [][]Result // by thread and call; for a recorded case, Before comes first
	Overlap *int64     // number of calls that overlapped others; nil if the adapter does not count them
}

// parse reads the answer to the request. It must have a result for each call.
func (r Request) parse(line []byte) (Response, error) {
	var response Response
	fields, err := object(line)
	if err != nil {
		return response, broken(line, "it wrote a line that is %w", err)
	}
	if err := r.checkID(fields["id"]); err != nil {
		return response, broken(line, "%v", err)
	}
	want := r.lists()
	if raw, ok := fields["new"]; ok {
		failed, err := parseResult(raw)
		if err != nil || failed.Error == "" {
			return response, broken(line, `"new" must be {"error": …}`)
		}
		response.New, want = &failed, nil // no calls were made
	}
	lists, err := list(fields["results"], "results", len(want))
	if err != nil {
		return response, broken(line, "%v", err)
	}
	for i, raw := range lists {
		results, err := parseThread(raw, want[i])
		if err != nil {
			return response, broken(line, "%v", err)
		}
		response.Results = append(response.Results, results)
	}
	if raw, ok := fields["overlap"]; ok {
		count, ok := decode(raw).(int64)
		if !ok || count < 0 {
			return response, broken(line, `"overlap" must be a number of calls`)
		}
		response.Overlap = &count
	}
	return response, nil
}

func (r Request) checkID(raw gjson.Result) error {
	want := strconv.FormatInt(r.ID, 10)
	if !raw.Exists() {
		return fmt.Errorf("its answer to the id %s has no id", want)
	}
	if raw.Raw != want {
		return fmt.Errorf("its answer has the id %.40s instead of %s", raw.Raw, want)
	}
	return nil
}

func parseThread(raw gjson.Result, calls []corpus.Call) ([]Result, error) {
	items, err := list(raw, "a thread's results", len(calls))
	if err != nil {
		return nil, err
	}
	results := make([]Result, len(items))
	for i, item := range items {
		if results[i], err = parseResult(item); err != nil {
			return nil, fmt.Errorf("result %d %w", i+1, err)
		}
		if calls[i].Op == corpus.CallsOf && item.Get("ok.0").Type == gjson.String {
			return nil, errors.New("each item of calls_of must be [offset, payload], " +
				"or for the profile subscriptions [offset, payload, attempt]")
		}
		if i > 0 && results[i].beginsWithin(results[i-1]) {
			return nil, fmt.Errorf("call %d began before the previous call of its thread returned", i+1)
		}
	}
	return results, nil
}

// beginsWithin reports whether the call began before the previous one returned.
func (r Result) beginsWithin(before Result) bool {
	return r.At != nil && before.At != nil && r.At.Call < before.At.Return
}

func list(raw gjson.Result, what string, length int) ([]gjson.Result, error) {
	if !raw.IsArray() {
		return nil, fmt.Errorf("%s must be a list of length %d", what, length)
	}
	items := raw.Array()
	if len(items) != length {
		return nil, fmt.Errorf("%s must have length %d, not %d", what, length, len(items))
	}
	return items, nil
}

func parseResult(raw gjson.Result) (Result, error) {
	fields, err := members(raw)
	if err != nil {
		return Result{}, fmt.Errorf("is %w", err)
	}
	value, ok := fields["ok"]
	name, failed := fields["error"]
	if ok == failed {
		return Result{}, errors.New(`must have exactly one of "ok" and "error"`)
	}
	result := Result{}
	if at, ok := fields["at"]; ok {
		if result.At, err = parseSpan(at); err != nil {
			return Result{}, err
		}
	}
	if ok {
		result.Value = decode(value)
		return result, nil
	}
	if name.Str == "" {
		return Result{}, errors.New("must name the type of the error")
	}
	message := fields["message"]
	if message.Type != gjson.String && message.Type != gjson.Null {
		return Result{}, errors.New("must have a string as its message")
	}
	result.Error = name.Str
	result.Message = message.Str
	return result, nil
}

func parseSpan(raw gjson.Result) (*Span, error) {
	times, _ := decode(raw).([]any)
	if len(times) == 2 {
		call, ok := times[0].(int64)
		end, too := times[1].(int64)
		if ok && too && call <= end {
			return &Span{call, end}, nil
		}
	}
	return nil, errors.New(`must have "at": [time of the call, time of its return]`)
}

func decode(raw gjson.Result) any {
	value, err := wire.DecodeValid(raw)
	if err != nil {
		return Unreadable(excerpt([]byte(raw.Raw)))
	}
	return value
}
