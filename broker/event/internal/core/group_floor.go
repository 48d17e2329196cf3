package core

import (
	"math/bits"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// A floor finds the lowest of the offsets that a topic's groups have in a partition. A history asks for it after each
// acknowledgement, and must not read thousands of groups for that.
//
// It is a tournament tree over lower bounds of the offsets. So a group that moves on need not tell it, and a topic that
// never asks pays nothing. For example, two groups have the bounds 5 and 7, and the first has moved on to 9. The next
// search reads that group, corrects its bound, and then finds that 7 is exact.
//
// Invariant: no offset is below its group's bound. Call lower whenever an offset may have fallen.
type floor struct {
	// nodes[1] is the root, and nodes[i] is the lower of nodes[2i] and nodes[2i+1]. The second half has the leaves, in
	// the order of the topic's list of groups. It is nil until the next search.
	nodes []bound
}

type bound struct {
	offset int64 // [base.Never] for a leaf without a group
	group  int   // its index
}

// lowest returns the lowest offset of the groups, or [base.Never] without groups.
func (f *floor) lowest(groups groupList, offsetOf func(*group) int64) int64 {
	if f.nodes == nil {
		f.build(len(groups))
	}
	for f.nodes[1].offset != base.Never {
		root := f.nodes[1]
		offset := offsetOf(groups[root.group])
		if offset == root.offset {
			return offset
		}
		f.set(root.group, offset)
	}
	return base.Never
}

// build gives this many groups the bound 0. It leaves room for at least one more, and fills whole cache lines.
func (f *floor) build(groups int) {
	f.nodes = make([]bound, 2<<bits.Len(uint(max(groups, 1))))
	for i := range f.nodes {
		f.nodes[i].offset = base.Never
	}
	for i := range groups {
		f.set(i, 0)
	}
}

// lower makes sure that the bound of the group with this index is at most the offset. The group may be new.
func (f *floor) lower(group int, offset int64) {
	if leaf := len(f.nodes)/2 + group; leaf >= len(f.nodes) {
		f.nodes = nil
	} else if offset < f.nodes[leaf].offset {
		f.set(group, offset)
	}
}

// remove follows the deletion of a group, whose index the last group takes over.
func (f *floor) remove(group, last int) {
	if f.nodes != nil {
		f.set(group, 0)
		f.set(last, base.Never)
	}
}

func (f *floor) set(group int, offset int64) {
	i := len(f.nodes)/2 + group
	winner := bound{offset, group}
	for ; i > 0; i /= 2 {
		f.nodes[i] = winner
		if rival := f.nodes[i^1]; rival.offset < winner.offset {
			winner = rival
		}
	}
}
