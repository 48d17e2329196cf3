package profile

import (
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

var pubsubSystem, _ = surface.FindSystem("pubsub")

// maxHandlerCalls stops the handlers of a case that would publish to themselves for ever.
const maxHandlerCalls = 10_000

// pubsub runs the calls on the reference model, because only that shows what the handlers of a drain do.
type pubsub struct {
	*model.PubSub // nil if the constructor has failed
	options       map[string]any
	calls         []call  // that the model has made, without the handlers' calls
	handlerCalls  int     // since the model was made
	reached       Profile // the last profile since the model was made
}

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

// restart makes a new model, and repeats the calls.
func (s *pubsub) restart() {
	s.reached, s.handlerCalls = Core, 0
	s.PubSub, _ = model.NewPubSubWith(s.rules(), nil, s.options)
	if s.PubSub == nil {
		return
	}
	s.CallThrough(s)
	for _, c := range s.calls {
		_, _ = s.PubSub.Call(c.Name, c.args)
	}
}

// rules leave the core at the third failure, after which a broker may give up. A broker may count the failures of a
// message or those in a row, and a seek need not reset its count.
func (s *pubsub) rules() model.PubSubRules {
	type message struct {
		cursor *model.PubSubCursor
		offset int64
	}
	failures := map[message]int64{}
	rules := model.CorrectPubSubRules()
	rules.Seek = func(c *model.PubSubCursor, offset int64) { c.Next = offset }
	rules.GivesUp = func(d *model.PubSubDelivery, limit int64) bool {
		failed := message{d.Cursor, d.Offset}
		failures[failed]++
		if max(d.Attempt, failures[failed]) >= limit {
			s.reached = Subscriptions
		}
		return false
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
	_, _ = s.PubSub.Call(c.Name, c.args)
	if p = s.reached; p <= last {
		s.calls = append(s.calls, c)
	} else {
		s.restart() // the model cannot undo a drain
	}
	return p
}

// Call makes a call of a handler.
func (s *pubsub) Call(op string, args []any) (any, error) {
	operation, _ := pubsubSystem.Find(op)
	s.reached = max(s.reached, s.profileOf(call{operation, args}))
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
	if c.Feature != "" || c.Name == "dead_letters" || len(c.args) > len(c.Params) {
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
