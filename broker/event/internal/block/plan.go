package block

import "github.com/eventbroker/eventbroker/broker/internal/remote"

// A Plan has the old blocks that one checkpoint rewrites; see [Survey]. It keeps their content, so that each page is
// read once, and is the [remote.BlockReader] for them. A nil Plan rewrites nothing.
type Plan struct {
	blocks map[remote.Block]*planned
	left   int64 // the bytes that the checkpoint may still copy

	source remote.BlockReader // has the old blocks of a copy, and then replaces the other fields; otherwise nil
}

type planned struct {
	content  string
	isSparse bool
	isBegun  bool // an owner has copied its items, so the other owners must follow
}

// NewPlan reads the first pages, until it has maxPages of them, or they need maxBytes. It skips damaged pages.
func NewPlan(from remote.BlockReader, pages []Page, maxPages int, maxBytes int64) *Plan {
	p := &Plan{blocks: map[remote.Block]*planned{}, left: maxBytes}
	for _, page := range pages {
		if maxPages == 0 || maxBytes <= 0 {
			break
		}
		if p.read(from, page.parts) {
			maxPages--
			maxBytes -= page.Needed
		}
	}
	return p
}

// NewCopyPlan returns the plan of a backup or a copy, which must have no byte of a removed item (MV-07). It thins each
// block that its owner does not need whole, and keeps no block in memory.
func NewCopyPlan(from remote.BlockReader) *Plan { return &Plan{source: from} }

// IsForCopy reports whether the plan comes from [NewCopyPlan].
func (p *Plan) IsForCopy() bool { return p != nil && p.source != nil }

// read adds the blocks of a page, and reports whether it could read them.
func (p *Plan) read(from remote.BlockReader, parts []part) bool {
	for _, part := range parts {
		content, err := from.Get(part.Block)
		if err != nil { // only at the first part, because a page is damaged as a whole
			return false
		}
		p.blocks[part.Block] = &planned{content: content, isSparse: part.needed < part.Size}
	}
	return true
}

// Thins reports whether the caller must copy its items of the block, and must not keep it. The caller then reads the
// block from the plan, and calls [Plan.Spend]. isWhole says that the caller needs all items of the block. The answer
// to the same question never changes.
func (p *Plan) Thins(b remote.Block, isWhole bool) bool {
	if p.IsForCopy() {
		return !isWhole
	}
	return p.begin(b, true)
}

// begin enforces the limit by the bytes that were copied, because the survey may have expected fewer.
func (p *Plan) begin(b remote.Block, isSparse bool) bool {
	if p == nil {
		return false
	}
	planned := p.blocks[b]
	if planned == nil || planned.isSparse != isSparse {
		return false
	}
	planned.isBegun = planned.isBegun || p.left > 0
	return planned.isBegun
}

// Get returns a block for which Thins is true.
func (p *Plan) Get(b remote.Block) (string, error) {
	if p.IsForCopy() {
		return p.source.Get(b)
	}
	return p.blocks[b].content, nil
}

// Spend counts bytes that the caller has copied.
func (p *Plan) Spend(bytes int) { p.left -= int64(bytes) }
