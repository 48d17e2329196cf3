package event

import (
	"cmp"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/internal/offsetlog"
)

// Limits of EX-23 and EX-28. They keep each call short, and the state in a file small.
const (
	maxFronts = 1024      // of a window
	maxMoves  = 256       // records of a partition that one call holds back, or publishes because they are due
	maxMoved  = 256 << 10 // bytes of these records
)

// moved counts the records of a partition that a call has moved.
type moved struct{ records, bytes int }

func (m *moved) add(size int) { m.records, m.bytes = m.records+1, m.bytes+size }

func (m *moved) isEnough() bool { return m.records >= maxMoves || m.bytes >= maxMoved }

// A window has the records of one partition that a group ordered by key has read from the log, and has not
// settled (EX-23). They need not stay in the log, so a record that rests does not make the partition full.
type window struct {
	slots []*slot          // the fronts, and the dead letters behind them, in no order
	byKey map[uint64]*slot // hash of a key => its front

	// Each front that is not in flight is in one of these two queues, or in keyed.suspects.
	ready, resting queue[*slot]

	records, bytes int   // in slots and backlogs, without dead letters
	letters        int   // in slots
	last           int64 // number of the last slot
}

// A slot is a front, or a dead letter that waits behind a front.
type slot struct {
	slotState
	partition int
	index     int      // in window.slots
	record    entry    // empty if slotState.Stored has it
	holder    *member  // nil unless it is in flight
	next      *slot    // the dead letter of the same key that follows
	backlog   *backlog // of a front; may be nil
}

// slotState is the part of a slot that an image has in the same form.
type slotState struct {
	Number, Offset int64  // Number tells which slot came first
	Key            uint64 // see hashKey
	Size, Failures int
	Rests          int64 // when its rest ends, in milliseconds since 1970, or 0

	Letter  bool // it is a dead letter that is offered again
	Suspect bool // see CL-05
	Refused bool // its last settlement has found no room among the dead letters

	Delivery, Since int64 // 0 unless it is in flight
	Claim           deliveryClaim
	Stored          *storedItem // where a file has the record, or nil
}

// Before gives the order of EX-23, both for slots that rest and for those that do not.
func (s *slot) Before(other *slot) bool {
	return cmp.Or(cmp.Compare(s.Rests, other.Rests), cmp.Compare(s.Offset, other.Offset), cmp.Compare(s.Number, other.Number),
		cmp.Compare(s.partition, other.partition)) < 0
}

// A backlog has the records that are held back behind a front, without the dead letters.
type backlog struct {
	shelved blockQueue // in a file: the older records, which are in blocks
	log     offsetlog.Log[heldBack]
}

type heldBack struct {
	offset int64
	record entry
}

func (b *backlog) len() int {
	if b == nil {
		return 0
	}
	return b.shelved.len() + b.log.Len()
}

// hashKey returns the FNV-1a hash of the record's key, or 0 if it has no key. A window keeps only the hash,
// because keys may be long. Keys with the same hash wait for each other, which keeps both in order.
func hashKey(e *entry) uint64 {
	key := e.frame().Key()
	if key == "" {
		return 0
	}
	hash := uint64(14695981039346656037)
	for i := range len(key) {
		hash = (hash ^ uint64(key[i])) * 1099511628211
	}
	return max(hash, 1)
}

// sorted returns the slots in the order in which they came.
func (w *window) sorted() []*slot {
	return slices.SortedFunc(slices.Values(w.slots), func(a, b *slot) int { return cmp.Compare(a.Number, b.Number) })
}

// insert adds a slot, and reports whether it is a front. Otherwise it goes behind the other slots of its key.
func (w *window) insert(s *slot) bool {
	if w.byKey == nil {
		w.byKey = map[uint64]*slot{}
	}
	s.index, w.slots = len(w.slots), append(w.slots, s)
	last := w.byKey[s.Key]
	if last == nil {
		if s.Key != 0 {
			w.byKey[s.Key] = s
		}
		return true
	}
	for last.next != nil {
		last = last.next
	}
	last.next = s
	return false
}

// opensAt returns the time from which a record can enter the window, which is 0 or never unless a disk is full.
func (t *topicState) opensAt(g *group, partition int) int64 {
	w := &g.keyed.windows[partition]
	hasNext := g.work.offered&bit(partition) != 0 || g.ready&bit(partition) != 0 && w.records < t.capacity
	switch {
	case !hasNext || len(w.slots) >= maxFronts:
		return never
	case len(w.slots) > 0:
		return t.crampedUntil
	}
	return 0
}

// admit moves the partition's next record into the window. It returns the size of the record if that is held
// back, and otherwise 0.
func (t *topicState) admit(g *group, partition int) (heldBackSize int) {
	w := &g.keyed.windows[partition]
	s := t.readNext(g, partition)
	if t.moves++; !s.Letter {
		w.records, w.bytes = w.records+1, w.bytes+s.Size
		t.count(s.Size)
		t.commit(g, partition)
		if front := w.byKey[s.Key]; front != nil {
			t.holdBack(front, heldBack{s.Offset, s.record})
			return s.Size
		}
	} else {
		g.work.forget(partition)
		g.work.places[partition].letters++ // it keeps its room among the dead letters
		w.letters++
	}
	if w.last++; s.Stored != nil {
		s.record = entry{}
	}
	s.Number = w.last
	t.machine.countSlots(1)
	added := g.keyed.newSlot()
	if *added = s; w.insert(added) {
		g.keyed.offer(added)
		return 0
	}
	return s.Size
}

// readNext returns the slot for the partition's first dead letter that is offered again, or else for its next record.
func (t *topicState) readNext(g *group, partition int) slot {
	s := slot{partition: partition}
	switch s.Offset = g.committed[partition]; {
	case g.work.offered&bit(partition) != 0:
		letter := g.work.firstOffered(partition)
		s.Letter, s.Offset, s.record = true, letter.Offset, entryOf(&letter)
		s.Stored = g.work.shelved.locateOffered(partition)
	case t.partitions[partition].log.Has(s.Offset):
		s.record = *t.partitions[partition].log.At(s.Offset)
	default:
		s.record, s.Stored = *t.readShelved(partition, s.Offset), t.shelved[partition].locate(s.Offset, recordKind)
	}
	s.Key, s.Size = hashKey(&s.record), s.record.size()
	return s
}

func entryOf(r *ConsumerRecord) entry {
	return entry{text: r.Payload + string(r.Attributes), attributes: int32(len(r.Attributes))}
}

func (t *topicState) holdBack(front *slot, h heldBack) {
	if front.backlog == nil {
		front.backlog = &backlog{}
	}
	if t.machine.hasShelf() {
		h.record.text = strings.Clone(h.record.text)
		t.machine.countCopy(&h.record, front.backlog.log.Len() == 0)
	}
	front.backlog.log.Append(h)
}

// remove takes a front that is not in flight out of the window. It reports whether another record has become a front.
// The slot is then reused.
func (t *topicState) remove(g *group, s *slot) bool {
	k := g.keyed
	w := &k.windows[s.partition]
	if s.Letter {
		w.letters--
		g.work.places[s.partition].letters--
		t.countLetters(-s.Size)
	} else {
		w.records, w.bytes = w.records-1, w.bytes-s.Size
		t.count(-s.Size)
	}
	if s.next == nil && s.backlog.len() > 0 { // the slot goes on with the next record of its key
		s.slotState = slotState{Number: s.Number, Key: s.Key}
		t.popBacklog(s)
		k.offer(s)
		return true
	}
	last := len(w.slots) - 1
	w.slots[s.index], w.slots[last].index = w.slots[last], s.index
	w.slots = slices.Delete(w.slots, last, last+1)
	t.machine.countSlots(-1)
	next := s.next
	if next == nil {
		delete(w.byKey, s.Key)
	} else {
		w.byKey[s.Key], next.backlog = next, s.backlog
		k.offer(next)
	}
	*s, k.unused = slot{}, s
	return next != nil
}

// popBacklog moves the first record of the slot's backlog into the slot.
func (t *topicState) popBacklog(s *slot) {
	b := s.backlog
	first := t.heldBackAt(b, 0)
	s.Offset, s.record, s.Size = first.offset, first.record, first.record.size()
	if p := &b.shelved; p.len() > 0 {
		s.record, s.Stored = entry{}, p.locate(p.First, numberedKind)
		p.dropBefore(p.First + 1)
		return
	}
	b.log.TrimFront()
	b.log.Shrink()
}

func (t *topicState) heldBackAt(b *backlog, i int) heldBack {
	if p := &b.shelved; i < p.len() {
		offset, record := readNumbered(must(p.at(t.machine.shelf, p.First+int64(i))))
		return heldBack{offset, record}
	}
	return *b.log.At(b.log.Base() + int64(i-b.shelved.len()))
}

// clearWindow removes all records but the dead letters, and ends their deliveries (EX-24).
func (t *topicState) clearWindow(g *group, partition int) {
	k := g.keyed
	w := &k.windows[partition]
	slots := w.sorted()
	t.count(-w.bytes)
	*w = window{letters: w.letters, last: w.last}
	suspects := k.suspects
	k.suspects = nil
	for _, s := range suspects {
		if s.partition != partition {
			k.suspects.add(s)
		}
	}
	for _, s := range slots {
		s.next, s.backlog = nil, nil
		switch {
		case !s.Letter:
			k.endDelivery(s)
			t.machine.countSlots(-1)
		case w.insert(s) && s.holder == nil:
			k.offer(s)
		}
	}
}
