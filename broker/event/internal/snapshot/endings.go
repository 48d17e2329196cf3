package snapshot

import (
	"iter"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// This file keeps true what a group knows of its records with ids (EX-55): which it has dropped, and which it
// redelivers.

func validDropped(all []stored.Dropped, partitions int) bool {
	for _, d := range all {
		end := int64(-1)
		for _, r := range d.Ranges {
			if r.First <= end || r.End <= r.First || !areCounts(r.First, r.End, r.Period) {
				return false
			}
			end = r.End
		}
		if !areCounts(d.UnknownBelow, d.Start) {
			return false
		}
	}
	return len(all) == 0 || len(all) == partitions
}

// recountRedelivered removes the ids of redeliveries that the group does not have. Otherwise no settlement would ever
// free them.
func (r *topicReader) recountRedelivered(name string) {
	g := r.topic.Groups[name]
	if len(g.RedeliveredIDs) == 0 {
		return
	}
	counts := map[position]int{}
	for at := range r.redeliveredPositions(name) {
		counts[at]++
	}
	var left []stored.RedeliveredID
	for _, id := range g.RedeliveredIDs {
		at := position{id.Partition, id.Offset}
		if id.Count = min(id.Count, counts[at]); id.Count > 0 {
			left = append(left, id)
		}
		delete(counts, at)
	}
	g.RedeliveredIDs = left
	r.topic.Groups[name] = g
}

// redeliveredPositions yields the position of each redelivery of the group, also in its windows.
func (r *topicReader) redeliveredPositions(name string) iter.Seq[position] {
	return func(yield func(position) bool) {
		g := r.topic.Groups[name]
		for i := range g.Places {
			for record := range r.redeliveries(name, i) {
				if !yield(position{i, record.Offset}) {
					return
				}
			}
		}
		for i, w := range g.Windows {
			for k := range w.Slots {
				if e := &w.Slots[k].State; e.Letter && !yield(position{i, e.Offset}) {
					return
				}
			}
		}
	}
}

// doubtEndings follows a loss in the partition. Any record that the group has read may be lost now, or may be in its
// window or among its dead letters under an old offset. The ranges have old offsets, too.
func (s *salvager) doubtEndings(name string, partition int) {
	if g := s.topic.Groups[name]; len(g.Dropped) > 0 {
		g.Dropped[partition].Ranges = nil
		g.Dropped[partition].UnknownBelow = g.Places[partition].Committed
	}
}

// pruneOutdated removes the marks of lost dead letters.
func (s *salvager) pruneOutdated(name string) {
	g := s.topic.Groups[name]
	if len(g.Outdated) == 0 {
		return
	}
	var left []int64
	for f := range s.deadLetters(name) {
		if _, found := slices.BinarySearch(g.Outdated, f.Record.Delivery); found {
			left = append(left, f.Record.Delivery)
		}
	}
	slices.Sort(left)
	g.Outdated = left
	s.topic.Groups[name] = g
}

// moveEndings gives the dropped records and the ids of the redeliveries their new positions.
func (g *groupMove) moveEndings() {
	g.new.Outdated = g.old.Outdated
	g.new.RedeliveredIDs = slices.Clone(g.old.RedeliveredIDs)
	for i := range g.new.RedeliveredIDs {
		id := &g.new.RedeliveredIDs[i]
		to := g.copies[position{id.Partition, id.Offset}]
		id.Partition = to.partition
		id.Offset = to.offset
	}
	if len(g.old.Dropped) == 0 {
		return
	}
	ids := g.source.topic.IDs
	g.new.Dropped = make([]stored.Dropped, len(g.lists))
	for i := range g.lists {
		var ranges []stored.DroppedRange
		isLate := true // for all records so far
		for k, r := range g.beforeCommitted(i) {
			offset := g.starts[i] + int64(k)
			old := &g.old.Dropped[r.from.partition]
			if isLate = isLate && r.from.offset < old.Start; isLate {
				g.new.Dropped[i].Start = offset + 1
			}
			if old.Find(r.from.offset) != nil {
				ranges = append(ranges, stored.DroppedRange{First: offset, End: offset + 1, Period: ids.LastPeriod()})
			} else if r.from.offset < old.UnknownBelow {
				g.new.Dropped[i].DoubtBelow(offset + 1)
			}
		}
		g.new.Dropped[i].Add(ranges)
	}
}
