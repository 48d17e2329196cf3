package snapshot

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

const idsPerScannedBlock = scannedBlockBytes / stored.IDItemBytes

// scanIDs puts the ids into the nodes of one depth of the tree, where no checkpoint needs to hand them down.
func (s *scanner) scanIDs(partitions int) *stored.IDs {
	if !decode[bool](s.decoder) {
		return nil
	}
	ids := &stored.IDs{}
	var runs map[int64][]stored.IDRun
	var depth int
	s.read(ids, codec.Fields{&ids.Recent: func() {
		count := max(decode[int](s.decoder), 0)
		depth = stored.DepthFor(count+len(s.delayedIDs), mergedBlocks*idsPerScannedBlock/2)
		runs = s.scanIDRuns(count, depth, partitions, ids.Ended)
	}})
	demand(!hasRuns(ids), "id")
	ids.Runs = runs
	ids.Depth = depth
	return ids
}

// scanIDRuns reads count ids, and returns a run for each of their nodes at this depth. ended is as in [stored.IDs].
func (s *scanner) scanIDRuns(count, depth, partitions int, ended int64) map[int64][]stored.IDRun {
	runs := map[int64][]stored.IDRun{}
	var ids []stored.ID    // of the current run
	var extents [][]extent // of its blocks
	endRun := func() {
		if len(ids) > 0 {
			runs[ids[0].Hash.Node(depth)] = []stored.IDRun{s.blocks.scannedIDRun(ids, extents, ended)}
		}
		ids = ids[:0]
		extents = nil
	}
	var id stored.ID
	for i := range count {
		last := id.Hash
		s.in.begin()
		s.read(&id, nil)
		demand(validID(id, partitions) && last.Compare(id.Hash) <= 0, "id")
		if i > 0 && id.Hash == last { // a run has each id once
			continue
		}
		if id.Hash.Node(depth) != last.Node(depth) {
			endRun()
		}
		if len(ids)%idsPerScannedBlock == 0 {
			extents = append(extents, nil)
		}
		extents[len(extents)-1] = s.in.appendExtent(extents[len(extents)-1])
		ids = append(ids, id)
	}
	endRun()
	return runs
}

// scannedIDRun returns a run of the ids, which it does not keep. extents has their bytes, by block.
func (r *extentReader) scannedIDRun(ids []stored.ID, extents [][]extent, ended int64) stored.IDRun {
	run := r.newIDRun(ids, func(first, end int) []stored.ID {
		from := r.load(extents[first/idsPerScannedBlock]...)
		part := make([]stored.ID, end-first)
		for i := range part {
			from.read(&part[i], nil)
		}
		return part
	})
	for i := range ids {
		if period := ids[i].Place.Number; period > ended {
			run.Newest = max(run.Newest, period)
		}
	}
	return run
}

// newIDRun returns a run of the ids, without Newest. read returns the ids of a block again, by their indexes.
func (r *extentReader) newIDRun(ids []stored.ID, read func(first, end int) []stored.ID) stored.IDRun {
	run := stored.IDRun{Filter: r.hold(stored.NewFilter(ids))}
	for part := range slices.Chunk(ids, idsPerScannedBlock) {
		first := run.Len
		count := len(part)
		run.AddBlock(stored.IDBlock{First: part[0].Hash, Block: r.add(count*stored.IDItemBytes, func() string {
			content := make([]byte, 0, count*stored.IDItemBytes)
			for _, id := range read(first, first+count) {
				content = id.AppendItem(content)
			}
			return string(content)
		})})
	}
	return run
}

// addDelayedIDs adds the ids of the delayed records as the newest runs. They stay in memory, because the file does not
// have them in their order.
func (s *scanner) addDelayedIDs(t *stored.Topic) {
	if t.IDs == nil && len(s.delayedIDs) > 0 {
		t.IDs = &stored.IDs{Window: base.DefaultIDWindow.Milliseconds(), Runs: map[int64][]stored.IDRun{}}
	}
	for i := range s.delayedIDs {
		if p := &s.delayedIDs[i].Place; p.Relative {
			p.Offset -= t.IDs.Moved
		}
	}
	slices.SortFunc(s.delayedIDs, stored.CompareIDs)
	for rest := s.delayedIDs; len(rest) > 0; {
		node, ids := firstNode(rest, t.IDs.Depth)
		run := s.blocks.newIDRun(ids, func(first, end int) []stored.ID { return ids[first:end] })
		t.IDs.Runs[node] = append(t.IDs.Runs[node], run)
		rest = rest[len(ids):]
	}
}
