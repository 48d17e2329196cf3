// Package pubsub defines deliberately faulty models of the pub-sub broker, which the cases must
// detect.
package pubsub

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// All has every fault.
var All = breakable.Break(slices.Concat(options, topics, subscriptions, drains, outcomes, seeks, policies, groups, deadLetters))

// AtTheEdge has brokers that mark the edge of the core, although other faults imply them.
var AtTheEdge = breakable.Break([]fault{
	{
		What: "After a message has been given up, the next message waits for the next drain.",
		Rules: func(r *rules) {
			r.GoesOn = func(d *delivery, end model.PubSubEnd) bool { return correct.GoesOn(d, end) && end != model.ByParking }
		},
	}, {
		What:   "The third failure ends the subscription.",
		Breaks: "PS-06",
		Rules:  givingUpAt(3, func(d *delivery) { correct.Disconnect(d.Topic, d.Cursor) }),
	}, {
		What:   "Every handler gets the name of the first topic.",
		Breaks: "PS-03",
		Around: faults.After(func(p *model.PubSub, _ call, result any) any {
			for _, t := range p.Topics[min(1, len(p.Topics)):] {
				for name, calls := range t.Calls {
					p.Topics[0].Calls[name] = append(p.Topics[0].Calls[name], calls...)
				}
				clear(t.Calls)
			}
			return result
		}, "drain"),
	},
})

var (
	breakable = faults.Model[rules, *model.PubSub]{System: "pubsub", Correct: model.CorrectPubSubRules, New: newPubSub}
	correct   = model.CorrectPubSubRules()
)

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
