package profile

import (
	"iter"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

var pubsubSystem, _ = surface.FindSystem("pubsub")

// maxHandlerCalls stops the handlers of a case that would publish to themselves for ever.
const maxHandlerCalls = 10_000

// pubsub runs the calls on the reference model, because only that shows what the handlers of a drain do.
type pubsub struct {
	*model.PubSub // nil if the constructor has failed
	options       map[string]any
	givesUp       bool    // the model gives up a message at its third failure, instead of never
	calls         []call  // that the model has made, without the handlers' calls
	handlerCalls  int     // since the model was made
	reached       Profile // the last profile since the model was made
	failedThrice  bool    // a message has, since the model was made
	draining      int     // the index of the topic that the last drain has reached
}

// NewLanesTracker begins with a pub-sub broker that has the dispatcher lanes and no other option. That belongs to the
// core only in a case with the feature [surface.PubSubThreads]. Other cases may rely on what the extension adds to lanes.
func NewLanesTracker() *Tracker {
	s := &pubsub{options: Lanes}
	s.restart()
	return &Tracker{system: pubsubSystem, last: Subscriptions, state: s}
}

// Lanes has the options of the constructor in the core's cases with threads.
var Lanes = map[string]any{"dispatcher": "lanes"}

func newPubSub(options map[string]any) (state, Profile) {
	s := &pubsub{options: options}
	s.restart()
	for name := range options {
		if name != "max_payload" && OfFeatures("pubsub", name) != Strict {
			s.reached = Subscriptions
		}
	}
	return s, s.reached
}

// restart makes a new model, repeats the calls, and returns the result of the last call.
func (s *pubsub) restart() (result any) {
	s.reached, s.handlerCalls, s.failedThrice = Core, 0, false
	s.PubSub, _ = model.NewPubSubWith(s.rules(), nil, s.options)
	if s.PubSub == nil {
		return nil
	}
	s.CallThrough(s)
	for _, c := range s.calls {
		result, _ = s.PubSub.Call(c.Name, c.args)
	}
	return result
}

// rules notice where a drain is, and the third failure, after which a broker may give up. A broker may count the
// failures of a message or those in a row, and a seek need not reset its count.
func (s *pubsub) rules() model.PubSubRules {
	type message struct {
		cursor *model.PubSubCursor
		offset int64
	}
	failures := map[message]int64{}
	rules := model.CorrectPubSubRules()
	cursors := rules.Cursors
	rules.Cursors = func(t *model.PubSubTopic) iter.Seq[*model.PubSubCursor] {
		s.draining = slices.Index(s.Topics, t)
		return cursors(t)
	}
	rules.Seek = func(c *model.PubSubCursor, offset int64) { c.Next = offset }
	rules.GivesUp = func(d *model.PubSubDelivery, limit int64) bool {
		failed := message{d.Cursor, d.Offset}
		failures[failed]++
		isThird := max(d.Attempt, failures[failed]) >= limit
		s.failedThrice = s.failedThrice || isThird
		return isThird && s.givesUp
	}
	return rules
}

func (s *pubsub) try(c call, last Profile) Profile {
	if s.PubSub == nil || s.reached == Subscriptions { // no call can change the profile any more
		return s.reached
	}
	p := s.profileOf(c)
	if p > last {
		return p
	}
	s.reached = max(s.reached, p)
	result, _ := s.PubSub.Call(c.Name, c.args)
	// Random calls of the core stop before a third failure, because only two of all limits are compared.
	if s.failedThrice && (last < Subscriptions || s.dependsOnLimit(c, result)) {
		s.reached = Subscriptions
	}
	if p = s.reached; p <= last {
		s.calls = append(s.calls, c)
	} else {
		s.restart() // the model cannot undo a drain
	}
	return p
}

// dependsOnLimit reports whether the call has another result in a broker that gives up as early as it may.
func (s *pubsub) dependsOnLimit(c call, result any) bool {
	other := &pubsub{options: s.options, givesUp: true, calls: append(slices.Clone(s.calls), c)}
	return !wire.Equal(other.restart(), result) || other.reached > s.reached
}

// Call makes a call of a handler.
func (s *pubsub) Call(op string, args []any) (any, error) {
	operation, _ := pubsubSystem.FindAny(op)
	if operation.Feature == surface.PubSubThreads { // a gate changes only when things happen
		return nil, nil
	}
	c := call{operation, args}
	s.reached = max(s.reached, s.profileOf(c))
	if op == "subscribe" && slices.Index(s.Topics, s.Topic(c.text("topic"))) > s.draining {
		s.reached = max(s.reached, Strict) // the core leaves open whether this drain serves it
	}
	s.handlerCalls++
	if s.reached == Subscriptions || s.handlerCalls > maxHandlerCalls {
		s.reached = Subscriptions
		return nil, nil
	}
	return s.PubSub.Call(op, args)
}

// profileOf returns the profile of a call in the current state, without what its handlers will do.
func (s *pubsub) profileOf(c call) Profile {
	topic := s.Topic(c.text("topic"))
	subscription := topic.Subscription(c.text("name"))
	offset, _ := c.arg("offset").(int64)
	switch {
	case extendsPubSub(c):
		return Subscriptions
	case c.Name == "seek" && subscription != nil && c.isOrdinary() && subscription.Cursor.Next <= offset && offset <= topic.End(): // not back
		return Subscriptions
	case !c.isOrdinary(),
		c.Name == "subscribe" && (topic == nil || subscription != nil),
		c.Name == "offset" && subscription == nil,
		c.Name == "seek" && (subscription == nil || offset > topic.End()):
		return Strict
	}
	return Core
}

// extendsPubSub reports whether a call or its handler has an operation or an option that the specification lacks.
func extendsPubSub(c call) bool {
	if OfFeatures("pubsub", c.Feature) > Core || c.Name == "dead_letters" || len(c.args) > len(c.Params) {
		return true
	}
	rules, _ := c.arg("rules").([]any)
	for _, rule := range rules {
		fields, _ := rule.(map[string]any)
		steps, _ := fields["do"].([]any)
		for _, step := range steps {
			words := step.([]any)
			op, _ := pubsubSystem.FindAny(words[0].(string))
			if op.Name == "drain" || op.Name == "seek" || extendsPubSub(call{op, words[1:]}) {
				return true
			}
		}
	}
	return false
}
