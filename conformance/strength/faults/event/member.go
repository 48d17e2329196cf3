package event

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// The order of members, their partitions, and what a join or a leave changes.
var members = []fault{
	{What: "Members are sorted by numbers in their names: m2 comes before m10.", Breaks: "EB-08", Rules: sorting(byNumber)},
	{
		What:   "Members are sorted without regard to case.",
		Breaks: "EB-08",
		Rules: sorting(func(a, b string) int {
			return cmp.Or(strings.Compare(strings.ToLower(a), strings.ToLower(b)), strings.Compare(a, b))
		}),
	}, {
		What:   "Members are sorted by the length of their names.",
		Breaks: "EB-08",
		Rules:  sorting(func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), strings.Compare(a, b)) }),
	}, {
		What:   "Only the first 32 members get partitions.",
		Breaks: "EB-08",
		Rules: func(r *rules) {
			r.Assign = func(g *group) []string {
				first := *g
				first.Members = g.Members[:min(32, len(g.Members))]
				return correct.Assign(&first)
			}
		},
	}, {
		What:   "A new owner starts at the earliest record of the partition.",
		Breaks: "EB-10",
		Rules: func(r *rules) {
			r.HandOver = func(before cursor, owner string, l *log) cursor {
				after := correct.HandOver(before, owner, l)
				if before.Owner != "" && owner != "" && before.Owner != owner {
					after.Committed = correct.Start(l)
				}
				return after
			}
		},
	}, {
		What:   "A member that leaves and joins again still has its delivery.",
		Breaks: "EB-10",
		Around: keepingDeliveries,
	}, {
		What:   "A second join of a member cancels the deliveries of the others.",
		Breaks: "EB-09",
		Around: faults.Before(func(e *model.Event, c call) {
			if isMember(e, c) {
				cursors := placeOf(e, c).group.Cursors
				for p := range cursors {
					if cursors[p].Owner != c.Text("member") {
						cursors[p].InFlight = model.NoDelivery
					}
				}
			}
		}, "join"),
	}, {
		What:   "A member that leaves a group leaves all groups of the topic.",
		Breaks: "EB-06",
		Around: faults.After(func(e *model.Event, c call, result any) any {
			for name := range placeOf(e, c).topic.Groups {
				if result == true {
					_, _ = faults.Do(e, c.With("group", name))
				}
			}
			return result
		}, "leave"),
	}, {
		What:   "A member that leaves a group leaves the group with this name in all topics.",
		Breaks: "EB-06",
		Around: faults.After(func(e *model.Event, c call, result any) any {
			for name := range e.Topics {
				if result == true {
					_, _ = faults.Do(e, c.With("topic", name))
				}
			}
			return result
		}, "leave"),
	}, {
		What:   "A change of the members cancels all deliveries of the group.",
		Breaks: "EB-10",
		Rules: func(r *rules) {
			r.HandOver = func(before cursor, owner string, l *log) cursor {
				before.Owner = ""
				return correct.HandOver(before, owner, l)
			}
		},
	}, {
		What:   "A leave cancels only the deliveries of the member that leaves.",
		Breaks: "EB-10",
		Around: func(e *model.Event) perform {
			return func(c call) (any, error) {
				e.Rules.HandOver = func(before cursor, owner string, l *log) cursor {
					if c.Op == "leave" && before.Owner != c.Text("member") {
						before.Owner = owner
					}
					return correct.HandOver(before, owner, l)
				}
				return faults.Do(e, c)
			}
		},
	}, {
		What:   "A join with a wrong member still adds a member.",
		Breaks: "EB-04",
		Around: faults.AfterError(func(e *model.Event, c call) {
			if placeOf(e, c).group != nil {
				_, _ = faults.Do(e, c.With("member", "zz"))
			}
		}, "join"),
	}, {
		What:   "A member that leaves still counts towards the limit of 64.",
		Breaks: "EB-08",
		Around: func(e *model.Event) perform {
			joins := map[*group]int{} // after the join that created the group
			return faults.Refuses(func(e *model.Event, c call) bool {
				if !isAbsentMember(e, c) {
					return false
				}
				g := placeOf(e, c).group
				joins[g]++
				return joins[g] >= 64
			}, "join")(e)
		},
	}, {
		What:   "A leave of a name that is not a member cancels the deliveries.",
		Breaks: "EB-09",
		Around: faults.Before(func(e *model.Event, c call) {
			if isAbsentMember(e, c) {
				cursors := placeOf(e, c).group.Cursors
				for p := range cursors {
					cursors[p].InFlight = model.NoDelivery
				}
			}
		}, "leave"),
	}, {
		What:   "join returns its own list, which the caller overwrites.",
		Breaks: "EB-16",
		Around: func(e *model.Event) perform {
			return func(c call) (any, error) {
				isRepeated := c.Op == "join" && isMember(e, c)
				result, err := faults.Do(e, c)
				if isRepeated && err == nil {
					clear(result.([]any))
				}
				return result, err
			}
		},
	},
}

func sorting(compare func(a, b string) int) func(*rules) {
	return func(r *rules) { r.Sort = func(members []string) { slices.SortFunc(members, compare) } }
}

// byNumber compares the numbers where two names first differ.
func byNumber(a, b string) int {
	same := 0
	for same < min(len(a), len(b)) && a[same] == b[same] {
		same++
	}
	m, _ := strconv.Atoi(a[same:])
	n, _ := strconv.Atoi(b[same:])
	return cmp.Or(cmp.Compare(m, n), strings.Compare(a, b))
}

// keepingDeliveries remembers the delivery of an owner that leaves the group.
// It restores the delivery when the owner gets the partition back.
func keepingDeliveries(e *model.Event) perform {
	type lost struct {
		group     *group
		partition int
		owner     string
	}
	deliveries := map[lost]int64{}
	return func(c call) (any, error) {
		var before []cursor
		if g := placeOf(e, c).group; g != nil {
			before = slices.Clone(g.Cursors)
		}
		result, err := faults.Do(e, c)
		g := placeOf(e, c).group
		for p, old := range before {
			if g == nil || g.Cursors[p].Owner == old.Owner {
				continue
			}
			if old.InFlight != model.NoDelivery && !slices.Contains(g.Members, old.Owner) {
				deliveries[lost{g, p, old.Owner}] = old.InFlight
			}
			if offset, ok := deliveries[lost{g, p, g.Cursors[p].Owner}]; ok && offset == old.Committed {
				g.Cursors[p].InFlight = offset
			}
		}
		return result, err
	}
}
