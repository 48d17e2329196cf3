package event

import (
	"encoding/binary"
	"sort"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const itemEndBytes = 4

// items are the content of a block: the items, and then for each the 32-bit number of the bytes up to its end.
type items struct {
	data  string
	count int
}

func (s items) at(i int) string {
	ends, start := s.data[len(s.data)-itemEndBytes*s.count:], 0
	if i > 0 {
		start = readUint32(ends[itemEndBytes*(i-1):])
	}
	return s.data[start:readUint32(ends[itemEndBytes*i:])]
}

func readUint32(data string) int { return int(binary.LittleEndian.Uint32([]byte(data[:4]))) }

func readInt64(data string) int64 { return int64(binary.LittleEndian.Uint64([]byte(data[:8]))) }

// must returns the value, or ends the call; see [remote.BlockError].
func must[T any](value T, err error) T {
	if err != nil {
		panic(remote.BlockError{Err: err})
	}
	return value
}

// A packer writes items into new blocks. It reuses its memory.
type packer struct {
	to         remote.BlockWriter
	data, ends []byte
	kept       map[remote.Block]remote.Block // an old block => where it is now
}

// keep is [remote.BlockWriter.Keep], but may be repeated for a block, because slots share blocks.
func (p *packer) keep(b remote.Block) remote.Block {
	now, found := p.kept[b]
	if !found {
		now = must(p.to.Keep(b))
		p.kept[b] = now
	}
	return now
}

// add ends the item that the caller has appended to data. It reports whether the block is complete.
func (p *packer) add() bool {
	p.ends = binary.LittleEndian.AppendUint32(p.ends, uint32(len(p.data)))
	complete, _ := p.to.Sizes()
	return int64(len(p.data)+len(p.ends)) >= complete
}

// put writes the items as a block, and returns their number.
func (p *packer) put() (remote.Block, int) {
	p.data = append(p.data, p.ends...)
	b, count := must(p.to.Put(p.data)), len(p.ends)/itemEndBytes
	p.data, p.ends = p.data[:0], p.ends[:0]
	return b, count
}

// continues reports whether the items of an old block should be written again with the new ones. Otherwise a
// slow topic would get a block for each record.
func (p *packer) continues(from remote.BlockReader, b remote.Block) bool {
	if _, small := p.to.Sizes(); b.Size >= small {
		return false
	}
	_, err := from.Get(b)
	return err == nil // a damaged block must not stop all checkpoints
}

// A blockQueue is a queue of items in blocks. It has the items with the numbers from First up to, but not
// including, End. The first block may begin before First.
type blockQueue struct {
	First, End int64
	Blocks     []queueBlock
	Freed      int // bytes that a budget has counted off for the records of the first block before First
}

type queueBlock struct {
	remote.Block
	First int64 // number of its first item
	Count int
}

func (b *queueBlock) end() int64 { return b.First + int64(b.Count) }

func (p *blockQueue) len() int { return int(p.End - p.First) }

func (p *blockQueue) blockOf(number int64) *queueBlock {
	return &p.Blocks[sort.Search(len(p.Blocks), func(i int) bool { return p.Blocks[i].end() > number })]
}

func (p *blockQueue) at(from remote.BlockReader, number int64) (string, error) {
	b := p.blockOf(number)
	data, err := from.Get(b.Block)
	if err != nil {
		return "", err
	}
	return items{data, b.Count}.at(int(number - b.First)), nil
}

// dropBefore removes the items before this number.
func (p *blockQueue) dropBefore(number int64) {
	for p.First = number; len(p.Blocks) > 0 && p.Blocks[0].end() <= number; {
		p.Blocks, p.Freed = p.Blocks[1:], 0
	}
}

func (p *blockQueue) stored() (bytes int64) {
	for i := range p.Blocks {
		bytes += p.Blocks[i].Size
	}
	return bytes
}

// extend returns a blockQueue that also has count new items, which appendItem encodes. It does not change p.
func (p *blockQueue) extend(from remote.BlockReader, to *packer, count int, appendItem func(dst []byte, i int) []byte) blockQueue {
	kept, next := p.Blocks, p.End
	if last := len(kept) - 1; count > 0 && last >= 0 && to.continues(from, kept[last].Block) {
		kept, next = kept[:last], max(kept[last].First, p.First)
	}
	made := blockQueue{p.First, p.End + int64(count), make([]queueBlock, 0, len(kept)+1), 0}
	if len(kept) > 0 {
		made.Freed = p.Freed
	}
	for _, b := range kept {
		b.Block = to.keep(b.Block)
		made.Blocks = append(made.Blocks, b)
	}
	for next < made.End {
		if next < p.End {
			to.data = append(to.data, must(p.at(from, next))...)
		} else {
			to.data = appendItem(to.data, int(next-p.End))
		}
		if next++; to.add() || next == made.End {
			b, count := to.put()
			made.Blocks = append(made.Blocks, queueBlock{b, next - int64(count), count})
		}
	}
	return made
}
