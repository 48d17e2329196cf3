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
	assigned := make(map[string]map[string][]int32, len(members)) // member => topic => partitions
	for _, m := range members {
		assigned[m.ID] = make(map[string][]int32, min(len(m.Topics), len(partitionsByTopic)))
	}
	for topic, owners := range subscribers(partitionsByTopic, members) {
		for i, partitions := range ranges(partitionsByTopic[topic], len(owners)) {
			assigned[owners[i]][topic] = partitions
		}
	}
	return assigned, nil
}

// subscribers returns for each topic with partitions the IDs of its subscribers,
// in the order of RA-04.
func subscribers(partitionsByTopic map[string]int, members []Member) map[string][]string {
	byTopic := make(map[string][]string)
	for _, m := range slices.SortedFunc(slices.Values(members), Member.Compare) {
		for _, topic := range m.Topics {
			ids := byTopic[topic]
			named := len(ids) > 0 && ids[len(ids)-1] == m.ID
			if !named && partitionsByTopic[topic] > 0 {
				byTopic[topic] = append(ids, m.ID)
			}
		}
	}
	return byTopic
}

// ranges divides the partitions 0 through n-1 among m members and returns the
// ranges that are not empty.
func ranges(n, m int) [][]int32 {
	all := make([]int32, n)
	for p := range all {
		all[p] = int32(p)
	}
	share := n / m
	extra := n % m
	cut := make([][]int32, min(n, m))
	for i := range cut {
		start := share*i + min(i, extra)
		end := share*(i+1) + min(i+1, extra)
		cut[i] = all[start:end:end]
	}
	return cut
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
