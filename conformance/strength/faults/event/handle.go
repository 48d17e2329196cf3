package event

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// Handles of a consumer that remember more than the names (EB-18).
var handles = []fault{
	{
		What:   "A consumer whose member did not exist at first never finds the member.",
		Breaks: "EB-12",
		Around: func(e *model.Event) perform {
			absent := map[names]bool{}
			return func(c call) (any, error) {
				if n := namesOf(c); slices.Contains(ofConsumers, c.Op) {
					if absent[n] {
						c = c.With("member", "nobody")
					}
					absent[n] = absent[n] || isAbsentMember(e, c)
				}
				return faults.Do(e, c)
			}
		},
	}, {
		What:   "A consumer still polls its old partitions after its member left.",
		Breaks: "EB-06",
		Around: func(e *model.Event) perform {
			owned := map[names]*group{}
			return func(c call) (any, error) {
				if n := namesOf(c); c.Op == "poll" {
					if isMember(e, c) && owned[n] == nil {
						g := *placeOf(e, c).group
						g.Cursors = slices.Clone(g.Cursors)
						owned[n] = &g
					}
					if isAbsentMember(e, c) && owned[n] != nil {
						defer func() { e.Rules.Reserve = correct.Reserve }()
						e.Rules.Reserve = func(t *topic, g *group, member string, limit int64) []int {
							old := *g
							old.Cursors = slices.Clone(g.Cursors)
							for p := range old.Cursors {
								old.Cursors[p].Owner = owned[n].Cursors[p].Owner
							}
							return correct.Reserve(t, &old, member, limit)
						}
					}
				}
				return faults.Do(e, c)
			}
		},
	}, {
		What:   "Consumers are the same if their joined names are equal: a, bc and ab, c.",
		Breaks: "EB-06",
		Around: func(e *model.Event) perform {
			first := map[string]names{}
			return func(c call) (any, error) {
				if n := namesOf(c); slices.Contains(ofConsumers, c.Op) {
					key := n.topic + n.group + n.member
					if _, kept := first[key]; !kept {
						first[key] = n
					}
					c = c.With("topic", first[key].topic).With("group", first[key].group).With("member", first[key].member)
				}
				return faults.Do(e, c)
			}
		},
	},
}

var ofConsumers = []string{"leave", "poll", "ack", "retry", "ack_many"}

type names struct{ topic, group, member string }

func namesOf(c call) names { return names{c.Text("topic"), c.Text("group"), c.Text("member")} }
