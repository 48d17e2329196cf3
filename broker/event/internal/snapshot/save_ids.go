package snapshot

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// delayedIDs returns the ids of the delayed records that are not in blocks, sorted.
func delayedIDs(t stored.Topic) (ids []stored.ID) {
	if t.Delays == nil || t.IDs == nil {
		return nil
	}
	for i, q := range t.Delays.Partitions {
		for k := range q.Records {
			if hash := q.Records[k].Record.IDHash(); !hash.IsZero() {
				ids = append(ids, t.IDs.DelayedID(hash, i, &q.Records[k]))
			}
		}
	}
	slices.SortFunc(ids, stored.CompareIDs)
	return ids
}

// writeIDs moves the recent ids and the ids of the new delayed records into the tree of runs; see [stored.RootNode].
// The topic's records must be in blocks already. thinner is nil below [codec.Rewrites].
func writeIDs(t *topicReader, delayed []stored.ID, thinner *idThinner, w *block.Writer) {
	ids := t.topic.IDs
	complete, small := w.To.Sizes()
	mayBeRemembered := t.mayBeRemembered(t.firstKept())
	mayBeNeeded := func(p stored.IDPlace) bool {
		return mayBeRemembered(p) && (thinner == nil || !thinner.isSettled(p))
	}
	tree := idTree{
		w:            w,
		thinner:      thinner,
		ended:        ids.Ended,
		lastPeriod:   ids.LastPeriod(),
		mayBeNeeded:  mayBeNeeded,
		runs:         maps.Clone(ids.Runs),
		unsaved:      map[int64][]stored.ID{},
		isDone:       map[int64]bool{},
		nodeCapacity: int(mergedBlocks * complete / stored.IDItemBytes),
	}
	fresh := tree.merge(delayed, ids.Recent)
	tree.unsaved[stored.RootNode] = fresh
	if small > 0 { // otherwise the disk is full
		tree.mergeShortRuns()
		// Each id passes a few nodes, so this work keeps up with the new ids.
		for work := tree.nodeCapacity + 4*len(fresh); work > 0; {
			node := tree.neediestNode()
			if node == 0 {
				break
			}
			work -= tree.rewrite(node)
		}
	}
	tree.dropNeedlessHiders()
	ids.Recent = nil
	ids.Runs, ids.Depth = tree.write()
}

// An idTree plans the new runs of a topic's ids, and then writes them.
type idTree struct {
	w            *block.Writer
	thinner      *idThinner
	ended        int64                     // as in [stored.IDs]
	lastPeriod   int64                     // the number of the newest period
	mayBeNeeded  func(stored.IDPlace) bool // false only for a forgotten id
	runs         map[int64][]stored.IDRun  // by node: the old runs that stay
	unsaved      map[int64][]stored.ID     // by node: the ids of its new run, sorted
	isDone       map[int64]bool            // the nodes that another rewrite would not help
	nodeCapacity int                       // the ids that a node may have before it hands them down
	scratch      []stored.ID               // is reused for the ids of a run
}

// merge merges two sorted lists into the memory of the first, and leaves out what is forgotten and hides nothing. Of
// two places of an id, it takes the newer one.
func (t *idTree) merge(newer, older []stored.ID) []stored.ID {
	merged := slices.Grow(newer, len(older))[:len(newer)+len(older)]
	copy(merged[len(older):], newer)
	newer = merged[len(older):]
	merged = merged[:0] // it never catches up with newer
	for len(newer) > 0 || len(older) > 0 {
		var id stored.ID
		if len(newer) == 0 || (len(older) > 0 && older[0].Hash.Compare(newer[0].Hash) < 0) {
			id = older[0]
		} else {
			id = newer[0]
			newer = newer[1:]
		}
		if len(older) > 0 && older[0].Hash == id.Hash {
			id.Place.Hides = id.Place.Hides || older[0].Place.Hides
			older = older[1:]
		}
		if id.Place.Hides || t.mayBeNeeded(id.Place) {
			merged = append(merged, id)
		}
	}
	return merged
}

// absorb moves the newest old run of the node into its new run. It returns false if that run is damaged, because this
// must not stop all checkpoints.
func (t *idTree) absorb(node int64) bool {
	last := len(t.runs[node]) - 1
	run := &t.runs[node][last]
	t.scratch = slices.Grow(t.scratch[:0], run.Len)
	for b := range run.AllBlocks {
		if _, err := t.w.From.Get(b.Block); err != nil {
			return false
		}
		t.scratch = b.AppendIDs(t.scratch, t.w.From)
	}
	t.unsaved[node] = t.merge(t.unsaved[node], t.scratch)
	t.runs[node] = t.runs[node][:last]
	return true
}

// size returns the number of the node's ids.
func (t *idTree) size(node int64) int {
	size := len(t.unsaved[node])
	for _, run := range t.runs[node] {
		size += run.Len
	}
	return size
}

// mergeShortRuns merges the root's runs that are not much longer into its new run, so that the root has few runs.
func (t *idTree) mergeShortRuns() {
	for runs := t.runs[stored.RootNode]; len(runs) > 0; runs = t.runs[stored.RootNode] {
		size := len(t.unsaved[stored.RootNode])
		if runs[len(runs)-1].Len > size+size/2 || !t.absorb(stored.RootNode) {
			return
		}
	}
}

// neediestNode returns the fullest node that has too many ids, or else one with a run whose windows are over, or 0.
func (t *idTree) neediestNode() (neediest int64) {
	most := 0
	consider := func(node int64) {
		size := t.size(node)
		hasEnded := slices.ContainsFunc(t.runs[node], func(r stored.IDRun) bool {
			return r.Newest != 0 && r.Newest <= t.ended
		})
		isNeedy := (size > t.nodeCapacity || hasEnded) && !t.isDone[node]
		isFullest := size > most || (size == most && node < neediest)
		if isNeedy && isFullest {
			neediest = node
			most = size
		}
	}
	for node := range t.runs {
		consider(node)
	}
	for node := range t.unsaved {
		consider(node)
	}
	return neediest
}

// rewrite merges all runs of the node, and hands the ids down if many are left. It returns how many it has read.
func (t *idTree) rewrite(node int64) (read int) {
	depth := stored.NodeDepth(node)
	read = t.size(node) - len(t.unsaved[node])
	t.unsaved[node] = slices.Grow(t.unsaved[node], read)
	for len(t.runs[node]) > 0 {
		if !t.absorb(node) {
			t.isDone[node] = true
			return read
		}
	}
	ids := t.unsaved[node]
	if len(ids) <= t.nodeCapacity/2 || depth == stored.MaxNodeDepth {
		t.isDone[node] = true
		return read
	}
	delete(t.unsaved, node)
	for len(ids) > 0 {
		child, part := firstNode(ids, depth+1)
		t.unsaved[child] = t.merge(part, t.unsaved[child])
		ids = ids[len(part):]
	}
	return read
}

// firstNode returns the node of the first of the sorted ids at this depth, and all ids of that node.
func firstNode(ids []stored.ID, depth int) (int64, []stored.ID) {
	node := ids[0].Hash.Node(depth)
	n := 1
	for n < len(ids) && ids[n].Hash.Node(depth) == node {
		n++
	}
	return node, ids[:n:n]
}

// dropNeedlessHiders removes the forgotten ids from the new runs if they have nothing left to hide.
func (t *idTree) dropNeedlessHiders() {
	for _, node := range slices.Backward(slices.Sorted(maps.Keys(t.unsaved))) { // the older ids first
		t.unsaved[node] = slices.DeleteFunc(t.unsaved[node], func(id stored.ID) bool {
			return id.Place.Hides && !t.mayBeNeeded(id.Place) && !t.mayHaveOlder(node, id)
		})
	}
}

// mayHaveOlder reports false only if no run that is older than the node's new run has the id.
func (t *idTree) mayHaveOlder(node int64, id stored.ID) bool {
	mayHave := func(r stored.IDRun) bool { return r.MayHave(t.w.From, id.Hash) }
	for depth := stored.NodeDepth(node); depth <= stored.MaxNodeDepth; depth++ {
		older := id.Hash.Node(depth)
		_, isUnsaved := slices.BinarySearchFunc(t.unsaved[older], id, stored.CompareIDs)
		if (older != node && isUnsaved) || slices.ContainsFunc(t.runs[older], mayHave) {
			return true
		}
	}
	return false
}

// write keeps the old runs, and writes the new ones. It returns all of them, and the depth of the tree.
func (t *idTree) write() (runs map[int64][]stored.IDRun, depth int) {
	runs = map[int64][]stored.IDRun{}
	for _, node := range slices.Sorted(maps.Keys(t.runs)) {
		for _, run := range t.runs[node] {
			if kept := t.keep(run); len(kept) > 0 {
				runs[node] = append(runs[node], kept...)
			}
		}
	}
	for _, node := range slices.Sorted(maps.Keys(t.unsaved)) {
		if ids := t.unsaved[node]; len(ids) > 0 {
			runs[node] = append(runs[node], t.newRun(ids))
		}
	}
	for node := range runs {
		depth = max(depth, stored.NodeDepth(node))
	}
	return runs, depth
}

// keep returns the runs that replace an old run: the blocks that stay, and the needed ids of the thinned blocks. These
// two have no id in common, so their order does not matter.
func (t *idTree) keep(old stored.IDRun) (runs []stored.IDRun) {
	var staying []stored.IDBlock
	var needed []stored.ID
	for b := range old.AllBlocks {
		if t.w.Plan.Thins(b.Block, true) { // it has only hashes, so a copy may keep those of forgotten ids
			needed = t.thinner.appendNeeded(needed, b, t.w.Plan, t.mayBeNeeded)
		} else {
			staying = append(staying, b)
		}
	}
	if len(staying) > 0 {
		run := stored.IDRun{Filter: t.w.Keep(old.Filter), Newest: old.Newest, ThinnedAt: old.ThinnedAt}
		run.Blocks = make([]byte, 0, len(old.Blocks))
		for _, b := range staying {
			b.Block = t.w.Keep(b.Block)
			run.AddBlock(b)
		}
		runs = append(runs, run)
	}
	if len(needed) > 0 {
		run := t.newRun(needed)
		run.ThinnedAt = t.thinner.records + 1
		runs = append(runs, run)
	}
	return runs
}

func (t *idTree) newRun(ids []stored.ID) stored.IDRun {
	run := stored.IDRun{Filter: block.Must(t.w.To.Put(stored.NewFilter(ids)))}
	perBlock := max(t.nodeCapacity/mergedBlocks, 1)
	data := make([]byte, 0, min(perBlock, len(ids))*stored.IDItemBytes)
	for part := range slices.Chunk(ids, perBlock) {
		data = data[:0]
		for i := range part {
			data = part[i].AppendItem(data)
			if period := t.neededUntil(&part[i].Place); period > t.ended {
				run.Newest = max(run.Newest, period)
			}
		}
		run.AddBlock(stored.IDBlock{Block: block.Must(t.w.To.Put(data)), First: part[0].Hash})
	}
	return run
}

// neededUntil returns the period until whose end the place must stay stored, even if the topic keeps no record.
func (t *idTree) neededUntil(p *stored.IDPlace) int64 {
	switch {
	case p.Hides: // the hidden place may be of any period
		return t.lastPeriod
	case p.Delayed:
		return 0
	}
	return p.Number
}
