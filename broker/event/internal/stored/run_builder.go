package stored

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A RunBuilder makes a [Run] with the same records as an old run, block by block. It numbers the items anew.
type RunBuilder struct {
	old *Run
	run Run
}

// NewRunBuilder returns a builder without blocks. It does not change the old run.
func NewRunBuilder(old *Run) *RunBuilder {
	run := Run{Next: old.Next, Relative: old.Relative, Moved: old.Moved, Low: old.Low, High: old.High}
	return &RunBuilder{old, run}
}

// AddOld appends the old run's block with this index, which is now at this place.
func (b *RunBuilder) AddOld(index int, at remote.Block) {
	span := &b.old.Records.Blocks[index]
	shift := b.run.Records.End - span.First
	first := max(span.First, b.old.Records.First)
	if index == 0 {
		b.run.Records.First = first + shift
	}
	b.run.setFreed(span.First+shift, b.old.Freed[span.First])
	b.addSpan(at, span.Count)
	if len(b.old.Firsts) > 0 {
		b.run.Firsts = append(b.run.Firsts, b.old.firstOf(index)...)
	}
	for old := first; old < span.End(); old++ {
		if number := old + shift; b.old.IsCancelled(old) {
			b.run.Cancelled[number/8] |= 1 << (number % 8)
			b.run.Gaps++
		}
	}
}

// AddNew appends a block without cancelled records.
func (b *RunBuilder) AddNew(at remote.Block, count int, firstItem string) {
	b.addSpan(at, count)
	if len(b.old.Firsts) > 0 {
		b.run.Firsts = append(b.run.Firsts, firstItem[:dueTimeBytes]...)
	}
}

func (b *RunBuilder) addSpan(at remote.Block, count int) {
	q := &b.run.Records
	q.Blocks = append(q.Blocks, block.Span{Block: at, First: q.End, Count: count})
	q.End += int64(count)
	b.run.Cancelled = append(b.run.Cancelled, make([]byte, int(q.End/8+1)-len(b.run.Cancelled))...)
}

// Run returns the new run.
func (b *RunBuilder) Run() Run {
	if b.run.Gaps == 0 {
		b.run.Cancelled = nil
	}
	return b.run
}
