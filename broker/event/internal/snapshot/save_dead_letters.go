package snapshot

import (
	"cmp"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// writeDeadLetters moves the dead letters and redeliveries of the group into blocks. It returns them together
// with the old blocks, or nil if the group has none. old may be nil.
func writeDeadLetters(
	g *stored.Group, old *stored.DeadLetterBlocks, w *block.Writer, level codec.Level,
) *stored.DeadLetterBlocks {
	old = cmp.Or(old, &stored.DeadLetterBlocks{})
	written := &stored.DeadLetterBlocks{
		Dead:    writeDead(g, old.Dead, w, level),
		Offered: map[int]*block.Queue{},
		Bytes:   old.Bytes + budgetSize(g.Dead),
	}
	g.Dead = nil
	g.Causes = nil
	for i := range g.Places {
		redeliveries := g.Places[i].Offered
		if len(redeliveries) == 0 {
			continue
		}
		g.Places[i].Offered = []base.ConsumerRecord{{Attempt: redeliveries[0].Attempt}} // the placeholder
		queue := &block.Queue{}
		if old.Redeliveries(i) > 0 {
			queue = old.Offered[i]
			redeliveries = redeliveries[1:] // without the old placeholder
		}
		written.Bytes += budgetSize(redeliveries)
		written.Offered[i] = new(queue.Extend(w, len(redeliveries), func(dst []byte, k int) []byte {
			item := stored.DeadLetter{Record: redeliveries[k]}
			return item.AppendItem(dst, level)
		}))
	}
	if written.Bytes == 0 {
		return nil
	}
	return written
}

func budgetSize(records []base.ConsumerRecord) int {
	size := 0
	for i := range records {
		size += base.BudgetSize(&records[i])
	}
	return size
}

// writeDead returns the old blocks, and new blocks with the group's list of dead letters.
func writeDead(
	g *stored.Group, old []stored.DeadLetterBlock, w *block.Writer, level codec.Level,
) []stored.DeadLetterBlock {
	var rewritten []stored.EncodedDeadLetter
	if last := len(old) - 1; len(g.Dead) > 0 && last >= 0 && w.ShouldRewrite(old[last].Block) {
		for _, item := range old[last].Items(w.From) {
			rewritten = append(rewritten, item)
		}
		old = old[:last]
	}
	var blocks []stored.DeadLetterBlock
	for _, b := range old {
		// Each block is thinned on its own, because a search for an id ends at the border of a block.
		if w.Plan.Thins(b.Block, b.Left == b.Count) {
			var left []stored.EncodedDeadLetter
			for _, item := range b.Items(w.Plan) {
				left = append(left, item)
				w.Plan.Spend(len(item))
			}
			blocks = append(blocks, newDeadBlocks(left, &stored.Group{}, w, level)...)
			continue
		}
		b.Block = w.Keep(b.Block)
		if b.Filter != nil && b.Filter.Size > 0 {
			b.Filter = new(w.Keep(*b.Filter))
		}
		blocks = append(blocks, b)
	}
	return append(blocks, newDeadBlocks(rewritten, g, w, level)...)
}

// newDeadBlocks writes the items of old blocks, and then the group's list of dead letters.
func newDeadBlocks(
	rewritten []stored.EncodedDeadLetter, g *stored.Group, w *block.Writer, level codec.Level,
) (blocks []stored.DeadLetterBlock) {
	var deliveries []int64 // of the block that is being filled
	var ids []stored.ID    // likewise
	addID := func(id string) {
		if id != "" {
			ids = append(ids, stored.ID{Hash: stored.HashID(id)})
		}
	}
	w.Write(len(rewritten)+len(g.Dead), func(dst []byte, i int) []byte {
		if i < len(rewritten) {
			deliveries = append(deliveries, rewritten[i].Delivery())
			addID(rewritten[i].ID())
			return append(dst, rewritten[i]...)
		}
		record := g.Dead[i-len(rewritten)]
		deliveries = append(deliveries, record.Delivery)
		addID(record.ID())
		item := stored.DeadLetter{Record: record, Cause: g.Causes[record.Delivery]}
		return item.AppendItem(dst, level)
	}, func(b remote.Block, items int) {
		blocks = append(blocks, stored.DeadLetterBlock{
			Block: b, Count: items, Left: items, Low: slices.Min(deliveries), High: slices.Max(deliveries),
			Filter: writeFilter(ids, w),
		})
		deliveries = deliveries[:0]
		ids = ids[:0]
	})
	return blocks
}

// writeFilter returns a [stored.DeadLetterBlock.Filter]. It has a block of its own, so that checkpoints stay short.
func writeFilter(ids []stored.ID, w *block.Writer) *remote.Block {
	if len(ids) == 0 {
		return &remote.Block{}
	}
	return new(block.Must(w.To.Put(stored.NewFilter(ids))))
}
