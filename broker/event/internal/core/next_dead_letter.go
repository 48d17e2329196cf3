package core

import (
	"cmp"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// Failures returns the dead letters of the group in the order in which they were added.
func (b *Broker) Failures(topic, group string) (failures []base.Failure, err error) {
	err = b.ReadFailures(topic, group, func(list base.FailureList) { failures = list.Collect() })
	return failures, err
}

// DeadLetters is [Broker.Failures] without the causes.
func (b *Broker) DeadLetters(topic, group string) (records []base.ConsumerRecord, _ error) {
	failures, err := b.Failures(topic, group)
	for i := range failures {
		records = append(records, failures[i].Record)
	}
	return records, err
}

// ReadFailures calls read with the dead letters of the group, unless it fails. It sorts and reads them after the
// unlock, because that takes long. The blocks cannot change meanwhile, because a [Replicated] makes one call at a time.
func (b *Broker) ReadFailures(topic, group string, read base.FailureReader) error {
	t, g, err := b.lockGroup(topic, group)
	if err != nil {
		return err
	}
	if err := t.replicated.checkListable(g); err != nil {
		t.mu.Unlock()
		return err
	}
	var onDisk *stored.DeadLetterBlocks
	var inMemory []*listedDeadLetter
	if g != nil && g.deliveries != nil {
		onDisk = g.deliveries.deadOnDisk
		inMemory = g.deliveries.dead.all()
	}
	t.mu.Unlock()
	inMemory = inOrderAdded(inMemory)
	all := func(yield func(base.Failure) bool) {
		for f := range onDisk.Borrowed(t.replicated.blockReader()) {
			if !yield(f) {
				return
			}
		}
		for _, listed := range inMemory {
			if !yield(listed.Failure) {
				return
			}
		}
	}
	read(base.FailureList{Len: onDisk.Len() + len(inMemory), All: all, IsBorrowed: b.replicated.hasBlocks()})
	return nil
}

// Redeliver makes Next deliver the dead letters with these delivery numbers again, and returns how many it has found.
func (b *Broker) Redeliver(topic, group string, deliveries []int64) (int, error) {
	return b.removeDeadLetters(topic, group, deliveries, (*topicState).redeliver)
}

// Discard deletes the dead letters with these delivery numbers, and returns how many it has found.
func (b *Broker) Discard(topic, group string, deliveries []int64) (int, error) {
	return b.removeDeadLetters(topic, group, deliveries, (*topicState).discard)
}

// removeDeadLetters takes dead letters off the group's list, calls then with them, and returns their number.
func (b *Broker) removeDeadLetters(
	topic, name string, deliveries []int64, then func(*topicState, *group, []base.ConsumerRecord),
) (int, error) {
	if err := cmp.Or(b.CheckOpen(), broker.CheckCount("deliveries", len(deliveries), base.MaxDeadLetters)); err != nil {
		return 0, err
	}
	if err := base.CheckDeliveries(deliveries); err != nil {
		return 0, err
	}
	t, g, err := b.lockGroup(topic, name)
	if err != nil {
		return 0, err
	}
	defer t.mu.Unlock()
	if g == nil || g.deliveries == nil {
		return 0, nil
	}
	d := g.deliveries
	removed := d.deadOnDisk.Remove(t.replicated.blockReader(), deliveries, t.replicated.countsFreedBytes())
	for _, listed := range d.dead.remove(deliveries) {
		removed = append(removed, listed.Record)
	}
	for i := range removed {
		delete(d.outdated, removed[i].Delivery)
	}
	then(t, g, removed)
	t.finish(g)
	return len(removed), nil
}

func (t *topicState) redeliver(g *group, records []base.ConsumerRecord) {
	for _, record := range records {
		t.replicated.estimateDeadLetter(&base.Failure{Record: record})
		t.holdID(g, &record)
		record.Attempt = 0
		p := &g.deliveries.progress[record.Partition]
		p.redeliveries = append(p.redeliveries, record)
		g.deliveries.toRedeliver |= base.Bit(record.Partition)
		g.wake(record.Partition)
	}
	t.endWaitsForHeld(g, records)
}

func (t *topicState) discard(g *group, records []base.ConsumerRecord) {
	for i := range records {
		g.deliveries.progress[records[i].Partition].deadLetters--
		t.account.countDeadLetters(-base.BudgetSize(&records[i]))
	}
	t.ids.trackDiscards(g, records)
}

// hasRoomForDeadLetter reports whether a record of the partition can become a dead letter. A redelivery still has
// its place among the dead letters, but needs room on the disk again.
func (t *topicState) hasRoomForDeadLetter(g *group, partition int, isRedelivery bool) bool {
	hasPlace := isRedelivery || g.deliveries.progress[partition].deadLetters < t.capacity
	return hasPlace && !t.replicated.isDiskFull()
}

func (t *topicState) addDeadLetter(g *group, member string, record base.ConsumerRecord, reason string, now int64) {
	f := base.Failure{Record: record}
	if t.replicated.storesCauses() {
		f.Reason = base.CutReason(reason)
		f.Member = member
		f.Time = time.UnixMilli(now)
	}
	t.groupIndex.trackDeadLetters(g)
	d := g.deliveries
	d.dead.add(f)
	if t.ids.tracksOutdated() && t.ids.hasSuccessor(g, &record) {
		t.ids.markOutdated(d, record.Delivery)
	}
	d.progress[record.Partition].deadLetters++
	t.account.countDeadLetters(base.BudgetSize(&record))
	t.replicated.estimateDeadLetter(&f)
}

// A deadLetterList has dead letters sorted by their delivery numbers, so that a page is found without reading the
// others. Adding a dead letter shifts only those whose delivery began later and ended earlier. The zero value is empty.
type deadLetterList struct {
	items []deadLetterItem
	gaps  int   // number of items without a dead letter; at most half of all items
	added int64 // number of dead letters that were ever added

	byID map[string][]int64 // id => the sorted delivery numbers of its dead letters
}

type deadLetterItem struct {
	delivery int64
	listed   *listedDeadLetter // nil if it was removed
}

type listedDeadLetter struct {
	base.Failure
	number int64 // tells which dead letter was added first
}

// find returns the index of the first item with at least this delivery number, and whether it has this number.
func (l *deadLetterList) find(delivery int64) (int, bool) {
	return slices.BinarySearchFunc(l.items, delivery, func(item deadLetterItem, delivery int64) int {
		return cmp.Compare(item.delivery, delivery)
	})
}

func (l *deadLetterList) add(f base.Failure) {
	l.added++
	i, _ := l.find(f.Record.Delivery)
	l.items = slices.Insert(l.items, i, deadLetterItem{f.Record.Delivery, &listedDeadLetter{f, l.added}})
	if id := f.Record.ID(); id != "" {
		if l.byID == nil {
			l.byID = map[string][]int64{}
		}
		i, _ = slices.BinarySearch(l.byID[id], f.Record.Delivery)
		l.byID[strings.Clone(id)] = slices.Insert(l.byID[id], i, f.Record.Delivery) // the id may outlive this record
	}
}

// removeID undoes what add has done to byID.
func (l *deadLetterList) removeID(r *base.ConsumerRecord) {
	id := r.ID()
	switch deliveries := l.byID[id]; len(deliveries) {
	case 0:
	case 1:
		if delete(l.byID, id); len(l.byID) == 0 {
			l.byID = nil // a map never shrinks
		}
	default:
		i, _ := slices.BinarySearch(deliveries, r.Delivery)
		l.byID[strings.Clone(id)] = slices.Delete(deliveries, i, i+1)
	}
}

// remove removes the dead letters with these delivery numbers, and returns them in the order in which they were added.
func (l *deadLetterList) remove(deliveries []int64) []*listedDeadLetter {
	var removed []*listedDeadLetter
	for _, delivery := range deliveries {
		if i, found := l.find(delivery); found && l.items[i].listed != nil {
			removed = append(removed, l.items[i].listed)
			l.removeID(&l.items[i].listed.Record)
			l.items[i].listed = nil
		}
	}
	l.gaps += len(removed)
	if 2*l.gaps > len(l.items) {
		left := slices.DeleteFunc(l.items, func(item deadLetterItem) bool { return item.listed == nil })
		l.items = append([]deadLetterItem(nil), left...) // frees the old array
		l.gaps = 0
	}
	return inOrderAdded(removed)
}

// after yields the dead letters whose delivery numbers are above this number, in the order of these numbers.
func (l *deadLetterList) after(delivery int64) iter.Seq[*listedDeadLetter] {
	return func(yield func(*listedDeadLetter) bool) {
		first, found := l.find(delivery)
		if found {
			first++
		}
		for _, item := range l.items[first:] {
			if item.listed != nil && !yield(item.listed) {
				return
			}
		}
	}
}

// all returns the dead letters. They never change, so the caller needs the lock only for this call.
func (l *deadLetterList) all() []*listedDeadLetter { return slices.Collect(l.after(0)) }

// inOrderAdded sorts the dead letters in the order in which they were added.
func inOrderAdded(listed []*listedDeadLetter) []*listedDeadLetter {
	slices.SortFunc(listed, func(a, b *listedDeadLetter) int { return cmp.Compare(a.number, b.number) })
	return listed
}
