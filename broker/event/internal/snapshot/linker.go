package snapshot

import (
	"cmp"
	"fmt"

	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// AdoptUpload is [Adopt], [FitCluster] and [Fit] for a result of [Streamed.Upload], as far as they need no block. The
// result refers to the places that the blocks have now.
func AdoptUpload(
	level codec.Level, state []byte, blocks []remote.UploadedBlock, wanted remote.Settings,
) (*stored.File, error) {
	file := &stored.File{}
	if level.Decode(state, file) != nil || file.Image == nil {
		return nil, damaged(malformed("encoding"))
	}
	for _, r := range readersOf(file, nil) {
		if l := (linker{r, blocks}); !l.linkTopic() {
			return nil, damaged(fmt.Errorf("topic %q: %w", r.name, malformed("block")))
		}
	}
	if err := adoptState(file.Image, file.Shelved, linkedBlocks{}); err != nil {
		return nil, damaged(err)
	}
	topics := readersOf(file, nil)
	return file, cmp.Or(
		FitCluster(file.Image, wanted), checkNames(topics, &wanted.Limits), checkCapacity(topics, wanted.Limit))
}

// linkedBlocks stands for the reader of a state that has passed a linker. It must not be called.
type linkedBlocks struct{ remote.BlockReader }

// isLinked reports whether all lists are in blocks that the adopter must not read. Their counts then stay as they are.
func (a *adopter) isLinked() bool { return a.from == linkedBlocks{} }

// A linker replaces the numbers of a topic's uploaded blocks by their places. Each method reports whether its lists are
// wholly in blocks, and agree with the forms of these blocks.
type linker struct {
	*topicReader
	uploaded []remote.UploadedBlock
}

// link ignores items for ids and filters.
func (l *linker) link(b *remote.Block, kind int32, items int) bool {
	number := ^b.Offset
	if number < 0 || number >= int64(len(l.uploaded)) || b.Size != l.uploaded[number].Block.Size {
		return false
	}
	*b = l.uploaded[number].Block
	form := l.uploaded[number].Form
	partitions := int32(len(l.topic.Partitions))
	switch {
	case form.Kinds&kind == 0, kind == stored.OfDeadLetters && form.LetterPartitions > partitions:
		return false
	case kind == stored.OfIDs:
		return form.IDPartitions <= partitions
	}
	return kind == stored.OfFilter || items == int(form.Items)
}

func (l *linker) linkQueue(q *block.Queue, kind int32) bool {
	if !areCounts(q.First, q.End, int64(q.Freed)) {
		return false
	}
	if len(q.Blocks) == 0 {
		return q.Len() == 0
	}
	end := q.Blocks[0].First
	for i := range q.Blocks {
		s := &q.Blocks[i]
		if s.First != end || !areCounts(s.First) || !l.link(&s.Block, kind, s.Count) {
			return false
		}
		end = s.End()
	}
	return q.Blocks[0].First <= q.First && q.First < q.Blocks[0].End() && end == q.End
}

func (l *linker) linkTopic() bool {
	t := &l.topic
	if l.blocks.Records != nil && len(l.blocks.Records) != len(t.Partitions) {
		return false
	}
	for i, p := range t.Partitions {
		log := l.blocks.Log(i)
		isAdjacent := log.End == p.Base || log.End == 0
		if len(p.Records) > 0 || !isAdjacent || !l.linkQueue(log, stored.OfRecords) {
			return false
		}
	}
	for name, letters := range l.blocks.Letters {
		if g, found := t.Groups[name]; !found || letters == nil || !l.linkDeadLetters(letters, len(g.Places)) {
			return false
		}
	}
	for name, g := range t.Groups {
		if !l.linkGroup(&g, l.blocks.Letters[name]) {
			return false
		}
	}
	isLinked := areCounts(l.blocks.Bytes, l.blocks.OfLetters) && (t.Delays == nil || l.linkDelays(t.Delays))
	return isLinked && (t.IDs == nil || l.linkIDs(t.IDs))
}

func (l *linker) linkDeadLetters(letters *stored.DeadLetterBlocks, partitions int) bool {
	for i := range letters.Dead {
		b := &letters.Dead[i]
		hasFilter := b.Filter != nil && b.Filter.Size != 0
		isLinked := l.link(&b.Block, stored.OfDeadLetters, b.Count) && b.IsValid()
		if !isLinked || (hasFilter && !l.link(b.Filter, stored.OfFilter, 0)) {
			return false
		}
	}
	for i, q := range letters.Offered {
		if i < 0 || i >= partitions || q == nil || !l.linkQueue(q, stored.OfDeadLetters) {
			return false
		}
	}
	return letters.Bytes > 0
}

func (l *linker) linkGroup(g *stored.Group, letters *stored.DeadLetterBlocks) bool {
	uncounted := letters.Len() // the dead letters and redeliveries, less those that the partitions count
	for i, p := range g.Places {
		redeliveries := letters.Redeliveries(i)
		uncounted += redeliveries - p.Letters
		hasPlaceholder := len(p.Offered) == 1 && isFailureCount(p.Offered[0].Attempt) && p.Offered[0].Attributes == ""
		isMiscounted := p.Letters < redeliveries || len(p.Offered) != min(redeliveries, 1)
		if isMiscounted || (redeliveries > 0 && !hasPlaceholder) {
			return false
		}
	}
	for _, w := range g.Windows {
		records := 0
		for i := range w.Slots {
			e := &w.Slots[i]
			if !l.linkEntry(e) {
				return false
			}
			records += cmp.Or(e.Shelved, &block.Queue{}).Len()
			if e.State.Letter {
				uncounted++
			} else {
				records++
			}
		}
		if records != w.Records || w.Bytes < 0 {
			return false
		}
	}
	return uncounted == 0 && len(g.Dead) == 0
}

func (l *linker) linkEntry(e *stored.Entry) bool {
	at := e.State.Stored
	if at == nil || at.Kind < stored.RecordItem || at.Kind > stored.DeadLetterItem || len(e.Backlog) > 0 {
		return false
	}
	isLinked := l.link(&at.Block, 1<<at.Kind, at.Count) && 0 <= at.Index && at.Index < at.Count
	if !isLinked || e.Shelved == nil {
		return isLinked
	}
	return e.State.Key != 0 && e.Shelved.Len() > 0 && l.linkQueue(e.Shelved, stored.OfNumbered)
}

func (l *linker) linkDelays(d *stored.Delays) bool {
	for _, q := range d.Partitions {
		for i := range q.Runs {
			r := &q.Runs[i]
			if !l.linkQueue(&r.Records, stored.OfDelayed) || !r.IsValid() || !areCounts(r.Next.Due, r.Next.Number) {
				return false
			}
		}
		if len(q.Records) > 0 {
			return false
		}
	}
	return true
}

func (l *linker) linkIDs(ids *stored.IDs) bool {
	for node, runs := range ids.Runs {
		for i, old := range runs {
			runs[i] = stored.IDRun{Filter: old.Filter, Newest: old.Newest}
			for b := range old.AllBlocks {
				if !l.link(&b.Block, stored.OfIDs, 0) {
					return false
				}
				runs[i].AddBlock(b)
			}
			if runs[i].Len != old.Len || !l.link(&runs[i].Filter, stored.OfFilter, 0) {
				return false
			}
		}
		if node < stored.RootNode || stored.NodeDepth(node) > ids.Depth {
			return false
		}
	}
	return len(ids.Recent) == 0 && 0 <= ids.Depth && ids.Depth <= stored.MaxNodeDepth
}
