package profile

import (
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A Tracker follows the calls on one broker, because the profile of a call can depend on the earlier calls.
type Tracker struct {
	system  surface.System
	last    Profile // that a call may belong to
	profile Profile // the last profile of the constructor and the added calls
	state   state
}

// A state knows where the core of one system ends.
type state interface {
	// try returns the profile of a call. It remembers the call only if that profile is not after last.
	try(c call, last Profile) Profile
}

// A call has an operation of the reference model.
type call struct {
	surface.Operation
	args []any
}

// arg returns the argument for a parameter, or nil.
func (c call) arg(name string) any {
	for i, p := range c.Given(c.args) {
		if p.Name == name {
			return c.args[i]
		}
	}
	return nil
}

// text returns the argument for a parameter, or "" if it is no string.
func (c call) text(name string) string {
	s, _ := c.arg(name).(string)
	return s
}

// NewTracker begins with the constructor of a broker. It will add only the calls that the selection allows.
func NewTracker(system string, args []any, options map[string]any, allowed Selection) *Tracker {
	t := &Tracker{last: allowed.Last(system)}
	t.system, _ = surface.FindSystem(system)
	switch system {
	case "event":
		t.state = &event{topics: map[string]map[string]names{}}
	case "message":
		t.state, t.profile = newMessage(args)
	case "pubsub":
		t.state, t.profile = newPubSub(options)
	default:
		t.state = assign{}
	}
	if len(options) > 0 {
		t.profile = max(t.profile, Strict)
	}
	return t
}

// Profile returns the last profile of the constructor and the added calls.
func (t *Tracker) Profile() Profile { return t.profile }

// Add adds a call if the selection allows it, and reports whether it does. An operation that the reference model lacks
// has no effect.
func (t *Tracker) Add(op string, args []any) bool {
	operation, found := t.system.Find(op)
	if !found {
		return true
	}
	p := OfFeatures(t.system.Name, operation.Features(args)...)
	if p <= t.last {
		p = max(p, t.state.try(call{operation, args}, t.last))
	}
	if p > t.last {
		return false
	}
	t.profile = max(t.profile, p)
	return true
}

// OfThreads returns the profile that demands linearizable calls of a system, whatever its options.
func OfThreads(system string) Profile {
	if system == "event" {
		return Core
	}
	return Strict
}

// maxPayload is the size in bytes of the longest payload in the core.
const maxPayload = 1024

func isPayload(value any) bool {
	s, is := value.(string)
	return is && model.IsPayload(s, maxPayload)
}

// isOrdinary reports whether any broker would accept the arguments. The specifications of the message broker and of
// pub-sub do not say which are invalid.
func (c call) isOrdinary() bool {
	for i, p := range c.Given(c.args) {
		n, isInteger := c.args[i].(int64)
		switch {
		case p.Type == surface.Identifier && !model.IsIdentifier(c.text(p.Name)),
			p.Type == surface.Text && !isPayload(c.args[i]),
			p.Type == surface.Int64 && (!isInteger || n < 0),
			p.Type == surface.Int32 && (n < 1 || surface.IsLong(p.Type, n)):
			return false
		}
	}
	return true
}
