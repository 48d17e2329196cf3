// Package pubsub defines deliberately faulty models of the pub-sub broker, which the cases must
// detect.
package pubsub

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// All has every fault.
var All = faults.Model[rules, *model.PubSub]{
	System: "pubsub", Correct: model.CorrectPubSubRules, New: newPubSub,
}.Break(slices.Concat(options, topics, subscriptions, drains, outcomes, seeks, policies, groups, deadLetters))

var correct = model.CorrectPubSubRules()

type (
	fault        = faults.Fault[rules, *model.PubSub]
	call         = faults.Call
	perform      = faults.Perform
	rules        = model.PubSubRules
	topic        = model.PubSubTopic
	subscription = model.PubSubSubscription
	cursor       = model.PubSubCursor
	delivery     = model.PubSubDelivery
	letter       = model.PubSubLetter
)

// newPubSub limits the number of deliveries, because with some faults a drain would
// never end. No case has so many.
func newPubSub(r rules, args []any, options map[string]any) (*model.PubSub, error) {
	waits, calls := r.Waits, 0
	r.Waits = func(t *topic, c *cursor) bool {
		calls++
		return calls < 20_000 && waits(t, c)
	}
	return model.NewPubSubWith(r, args, options)
}

func topicOf(p *model.PubSub, c call) *topic { return p.Topic(c.Text("topic")) }

// subscriptionOf returns the subscription of a call, or nil.
func subscriptionOf(p *model.PubSub, c call) *subscription {
	return topicOf(p, c).Subscription(c.Text("name"))
}

func isAbsent(p *model.PubSub, c call) bool { return subscriptionOf(p, c) == nil }

// isSubscribed reports whether the member that got the delivery is still subscribed.
func isSubscribed(d *delivery) bool { return d.Topic.Subscription(d.To.Name) == d.To }
