package core

import (
	"cmp"
	"math/bits"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// indexedEntries is the number of entries from which a window gets an index, which it keeps until half of them are
// left. Records that never fail do not reach it, so they do not pay for the index.
const indexedEntries = 2 * base.MaxEntries

// A windowIndex finds entries in a large window, so that the repair of many records is not quadratic. It changes no
// result, and is not stored.
//
// It is a hash table with chains, in which each entry is under three numbers. Many entries may share a number, and
// Go's maps of sets would double the time in which a file loads a checkpoint.
type windowIndex struct{ buckets []*indexLink }

// An indexLink is an element of a chain.
type indexLink struct {
	entry *entry
	next  *indexLink
	from  **indexLink // the pointer to this link
}

// The kinds of numbers, and the indexes of entry.links.
const (
	byOffset = iota
	byID
	byKey
	indexKinds
)

// addToEntries and removeFromEntries keep the index and the counts in step with the entries.
func (w *window) addToEntries(e *entry) {
	if len(w.entries) >= indexedEntries && (w.index == nil || len(w.entries) > len(w.index.buckets)) {
		w.buildIndex(len(w.entries))
	}
	w.entries.Push(e)
	w.fix(e)
	w.count(e, 1)
	w.index.add(e)
}

// buildIndex makes a new index that suits this many entries.
func (w *window) buildIndex(entries int) {
	w.index = &windowIndex{make([]*indexLink, indexKinds*entries)}
	for _, e := range w.entries {
		w.index.add(e)
	}
}

func (w *window) removeFromEntries(e *entry) {
	w.entries.remove(e)
	w.count(e, -1)
	if w.index == nil {
		return
	}
	w.index.remove(e)
	if len(w.entries) <= indexedEntries/2 {
		w.index = nil
		for _, left := range w.entries {
			left.links = nil // otherwise they would keep the table in memory
		}
	}
}

// add and remove do nothing if x is nil.
func (x *windowIndex) add(e *entry) {
	if x != nil { // mostly false, so only this check is inlined
		x.link(e)
	}
}

func (x *windowIndex) link(e *entry) {
	e.links = new([indexKinds]indexLink)
	for kind := range e.links {
		bucket := x.bucket(kind, e.indexNumber(kind))
		link := &e.links[kind]
		*link = indexLink{entry: e, next: *bucket, from: bucket}
		if link.next != nil {
			link.next.from = &link.next
		}
		*bucket = link
	}
}

func (x *windowIndex) remove(e *entry) {
	if x == nil {
		return
	}
	for kind := range e.links {
		link := &e.links[kind]
		*link.from = link.next
		if link.next != nil {
			link.next.from = link.from
		}
	}
}

func (x *windowIndex) bucket(kind int, number int64) **indexLink {
	const golden = 0x9e3779b97f4a7c15 // 2⁶⁴ divided by the golden ratio, which spreads regular numbers evenly
	i, _ := bits.Mul64(uint64(number*indexKinds+int64(kind))*golden, uint64(len(x.buckets)))
	return &x.buckets[i]
}

func (e *entry) indexNumber(kind int) int64 {
	switch {
	case kind == byID:
		return int64(e.idHint())
	case kind == byKey && e.Key == 0: // it has no backlog, so no search must meet it
		return -1
	case kind == byKey:
		return int64(stored.HintOf(e.Key))
	}
	return e.Offset
}

func (e *entry) idHint() stored.IDHint {
	if e.Stored != nil {
		return e.Stored.ID
	}
	return e.record.IDHint()
}

// search returns the entries with this number, in no order.
func (w *window) search(kind int, number int64) (found []*entry) {
	if w.index == nil {
		return filter(w.entries, func(e *entry) bool { return e.indexNumber(kind) == number })
	}
	for link := *w.index.bucket(kind, number); link != nil; link = link.next {
		if e := link.entry; link == &e.links[kind] && e.indexNumber(kind) == number {
			found = append(found, e)
		}
	}
	return found
}

// entriesAt returns the entries whose record has this offset.
func (w *window) entriesAt(offset int64) []*entry { return w.search(byOffset, offset) }

// entriesWithID returns the entries whose record may have this id.
func (w *window) entriesWithID(id string) []*entry {
	wanted := stored.HintOfID(id)
	if w.index == nil { // two searches would hash each id twice
		return filter(w.entries, func(e *entry) bool {
			hint := e.idHint()
			return hint == wanted || hint == stored.UnknownID
		})
	}
	return append(w.search(byID, int64(wanted)), w.search(byID, int64(stored.UnknownID))...)
}

// hasEntry reports whether the record at this offset has an entry that is no redelivery.
func (w *window) hasEntry(offset int64) bool {
	isRecord := func(e *entry) bool { return !e.Letter }
	return offset >= w.firstOffset() && slices.ContainsFunc(w.entriesAt(offset), isRecord)
}

// hasRecord is hasEntry, but also searches the backlogs.
func (w *window) hasRecord(offset int64, key stored.KeyHint) bool {
	// The backlogs come last, because they may be in blocks.
	if w.hasEntry(offset) {
		return true
	}
	head, _ := w.findHeldBack(offset, key)
	return head != nil
}

// findHeldBack returns the head whose backlog has the record at this offset, and the record's index there. The head is
// nil if no backlog has the record. A replay must read the same blocks as the call, so the search has a fixed order.
func (w *window) findHeldBack(offset int64, key stored.KeyHint) (head *entry, index int) {
	if offset < w.firstOffset() {
		return nil, 0
	}
	heads := w.entries
	if key != 0 {
		heads = w.search(byKey, int64(key))
	}
	heads = filter(heads, func(e *entry) bool { return e.backlog.len() > 0 && (e.Letter || e.Offset < offset) })
	slices.SortFunc(heads, func(a, b *entry) int { return cmp.Compare(a.index, b.index) })
	for _, e := range heads {
		if i := w.indexInBacklog(e, offset); i >= 0 {
			return e, i
		}
	}
	return nil, 0
}

func filter[T any](items []T, chosen func(T) bool) (result []T) {
	for _, item := range items {
		if chosen(item) {
			result = append(result, item)
		}
	}
	return result
}
