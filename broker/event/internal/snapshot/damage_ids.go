package snapshot

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"sort"

	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// salvageIDs follows the salvage of the topic's records, which has had these losses, and has moved the offsets of each
// partition. firstKept is from before that.
//
// The topic forgets the ids of lost records and dead letters, so that their senders can send them again. It gets the
// ids of a damaged block back from the records that it still keeps.
func (s *salvager) salvageIDs(losses []remote.Loss, firstKept []int64, moves []offsetMove) {
	ids := s.topic.IDs
	if ids == nil {
		return
	}
	damaged, isIntact := s.checkIDs()
	lostOffsets := make([][]remote.Range, len(s.topic.Partitions))
	for _, loss := range losses {
		switch loss.Kind {
		case remote.LostRecords:
			lostOffsets[loss.Partition] = append(lostOffsets[loss.Partition], loss.Offsets...)
			isIntact = false
		case remote.LostHeldBack, remote.LostHistory: // after the latter, the retained records may have new offsets
			isIntact = false
		}
	}
	for i := range lostOffsets {
		lostOffsets[i] = mergeRanges(lostOffsets[i])
	}
	if isIntact && len(s.lostLetters.filters)+len(s.lostLetters.redelivered) == 0 {
		return
	}
	s.readIDs(firstKept, func(b stored.IDBlock) bool { return s.isDamaged(b.Block) })
	for i := range ids.Recent {
		if id := &ids.Recent[i]; damaged.mayHave(id.Hash) { // so the place may belong to an earlier record
			id.Place.Key = 0
		}
	}
	kept := s.keptIDs(func(id stored.ID, at position) bool {
		moved := id
		moved.Place.Offset = moves[at.partition].newOffset(id.Place.Offset)
		return isAt(id, at) || isAt(moved, at) || damaged.mayHave(id.Hash) // a window keeps the old offsets
	})
	lost, restored := relocateIDs(ids, kept, func(id stored.ID) bool {
		p := id.Place
		wasKept := !p.Gone && p.Offset >= firstKept[p.Partition]
		isLostRecord := wasKept && (includes(lostOffsets[p.Partition], p.Offset) || s.lostHeldBack.mayHave(p))
		return isLostRecord || (!p.Cancelled && s.lostLetters.mayHave(id.Hash))
	})
	s.addDelayedIDs()
	s.lose(remote.Loss{Kind: remote.LostIDs, Count: lost + max(damaged.count-restored, 0)})
}

// mergeRanges sorts the ranges, and joins those that overlap.
func mergeRanges(ranges []remote.Range) (merged []remote.Range) {
	slices.SortFunc(ranges, func(a, b remote.Range) int { return cmp.Compare(a.First, b.First) })
	for _, r := range ranges {
		if last := len(merged) - 1; last >= 0 && r.First <= merged[last].Last {
			merged[last].Last = max(merged[last].Last, r.Last)
		} else {
			merged = append(merged, r)
		}
	}
	return merged
}

// includes reports whether one of the merged ranges has the offset.
func includes(merged []remote.Range, offset int64) bool {
	i := sort.Search(len(merged), func(i int) bool { return merged[i].Last >= offset })
	return i < len(merged) && merged[i].First <= offset
}

// lostHeldBack has the offsets among which a topic has lost held-back records. Only the lost blocks knew the exact
// offsets, and handled records of other keys lie between them. So the hint of an id's key must fit, too.
type lostHeldBack map[keyOfPartition][]remote.Range

type keyOfPartition struct {
	partition int32
	hint      stored.KeyHint
}

func (l lostHeldBack) add(partition int, keyHash uint64, among remote.Range) {
	for _, hint := range []stored.KeyHint{0, stored.HintOf(keyHash)} { // an id without a hint may have any key
		key := keyOfPartition{int32(partition), hint}
		l[key] = append(l[key], among)
	}
}

// mayHave reports whether the record at the place may be lost.
func (l lostHeldBack) mayHave(p stored.IDPlace) bool {
	hasOffset := func(r remote.Range) bool { return r.First <= p.Offset && p.Offset <= r.Last }
	return slices.ContainsFunc(l[keyOfPartition{p.Partition, p.Key}], hasOffset)
}

// lostLetters has what is left of the ids of a topic's lost dead letters.
type lostLetters struct {
	filters     []string // of the damaged blocks
	redelivered map[stored.IDHash]bool
}

// addRedeliveries adds the ids that a group had before its salvage, and has no more.
func (l *lostLetters) addRedeliveries(before, after []stored.RedeliveredID) {
	isLeft := map[stored.IDHash]bool{}
	for _, id := range after {
		isLeft[id.Hash] = true
	}
	if l.redelivered == nil {
		l.redelivered = map[stored.IDHash]bool{}
	}
	for _, id := range before {
		if !id.Forgotten && !isLeft[id.Hash] {
			l.redelivered[id.Hash] = true
		}
	}
}

// mayHave reports whether a lost dead letter may have had the id. A few false positives are acceptable, because a
// repeated record does less harm than a refused send.
func (l *lostLetters) mayHave(id stored.IDHash) bool {
	mayHave := func(filter string) bool { return stored.FilterMayHave(filter, id) }
	return l.redelivered[id] || slices.ContainsFunc(l.filters, mayHave)
}

// damagedIDs describes the damaged blocks of a topic's ids.
type damagedIDs struct {
	count  int64
	ranges map[int64][]hashRange // by node of the tree
}

// A hashRange includes both its ends.
type hashRange struct{ first, last stored.IDHash }

// mayHave reports whether a damaged block may have had the id.
func (d *damagedIDs) mayHave(hash stored.IDHash) bool {
	hasHash := func(r hashRange) bool { return r.first.Compare(hash) <= 0 && hash.Compare(r.last) <= 0 }
	for depth := 0; d.count > 0 && depth <= stored.MaxNodeDepth; depth++ {
		if slices.ContainsFunc(d.ranges[hash.Node(depth)], hasHash) {
			return true
		}
	}
	return false
}

// checkIDs reads all blocks of the ids and their filters.
func (s *salvager) checkIDs() (damaged damagedIDs, isIntact bool) {
	isIntact = true
	damaged.ranges = map[int64][]hashRange{}
	runs := s.topic.IDs.Runs
	for _, node := range slices.Sorted(maps.Keys(runs)) {
		for _, run := range runs[node] {
			isIntact = !s.isDamaged(run.Filter) && isIntact
			blocks := slices.Collect(run.AllBlocks)
			for i, b := range blocks {
				if !s.isDamaged(b.Block) {
					continue
				}
				r := hashRange{b.First, stored.IDHash{High: math.MaxUint64, Low: math.MaxUint64}}
				if i+1 < len(blocks) {
					r.last = blocks[i+1].First
				}
				damaged.ranges[node] = append(damaged.ranges[node], r)
				damaged.count += int64(b.Len())
			}
		}
	}
	return damaged, isIntact && damaged.count == 0
}

// addDelayedIDs adds the ids of the delayed records in runs to the recent ids, because readIDs has left them out.
func (s *salvager) addDelayedIDs() {
	if s.topic.Delays == nil {
		return
	}
	ids := s.topic.IDs
	var delayed []stored.ID
	for i, q := range s.topic.Delays.Partitions {
		for k := range q.Runs {
			for d := range runRecords(&q.Runs[k], s.from) {
				if hash := d.Record.IDHash(); !hash.IsZero() {
					delayed = append(delayed, ids.DelayedID(hash, i, &d))
				}
			}
		}
	}
	ids.Recent = newestIDs(append(delayed, ids.Recent...))
}
