package machine

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The limits of a file's rewrite, which holds the write lock. Each checkpoint writes and loads the whole state, so a
// large state raises the limits. Otherwise ten times the failing records would cost a hundred times the work.
const (
	readBlocks   = 64 // that a checkpoint rewrites
	readStates   = 8  // raises readBlocks to this many times the size of the state
	copiedBlocks = 4  // a checkpoint copies the size of this many blocks, or the size of the state
)

func (m *stateMachine) survey(level codec.Level, blockSize int64) *block.Survey {
	s := block.NewSurvey(m.blocks, blockSize)
	s.IgnoresSizes = level < codec.NeededBytes
	m.core.Survey(s)
	return s
}

func (m *stateMachine) SparsePages(level codec.Level, blockSize int64) (pages []remote.SparsePage) {
	if level < codec.Rewrites {
		return nil
	}
	if sparse, isWorthIt := m.survey(level, blockSize).SparsePages(); isWorthIt {
		for _, p := range sparse {
			pages = append(pages, p.SparsePage)
		}
	}
	return pages
}

// planOrdered returns the plan of a cluster's checkpoint, or nil.
func (m *stateMachine) planOrdered(level codec.Level, order remote.Rewrite, to remote.BlockWriter) *block.Plan {
	if len(order.Pages) == 0 {
		return nil
	}
	blockSize, _ := to.Sizes()
	sparse, _ := m.survey(level, blockSize).SparsePages()
	sparse = slices.DeleteFunc(sparse, func(p block.Page) bool { return !slices.Contains(order.Pages, p.Number) })
	return block.NewPlan(m.blocks, sparse, len(order.Pages), order.MaxBytes)
}

// plan returns the plan of a file's checkpoint, or nil.
func (m *fileMachine) plan(to remote.BlockWriter) *block.Plan {
	blockSize, small := to.Sizes()
	if small == 0 { // the disk is full
		return nil
	}
	sparse, isWorthIt := m.survey(codec.Latest, blockSize).SparsePages()
	if !isWorthIt {
		return nil
	}
	state := int64(m.loadedSize)
	pages := 0
	for left := readStates * state; left > 0 && pages < len(sparse); pages++ {
		left -= sparse[pages].Size
	}
	return block.NewPlan(m.blocks, sparse, max(readBlocks, pages), max(copiedBlocks*blockSize, state))
}
