package core

import (
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// A groupList has the groups of a topic, in an order that may differ between replicas. A loop over the topic's map of
// groups would be too slow to run for each partition.
type groupList []*group

// sorted returns the groups, sorted by name.
func (l groupList) sorted() []*group {
	return slices.SortedFunc(slices.Values(l), func(a, b *group) int { return strings.Compare(a.name, b.name) })
}

// withMost returns the group with the highest sum of counts, and that sum. It returns nil without groups.
func (l groupList) withMost(count func(g *group, partition int) int) (found *group, most int) {
	for _, g := range l {
		sum := 0
		for i := range g.committed {
			sum += count(g, i)
		}
		winsTie := found != nil && sum == most && g.name < found.name
		if found == nil || sum > most || winsTie {
			found, most = g, sum
		}
	}
	return found, most
}

// windowBytes returns the bytes of the records in all windows, without redeliveries.
func (l groupList) windowBytes() (bytes int64) {
	for _, g := range l {
		for i := range g.keys.allWindows() {
			bytes += int64(g.window(i).bytes)
		}
	}
	return bytes
}

// isAnyQuarantined reports whether damage holds up some group in the partition.
func (l groupList) isAnyQuarantined(partition int) bool {
	return slices.ContainsFunc(l, func(g *group) bool { return g.quarantined&base.Bit(partition) != 0 })
}

// wakeForDelays wakes the calls that wait for the partition or for an idle group, because the partition's first
// delayed record has changed.
func (l groupList) wakeForDelays(partition int) {
	for _, g := range l {
		if owner := g.owner(partition); owner != nil {
			owner.wake()
			g.watched &^= owner.owned
		}
		g.wake(partition)
		g.endIdleWait(true)
	}
}

// replayed returns the set of partitions that some group replays.
func (l groupList) replayed() (partitions uint64) {
	for _, g := range l {
		partitions |= g.replaying
	}
	return partitions
}
