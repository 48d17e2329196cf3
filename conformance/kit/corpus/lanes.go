package corpus

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// The clauses of pub-sub's two dispatchers.
const (
	drainClause = "PS-05"
	lanesClause = "PS-21"
)

const (
	callsGate   = "calls" // is open, and counts the calls of all handlers
	lastPayload = "last"  // ends each log, and every handler confirms it

	maxLaneCalls = 10_000 // stops handlers that would keep each other busy for ever
)

// deriveLanes returns a case with threads for each synchronous case that names the clause of lanes, and moves
// that clause to the new case. As in any case with threads, the author must see to it that no result depends on
// timing. PROTOCOL.md has the rules for that, in "Limits of cases".
func deriveLanes(cases []Case) (derived []Case, _ error) {
	for i := range cases {
		c := &cases[i]
		isSynchronous := c.System == "pubsub" && c.Options == nil && len(c.Needs) == 0 && len(c.Steps) > 0
		if isSynchronous && len(c.Spec) > 1 && slices.Contains(c.Spec, lanesClause) {
			c.Spec = slices.DeleteFunc(c.Spec, func(clause string) bool { return clause == lanesClause })
			onLanes, err := c.onLanes()
			if err != nil {
				return nil, err
			}
			derived = append(derived, onLanes)
		}
	}
	return derived, nil
}

// onLanes returns a case that makes the same calls on threads, and then compares what each handler has got.
func (c Case) onLanes() (Case, error) {
	m, _ := model.NewPubSub(nil, nil)
	s := &lanesScript{model: m}
	s.steps = []Step{{Call: Call{"open", []any{callsGate}}}}
	for _, step := range c.Steps {
		s.translate(step.Call)
	}
	s.finish()
	if s.handlerCalls() > maxLaneCalls {
		reason := fmt.Sprintf("case %s names %s, but on lanes its handlers get more than %d calls",
			c.ID, lanesClause, maxLaneCalls)
		return Case{}, &Problem{c.File, c.Line, reason}
	}
	others := slices.DeleteFunc(slices.Clone(c.Spec), func(clause string) bool { return clause == drainClause })
	c.Spec = append([]string{lanesClause}, others...)
	c.Why = "with threads, the calls of " + c.ID + " give each subscription the same messages"
	c.ID = "pubsub-threads-" + strings.TrimPrefix(c.ID, "pubsub-")
	c.Options, c.Needs, c.Steps = profile.Lanes, []string{surface.PubSubThreads}, s.steps
	return c, nil
}

// A lanesScript collects steps for a broker with threads. Its model delivers everything after each call. A broker may
// deliver later, so the script waits for the handlers before each call that could tell the difference.
type lanesScript struct {
	model         *model.PubSub
	steps         []Step
	awaited       int  // calls of handlers that the steps have waited for
	handlersWrite bool // a handler calls the broker, so any later result may depend on it
}

func (s *lanesScript) translate(call Call) {
	switch call.Op {
	case CallsOf: // finish compares all calls
	case "drain":
		s.drain()
	case "offset":
		// No step can wait until the position has moved past a confirmed message.
		if calls, _ := Answer(s.model, Call{CallsOf, call.Args}).Returns.([]any); len(calls) == 0 {
			s.add(call)
		}
	case "seek", "unsubscribe":
		s.wait()
		s.add(call)
	default:
		s.add(call)
	}
}

// add appends a step with the result of the model.
func (s *lanesScript) add(call Call) {
	if s.handlersWrite {
		s.wait()
	}
	if call.Op == "subscribe" {
		call.Args = s.counting(call.Args)
	}
	s.steps = append(s.steps, Answer(s.model, call))
	for before := -1; before != s.handlerCalls() && s.handlerCalls() <= maxLaneCalls; {
		before = s.handlerCalls()
		Answer(s.model, Call{Op: "drain"})
	}
}

// counting returns the arguments of subscribe for a handler that ends each call at the gate.
func (s *lanesScript) counting(args []any) []any {
	rules := slices.Concat([]any{map[string]any{"match": lastPayload}}, args[2].([]any), []any{map[string]any{}})
	for i := range rules {
		rule := maps.Clone(rules[i].(map[string]any))
		calls, _ := rule["do"].([]any)
		calls = slices.Clone(calls)
		for n, call := range calls {
			s.handlersWrite = true
			if words := call.([]any); words[0] == "subscribe" {
				calls[n] = append([]any{"subscribe"}, s.counting(words[1:])...)
			}
		}
		rule["do"] = append(calls, []any{"gate", callsGate})
		rules[i] = rule
	}
	return slices.Concat(args[:2], []any{rules}, args[3:])
}

func (s *lanesScript) handlerCalls() (n int) {
	for _, topic := range s.model.Topics {
		for _, calls := range topic.Calls {
			n += len(calls)
		}
	}
	return n
}

func (s *lanesScript) drain() {
	s.steps = append(s.steps, Step{Call: Call{"drain", []any{}}, Returns: int64(0)})
}

// wait appends the steps that wait for all calls of handlers so far.
func (s *lanesScript) wait() {
	if s.awaited == s.handlerCalls() {
		return
	}
	s.awaited = s.handlerCalls()
	if s.steps[len(s.steps)-1].Call.Op != "drain" {
		s.drain()
	}
	s.steps = append(s.steps, Step{Call: Call{"reached", []any{callsGate, int64(s.awaited)}}})
}

// finish publishes one more message to each topic. It shows that idle lanes wake up, and any extra call of a handler
// comes before it.
func (s *lanesScript) finish() {
	s.wait()
	s.handlersWrite = false
	for _, topic := range s.model.Topics {
		s.add(Call{"publish", []any{topic.Name, lastPayload}})
	}
	s.wait()
	for _, topic := range s.model.Topics {
		for _, name := range slices.Sorted(maps.Keys(topic.Calls)) {
			step := Answer(s.model, Call{CallsOf, []any{topic.Name, name}})
			step.Returns = profile.WithoutAttempts(step.Returns)
			s.steps = append(s.steps, step)
		}
	}
}
