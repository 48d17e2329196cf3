package stored

import (
	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// The methods in this file tell a [block.Survey] how much of their blocks the lists need.

// Survey adds the block of the entry's record. The estimate is never too low for a [RecordItem], because a block that a
// rewrite has made must not count as sparse.
func (e *EntryState) Survey(s *block.Survey, mayThin bool) {
	s.Add(e.Stored.Block, int64(e.Size-broker.RecordBytes+RecordItemOverhead+DueBytes), mayThin)
}

// Survey adds the dead letters and the redeliveries.
func (d *DeadLetterBlocks) Survey(s *block.Survey) {
	if d == nil {
		return
	}
	for i := range d.Dead {
		b := &d.Dead[i]
		if b.Left == b.Count {
			s.AddWhole(b.Block)
		} else {
			s.AddItems(b.Block, int64(b.Left), b.Count, b.Freed, true)
		}
		if b.Filter != nil {
			s.AddWhole(*b.Filter)
		}
	}
	for _, q := range d.Offered {
		s.AddQueue(q, false)
	}
}

// Survey adds the delayed records.
func (r *Run) Survey(s *block.Survey) {
	for i, span := range r.Records.Blocks {
		if i > 0 && r.Gaps == 0 {
			s.AddWhole(span.Block)
		} else {
			s.AddItems(span.Block, r.LeftIn(&span), span.Count, r.Freed[span.First], true)
		}
	}
}

// Survey adds the ids of a topic that keeps this many records, including cancelled ones that runs still have.
//
// After its window, an id is needed only while its record is kept. Which ids these are shows only in the blocks, but
// they cannot be more than the records.
func (ids *IDs) Survey(s *block.Survey, records int64) {
	var count int64 // of the ids in the runs whose windows are all over
	for _, runs := range ids.Runs {
		for i := range runs {
			if runs[i].Newest <= ids.Ended {
				count += int64(runs[i].Len)
			}
		}
	}
	for _, runs := range ids.Runs {
		for i := range runs {
			run := &runs[i]
			mayShrink := run.Newest <= ids.Ended && (run.ThinnedAt == 0 || block.IsSparse(records+1, run.ThinnedAt))
			for b := range run.AllBlocks {
				if mayShrink && records < count {
					s.AddShare(b.Block, records, count, true)
				} else {
					s.AddWhole(b.Block)
				}
			}
			s.AddWhole(run.Filter)
		}
	}
}
