package pages

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"hash/crc32"
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Writer is the [remote.BlockWriter] of one checkpoint. It writes only to memory, and never fails.
type Writer struct {
	reader    *Reader
	blockSize int64
	table     *Table   // until Finish, it has only the old pages that are kept
	pages     [][]byte // the new pages, from table.End on
	shared    int      // the index of the page that takes short blocks, or -1
}

// NewWriter begins the checkpoint that follows the reader's table.
func NewWriter(r *Reader, blockSize int64) *Writer {
	table := &Table{End: r.table.End}
	for _, g := range r.table.Generations {
		table.Generations = append(table.Generations, Generation{g.First, g.Sum, make([]byte, len(g.Live))})
	}
	return &Writer{reader: r, blockSize: min(max(blockSize, MinBlock), MaxBlock), table: table, shared: -1}
}

// Sizes implements [remote.BlockWriter].
func (w *Writer) Sizes() (complete, small int64) { return w.blockSize, max(w.blockSize/16, 128) }

// Put gives a long block pages of its own. Short blocks share a short page, so one of them keeps little else alive.
func (w *Writer) Put(data []byte) (remote.Block, error) {
	size := int64(len(data))
	if size >= w.blockSize/8 {
		b := remote.Block{Offset: w.offsetOf(len(w.pages)), Size: size}
		for content := range slices.Chunk(data, maxContent) {
			page := bytes.Join([][]byte{content, make([]byte, crc32.Size)}, nil) // unlike make, it clears nothing first
			w.pages = append(w.pages, page[:len(content)])
		}
		return b, nil
	}
	if w.shared < 0 || int64(len(w.pages[w.shared]))+size > w.blockSize/4 {
		w.shared = len(w.pages)
		w.pages = append(w.pages, nil)
	}
	b := remote.Block{Offset: w.offsetOf(w.shared) + int64(len(w.pages[w.shared])), Size: size}
	w.pages[w.shared] = append(w.pages[w.shared], data...)
	return b, nil
}

func (w *Writer) offsetOf(index int) int64 { return (w.table.End + int64(index)) * maxContent }

// Keep never moves a block; only a [remote.Rewrite] does.
func (w *Writer) Keep(b remote.Block) (remote.Block, error) {
	for number, last := pagesOf(b); number <= last && number < w.table.End; number++ {
		w.table.generationOf(number).add(number)
	}
	return b, nil
}

// Finish returns the new table, without its Bytes. state is what refers to the blocks. From now on, the reader reads
// the pages of that table, and has pinned the new ones.
func (w *Writer) Finish(position uint64, state []byte) *Table {
	t := w.table
	added := w.seal()
	t.Generations = slices.DeleteFunc(append(t.Generations, added), func(g Generation) bool {
		return len(g.Live) == 0 || slices.Max(g.Live) == 0
	})
	t.End += int64(len(w.pages))
	var summary []byte
	for _, g := range t.Generations {
		summary = append(binary.LittleEndian.AppendUint64(summary, g.Sum), g.Live...)
	}
	for _, number := range w.reader.lost {
		if t.Needs(t.ID(number)) {
			t.Lost = append(t.Lost, number)
			summary = binary.AppendVarint(summary, number)
		}
	}
	t.Through = position
	t.Sum = hash(binary.LittleEndian.AppendUint64(summary, hash(state))) | 1
	for i, page := range w.pages {
		w.reader.pinned[ID{added.First + int64(i), added.Sum}] = page
	}
	w.reader.SetTable(t)
	return t
}

// seal ends each new page with its checksum, and returns their generation.
func (w *Writer) seal() Generation {
	g := Generation{First: w.table.End, Live: make([]byte, (len(w.pages)+7)/8)}
	var sums []byte
	for i, content := range w.pages {
		number := g.First + int64(i)
		w.pages[i] = binary.LittleEndian.AppendUint32(content, checksum(number, content))
		sums = append(sums, w.pages[i][len(content):]...)
		g.add(number)
	}
	g.Sum = hash(sums)
	return g
}

func hash(data []byte) uint64 {
	sum := sha256.Sum256(data)
	return binary.LittleEndian.Uint64(sum[:])
}
