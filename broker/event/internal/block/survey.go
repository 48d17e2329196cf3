package block

import (
	"cmp"
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A block stays as long as one of its items is needed. For example, one failing record of 1 kB can keep a block of
// 256 KiB for an hour. So a checkpoint may rewrite sparse pages:
//
//  1. The owners of all lists tell a [Survey] how much of each block they need. They read no block for that, because
//     they count the freed bytes of a block whenever it loses an item; see [AddFreed].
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
	// IgnoresSizes makes the survey assume that the items of a block have one size. That is for a log that replicas of
	// 0.6.0 apply, too, because all replicas must find the same sparse pages.
	IgnoresSizes bool

	blockSize int64
	pages     remote.PageReader    // nil in a file
	uses      map[remote.Block]use // without the blocks that are wholly needed, and share no page
	unlisted  int64                // the size of those blocks
}

type use struct {
	needed      int64
	mayThin     bool
	isUncounted bool // needed lacks the bytes of a list; see [AddFreed]
}

// A Page is a sparse page with the blocks that are in use.
type Page struct {
	remote.SparsePage
	parts     []part
	uncounted int // number of the uncounted blocks that the rewrite thins
}

// A part is a block of a page. The rewrite thins it if needed is less than its size.
type part struct {
	remote.Block
	needed int64
}

// NewSurvey returns an empty survey for a checkpoint with blocks of this size.
func NewSurvey(from remote.BlockReader, blockSize int64) *Survey {
	pages, _ := from.(remote.PageReader)
	return &Survey{blockSize: blockSize, pages: pages, uses: map[remote.Block]use{}}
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
	s.uses[b] = use{u.needed + needed, u.mayThin || mayThin, u.isUncounted}
}

// AddShare is Add for a block of whose count items the owner needs some. All items must have the same size.
func (s *Survey) AddShare(b remote.Block, needed, count int64, mayThin bool) {
	s.Add(b, (b.Size*needed+count-1)/count, mayThin)
}

// AddItems is AddShare for items of any size. freed is the block's last result of [AddFreed].
func (s *Survey) AddItems(b remote.Block, needed int64, count, freed int, mayThin bool) {
	switch {
	case needed == 0 || needed == int64(count) || s.IgnoresSizes:
		s.AddShare(b, needed, int64(count), mayThin)
	case 0 < freed && int64(freed) <= b.Size: // an imported count may be any number
		s.Add(b, b.Size-int64(freed), mayThin)
	default:
		// The lost items may have had almost all bytes, so the block counts as waste. If that is wrong, it costs one
		// copy, because the new block is whole.
		u := s.uses[b]
		s.uses[b] = use{u.needed, u.mayThin || mayThin, true}
	}
}

// AddQueue adds the blocks of a queue. The first block may have other owners, because they have taken its items.
func (s *Survey) AddQueue(q *Queue, mayThin bool) {
	for i := range q.Blocks {
		if span := &q.Blocks[i]; i > 0 {
			s.AddWhole(span.Block)
		} else {
			s.AddItems(span.Block, span.End()-q.First, span.Count, q.Freed, mayThin)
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

// IsSparse reports whether less than two thirds of the total are needed.
func IsSparse(needed, total int64) bool { return 3*needed < 2*total }

// SparsePages returns the sparse pages that are not lost, the sparsest first. Pages with uncounted blocks come last,
// because they may be dense. isWorthIt says that the pages waste much.
func (s *Survey) SparsePages() (sparse []Page, isWorthIt bool) {
	needed := s.unlisted
	var waste int64
	for _, p := range s.groupByPage() {
		needed += p.Needed
		if IsSparse(p.Needed, p.Size) && (s.pages == nil || !s.pages.HasLost(p.parts[0].Block)) {
			sparse = append(sparse, *p)
			waste += p.Size - p.Needed
		}
	}
	slices.SortFunc(sparse, func(a, b Page) int {
		bySparseness := cmp.Compare(a.Needed*b.Size, b.Needed*a.Size)
		return cmp.Or(cmp.Compare(a.uncounted, b.uncounted), bySparseness, cmp.Compare(a.Number, b.Number))
	})
	return sparse, waste > max(toleratedBlocks*s.blockSize, needed/toleratedFraction)
}

func (s *Survey) groupByPage() map[int64]*Page {
	byNumber := map[int64]*Page{}
	for b, u := range s.uses {
		if !u.mayThin || !IsSparse(u.needed, b.Size) {
			u = use{needed: b.Size}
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
		if u.isUncounted {
			p.uncounted++
		}
		p.parts = append(p.parts, part{b, u.needed})
	}
	return byNumber
}
