package assign

import (
	"maps"
	"slices"
	"unicode/utf8"
)

// MaxPartitions is the maximum number of partitions that [Range] accepts, in all
// topics together.
const MaxPartitions = 10_000_000

// Range divides the partitions among the members like Kafka's range assignor
// without racks. It returns for each member ID the partitions by topic, in
// ascending order; the map of a member without partitions is empty.
//
// Each topic is divided separately among its subscribers, sorted by
// [Member.Compare]. Each subscriber gets a range of consecutive partitions. If the
// partitions do not divide evenly, the first subscribers get one more. Topics without
// partitions or without an entry in partitionsByTopic are ignored.
//
// It fails with [broker.ErrInvalidArgument] if an ID is empty or used twice, a
// string is not valid UTF-8, a count is negative, or there are more than
// [MaxPartitions] partitions in all topics, including those without subscribers.
func Range(partitionsByTopic map[string]int, members []Member) (map[string]map[string][]int32, error) {
	if err := checkPartitions(partitionsByTopic); err != nil {
		return nil, err
	}
	if err := checkMembers(members); err != nil {
		return nil, err
	}
	members = slices.SortedFunc(slices.Values(members), Member.Compare)
	assigned := make(map[string]map[string][]int32, len(members)) // member => topic => partitions
	// Member by member, so that the map that is being filled stays in the processor's cache.
	for i, topics := range subscribe(partitionsByTopic, members) {
		owned := make(map[string][]int32, len(topics))
		for _, t := range topics {
			owned[t.name] = t.takeRange()
		}
		assigned[members[i].ID] = owned
	}
	return assigned, nil
}

// A division gives out the partitions of a topic.
type division struct {
	name       string
	partitions int
	owners     int     // the subscribers that get a range, and have not taken it yet
	lastOwner  int     // index of the last member that was counted in owners
	left       []int32 // the partitions that no member has taken; nil before the first range
}

// subscribe returns for each member the topics of which it gets partitions. If a topic has more subscribers than
// partitions, only the first ones get any (RA-04).
func subscribe(partitionsByTopic map[string]int, members []Member) [][]*division {
	byName := make(map[string]*division, len(partitionsByTopic))
	for name, count := range partitionsByTopic {
		byName[name] = &division{name: name, partitions: count, lastOwner: -1}
	}
	byMember := make([][]*division, len(members))
	for i, m := range members {
		byMember[i] = make([]*division, 0, min(len(m.Topics), len(byName)))
		for _, name := range m.Topics {
			if t := byName[name]; t != nil && t.lastOwner != i && t.owners < t.partitions {
				t.owners++
				t.lastOwner = i
				byMember[i] = append(byMember[i], t)
			}
		}
	}
	return byMember
}

// takeRange returns the partitions of the next owner. It rounds the share up, so the first owners get one more (RA-04).
func (t *division) takeRange() []int32 {
	if t.left == nil {
		t.left = make([]int32, t.partitions)
		for p := range t.left {
			t.left[p] = int32(p)
		}
	}
	share := (len(t.left) + t.owners - 1) / t.owners
	taken := t.left[:share:share]
	t.left = t.left[share:]
	t.owners--
	return taken
}

// checkPartitions validates the topics in sorted order, so that the same input
// always has the same error.
func checkPartitions(partitionsByTopic map[string]int) error {
	const argument = "partitions_by_topic"
	room := MaxPartitions
	for _, topic := range slices.Sorted(maps.Keys(partitionsByTopic)) {
		count := partitionsByTopic[topic]
		if !utf8.ValidString(topic) {
			return argumentError(argument, "topic %+.64q is not valid UTF-8", topic)
		}
		if count < 0 {
			return argumentError(argument, "count %d of topic %+.64q is negative", count, topic)
		}
		if count > room {
			return argumentError(argument, "there are more than %d partitions in all", MaxPartitions)
		}
		room -= count
	}
	return nil
}
