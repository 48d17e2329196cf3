package snapshot

import (
	"math"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// maxDelayedReads is the most blocks of delayed records that a checkpoint reads to find the ids of cancelled records.
const maxDelayedReads = 16

// An idThinner says which ids of a topic are needed, more exactly than [topicReader.mayBeRemembered]. That keeps all
// ids after the oldest failing record, and the ids of cancelled records until they would be due.
type idThinner struct {
	*topicReader
	records   int64          // the result of keptCount before the checkpoint
	windows   []*windowIDs   // by partition; nil until it is needed
	delayed   [][]delayedRun // by partition: the runs before the checkpoint, because new blocks cannot be read yet
	readsLeft *int           // of maxDelayedReads; all topics share it
}

// windowIDs says which records the windows of a partition may have.
type windowIDs struct {
	offsets  []int64                  // of the entries, sorted
	heldFrom map[stored.KeyHint]int64 // no held-back record with this hint has a lower offset; the hint 0 is for all
}

// A delayedRun is a run with the sorted numbers of its records. They are nil unless all its blocks were read.
type delayedRun struct {
	stored.Run
	isTried bool
	numbers []int64
}

// newIDThinner must get the topic before the checkpoint writes its delayed records.
func newIDThinner(r *topicReader, readsLeft *int) *idThinner {
	partitions := len(r.topic.Partitions)
	t := &idThinner{r, r.keptCount(), make([]*windowIDs, partitions), make([][]delayedRun, partitions), readsLeft}
	for i := 0; r.topic.Delays != nil && i < partitions; i++ {
		for _, run := range r.topic.Delays.Partitions[i].Runs {
			t.delayed[i] = append(t.delayed[i], delayedRun{Run: run})
		}
	}
	return t
}

// keptCount returns the argument of [stored.IDs.Survey].
func (r *topicReader) keptCount() (count int64) {
	for i := range r.topic.Partitions {
		count += r.end(i) - r.earliest(i)
		if d := r.topic.Delays; d != nil {
			count += int64(len(d.Partitions[i].Records))
			for _, run := range d.Partitions[i].Runs {
				count += int64(run.Records.Len())
			}
		}
	}
	for _, g := range r.topic.Groups {
		for _, w := range g.Windows {
			count += int64(w.Records)
		}
	}
	return count
}

// isSettled reports true only if all groups have settled the record, and its id's window is over. It reads no block.
func (t *idThinner) isSettled(p stored.IDPlace) bool {
	if p.Delayed || p.Gone || p.Number > t.topic.IDs.Ended || p.Offset >= t.earliest(int(p.Partition)) {
		return false
	}
	if t.windows[p.Partition] == nil {
		t.windows[p.Partition] = t.indexWindows(int(p.Partition))
	}
	w := t.windows[p.Partition]
	_, hasEntry := slices.BinarySearch(w.offsets, p.Offset)
	from, holdsBack := w.heldFrom[p.Key]
	return !hasEntry && (!holdsBack || p.Offset < from)
}

func (t *idThinner) indexWindows(partition int) *windowIDs {
	w := &windowIDs{heldFrom: map[stored.KeyHint]int64{0: math.MaxInt64}}
	for _, g := range t.topic.Groups {
		if len(g.Windows) == 0 {
			continue
		}
		for i := range g.Windows[partition].Slots {
			e := &g.Windows[partition].Slots[i]
			from := int64(0) // a redelivery's offset says nothing about the records behind it
			if !e.State.Letter {
				w.offsets = append(w.offsets, e.State.Offset)
				from = e.State.Offset
			}
			if e.Shelved == nil && len(e.Backlog) == 0 {
				continue
			}
			for _, hint := range []stored.KeyHint{0, stored.HintOf(e.State.Key)} {
				if lowest, found := w.heldFrom[hint]; !found || from < lowest {
					w.heldFrom[hint] = from
				}
			}
		}
	}
	slices.Sort(w.offsets)
	return w
}

// isCancelled reports true only if no run has the delayed record of an id from an old block.
func (t *idThinner) isCancelled(p stored.IDPlace) bool {
	if !p.Delayed {
		return false
	}
	for i := range t.delayed[p.Partition] {
		run := &t.delayed[p.Partition][i]
		if !run.MayHave(t.topic.IDs.DueTime(p), p.Relative) {
			continue
		}
		t.readNumbers(run)
		if _, found := slices.BinarySearch(run.numbers, p.Number); found || run.numbers == nil {
			return false
		}
	}
	return true
}

// readNumbers leaves the numbers nil if the run has too many blocks, or a damaged one.
func (t *idThinner) readNumbers(run *delayedRun) {
	blocks := len(run.Records.Blocks)
	if run.isTried || blocks > *t.readsLeft {
		return
	}
	run.isTried = true
	*t.readsLeft -= blocks
	if !isReadable(&run.Records, t.from) {
		return
	}
	for d := range runRecords(&run.Run, t.from) {
		run.numbers = append(run.numbers, d.Time.Number)
	}
	slices.Sort(run.numbers)
}

// appendNeeded appends the ids of a block that the plan thins, unless they are forgotten and hide nothing.
func (t *idThinner) appendNeeded(
	dst []stored.ID, b stored.IDBlock, plan *block.Plan, mayBeNeeded func(stored.IDPlace) bool,
) []stored.ID {
	for _, id := range b.AppendIDs(nil, plan) {
		if id.Place.Hides || (mayBeNeeded(id.Place) && !t.isCancelled(id.Place)) {
			dst = append(dst, id)
			plan.Spend(stored.IDOverhead)
		}
	}
	return dst
}
