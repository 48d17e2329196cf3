// Package timeline replays calls on the reference model, and records how its state changes.
// A report draws the result: a column for each step, and a track for each part of the state.
package timeline

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// A Timeline shows what a correct broker does. The tags become the schema of the JSON report, in which the tracks
// have the key "lanes".
type Timeline struct {
	Steps  []Step  `json:"steps" jsonschema:"In ascending order. A long timeline leaves out steps."`
	Tracks []Track `json:"lanes,omitempty" jsonschema:"Parts of the state of the reference model, from top to bottom."`
}

// A Step is a call with its answer.
type Step struct {
	Number       int     `json:"number" jsonschema:"From 1. The constructor is step 0."`
	Operation    string  `json:"operation"`
	Group        string  `json:"group,omitempty"`
	Member       string  `json:"member,omitempty" jsonschema:"The member or subscription of the call."`
	Settles      string  `json:"settles,omitempty" jsonschema:"The outcomes of the settlements in the call."`
	Call         string  `json:"call" jsonschema:"The operation with its named arguments."`
	Notation     string  `json:"notation,omitempty" jsonschema:"The names of the items, if the call or its answer has tuples."`
	Expected     string  `json:"expected" jsonschema:"What the case expects. In a history, what the reference model returns."`
	Actual       string  `json:"actual,omitempty" jsonschema:"In a history, what the call returned."`
	ExpectedGist string  `json:"expected_gist" jsonschema:"The expected answer in a few characters."`
	Model        string  `json:"model,omitempty" jsonschema:"The error message of the reference model, or its result if that differs from the expected answer."`
	State        string  `json:"state" jsonschema:"The state of the reference model after the step."`
	Thread       int     `json:"thread,omitempty" jsonschema:"From 1. Missing outside of threads."`
	At           []int64 `json:"at,omitempty" jsonschema:"When a recorded call began and returned, in nanoseconds since the first call."`
}

// A Track is a part of the state, for example the position of a group in a partition.
type Track struct {
	Name  string `json:"name"`
	Spans []Span `json:"spans"`
}

// A Span is a run of steps after which a track has the same cell.
type Span struct {
	From int `json:"from" jsonschema:"The number of the first step."`
	To   int `json:"to" jsonschema:"The number of the last step."`
	Cell
}

// A Cell is the state of a track after a step.
type Cell struct {
	Owner    string `json:"owner,omitempty" jsonschema:"The member, subscription or group that decides the colour."`
	Text     string `json:"text"`
	InFlight bool   `json:"in_flight,omitempty"`
}

// A Keep reports whether a timeline includes the step with this number. A timeline always
// includes the constructor.
type Keep func(step int) bool

// All keeps every step.
func All(int) bool { return true }

// window is how many steps [UpTo] keeps for each mark. A case may have thousands.
const window = 40

// UpTo keeps the last steps up to each of the marks.
func UpTo(marks ...int) Keep {
	return func(step int) bool {
		return slices.ContainsFunc(marks, func(mark int) bool { return mark-window < step && step <= mark })
	}
}

// OfCase returns the timeline of a case. The threads of a concurrent case take turns. A case that is
// not modelled has only its steps, without states and tracks.
func OfCase(c *corpus.Case, keep Keep) Timeline {
	// Without the attempts that a case may omit, the model would seem to contradict the case.
	if long, ok := c.WithAttempts(); ok {
		c = long
	}
	r := newRecorder(c, keep)
	for _, s := range c.Sequence() {
		r.call(s.Call, Step{Expected: answer(s.Returns, s.Raises), ExpectedGist: Gist(s.Returns, s.Raises)})
	}
	for turn := range c.Calls() {
		for i, calls := range c.Threads {
			if turn < len(calls) {
				r.call(calls[turn], Step{Thread: i + 1})
			}
		}
	}
	return r.timeline()
}

// OfHistory returns the timeline of an illegal history, in the order of its anomaly. It ends with
// the two calls that contradict each other.
func OfHistory(h history.History, a history.Anomaly) Timeline {
	last := UpTo(a.Wrong)
	keep := func(step int) bool { return last(step) || step == a.Conflict || step > a.Wrong }
	r := newRecorder(&corpus.Case{System: h.System, New: h.New, Options: h.Options}, keep)
	zero := slices.MinFunc(a.Order, func(a, b history.Op) int { return cmp.Compare(a.From, b.From) }).From
	for _, op := range a.Order[:max(a.Wrong, a.Conflict)] {
		r.call(op.Call, Step{Thread: op.Thread, At: []int64{op.From - zero, op.To - zero}, Actual: answer(op.Value, op.Error)})
	}
	return r.timeline()
}

// A recorder makes calls on the model and collects steps and tracks.
type recorder struct {
	system surface.System
	model  model.System // nil if the model refused the constructor
	keep   Keep
	bare   bool // the model lacks operations of the case
	number int  // of the last step
	steps  []Step
	spans  map[place][]Span
}

// newRecorder records the constructor of the case.
func newRecorder(c *corpus.Case, keep Keep) *recorder {
	r := &recorder{keep: keep, bare: !c.IsModelled(), spans: map[place][]Span{}}
	r.system, _ = surface.FindSystem(c.System)
	step := Step{Operation: "new", Call: named(c.Constructor(), r.system.New), Expected: "a broker", ExpectedGist: "a broker"}
	if c.NewRaises != "" {
		step.Expected, step.ExpectedGist = answer(nil, c.NewRaises), Gist(nil, c.NewRaises)
	}
	var err error
	if r.model, err = model.New(c.System, c.New, c.Options); err != nil {
		step.Model = Clip(err.Error())
	} else if !r.bare {
		step.State = r.model.String()
	}
	r.steps = []Step{step}
	return r
}

// call runs the call on the model and records the step. If step.Expected is "", it uses the model's result.
func (r *recorder) call(call corpus.Call, step Step) {
	if r.model == nil {
		return
	}
	r.number++
	if r.bare {
		if r.keep(r.number) {
			r.steps = append(r.steps, r.describe(call, step))
		}
		return
	}
	handled := countHandled(r.model)
	value, err := r.model.Call(call.Op, call.Args)
	if !r.keep(r.number) {
		return
	}
	step = r.describe(call, step)
	step.State = Clip(r.model.String())
	result := answer(value, corpus.KindOf(err))
	if step.Expected == "" {
		step.Expected, step.ExpectedGist = result, Gist(value, corpus.KindOf(err))
	}
	if err != nil {
		step.Model = Clip(err.Error())
	} else if result != step.Expected {
		step.Model = result
	}
	r.steps = append(r.steps, step)

	switch m := r.model.(type) {
	case *model.Event:
		r.event(m)
	case *model.Message:
		r.message(m)
	case *model.PubSub:
		r.pubsub(m, handled)
	case *model.Assign:
		if call.Op == "range_assign" && err == nil {
			r.assignment(value.(map[string]any))
		}
	}
}

// describe adds the call and its number to the step.
func (r *recorder) describe(call corpus.Call, step Step) Step {
	operation, _ := r.system.FindAny(call.Op)
	step.Number, step.Operation = r.number, call.Op
	step.Group = argument(call, operation.Params, "group")
	step.Member = cmp.Or(argument(call, operation.Params, "member"), argument(call, operation.Params, "name"))
	step.Settles = strings.Join(slices.Compact(Settlements(call)), ", ")
	step.Notation = notation(operation)
	step.Call = named(call, operation.Params)
	return step
}

// set gives a track its cell after the last step.
func (r *recorder) set(track place, cell Cell) {
	spans := r.spans[track]
	if n := len(spans) - 1; n >= 0 && spans[n].Cell == cell && spans[n].To == r.number-1 {
		spans[n].To = r.number
		return
	}
	r.spans[track] = append(spans, Span{r.number, r.number, cell})
}

func (r *recorder) timeline() Timeline {
	t := Timeline{Steps: r.steps}
	for _, track := range slices.SortedFunc(maps.Keys(r.spans), comparePlaces) {
		t.Tracks = append(t.Tracks, Track{track.String(), r.spans[track]})
	}
	return t
}

// named returns a call like create(topic: t, partition_count: 2).
func named(call corpus.Call, params []surface.Param) string {
	args := make([]string, len(call.Args))
	for i, arg := range call.Args {
		args[i] = Clip(wire.Format(arg))
		if i < len(params) { // options follow the parameters
			args[i] = params[i].Name + ": " + args[i]
		}
	}
	return call.Op + "(" + strings.Join(args, ", ") + ")"
}

// notation names the items of the tuples in an operation, for example: position = [partition, offset].
func notation(op surface.Operation) (text string) {
	for _, p := range append([]surface.Param{{Type: op.Returns}}, op.Params...) {
		list, _ := p.Type.(surface.List)
		if tuple, is := list.Of.(*surface.Tuple); is {
			names := make([]string, len(tuple.Fields))
			for i, field := range tuple.Fields {
				names[i] = field.Name
			}
			text += when(text != "", "; ") + fmt.Sprintf("%s = [%s]", tuple.Name, strings.Join(names, ", "))
		}
	}
	return text
}

// argument returns the argument with this name, or "".
func argument(call corpus.Call, params []surface.Param, name string) string {
	if i := slices.IndexFunc(params, func(p surface.Param) bool { return p.Name == name }); i >= 0 {
		return wire.Format(call.Args[i])
	}
	return ""
}

// Settlements returns the outcomes of the settlements in a call, for example retry.
func Settlements(call corpus.Call) (outcomes []string) {
	if call.Op != "next" && call.Op != "next_at" {
		return nil
	}
	settlements, _ := call.Args[3].([]any)
	for _, settlement := range settlements {
		if fields, _ := settlement.([]any); len(fields) > 2 {
			outcomes = append(outcomes, wire.Format(fields[2]))
		}
	}
	return outcomes
}

func answer(value any, kind string) string {
	if kind != "" {
		return "error " + kind
	}
	return Clip(wire.Format(value))
}

// Gist returns a result or an error in a few characters. Records become their number.
func Gist(value any, errorType string) string {
	if errorType != "" {
		return "error"
	}
	items, isList := value.([]any)
	fields, isMap := value.(map[string]any)
	records, isTaken := fields["records"].([]any)
	if IsRecord(value) {
		records = []any{value}
	} else if slices.ContainsFunc(items, IsRecord) {
		records = items
	}
	switch text := wire.Format(value); {
	case isTaken || records != nil:
		return fmt.Sprint(len(records), " record", when(len(records) != 1, "s"))
	case len(text) <= 12:
		return text
	case isList:
		return "[…]"
	case isMap:
		return "{…}"
	}
	return "…"
}

// IsRecord reports whether the value has a payload.
func IsRecord(value any) bool {
	fields, _ := value.(map[string]any)
	return fields["payload"] != nil
}

// Clip cuts off a text that is too long to read, and adds its length.
func Clip(text string) string {
	const most = 2000 // bytes
	if len(text) <= most {
		return text
	}
	return fmt.Sprintf("%s… (%d bytes)", strings.ToValidUTF8(text[:most], ""), len(text))
}

// String shows each step, and below it the tracks that it changes.
func (t Timeline) String() string {
	var b strings.Builder
	width := 0
	for _, track := range t.Tracks {
		width = max(width, len([]rune(track.Name)))
	}
	for _, step := range t.Steps {
		fmt.Fprintf(&b, "%4d %s%s → %s\n", step.Number, when(step.Thread > 0, "thread %d: ", step.Thread), step.Call, step.Expected)
		b.WriteString(when(step.Model != "", "       model: %s\n", step.Model))
		for _, track := range t.Tracks {
			if text := track.change(step.Number); text != "" {
				fmt.Fprintf(&b, "       %-*s  %s\n", width, track.Name, text)
			}
		}
	}
	return b.String()
}

// change returns the new text of the track, or "" if the step does not change the track.
func (l Track) change(step int) (text string) {
	for _, span := range l.Spans {
		switch step {
		case span.From:
			return span.Text
		case span.To + 1:
			text = "gone"
		}
	}
	return text
}
