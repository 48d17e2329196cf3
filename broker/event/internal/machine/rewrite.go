package machine

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A checkpoint of a file rewrites at most this many blocks, and copies at most the size of this many. It holds the
// write lock meanwhile.
const (
	maxRewrittenBlocks = 64
	maxCopiedBlocks    = 4
)

func (m *stateMachine) survey(blockSize int64) (sparse []block.Page, isWorthIt bool) {
	s := block.NewSurvey(m.blocks, blockSize)
	m.core.Survey(s)
	return s.SparsePages()
}

func (m *stateMachine) SparsePages(level codec.Level, blockSize int64) (pages []remote.SparsePage) {
	if level < remote.RewriteLevel {
		return nil
	}
	if sparse, isWorthIt := m.survey(blockSize); isWorthIt {
		for _, p := range sparse {
			pages = append(pages, p.SparsePage)
		}
	}
	return pages
}

// planOrdered returns the plan of a cluster's checkpoint, or nil.
func (m *stateMachine) planOrdered(order remote.Rewrite, to remote.BlockWriter) *block.Plan {
	if len(order.Pages) == 0 {
		return nil
	}
	blockSize, _ := to.Sizes()
	sparse, _ := m.survey(blockSize)
	sparse = slices.DeleteFunc(sparse, func(p block.Page) bool { return !slices.Contains(order.Pages, p.Number) })
	return block.NewPlan(m.blocks, sparse, len(order.Pages), order.MaxBytes)
}

// plan returns the plan of a file's checkpoint, or nil.
func (m *fileMachine) plan(level codec.Level, to remote.BlockWriter) *block.Plan {
	blockSize, small := to.Sizes()
	if level < remote.RewriteLevel || small == 0 { // the disk is full
		return nil
	}
	sparse, isWorthIt := m.survey(blockSize)
	if !isWorthIt {
		return nil
	}
	return block.NewPlan(m.blocks, sparse, maxRewrittenBlocks, maxCopiedBlocks*blockSize)
}
