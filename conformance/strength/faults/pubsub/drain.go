package pubsub

import (
	"cmp"
	"iter"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// What a drain or a worker delivers, in which order, also inside handlers.
var drains = []fault{
	{What: "Lanes deliver nothing.", Rules: func(r *rules) { r.Topics = noneWith("lanes") }},
	{What: "A pool delivers nothing.", Rules: func(r *rules) { r.Topics = noneWith("pool") }},
	{
		What:   "A drain sorts topics by name.",
		Breaks: "PS-05",
		Rules: func(r *rules) {
			r.Topics = func(p *model.PubSub) iter.Seq[*topic] {
				return slices.Values(slices.SortedFunc(correct.Topics(p), func(a, b *topic) int { return cmp.Compare(a.Name, b.Name) }))
			}
		},
	}, {
		What:   "A drain ends when a handler has created a topic.",
		Breaks: "PS-05",
		Rules: func(r *rules) {
			r.Topics = func(p *model.PubSub) iter.Seq[*topic] {
				return func(yield func(*topic) bool) {
					before := len(p.Topics)
					correct.Topics(p)(func(t *topic) bool { return len(p.Topics) == before && yield(t) })
				}
			}
		},
	}, {
		What: "A drain also goes through topics that were created during the drain.",
		Rules: func(r *rules) {
			r.Topics = func(p *model.PubSub) iter.Seq[*topic] {
				return func(yield func(*topic) bool) {
					for i := 0; i < len(p.Topics); i++ {
						if !yield(p.Topics[i]) {
							return
						}
					}
				}
			}
		},
	}, {
		What:   "A drain also serves subscriptions that were made while it was in their topic.",
		Breaks: "PS-05",
		Rules: func(r *rules) {
			r.Cursors = func(t *topic) iter.Seq[*cursor] {
				return func(yield func(*cursor) bool) {
					done := map[*cursor]bool{}
					serve := func(c *cursor) bool {
						if done[c] {
							return true
						}
						done[c] = true
						return yield(c)
					}
					for c := range correct.Cursors(t) {
						if !serve(c) {
							return
						}
					}
					for i := 0; i < len(t.Subscriptions); i++ {
						if !serve(t.Subscriptions[i].Cursor) {
							return
						}
					}
				}
			}
		},
	}, {
		What: "A drain skips subscriptions that were made since it started.",
		Rules: func(r *rules) {
			known := map[*cursor]bool{}
			r.Topics = func(p *model.PubSub) iter.Seq[*topic] {
				for _, t := range p.Topics {
					for c := range correct.Cursors(t) {
						known[c] = true
					}
				}
				return correct.Topics(p)
			}
			r.MayServe = func(c *cursor) bool { return correct.MayServe(c) && known[c] }
		},
	}, {
		What:   "Empty payloads are not delivered.",
		Breaks: "PS-05",
		Around: faults.Before(func(p *model.PubSub, _ call) {
			for _, t := range p.Topics {
				for c := range correct.Cursors(t) {
					for c.Next < t.End() && t.Log[c.Next] == "" {
						c.Next++
					}
				}
			}
		}, "drain"),
	}, {
		What: "A drain does not repeat what failed in a drain inside a handler.",
		Rules: func(r *rules) {
			drains, failed := 0, map[*cursor]bool{}
			r.Topics = func(p *model.PubSub) iter.Seq[*topic] {
				return func(yield func(*topic) bool) {
					if drains++; drains == 1 {
						clear(failed)
					}
					correct.Topics(p)(yield)
					drains--
				}
			}
			r.Miss = func(d *delivery) {
				failed[d.Cursor] = true
				correct.Miss(d)
			}
			r.MayServe = func(c *cursor) bool { return correct.MayServe(c) && !failed[c] }
		},
	}, {
		What: "A drain ends after a drain inside a handler.",
		Rules: func(r *rules) {
			drains, over := 0, false
			r.Topics = func(p *model.PubSub) iter.Seq[*topic] {
				return func(yield func(*topic) bool) {
					drains++
					over = false
					correct.Topics(p)(func(t *topic) bool { return !over && yield(t) })
					drains--
					over = drains > 0
				}
			}
			r.MayServe = func(c *cursor) bool { return correct.MayServe(c) && !over }
		},
	}, {
		What: "A new subscription is not served while a handler of the old one with this name runs.",
		Rules: func(r *rules) {
			names := map[*cursor]string{}
			r.MayServe = func(c *cursor) bool {
				if !correct.MayServe(c) || len(c.Members) == 0 {
					return false
				}
				name := c.Members[0].Name
				for other, called := range names {
					if other.Busy && called == name {
						return false
					}
				}
				names[c] = name
				return true
			}
		},
	}, {
		What:   "A drain leaves the topic after a handler that unsubscribes itself.",
		Breaks: "PS-05",
		Rules: func(r *rules) {
			left := false
			r.GoesOn = func(d *delivery, end model.PubSubEnd) bool {
				left = left || !isSubscribed(d)
				return correct.GoesOn(d, end)
			}
			r.Cursors = until(&left)
		},
	}, {
		What:   "An exception of a handler ends the drain.",
		Breaks: "PS-06",
		Rules: func(r *rules) {
			thrown := false
			r.Outcome = func(ret any) model.PubSubOutcome {
				thrown = ret == "throw"
				return correct.Outcome(ret)
			}
			r.Cursors = until(&thrown)
			r.Topics = func(p *model.PubSub) iter.Seq[*topic] {
				return func(yield func(*topic) bool) {
					correct.Topics(p)(func(t *topic) bool { return !thrown && yield(t) })
					thrown = false
				}
			}
		},
	}, {
		What:   "A drain still serves a subscription that a handler has ended before its turn.",
		Breaks: "PS-08",
		Rules:  stayingIf(func(c *cursor) bool { return !c.Busy }),
	}, {
		What:   "A turn goes on after the handler has unsubscribed itself.",
		Breaks: "PS-08",
		Rules:  stayingIf(func(c *cursor) bool { return c.Busy }),
	}, {
		What:   "A turn has at most 256 messages.",
		Breaks: "PS-05",
		Rules: func(r *rules) {
			calls := 0
			r.MayServe = func(c *cursor) bool {
				calls = 0
				return correct.MayServe(c)
			}
			r.GoesOn = func(d *delivery, end model.PubSubEnd) bool {
				calls++
				return calls < 256 && correct.GoesOn(d, end)
			}
		},
	},
}

// until returns the cursors of a topic, like the correct rule, but stops when *done is true.
func until(done *bool) func(*topic) iter.Seq[*cursor] {
	return func(t *topic) iter.Seq[*cursor] {
		return func(yield func(*cursor) bool) {
			*done = false
			correct.Cursors(t)(func(c *cursor) bool { return !*done && yield(c) })
		}
	}
}

// noneWith returns no topics with this dispatcher.
func noneWith(dispatcher string) func(*model.PubSub) iter.Seq[*topic] {
	return func(p *model.PubSub) iter.Seq[*topic] {
		if p.Dispatcher == dispatcher {
			return slices.Values([]*topic{})
		}
		return correct.Topics(p)
	}
}

// stayingIf leaves the last member in its cursor, so a running drain does not notice the unsubscribe.
func stayingIf(stays func(*cursor) bool) func(*rules) {
	return func(r *rules) {
		r.Leave = func(c *cursor, s *subscription) {
			if len(c.Members) > 1 || !stays(c) {
				correct.Leave(c, s)
			}
		}
	}
}
