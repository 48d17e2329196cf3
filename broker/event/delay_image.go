package event

import "slices"

type delaysImage struct {
	Partitions []delayQueueImage
	Last       int64
	Blocked    uint64
}

type delayQueueImage struct {
	Records []delayedImage // in their order
	Runs    []run          // in a file, in place of Records
}

type delayedImage struct {
	Time   dueTime
	Record recordImage
}

// image returns nil if d is nil.
func (d *delays) image() *delaysImage {
	if d == nil {
		return nil
	}
	copied := &delaysImage{make([]delayQueueImage, len(d.partitions)), d.last, d.blocked}
	for i := range d.partitions {
		to := &copied.Partitions[i]
		for _, r := range d.partitions[i].recent {
			to.Records = append(to.Records, delayedImage{r.dueTime, r.record.image()})
		}
		slices.SortFunc(to.Records, compareDelayed)
		for _, r := range d.partitions[i].runs {
			to.Runs = append(to.Runs, *r)
		}
	}
	return copied
}

func compareDelayed(a, b delayedImage) int { return a.Time.compare(b.Time) }

func (t *topicState) restoreDelays(saved *delaysImage) {
	if saved == nil {
		return
	}
	d := &delays{partitions: make([]delayQueue, len(saved.Partitions)), last: saved.Last, blocked: saved.Blocked}
	for i, copied := range saved.Partitions {
		q := &d.partitions[i]
		for _, r := range copied.Records { // a sorted list is a heap
			q.recent = append(q.recent, &delayedRecord{r.Time, r.Record.restore()})
			t.count(q.recent[len(q.recent)-1].record.size())
		}
		q.count = len(q.recent)
		for _, r := range copied.Runs {
			q.runs.add(&r)
			q.count += r.Records.len()
		}
		d.count += q.count
	}
	d.findFirst()
	t.delays = d
}
