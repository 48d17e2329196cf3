package history

import (
	"bytes"
	"encoding/json"
	"fmt"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// Encode writes a history as JSON, with one call on each line.
func Encode(h History) ([]byte, error) {
	head, err := wire.Encode(map[string]any{"system": h.System, "new": corpus.Constructor(h.New, h.Options).Args})
	if err != nil {
		return nil, err
	}
	data := bytes.TrimSuffix(head, []byte("}"))
	data = append(data, ",\"calls\":[\n"...)
	for i, op := range h.Ops {
		line, err := wire.Encode(op.value())
		if err != nil {
			return nil, err
		}
		data = append(data, line...)
		if i < len(h.Ops)-1 {
			data = append(data, ',')
		}
		data = append(data, '\n')
	}
	return append(data, "]}\n"...), nil
}

func (o Op) value() map[string]any {
	v := map[string]any{
		"thread": int64(o.Thread), "at": []any{o.From, o.To},
		"call": o.Call.Value(),
	}
	if o.Error != "" {
		v["error"] = o.Error
	} else {
		v["ok"] = o.Value
	}
	return v
}

// saved is a history as JSON.
type saved struct {
	System string            `json:"system"`
	New    json.RawMessage   `json:"new"`
	Calls  []json.RawMessage `json:"calls"`
}

// Decode reads a history that [Encode] wrote. It refuses calls that the model does not
// know.
func Decode(data []byte) (History, error) {
	var s saved
	if err := json.Unmarshal(data, &s); err != nil {
		return History{}, fmt.Errorf("not a saved history: %w", err)
	}
	h := History{System: s.System}
	if checkCalls(s.System) != nil {
		return h, fmt.Errorf("system: %q has no histories", s.System)
	}
	if err := h.readNew(s.New); err != nil {
		return h, err
	}
	for i, raw := range s.Calls {
		op, err := h.readOp(raw)
		if err != nil {
			return h, fmt.Errorf("calls: number %d: %w", i+1, err)
		}
		h.Ops = append(h.Ops, op)
	}
	return h, h.bounds()
}

func (h *History) readNew(raw json.RawMessage) error {
	v, err := wire.Decode(raw)
	arguments, ok := v.([]any)
	if err != nil || !ok {
		return fmt.Errorf("new: expected a list of arguments")
	}
	if n := len(arguments) - 1; n >= 0 {
		if options, ok := arguments[n].(map[string]any); ok {
			h.Options, arguments = options, arguments[:n]
		}
	}
	h.New = arguments
	if _, err = h.begin(); err != nil {
		return fmt.Errorf("new: %w", err)
	}
	return nil
}

func (h *History) readOp(raw json.RawMessage) (Op, error) {
	v, err := wire.Decode(raw)
	fields, ok := v.(map[string]any)
	if err != nil || !ok {
		return Op{}, fmt.Errorf("expected a map")
	}
	op := Op{Value: fields["ok"]}
	if op.Call, err = h.readCall(fields["call"]); err != nil {
		return op, err
	}
	thread, ok := fields["thread"].(int64)
	if !ok || thread < 0 || thread > MaxThreads {
		return op, fmt.Errorf("thread: expected 0 through %d", MaxThreads)
	}
	op.Thread = int(thread)
	if at, _ := fields["at"].([]any); len(at) == 2 {
		from, ok := at[0].(int64)
		to, too := at[1].(int64)
		if op.From, op.To = from, to; ok && too && from <= to {
			return op, op.readError(fields)
		}
	}
	return op, fmt.Errorf("at: expected the times of the call and of its return")
}

func (h *History) readCall(v any) (corpus.Call, error) {
	list, _ := v.([]any)
	if len(list) == 0 {
		return corpus.Call{}, fmt.Errorf("call: expected a list")
	}
	name, _ := list[0].(string)
	operation, ok := surface.FindOperation(h.System, name)
	if !ok {
		return corpus.Call{}, fmt.Errorf("call: %s has no operation %s", h.System, wire.Format(list[0]))
	}
	call := corpus.Call{Op: name, Args: list[1:]}
	if len(call.Args) < surface.Required(operation.Params) || len(call.Args) > len(operation.Params) {
		return call, fmt.Errorf("call: %s takes %d arguments, %d are given", name, len(operation.Params), len(call.Args))
	}
	if err := checkCalls(h.System, call); err != nil {
		return call, fmt.Errorf("call: %w", err)
	}
	m, err := h.begin()
	if err != nil {
		return call, err
	}
	if _, err := m.Call(name, call.Args); err != nil && !isKind(err) {
		return call, fmt.Errorf("call: %w", err)
	}
	return call, nil
}

func (o *Op) readError(fields map[string]any) error {
	_, ok := fields["ok"]
	name, failed := fields["error"]
	text, _ := name.(string)
	if o.Error = text; ok == failed || (failed && text == "") {
		return fmt.Errorf("expected either ok or error")
	}
	return nil
}

// bounds refuses histories that are too long, and threads with overlapping calls.
func (h History) bounds() error {
	last := map[int]Op{}
	count := 0
	for i, op := range h.Ops {
		if before, ok := last[op.Thread]; ok && op.From < before.To {
			return fmt.Errorf("calls: number %d begins before the previous call of thread %d returned", i+1, op.Thread)
		}
		if last[op.Thread] = op; op.Thread > 0 {
			count++
		}
	}
	if count == 0 || count > MaxCalls {
		return fmt.Errorf("calls: threads have %d, but expected 1 through %d", count, MaxCalls)
	}
	return nil
}
