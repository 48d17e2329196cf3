package core

import (
	"cmp"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/offsetlog"
)

// Limits of EX-23 and EX-28 for each partition. They keep each call short. They are in the contract, because every
// replica and the model must agree on them.
const (
	maxMovedRecords = 256       // that one call holds back, or publishes because they are due
	maxMovedBytes   = 256 << 10 // of these records
)

// A moveCount counts the records of a partition that a call has moved.
type moveCount struct{ records, bytes int }

func (c *moveCount) add(size int) {
	c.records++
	c.bytes += size
}

func (c moveCount) isEnough() bool { return c.records >= maxMovedRecords || c.bytes >= maxMovedBytes }

// A window has the records of one partition that a group ordered by key has read from the log, and has not
// settled (EX-23). They are no longer retained, so a record in a back-off does not make the partition full.
//
// The first record of each key is its head, and so is every record without a key. Only heads are delivered.
// Only heads are in a queue, too, so a key with many records slows down no call.
//
// Heads in a back-off count only for the capacity. So in an outage a window can have a million entries, and no frequent
// call may search them. A file's checkpoint has them all, about 55 bytes each, and each different reason once.
type window struct {
	source     *partition // from which the records come; nil only in noWindow
	group      *group
	replicated *Replicated // nil in memory

	entries entryHeap         // the heads, and the redeliveries and displaced records behind them
	heads   map[uint64]*entry // hash of a key => its head
	index   *windowIndex      // nil unless it has many entries

	// Each head that is not in flight is in one of these two queues, or among the suspects of its keyState.
	ready, backingOff entryQueue

	records, bytes int   // in entries and backlogs, without redeliveries
	inFlight       int   // number of entries in flight
	redeliveries   int   // number of entries that are redeliveries
	failing        int   // number of entries with a failed attempt
	keyless        int   // number of entries without a key
	last           int64 // number of the last entry
	replays        int64 // the records below this offset have come from the history
	holdsHistory   bool  // these records keep the history from expiring; that needs a call of codec.Replays
	retriedLast    bool  // the last record that a member with the rule RetryFor has taken came from backingOff
}

// An entry is a head, or a redelivery or a displaced record that waits behind a head. Of the stored names, Letter says
// that it is a redelivery, and Rests is the end of its back-off.
type entry struct {
	stored.EntryState
	partition int
	index     int           // in window.entries
	place     int           // in its queue, if it is in one
	lowest    int64         // the result of lowestOffset, by which window.entries is ordered
	record    stored.Record // empty if EntryState.Stored says where it is
	holder    *member       // nil unless it is in flight
	next      *entry        // the redelivery of the same key that follows, or nil
	backlog   *backlog      // of a head; may be nil

	links *[indexKinds]indexLink // in window.index, if there is one
}

// attempt returns the attempt of an entry in flight.
func (e *entry) attempt() attempt { return attempt{e.Failures + 1, e.Since, e.Letter, &e.Retries} }

// A backlog has what waits behind a head. The redeliveries come first, then the displaced record, and then the records
// that are held back without an entry.
type backlog struct {
	lastRedelivery *entry // the end of the list that begins at the head's next; only valid if that is not nil
	displaced      *entry // an earlier head that has given way to redeliveries, or nil

	onDisk block.Queue // in a file: the older records
	log    offsetlog.Log[stored.Numbered]
}

func (e *entry) ensureBacklog() *backlog {
	if e.backlog == nil {
		e.backlog = &backlog{}
	}
	return e.backlog
}

// len returns the number of the records without an entry. b may be nil.
func (b *backlog) len() int {
	if b == nil {
		return 0
	}
	return b.onDisk.Len() + b.log.Len()
}

// heldBackAt returns the record at this index of the entry's backlog.
func (w *window) heldBackAt(e *entry, i int) stored.Numbered {
	b := e.backlog
	if i < b.onDisk.Len() {
		return stored.ReadNumbered(w.source.useBlocks(e.Number), &b.onDisk, b.onDisk.First+int64(i))
	}
	return *b.log.At(b.log.Base() + int64(i-b.onDisk.Len()))
}

// entryRecord returns the record of an entry.
func (w *window) entryRecord(e *entry) stored.Record {
	if e.Stored != nil && !w.replicated.call.skipsPayloads() {
		return e.Stored.Read(w.source.useBlocksForResult(e.Number))
	}
	return e.record
}

// beginAt records that the group reads the partition from this offset on. The window has no records.
func (w *window) beginAt(offset int64) {
	if offset < w.source.earliest() {
		w.replays = w.source.earliest()
		w.holdsHistory = w.replicated.historyWaitsForWindows()
	}
}

// firstOffset returns the lowest offset of the window's records, without redeliveries, or [base.Never].
func (w *window) firstOffset() int64 {
	if len(w.entries) == 0 {
		return base.Never
	}
	return w.entries[0].lowest
}

// fix follows a change of the entry's record or backlog.
func (w *window) fix(e *entry) {
	w.entries.fix(e)
	w.source.groups().unsettled.lower(int(w.group.index), e.lowest)
}

// count adds the entry to the counts of failing and keyless entries, or for n = -1 takes it out of them.
func (w *window) count(e *entry, n int) {
	if e.Failures > 0 {
		w.failing += n
	}
	if e.Key == 0 {
		w.keyless += n
	}
}

// setFailures changes the number of an entry's failed attempts.
func (w *window) setFailures(e *entry, failures int) {
	w.failing += min(failures, 1) - min(e.Failures, 1)
	e.Failures = failures
}

// failAttempt counts a failed attempt of the entry.
func (w *window) failAttempt(e *entry) {
	failures := e.Failures
	failAttempt(&failures)
	w.setFailures(e, failures)
}

// sorted returns the entries in the order in which they came.
func (w *window) sorted() []*entry {
	return slices.SortedFunc(slices.Values(w.entries), func(a, b *entry) int { return cmp.Compare(a.Number, b.Number) })
}

func (w *window) isHead(e *entry) bool { return e.Key == 0 || w.heads[e.Key] == e }

// insert adds an entry, and reports whether it is a head. Otherwise it goes into the backlog of its key.
func (w *window) insert(e *entry) bool {
	if w.heads == nil {
		w.heads = map[uint64]*entry{}
	}
	w.addToEntries(e)
	head := w.heads[e.Key]
	if head == nil {
		if e.Key != 0 {
			w.heads[e.Key] = e
		}
		return true
	}
	b := head.ensureBacklog()
	switch {
	case !e.Letter: // only when the window is restored
		b.displaced = e
		return false
	case head.next == nil:
		head.next = e
	default:
		b.lastRedelivery.next = e
	}
	b.lastRedelivery = e
	return false
}

// displace makes the first redelivery behind the head the new head (EX-24). Neither is in a queue. The old head keeps
// its attempts, but its back-off is over.
func (w *window) displace(head *entry) {
	first := head.next
	w.heads[head.Key] = first
	first.backlog = head.backlog
	first.backlog.displaced = head
	if first.backlog.onDisk.Len() > 0 {
		first.HeldFrom = head.Offset + 1 // reads no block; the displaced record has the lowest offset anyway
	}
	w.fix(first)
	head.next = nil
	head.backlog = nil
	head.Rests = 0
	head.setSuspicion(cleared) // its losses still count
	w.renumber(head)
}

// renumber makes the entry the last one, because the numbers give the order of a key's entries in a snapshot.
func (w *window) renumber(e *entry) {
	w.last++
	e.Number = w.last
}

// opensAt returns the time from which a record can enter the window. Unless a disk is full, that is 0 or [base.Never].
func (k *keyState) opensAt(partition int) int64 {
	w := &k.windows[partition]
	mask := base.Bit(partition)
	hasNext := k.group.deliveries.toRedeliver&mask != 0 || (k.group.ready&mask != 0 && w.records < k.limits.capacity)
	switch {
	case !hasNext || k.isCrowded(w):
		return base.Never
	case len(w.entries) > 0:
		return k.limits.diskFullUntil
	}
	return 0
}

// hasFullWindow reports whether the limits of the window keep a record from workers that have nothing else to take.
func (k *keyState) hasFullWindow(partition int) bool {
	w := &k.windows[partition]
	if k.group.ready&base.Bit(partition) == 0 || len(w.ready) > 0 {
		return false
	}
	return w.records >= k.limits.capacity || (k.isCrowded(w) && len(w.backingOff) > 0)
}

// admit moves the partition's next record into the window. It returns the record's size.
func (k *keyState) admit(partition int) (size int, isHeldBack bool) {
	w := &k.windows[partition]
	var e entry
	k.readNext(&e, partition)
	*k.progressCount++
	if e.Letter {
		k.group.deliveries.dropRedelivery(w.source)
		k.group.deliveries.progress[partition].deadLetters++ // it keeps its place among the dead letters
		w.redeliveries++
		return e.Size, !k.addEntry(&e)
	}
	k.countRecords(w, 1, e.Size)
	if head := w.heads[e.Key]; head != nil {
		w.holdBack(head, stored.Numbered{Number: e.Offset, Record: e.record})
		if head.Letter {
			w.fix(head)
		}
		isHeldBack = true
	} else {
		k.addEntry(&e)
	}
	if t := w.source.topic; t.history == nil && k.replicated.keepsUnsettled() {
		t.beginHistory() // keeps the record for a new group (EX-62)
	}
	w.source.commit(k.group) // last, because the history must find the record in the window
	return e.Size, isHeldBack
}

// countRecords counts records that enter the window, or with negative numbers records that leave it.
func (k *keyState) countRecords(w *window, records, bytes int) {
	w.records += records
	w.bytes += bytes
	w.source.groups().inWindows += records
	k.account.count(bytes)
}

// addEntry adds a copy of the entry to its window, and reports whether it is a head.
func (k *keyState) addEntry(e *entry) bool {
	w := &k.windows[e.partition]
	if e.Stored != nil {
		e.Stored.ID = e.record.IDHint()
		e.record = stored.Record{} // otherwise it would keep its whole block in memory
	}
	w.renumber(e)
	k.replicated.estimateNewEntry()
	added := k.newEntry()
	*added = *e
	if !w.insert(added) {
		if displaced := w.heads[e.Key].backlog.displaced; displaced != nil {
			w.renumber(displaced)
		}
		return false
	}
	k.enqueue(added)
	return true
}

// readNext fills an empty entry with the partition's first redelivery, or with its next record if it has no
// redelivery. An entry is large, so returning it would be slow.
func (k *keyState) readNext(e *entry, partition int) {
	p := k.windows[partition].source
	e.partition = partition
	e.Offset = k.group.committed[partition]
	if d := k.group.deliveries; d.toRedeliver&base.Bit(partition) != 0 {
		first := d.firstRedelivery(p)
		e.Letter = true
		e.Offset = first.Offset
		e.record = stored.RecordOf(&first)
		e.Stored = d.deadOnDisk.LocateRedelivery(partition)
	} else {
		e.record = p.read(e.Offset)
		e.Stored = p.locate(e.Offset)
	}
	e.Key = e.record.KeyHash()
	e.Size = e.record.Size()
}

func (w *window) holdBack(head *entry, held stored.Numbered) {
	head.ensureBacklog()
	if w.replicated.hasBlocks() {
		held.Record.Text = strings.Clone(held.Record.Text) // otherwise it would keep its whole block in memory
		w.replicated.Estimate.AddMoved(held.Record, head.backlog.log.Len() == 0)
	}
	head.backlog.log.Append(held)
}

// removeHead takes a head that is not in flight out of the window, and reuses its entry. It reports whether another
// record has become a head.
func (k *keyState) removeHead(e *entry) bool {
	w := &k.windows[e.partition]
	if e.Letter { // a redelivery counts as a dead letter until it is settled, and not for the window's capacity
		w.redeliveries--
		k.group.deliveries.progress[e.partition].deadLetters--
		k.account.countDeadLetters(-e.Size)
		k.group.releaseID(e.partition, e.Offset)
	} else {
		k.countRecords(w, -1, -e.Size)
	}
	// The key goes on with its next redelivery, or otherwise with the head that has given way to redeliveries, and only
	// then with the records that are held back (EX-24). These have no entry yet.
	next := e.next
	if next == nil && e.backlog != nil {
		next, e.backlog.displaced = e.backlog.displaced, nil
	}
	if next == nil && e.backlog.len() > 0 { // the entry goes on with the next record of its key
		w.index.remove(e)
		w.setFailures(e, 0)
		e.EntryState = stored.EntryState{Number: e.Number, Key: e.Key}
		w.popBacklog(e)
		w.index.add(e)
		w.fix(e)
		k.enqueue(e)
		return true
	}
	w.removeFromEntries(e)
	k.replicated.estimateFreeEntry()
	if next == nil {
		delete(w.heads, e.Key)
	} else {
		w.heads[e.Key] = next
		next.backlog = e.backlog
		w.updateHeldFrom(next, e)
		k.enqueue(next)
	}
	*e = entry{next: k.unused}
	k.unused = e
	return next != nil
}

// removeDisplaced takes a displaced record out of the window.
func (k *keyState) removeDisplaced(w *window, e *entry) {
	head := w.heads[e.Key]
	head.backlog.displaced = nil
	k.countRecords(w, -1, -e.Size)
	w.removeFromEntries(e)
	k.replicated.estimateFreeEntry()
	w.updateHeldFrom(head, head)
}

// updateHeldFrom follows the removal of a record before the head's backlog. reader has the same backlog, and is the
// entry whose delivery ends if a block is damaged.
func (w *window) updateHeldFrom(head, reader *entry) {
	if head.Letter && head.backlog.onDisk.Len() > 0 && w.replicated.historyWaitsForWindows() {
		head.HeldFrom = w.heldBackAt(reader, 0).Number
	}
	w.fix(head)
}

// popBacklog moves the first record of the entry's backlog into the entry.
func (w *window) popBacklog(e *entry) {
	b := e.backlog
	first := w.heldBackAt(e, 0)
	e.Offset = first.Number
	e.Size = first.Record.Size()
	if q := &b.onDisk; q.Len() > 0 {
		e.record = stored.Record{}
		e.Stored = stored.Locate(q, q.First, stored.NumberedItem)
		e.Stored.ID = first.Record.IDHint()
		if w.replicated.countsFreedBytes() {
			q.FreeFirst(first.ItemLen())
		}
		q.DropBefore(q.First + 1)
		return
	}
	e.record = first.Record
	b.log.TrimFront()
	b.log.Shrink()
}

// readEntry returns the record of an entry for its next or current attempt.
func (w *window) readEntry(e *entry) base.ConsumerRecord {
	record := w.entryRecord(e)
	return base.ConsumerRecord{
		Topic:      w.source.topic.name,
		Partition:  e.partition,
		Offset:     e.Offset,
		Payload:    record.Payload(),
		Attributes: record.Frame(),
		Attempt:    e.Failures + 1,
		Delivery:   e.Delivery,
	}
}
