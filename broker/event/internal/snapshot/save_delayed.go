package snapshot

import (
	"cmp"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// writeDelayed moves the records into runs. Relative records have their own, because only they move with the clock.
func writeDelayed(q *stored.DelayQueue, w *block.Writer, level codec.Level) {
	var runs []stored.Run
	for _, isRelative := range []bool{false, true} {
		isOther := func(d stored.Delayed) bool { return d.Relative != isRelative }
		records := slices.DeleteFunc(slices.Clone(q.Records), isOther)
		old := slices.DeleteFunc(slices.Clone(q.Runs), func(r stored.Run) bool { return r.Relative != isRelative })
		runs = append(runs, writeRun(records, old, w, level)...)
	}
	*q = stored.DelayQueue{Runs: runs}
}

// writeRun moves the records into a new run, and returns all runs. It merges the old runs that are not much longer into
// the new run, so a record is written again only when its run doubles, or when half of its run is cancelled.
func writeRun(records []stored.Delayed, old []stored.Run, w *block.Writer, level codec.Level) (runs []stored.Run) {
	complete, small := w.To.Sizes()
	var size int64
	for i := range records {
		size += int64(len(records[i].Record.Text) + stored.MovedItemOverhead)
	}
	slices.SortStableFunc(old, func(a, b stored.Run) int { return cmp.Compare(a.Records.Size(), b.Records.Size()) })
	for _, r := range old {
		runSize := r.Records.Size() * int64(r.Len()) / int64(r.Records.Len())
		isWorthIt := size > 0 && runSize <= max(size+size/2, small) || r.Gaps >= r.Len()
		if small == 0 || !isWorthIt || size+runSize > mergedBlocks*complete || !isReadable(&r.Records, w.From) {
			r.Records = r.Records.Extend(w, 0, nil)
			runs = append(runs, r)
			continue
		}
		records = slices.AppendSeq(records, runRecords(&r, w.From))
		size += runSize
	}
	if len(records) > 0 {
		runs = append(runs, newRun(records, w, level))
	}
	return runs
}

// newRun sorts and writes records that are all relative, or all not.
func newRun(records []stored.Delayed, w *block.Writer, level codec.Level) stored.Run {
	slices.SortFunc(records, stored.CompareDelayed)
	run := stored.Run{Next: records[0].Time, Records: extend(&block.Queue{}, w, records), Relative: records[0].Relative}
	for i := range records {
		if records[i].Record.Frame().ID() != "" {
			run.AddID(records[i].Time)
		}
	}
	for i := 0; level >= stored.FirstsLevel && i < len(run.Records.Blocks); i++ {
		run.AddFirst(records[run.Records.Blocks[i].First].Time)
	}
	return run
}
