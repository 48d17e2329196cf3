package snapshot

import (
	"iter"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// mayBeRemembered returns a function that is false only for an id that the topic has forgotten. It reads no block.
func (r *topicReader) mayBeRemembered(firstKept []int64) func(stored.IDPlace) bool {
	ids := r.topic.IDs
	return func(p stored.IDPlace) bool {
		if !p.Delayed {
			return p.Number > ids.Ended || (!p.Gone && p.Offset >= firstKept[p.Partition])
		}
		if r.topic.Delays == nil {
			return false
		}
		runs := r.topic.Delays.Partitions[p.Partition].Runs
		for i := range runs {
			if runs[i].MayHave(ids.DueTime(p), p.Relative) {
				return true
			}
		}
		return false
	}
}

// firstKept returns for each partition an offset below which no record keeps its id.
func (r *topicReader) firstKept() []int64 {
	first := make([]int64, len(r.topic.Partitions))
	for i := range first {
		first[i] = r.earliest(i)
	}
	for _, g := range r.topic.Groups {
		for i, w := range g.Windows {
			for k := range w.Slots {
				switch e := &w.Slots[k]; {
				case !e.State.Letter:
					first[i] = min(first[i], max(e.State.Offset, w.Replays))
				case e.Shelved != nil || len(e.Backlog) > 0: // only a block may know the offsets
					first[i] = min(first[i], w.Replays)
				}
			}
		}
	}
	return first
}

// readIDs puts the ids of the published records into the topic, and leaves out the blocks for which skips is true.
func (r *topicReader) readIDs(firstKept []int64, skips func(stored.IDBlock) bool) {
	ids := r.topic.IDs
	if ids == nil {
		return
	}
	ids.Recent = slices.Collect(r.publishedIDs(r.mayBeRemembered(firstKept), skips))
	ids.Runs = nil
	ids.Depth = 0
}

// publishedIDs yields the newest place of each published record's id, sorted. skips is as for readIDs, or nil. Only the
// runs on one path of the tree overlap, so it holds few blocks.
func (r *topicReader) publishedIDs(
	mayBeRemembered func(stored.IDPlace) bool, skips func(stored.IDBlock) bool,
) iter.Seq[stored.ID] {
	return func(yield func(stored.ID) bool) {
		var last stored.IDHash
		hasLast := false
		for id := range r.mergeIDs(skips).all {
			isWanted := !id.Place.Delayed && mayBeRemembered(id.Place)
			isOlderPlace := hasLast && id.Hash == last
			if isOlderPlace || (!isWanted && !id.Place.Hides) {
				continue
			}
			last = id.Hash
			hasLast = true
			id.Place.Hides = false
			if isWanted && !yield(id) {
				return
			}
		}
	}
}

// mergeIDs returns a merger of all stored ids, in which the newest place of an id comes first.
func (r *topicReader) mergeIDs(skips func(stored.IDBlock) bool) *merger[stored.ID] {
	ids := r.topic.IDs
	m := newMerger(ids.Recent, stored.CompareIDs)
	for _, node := range slices.Sorted(maps.Keys(ids.Runs)) {
		for _, run := range slices.Backward(ids.Runs[node]) {
			blocks := slices.Collect(run.AllBlocks)
			if skips != nil {
				blocks = slices.DeleteFunc(blocks, skips)
			}
			m.add(idsIn(blocks, r.from))
		}
	}
	return m
}

// newestIDs sorts the list, and keeps of each id the place that came first.
func newestIDs(all []stored.ID) []stored.ID {
	slices.SortStableFunc(all, stored.CompareIDs)
	return slices.CompactFunc(all, func(a, b stored.ID) bool { return a.Hash == b.Hash })
}

// keptIDs returns the positions of the records that keep their ids, which must all be in memory. A kept record has lost
// its id if a call has freed that, so owns says whether the id belongs to the record at a position. Its place is Gone
// if the topic has none.
func (r *topicReader) keptIDs(owns func(stored.ID, position) bool) map[stored.IDHash]position {
	positions := map[stored.IDHash]position{}
	if r.topic.IDs == nil {
		return positions
	}
	ids := r.topic.IDs.Recent
	for at, record := range r.keptRecords {
		id := stored.ID{Hash: record.IDHash(), Place: stored.IDPlace{Gone: true}}
		if i, found := slices.BinarySearchFunc(ids, id, stored.CompareIDs); found {
			id = ids[i]
		}
		if !id.Hash.IsZero() && owns(id, at) {
			positions[id.Hash] = at
		}
	}
	return positions
}

// isAt reports whether the id's record is at the position.
func isAt(id stored.ID, at position) bool {
	return !id.Place.Gone && at == position{int(id.Place.Partition), id.Place.Offset}
}

// relocateIDs gives the ids, which must all be in memory, the positions that their records have after a move or a loss.
// An id without a position is forgotten if isLost is true for its old place. relocateIDs returns how many those were,
// and how many ids it has added because their records had none. It uses up positions.
func relocateIDs(
	ids *stored.IDs, positions map[stored.IDHash]position, isLost func(stored.ID) bool,
) (lost, added int64) {
	var all []stored.ID
	add := func(id stored.ID, at position) {
		id.Place.Partition = int32(at.partition)
		id.Place.Offset = at.offset
		id.Place.Gone = false
		id.Place.Cancelled = false
		all = append(all, id)
		delete(positions, id.Hash)
	}
	for _, id := range ids.Recent {
		switch at, isKept := positions[id.Hash]; {
		case isKept:
			add(id, at)
		case isLost(id):
			lost++
		case id.Place.Number > ids.Ended:
			id.Place.Gone = true
			all = append(all, id)
		}
	}
	for hash, at := range positions {
		add(stored.ID{Hash: hash, Place: stored.IDPlace{Number: ids.Ended + int64(len(ids.Periods))}}, at)
		added++
	}
	slices.SortFunc(all, stored.CompareIDs)
	ids.Recent = all
	return lost, added
}

// keptRecords yields the records of the windows, without dead letters and replays, and then the retained records.
func (r *topicReader) keptRecords(yield func(position, stored.Record) bool) {
	for _, name := range slices.Sorted(maps.Keys(r.topic.Groups)) {
		for i, w := range r.topic.Groups[name].Windows {
			for k := range w.Slots {
				e := &w.Slots[k]
				isKept := !e.State.Letter && e.State.Offset >= w.Replays
				if isKept && !yield(position{i, e.State.Offset}, r.entryRecord(e)) {
					return
				}
				for held := range r.heldBack(e) {
					if held.Number >= w.Replays && !yield(position{i, held.Number}, held.Record) {
						return
					}
				}
			}
		}
	}
	for i := range r.topic.Partitions {
		for offset := r.earliest(i); offset < r.end(i); offset++ {
			if !yield(position{i, offset}, r.record(i, offset)) {
				return
			}
		}
	}
}
