package event

import (
	"iter"
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The iterators in this file yield what is in blocks together with what is in memory. They hold one block at a time.

// Export returns an image like that of a replica.
func (m fileMachine) Export() any {
	copied := m.Snapshot().(*image)
	m.skipsPayloads = false
	for _, t := range m.broker.topics.all() {
		topic := copied.Topics[t.name]
		for i := range t.partitions {
			p := partitionImage{t.earliest(i), make([]recordImage, t.retained(i))}
			for k := range p.Records {
				p.Records[k] = t.record(i, p.Base+int64(k)).image()
			}
			if topic.Partitions[i] = p; t.delays != nil {
				topic.Delays.Partitions[i] = delayQueueImage{Records: slices.SortedFunc(t.delays.partitions[i].all(m.shelf), compareDelayed)}
			}
		}
		for name, g := range t.groups {
			topic.Groups[name] = t.exportGroup(g, topic.Groups[name])
		}
	}
	return copied
}

// exportGroup completes the image of the group.
func (t *topicState) exportGroup(g *group, copied groupImage) groupImage {
	copied.Dead = nil
	for f := range g.work.failures() {
		copied.Dead = append(copied.Dead, f.Record)
		copied.keepCause(f)
	}
	for i := range copied.Places {
		copied.Places[i].Offered = slices.Collect(g.work.offeredAgain(i))
	}
	for i := range copied.Windows {
		for k, s := range g.keyed.windows[i].sorted() {
			to := &copied.Windows[i].Slots[k]
			to.Record, to.State.Stored, to.Shelved, to.Backlog = new(t.slotRecord(s)).image(), nil, nil, nil
			for n := range s.backlog.len() {
				h := t.heldBackAt(s.backlog, n)
				to.Backlog = append(to.Backlog, numberedImage{h.offset, h.record.image()})
			}
		}
	}
	return copied
}

// all yields the delayed records in no order.
func (q *delayQueue) all(from remote.BlockReader) iter.Seq[delayedImage] {
	return func(yield func(delayedImage) bool) {
		more := true
		for _, r := range q.recent {
			more = more && yield(delayedImage{r.dueTime, r.record.image()})
		}
		for _, r := range q.runs {
			for number := r.Records.First; more && number < r.Records.End; number++ {
				more = yield(r.read(from, number))
			}
		}
	}
}

// failures yields the list of dead letters in its order.
func (w *work) failures() iter.Seq[Failure] {
	return func(yield func(Failure) bool) {
		more := true
		for i := 0; more && w.shelved != nil && i < len(w.shelved.Dead); i++ {
			w.shelved.Dead[i].each(w.shelved.shelf, func(_ int, item string) { more = more && yield(readLetter(item)) })
		}
		for _, letter := range inOrder(w.dead.all()) {
			more = more && yield(letter.Failure)
		}
	}
}

// offeredAgain yields the partition's dead letters that are offered again, in their order.
func (w *work) offeredAgain(partition int) iter.Seq[ConsumerRecord] {
	return func(yield func(ConsumerRecord) bool) {
		offered := w.places[partition].offered
		if len(offered) == 0 {
			return
		}
		more := yield(w.firstOffered(partition))
		for i := 1; more && i < w.shelved.offeredCount(partition); i++ {
			p := w.shelved.Offered[partition]
			item, err := p.at(w.shelved.shelf, p.First+int64(i))
			more = yield(readLetter(must(item, letterError(err))).Record)
		}
		for _, letter := range offered[1:] {
			more = more && yield(letter)
		}
	}
}
