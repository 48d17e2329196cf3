package assign

import (
	"cmp"
	"math"
	"math/big"
	"slices"
	"strconv"
	"strings"
	"unicode/utf16"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// range_assign.
var assignments = []fault{
	{What: "A topic needs a partition.", Breaks: "RA-05", Rules: func(r *rules) { r.Partitions.Min = 1 }},
	{
		What:  "The limit of 10,000,000 partitions is for each topic.",
		Rules: func(r *rules) { r.Partitions.Max, r.PartitionsInAll.Max = 10_000_000, math.MaxInt64 },
	}, {
		What:   "Members are sorted by the bytes of little-endian UTF-16.",
		Breaks: "RA-04",
		Rules: func(r *rules) {
			r.Order = func(a, b member) int {
				if a.Instance == nil && b.Instance == nil {
					return slices.Compare(littleEndian(a.ID), littleEndian(b.ID))
				}
				return correct.Order(a, b)
			}
		},
	}, {
		What: "Instance ids are sorted by their bytes.",
		Rules: func(r *rules) {
			r.Order = func(a, b member) int {
				if a.Instance != nil && b.Instance != nil {
					return strings.Compare(*a.Instance, *b.Instance)
				}
				return correct.Order(a, b)
			}
		},
	}, {
		What:   "The first member gets all additional partitions.",
		Breaks: "RA-04",
		Rules: func(r *rules) {
			r.Share = func(n, m, i int64) []int64 {
				start := n%m + n/m*i
				if i == 0 {
					start = 0
				}
				return span(start, n%m+n/m*(i+1))
			}
		},
	}, {
		What:   "Each member gets n/m partitions, rounded up, while there are any left.",
		Breaks: "RA-04",
		Rules: func(r *rules) {
			r.Share = func(n, m, i int64) []int64 {
				size := (n + m - 1) / m
				return span(min(n, size*i), min(n, size*(i+1)))
			}
		},
	}, {
		What:   "A member that names a topic twice counts twice.",
		Breaks: "RA-05",
		Rules: func(r *rules) {
			r.Subscribers = func(topic string, members []member) (subscribers []member) {
				for _, m := range members {
					for _, named := range m.Topics {
						if named == topic {
							subscribers = append(subscribers, m)
						}
					}
				}
				return subscribers
			}
		},
	}, {
		What:   "Members without topics are missing in the result.",
		Breaks: "RA-05",
		Around: faults.After(func(_ *model.Assign, c call, result any) any {
			for _, m := range membersOf(c) {
				if len(m["topics"].([]any)) == 0 {
					delete(result.(fields), m["id"].(string))
				}
			}
			return result
		}, "range_assign"),
	}, {
		What:   "The result has an empty list for unknown topics.",
		Breaks: "RA-05",
		Around: faults.After(func(_ *model.Assign, c call, result any) any {
			for _, m := range membersOf(c) {
				for _, topic := range m["topics"].([]any) {
					if _, known := c.Args["partitions_by_topic"].(fields)[topic.(string)]; !known {
						result.(fields)[m["id"].(string)].(fields)[topic.(string)] = []any{}
					}
				}
			}
			return result
		}, "range_assign"),
	}, {
		What:   "Member ids are trimmed.",
		Breaks: "RA-05",
		Around: faults.After(func(_ *model.Assign, _ call, result any) any {
			trimmed := fields{}
			for id, topics := range result.(fields) {
				trimmed[strings.TrimSpace(id)] = topics
			}
			return trimmed
		}, "range_assign"),
	}, {
		What:   "An empty list of members is refused.",
		Breaks: "RA-05",
		Around: faults.Refuses(func(_ *model.Assign, c call) bool { return len(membersOf(c)) == 0 }, "range_assign"),
	}, {
		What: "An instance id that is also a member id is refused.",
		Around: faults.Refuses(func(_ *model.Assign, c call) bool {
			return slices.ContainsFunc(membersOf(c), func(m fields) bool {
				return m["instance_id"] != nil && hasMember(c, "id", func(id any) bool { return wire.Equal(id, m["instance_id"]) })
			})
		}, "range_assign"),
	},
	{What: "Two members can have the same id.", Around: accepting("range_assign", hasDuplicates("id"))},
	{
		What: "Two members can have the same instance id.",
		Around: accepting("range_assign", func(c call) bool {
			return hasDuplicates("instance_id")(c) && !hasDuplicates("id")(c)
		}),
	},
	{
		What: "Member ids need not be UTF-8.",
		Around: accepting("range_assign", func(c call) bool {
			return hasMember(c, "id", func(id any) bool { _, raw := id.(wire.Bytes); return raw })
		}),
	}, {
		What:   "The number of partitions can be negative.",
		Around: accepting("range_assign", hasCount(func(n any) bool { small, ok := n.(int64); return ok && small < 0 })),
	}, {
		What:   "The number of partitions can be outside 64 bits.",
		Around: accepting("range_assign", hasCount(func(n any) bool { _, wide := n.(*big.Int); return wide })),
	}, {
		What:   "Members are sorted by the number that ends their ids.",
		Breaks: "RA-04",
		Rules: func(r *rules) {
			r.Order = func(a, b member) int { return cmp.Or(cmp.Compare(lastNumber(a), lastNumber(b)), correct.Order(a, b)) }
		},
	}, {
		What:   "Members beyond the number of partitions share the partitions of others.",
		Breaks: "RA-04",
		Rules: func(r *rules) {
			r.Share = func(n, m, i int64) []int64 {
				if n > 0 && i >= n {
					return []int64{i % n}
				}
				return correct.Share(n, m, i)
			}
		},
	}, {
		What:   "There is one assignment for all topics: each topic goes on with the next member.",
		Breaks: "RA-04",
		Around: acrossTopics,
	}, {
		What:   "Every member gets partitions of every topic.",
		Breaks: "RA-04",
		Rules: func(r *rules) {
			r.Subscribers = func(_ string, members []member) []member { return slices.Clone(members) }
		},
	}, {
		What:   "The partitions of a member are in descending order.",
		Breaks: "RA-05",
		Rules: func(r *rules) {
			r.Share = func(n, m, i int64) []int64 {
				share := correct.Share(n, m, i)
				slices.Reverse(share)
				return share
			}
		},
	},
}

func littleEndian(s string) []uint16 {
	units := utf16.Encode([]rune(s))
	for i, unit := range units {
		units[i] = unit<<8 | unit>>8
	}
	return units
}

func span(start, end int64) (partitions []int64) {
	for p := start; p < end; p++ {
		partitions = append(partitions, p)
	}
	return partitions
}

func membersOf(c call) (members []fields) {
	for _, m := range c.Args["members"].([]any) {
		members = append(members, m.(fields))
	}
	return members
}

func hasMember(c call, field string, is func(any) bool) bool {
	return slices.ContainsFunc(membersOf(c), func(m fields) bool { return is(m[field]) })
}

func hasDuplicates(field string) func(call) bool {
	return func(c call) bool {
		seen := map[any]bool{}
		return hasMember(c, field, func(id any) bool {
			text, ok := id.(string)
			defer func() { seen[text] = true }()
			return ok && seen[text]
		})
	}
}

func hasCount(is func(any) bool) func(call) bool {
	return func(c call) bool {
		for _, n := range c.Args["partitions_by_topic"].(fields) {
			if is(n) {
				return true
			}
		}
		return false
	}
}

// lastNumber returns the number after the last hyphen of the id, or 0.
func lastNumber(m member) int {
	n, _ := strconv.Atoi(m.ID[strings.LastIndex(m.ID, "-")+1:])
	return n
}

// acrossTopics shifts the members of a topic by the number of partitions in the topics before it.
func acrossTopics(a *model.Assign) perform {
	return func(c call) (any, error) {
		counts, _ := c.Args["partitions_by_topic"].(fields)
		a.Rules.Subscribers = func(topic string, members []member) []member {
			before := int64(0)
			for other, n := range counts {
				if other < topic {
					before += n.(int64)
				}
			}
			a.Rules.Share = func(n, m, i int64) []int64 { return correct.Share(n, m, (i+m-before%m)%m) }
			return correct.Subscribers(topic, members)
		}
		return faults.Do(a, c)
	}
}
