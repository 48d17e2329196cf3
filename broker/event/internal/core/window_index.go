package core

import (
	"cmp"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// indexedEntries is the number of entries from which a window gets an index, which it keeps until half of them are
// left. Records that never fail do not reach it, so they do not pay for the index.
const indexedEntries = 2 * base.MaxEntries

// A windowIndex finds entries in a large window, so that the repair of many records is not quadratic. It changes no
// result, and is not stored.
type windowIndex struct{ byOffset, byID, byKey entrySets }

// addToEntries and removeFromEntries keep the index in step with the entries.
func (w *window) addToEntries(e *entry) {
	w.entries.add(e)
	if w.index != nil {
		w.index.add(e)
	} else if len(w.entries) >= indexedEntries {
		w.index = &windowIndex{}
		for _, e := range w.entries {
			w.index.add(e)
		}
	}
}

func (w *window) removeFromEntries(e *entry) {
	w.entries.remove(e)
	if w.index == nil {
		return
	}
	w.index.remove(e)
	if len(w.entries) <= indexedEntries/2 {
		w.index = nil
	}
}

// add and remove do nothing if x is nil.
func (x *windowIndex) add(e *entry) {
	if x != nil {
		x.update(e, (*entrySets).add)
	}
}

func (x *windowIndex) remove(e *entry) {
	if x != nil {
		x.update(e, (*entrySets).remove)
	}
}

func (x *windowIndex) update(e *entry, change func(*entrySets, int64, *entry)) {
	change(&x.byOffset, e.Offset, e)
	if hint := e.idHint(); hint != stored.NoID {
		change(&x.byID, int64(hint), e)
	}
	if e.Key != 0 {
		change(&x.byKey, int64(stored.HintOf(e.Key)), e)
	}
}

func (e *entry) idHint() stored.IDHint {
	if e.Stored != nil {
		return e.Stored.ID
	}
	return e.record.IDHint()
}

// entriesAt returns the entries whose record has this offset, in no order.
func (w *window) entriesAt(offset int64) []*entry {
	if w.index != nil {
		return w.index.byOffset.get(offset)
	}
	return filter(w.entries, func(e *entry) bool { return e.Offset == offset })
}

// entriesWithID returns the entries whose record may have this id, in no order.
func (w *window) entriesWithID(id string) []*entry {
	hint := stored.HintOfID(id)
	if w.index != nil {
		return append(w.index.byID.get(int64(hint)), w.index.byID.get(int64(stored.UnknownID))...)
	}
	return filter(w.entries, func(e *entry) bool { return e.idHint() == hint || e.idHint() == stored.UnknownID })
}

// hasEntry reports whether the record at this offset has an entry that is no redelivery.
func (w *window) hasEntry(offset int64) bool {
	isRecord := func(e *entry) bool { return !e.Letter }
	return offset >= w.firstOffset() && slices.ContainsFunc(w.entriesAt(offset), isRecord)
}

// hasRecord is hasEntry, but also searches the backlogs.
func (t *topicState) hasRecord(w *window, offset int64, key stored.KeyHint) bool {
	if offset < w.firstOffset() {
		return false
	}
	if w.hasEntry(offset) {
		return true
	}
	// The backlogs come last, because they may be in blocks. A replay must read the same ones as the call.
	heads := w.entries
	if w.index != nil && key != 0 {
		heads = w.index.byKey.get(int64(key))
	}
	heads = filter(heads, func(e *entry) bool {
		return e.backlog.len() > 0 && (e.Letter || e.Offset < offset) && key.Fits(e.Key)
	})
	slices.SortFunc(heads, func(a, b *entry) int { return cmp.Compare(a.index, b.index) })
	return slices.ContainsFunc(heads, func(e *entry) bool { return t.holdsBack(e, offset) })
}

func filter(entries []*entry, chosen func(*entry) bool) (result []*entry) {
	for _, e := range entries {
		if chosen(e) {
			result = append(result, e)
		}
	}
	return result
}

// entrySets maps numbers to sets of entries. Most sets have one element, which needs no map of its own. The zero value
// is empty.
type entrySets struct {
	first map[int64]*entry
	rest  map[int64]map[*entry]bool
}

func (s *entrySets) add(number int64, e *entry) {
	if s.first == nil {
		*s = entrySets{map[int64]*entry{}, map[int64]map[*entry]bool{}}
	}
	switch {
	case s.first[number] == nil:
		s.first[number] = e
	case s.rest[number] == nil:
		s.rest[number] = map[*entry]bool{e: true}
	default:
		s.rest[number][e] = true
	}
}

func (s *entrySets) remove(number int64, e *entry) {
	if s.first[number] == e {
		delete(s.first, number)
		return
	}
	delete(s.rest[number], e)
	if len(s.rest[number]) == 0 {
		delete(s.rest, number)
	}
}

func (s *entrySets) get(number int64) []*entry {
	entries := slices.Collect(maps.Keys(s.rest[number]))
	if first := s.first[number]; first != nil {
		entries = append(entries, first)
	}
	return entries
}
