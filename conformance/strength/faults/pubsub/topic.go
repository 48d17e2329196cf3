package pubsub

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// create_topic, and calls that create a topic by mistake.
var topics = []fault{
	{
		What: "A second create_topic changes how many messages are retained.",
		Around: faults.After(func(p *model.PubSub, c call, result any) any {
			if n := c.Number("retain"); result == false && n > 0 {
				topicOf(p, c).Retain = n
			}
			return result
		}, "create_topic"),
	}, {
		What: "A second create_topic without retain makes the topic keep all messages.",
		Around: faults.After(func(p *model.PubSub, c call, result any) any {
			if _, given := c.Args["retain"]; result == false && !given {
				topicOf(p, c).Retain = 0
			}
			return result
		}, "create_topic"),
	}, {
		What:   "A publish to an unknown topic creates it.",
		Breaks: "PS-01",
		Around: faults.After(func(p *model.PubSub, c call, result any) any {
			_, _ = faults.Do(p, c.As("create_topic"))
			return result
		}, "publish"),
	}, {
		What:   "A second create_topic empties the log.",
		Breaks: "PS-01",
		Around: faults.After(func(p *model.PubSub, c call, result any) any {
			if result == false {
				topicOf(p, c).Log = nil
			}
			return result
		}, "create_topic"),
	},
}

// subscribe, unsubscribe, and the filter of a subscription.
var subscriptions = []fault{
	{
		What:   "A new subscription has the failed attempts of the old one with this name.",
		Around: inheriting(func(s, old *subscription) { s.Cursor.Attempts = old.Cursor.Attempts }),
	}, {
		What:   "A new subscription has the dead letters of the old one with this name.",
		Around: inheriting(func(s, old *subscription) { s.Cursor.Parked = old.Cursor.Parked }),
	}, {
		What: "A new subscription has the filter of the old one with this name.",
		Around: inheriting(func(s, old *subscription) {
			if s.Filter == nil {
				s.Filter = old.Filter
			}
		}),
	}, {
		What:   "A new subscription has the place of the old one with this name in the order.",
		Breaks: "PS-05",
		Around: func(p *model.PubSub) perform {
			first := map[string]int{}
			return faults.After(func(p *model.PubSub, c call, result any) any {
				t := topicOf(p, c)
				if _, seen := first[t.Name+" "+c.Text("name")]; !seen {
					first[t.Name+" "+c.Text("name")] = len(first)
				}
				slices.SortStableFunc(t.Subscriptions, func(a, b *subscription) int {
					return first[t.Name+" "+a.Name] - first[t.Name+" "+b.Name]
				})
				return result
			}, "subscribe")(p)
		},
	}, {
		What:   "A topic has at most 32 subscriptions.",
		Breaks: "PS-02",
		Around: faults.Refuses(func(p *model.PubSub, c call) bool {
			t := topicOf(p, c)
			return t != nil && len(t.Subscriptions) >= 32
		}, "subscribe"),
	}, {
		What:   "unsubscribe ends the subscriptions with this name in all topics.",
		Breaks: "PS-08",
		Around: faults.After(func(p *model.PubSub, c call, result any) any {
			for _, t := range p.Topics {
				if result == true {
					_, _ = faults.Do(p, c.With("topic", t.Name))
				}
			}
			return result
		}, "unsubscribe"),
	}, {
		What: "A filter is used for all subscriptions of the topic.",
		Around: faults.After(func(p *model.PubSub, c call, result any) any {
			for _, s := range topicOf(p, c).Subscriptions {
				if own := subscriptionOf(p, c).Filter; own != nil {
					s.Filter = own
				}
			}
			return result
		}, "subscribe"),
	}, {
		What: "A filter without payloads accepts all messages.",
		Rules: func(r *rules) {
			r.Filter = func(f *model.PubSubFilter, payload string) model.PubSubOutcome {
				if len(f.Pass)+len(f.Throw) == 0 {
					return model.Confirmed
				}
				return correct.Filter(f, payload)
			}
		},
	}, {
		What:   "A new subscription has the handler of the old one with this name.",
		Breaks: "PS-02",
		Around: inheriting(func(s, old *subscription) { s.Handler = old.Handler }),
	}, {
		What:   "unsubscribe refuses an unknown topic.",
		Breaks: "PS-08",
		Around: faults.Refuses(func(p *model.PubSub, c call) bool { return topicOf(p, c) == nil }, "unsubscribe"),
	}, {
		What:   "unsubscribe moves the last subscription into the free place.",
		Breaks: "PS-05",
		Around: faults.Before(func(p *model.PubSub, c call) {
			if s := subscriptionOf(p, c); s != nil {
				list := topicOf(p, c).Subscriptions
				i, last := slices.Index(list, s), len(list)-1
				list[i], list[last] = list[last], list[i]
			}
		}, "unsubscribe"),
	}, {
		What:   "A new subscription starts at offset 0.",
		Breaks: "PS-02",
		Rules:  func(r *rules) { r.Start = func(*topic) int64 { return 0 } },
	}, {
		What:   "subscribe refuses a name that another topic uses.",
		Breaks: "PS-02",
		Around: faults.Refuses(func(p *model.PubSub, c call) bool {
			return slices.ContainsFunc(p.Topics, func(t *topic) bool { return t.Subscription(c.Text("name")) != nil })
		}, "subscribe"),
	}, {
		What:   "offset returns the position of the slowest subscription.",
		Breaks: "PS-04",
		Around: faults.After(func(p *model.PubSub, c call, result any) any {
			if !isAbsent(p, c) {
				for _, s := range topicOf(p, c).Subscriptions {
					result = min(result.(int64), s.Cursor.Next)
				}
			}
			return result
		}, "offset"),
	},
}

// inheriting copies something from the old subscription to a new one with this name.
func inheriting(copies func(s, old *subscription)) func(*model.PubSub) perform {
	return func(p *model.PubSub) perform {
		old := map[string]*subscription{}
		return func(c call) (any, error) {
			key := c.Text("topic") + " " + c.Text("name")
			if s := subscriptionOf(p, c); s != nil && c.Op == "unsubscribe" {
				old[key] = s
			}
			result, err := faults.Do(p, c)
			if old[key] != nil && err == nil && c.Op == "subscribe" {
				copies(subscriptionOf(p, c), old[key])
			}
			return result, err
		}
	}
}
