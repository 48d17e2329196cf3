package snapshot

import (
	"cmp"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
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
// the new run, so a record is written again only when its run doubles, or when much of its run is cancelled.
func writeRun(records []stored.Delayed, old []stored.Run, w *block.Writer, level codec.Level) (runs []stored.Run) {
	complete, small := w.To.Sizes()
	var size int64
	for i := range records {
		size += int64(len(records[i].Record.Text) + stored.MovedItemOverhead)
	}
	slices.SortStableFunc(old, func(a, b stored.Run) int { return cmp.Compare(a.Records.Size(), b.Records.Size()) })
	for _, r := range old {
		runSize := r.Records.Size()
		isHalfCancelled := r.Gaps >= r.Len()
		if level < codec.Rewrites {
			runSize = runSize * int64(r.Len()) / int64(r.Records.Len())
		} else { // the plan thins longer runs, because that bounds the reads
			isHalfCancelled = isHalfCancelled && len(r.Records.Blocks) == 1
		}
		isWorthIt := (size > 0 && runSize <= max(size+size/2, small)) || isHalfCancelled
		if small == 0 || !isWorthIt || size+runSize > mergedBlocks*complete || !isReadable(&r.Records, w.From) {
			runs = append(runs, keepRun(&r, w))
			continue
		}
		records = slices.AppendSeq(records, runRecords(&r, w.From))
		size += runSize
	}
	if len(records) > 0 {
		runs = append(runs, newRun(records, w))
	}
	return runs
}

// newRun sorts and writes records that are all relative, or all not.
func newRun(records []stored.Delayed, w *block.Writer) stored.Run {
	slices.SortFunc(records, stored.CompareDelayed)
	run := stored.Run{Next: records[0].Time, Records: extend(&block.Queue{}, w, records), Relative: records[0].Relative}
	for i := range records {
		if records[i].Record.Frame().ID() != "" {
			run.AddID(records[i].Time)
		}
	}
	for _, s := range run.Records.Blocks {
		run.AddFirst(records[s.First].Time)
	}
	return run
}

// keepRun returns an old run for the new state. If the plan thins some of its blocks, the records get new numbers.
func keepRun(old *stored.Run, w *block.Writer) stored.Run {
	thins := func(s block.Span) bool { return w.Plan.Thins(s.Block, old.LeftIn(&s) == int64(s.Count)) }
	if !slices.ContainsFunc(old.Records.Blocks, thins) {
		run := *old
		run.Records = old.Records.Extend(w, 0, nil)
		return run
	}
	b := stored.NewRunBuilder(old)
	var items []string // of the thinned blocks since the last kept block
	flush := func() {
		first := 0
		appendItem := func(dst []byte, i int) []byte { return append(dst, items[i]...) }
		w.Write(len(items), appendItem, func(written remote.Block, count int) {
			b.AddNew(written, count, items[first])
			first += count
		})
		items = nil
	}
	complete, _ := w.To.Sizes()
	var held int64 // the size of the blocks that the items keep in memory
	for i, s := range old.Records.Blocks {
		if !thins(s) {
			flush()
			b.AddOld(i, w.Keep(s.Block))
			continue
		}
		if held += s.Size; w.Plan.IsForCopy() && held > batchBlocks*complete {
			flush()
			held = s.Size
		}
		for n := max(s.First, old.Records.First); n < s.End(); n++ {
			if !old.IsCancelled(n) {
				item := block.Must(old.Records.At(w.Plan, n))
				items = append(items, item)
				w.Plan.Spend(len(item))
			}
		}
	}
	flush()
	return b.Run()
}
