package block

import (
	"cmp"
	"math/rand/v2"
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A block stays as long as one of its items is needed. For example, one failing record of 1 kB can keep a block of
// 256 KiB for an hour. So a checkpoint may rewrite sparse pages:
//
//  1. The owners of all lists tell a [Survey] how much of each block they need. Only [Survey.Measure] reads blocks.
//  2. A [Plan] reads some of the sparsest pages.
//  3. The checkpoint thins the sparse blocks of these pages: each owner copies its items into new blocks.
//     [Writer.Keep] copies the other blocks whole.
//
// Invariants:
//
//   - A rewrite makes dense blocks, and only its last page can be sparse. So rewrites come to an end.
//   - The same state gives the same result, because replicas compare their pages.

const (
	// maxShared is the size from which a block never shares a page.
	maxShared = 32 << 10

	// No rewrite is worth it until the waste exceeds this many blocks, and this fraction of the needed bytes.
	toleratedBlocks   = 16
	toleratedFraction = 16
)

// A Survey finds the sparse pages of a state.
type Survey struct {
	from      remote.BlockReader
	blockSize int64
	pages     remote.PageReader    // nil in a file
	uses      map[remote.Block]use // without the blocks that are wholly needed, and share no page
	unlisted  int64                // the size of those blocks
	shares    []*share             // the uses that are estimated from a number of items
	unseen    int64                // the waste that Measure expects in the blocks that it has not read
}

type use struct {
	needed  int64
	mayThin bool
}

// A share is the part of a block that a list needs, after some items were removed.
type share struct {
	remote.Block
	needed   int64 // bytes, as the survey counts them
	count    int   // number of items in the block
	isNeeded func(item int) bool
}

// A Page is a sparse page with the blocks that are in use.
type Page struct {
	remote.SparsePage
	parts []part
}

// A part is a block of a page. The rewrite thins it if needed is less than its size.
type part struct {
	remote.Block
	needed int64
}

// NewSurvey returns an empty survey for a checkpoint with blocks of this size.
func NewSurvey(from remote.BlockReader, blockSize int64) *Survey {
	pages, _ := from.(remote.PageReader)
	return &Survey{from: from, blockSize: blockSize, pages: pages, uses: map[remote.Block]use{}}
}

// AddWhole adds a block that is wholly needed, and has no other owner.
func (s *Survey) AddWhole(b remote.Block) {
	if s.pages == nil || b.Size >= maxShared {
		s.unlisted += b.Size
	} else if b.Size > 0 {
		s.Add(b, b.Size, false)
	}
}

// Add counts the bytes that an owner needs from the block. The block is thinned only if an owner sets mayThin. Pass
// false for items that will soon be dropped, because copying them would be wasted work.
func (s *Survey) Add(b remote.Block, needed int64, mayThin bool) {
	u := s.uses[b]
	s.uses[b] = use{u.needed + needed, u.mayThin || mayThin}
}

// AddShare is Add with a number of items instead of bytes. It assumes that all items have the same size.
func (s *Survey) AddShare(b remote.Block, needed, count int64, mayThin bool) {
	s.Add(b, (b.Size*needed+count-1)/count, mayThin)
}

// AddItems is AddShare for items of any size. isNeeded takes the index of an item, and is for [Survey.Measure].
func (s *Survey) AddItems(b remote.Block, needed int64, count int, isNeeded func(int) bool, mayThin bool) {
	before := s.uses[b].needed
	s.AddShare(b, needed, int64(count), mayThin)
	if 0 < needed && needed < int64(count) {
		s.shares = append(s.shares, &share{b, s.uses[b].needed - before, count, isNeeded})
	}
}

// AddQueue adds the blocks of a queue. The first block may have other owners, because they have taken its items.
func (s *Survey) AddQueue(q *Queue, mayThin bool) {
	for i := range q.Blocks {
		if span := &q.Blocks[i]; i > 0 {
			s.AddWhole(span.Block)
		} else {
			isNeeded := func(item int) bool { return span.First+int64(item) >= q.First }
			s.AddItems(span.Block, span.End()-q.First, span.Count, isNeeded, mayThin)
		}
	}
}

// AddFixedQueue adds a queue whose blocks must keep all their items.
func (s *Survey) AddFixedQueue(q *Queue) {
	s.AddQueue(q, false)
	if len(q.Blocks) > 0 {
		s.Add(q.Blocks[0].Block, q.Blocks[0].Size, false)
	}
}

// Measure lowers the estimates that are too high, because the removed items were longer than the others. The state does
// not have the sizes of items, so Measure reads a sample of about this many blocks. The same state gives the same
// sample. A cluster must not call it, because the replicas of a level must find the same sparse pages.
func (s *Survey) Measure(samples int64) {
	s.shares = slices.DeleteFunc(s.shares, func(h *share) bool {
		// A block ends as soon as it is full. So at least two thirds of a long block are its last item.
		isLong := h.Size >= 3*s.blockSize
		if isLong && !h.isNeeded(h.count-1) {
			s.Add(h.Block, -h.needed, false)
		}
		return isLong || !s.uses[h.Block].mayThin
	})
	var total int64
	for _, h := range s.shares {
		total += h.Size
	}
	if total <= max(toleratedBlocks*s.blockSize, s.unlisted/toleratedFraction) {
		return
	}
	step := total/samples + 1 // a block is in the sample with the chance Size/step, and then stands for step bytes
	for _, h := range s.shares {
		if rand.NewPCG(uint64(h.Offset), uint64(step)).Uint64()%uint64(step) >= uint64(h.Size) {
			continue
		}
		excess := h.needed - min(h.measure(s.from), h.needed)
		h.needed -= excess
		s.Add(h.Block, -excess, false)
		s.unseen += excess * max(step-h.Size, 0) / h.Size
	}
}

// measure returns the bytes of the needed items, or the size of the block if that is damaged.
func (h *share) measure(from remote.BlockReader) (needed int64) {
	content, err := remote.ReadOnce(from, h.Block)
	if err != nil {
		return h.Size
	}
	for i := range h.count {
		if h.isNeeded(i) {
			needed += int64(len(Item(content, h.count, i)) + ItemOverhead)
		}
	}
	return needed
}

// IsSparse reports whether less than two thirds of the total are needed.
func IsSparse(needed, total int64) bool { return 3*needed < 2*total }

// SparsePages returns the sparse pages that are not lost, the sparsest first. isWorthIt says that they waste much.
func (s *Survey) SparsePages() (sparse []Page, isWorthIt bool) {
	needed := s.unlisted
	waste := s.unseen
	for _, p := range s.groupByPage() {
		needed += p.Needed
		if IsSparse(p.Needed, p.Size) && (s.pages == nil || !s.pages.HasLost(p.parts[0].Block)) {
			sparse = append(sparse, *p)
			waste += p.Size - p.Needed
		}
	}
	slices.SortFunc(sparse, func(a, b Page) int {
		return cmp.Or(cmp.Compare(a.Needed*b.Size, b.Needed*a.Size), cmp.Compare(a.Number, b.Number))
	})
	return sparse, waste > max(toleratedBlocks*s.blockSize, needed/toleratedFraction)
}

func (s *Survey) groupByPage() map[int64]*Page {
	byNumber := map[int64]*Page{}
	for b, u := range s.uses {
		if !u.mayThin || !IsSparse(u.needed, b.Size) {
			u.needed = b.Size
		}
		number, size := b.Offset, b.Size
		if s.pages != nil {
			// The size of a shared page is not stored. A full one has 2/16 to 4/16 of the block size, and with 3/16
			// none of these is sparse.
			number, size = s.pages.PageOf(b)
			size = max(size, s.blockSize/16*3)
		}
		p := byNumber[number]
		if p == nil {
			p = &Page{SparsePage: remote.SparsePage{Number: number}}
			byNumber[number] = p
		}
		p.Size = max(p.Size, size)
		p.Needed += u.needed
		p.parts = append(p.parts, part{b, u.needed})
	}
	return byNumber
}
