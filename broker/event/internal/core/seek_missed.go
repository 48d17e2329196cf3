package core

import (
	"slices"
	"sort"
	"strings"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// missedBy counts what these new groups miss in a set of partitions, because only windows still have it (EX-57).
// That needs a history that has given way, or a window from before [Replicated.keepsUnsettled].
func (t *topicState) missedBy(partitions uint64, added ...*group) base.Missed {
	hasWindowOnly := func(p partition) bool { return p.firstUnsettled() < p.oldest() }
	if len(added) == 0 || t.groupIndex.byKey == 0 || !slices.ContainsFunc(t.partitions, hasWindowOnly) {
		return base.Missed{}
	}
	other, records := t.groupList.withMost(func(g *group, partition int) int {
		if g.keys == nil || partitions&base.Bit(partition) == 0 {
			return 0
		}
		return g.window(partition).countWindowOnly(g.committed[partition])
	})
	if records == 0 {
		return base.Missed{}
	}
	var names []string
	for _, g := range added {
		names = append(names, g.name)
	}
	return base.Missed{Topic: t.name, Groups: strings.Join(names, ","), Other: other.name, Records: records}
}

// countWindowOnly returns the number of the window's records that the partition no longer has. It reads no block,
// because damage must not keep a group from being created. So in a file, the result may be too low.
func (w *window) countWindowOnly(committed int64) (n int) {
	oldest := w.source.oldest()
	inLog := int(committed - oldest) // the partition has at most this many of the window's records
	if inLog == 0 {
		return w.records
	}
	w.entries.below(oldest, func(e *entry) {
		if !e.Letter {
			n++
		}
		n += w.countHeldBack(e, oldest)
	})
	return max(n, w.records-inLog)
}

// countHeldBack counts the records below the offset in the entry's backlog. It returns 0 if only a block could tell.
func (w *window) countHeldBack(e *entry, below int64) int {
	if b := e.backlog; b != nil {
		isLater := func(i int) bool { return w.heldBackAt(e, b.onDisk.Len()+i).Number >= below }
		if inMemory := sort.Search(b.log.Len(), isLater); inMemory > 0 {
			return b.onDisk.Len() + inMemory
		}
	}
	return 0
}

// asksForAll returns the set of partitions in which a start skips nothing on purpose. to is the result of findStart.
func (t *topicState) asksForAll(start int64, to []base.Position) (partitions uint64) {
	if start == base.End || t.broker.isFuture(start) {
		return 0
	}
	for _, p := range to {
		if p.Offset == t.partitions[p.Partition].firstReadable() {
			partitions |= base.Bit(p.Partition)
		}
	}
	return partitions
}
