package block

import (
	"encoding/binary"
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Writer writes the blocks of a new state of a file. Its methods fail like [Must].
type Writer struct {
	From remote.BlockReader // reads the blocks of the old state
	To   remote.BlockWriter
	Plan *Plan // may be nil

	// Describe stores facts about a new item in the span of its block, so that calls can pass the block without reading
	// it. It may be nil.
	Describe func(s *Span, item []byte)

	data, ends []byte                        // the two parts of the block that is being filled
	kept       map[remote.Block]remote.Block // an old block that has moved => where it is now
}

// Keep says that the new state needs an old block, and returns where the block is now. It may be repeated for a block.
func (w *Writer) Keep(old remote.Block) remote.Block {
	if now, found := w.kept[old]; found {
		return now
	}
	var now remote.Block
	if w.Plan.begin(old, false) { // it shares a sparse page
		now = Must(w.To.Put([]byte(Must(w.Plan.Get(old)))))
		w.Plan.Spend(int(old.Size))
	} else {
		now = Must(w.To.Keep(old))
	}
	if now != old {
		if w.kept == nil {
			w.kept = map[remote.Block]remote.Block{}
		}
		w.kept[old] = now
	}
	return now
}

// ShouldRewrite reports whether the items of an old block should be written again, together with the items after
// them. Otherwise a slow topic would get a block for each record.
func (w *Writer) ShouldRewrite(old remote.Block) bool {
	if _, small := w.To.Sizes(); old.Size >= small {
		return false
	}
	_, err := w.From.Get(old)
	return err == nil // a damaged block must not stop all checkpoints
}

// Write writes count items into new blocks. appendItem encodes item i. After each block, Write calls
// written with the block and its number of items.
func (w *Writer) Write(count int, appendItem func(dst []byte, i int) []byte, written func(remote.Block, int)) {
	complete, _ := w.To.Sizes()
	for i := range count {
		w.data = appendItem(w.data, i)
		if i == 0 { // many small steps of growth would allocate five times as much
			w.data = slices.Grow(w.data, min((count-1)*(len(w.data)+ItemOverhead), int(complete)))
		}
		w.ends = binary.LittleEndian.AppendUint32(w.ends, uint32(len(w.data)))
		if int64(len(w.data)+len(w.ends)) < complete && i < count-1 {
			continue
		}
		w.data = append(w.data, w.ends...)
		written(Must(w.To.Put(w.data)), len(w.ends)/ItemOverhead)
		w.data = w.data[:0]
		w.ends = w.ends[:0]
	}
}
