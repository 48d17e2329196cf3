package core

import (
	"iter"
	"sort"

	"github.com/eventbroker/eventbroker/broker/event/internal/pqueue"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A keyCursor is at a record of an entry or of its backlog.
type keyCursor struct {
	entry  *entry
	index  int             // in the backlog, or -1 for the entry's own record
	record stored.Numbered // has only the offset if index is -1
}

func (c *keyCursor) Before(other *keyCursor) bool { return c.record.Number < other.record.Number }

// recordsFrom merges the records of all keys from the offset on, by their offsets.
//
// An entry gets its cursor only after its parent in the heap, so the first records of a large window come quickly. But
// the heap may not know where the backlog of a redelivery begins, so with redeliveries all entries get a cursor first.
func (w *window) recordsFrom(from int64) iter.Seq[stored.Numbered] {
	return func(yield func(stored.Numbered) bool) {
		m := keyMerge{window: w, from: from}
		isLazy := w.redeliveries == 0
		if isLazy {
			m.addSubtree(0)
		} else {
			for _, e := range w.entries {
				m.addEntry(e)
			}
		}
		for len(m.cursors) > 0 {
			c := m.cursors.RemoveFirst()
			if c.index < 0 {
				c.record.Record = w.entryRecord(c.entry)
			}
			if !yield(c.record) {
				return
			}
			if c.index < 0 && isLazy {
				m.addChildren(c.entry.index)
			}
			m.addHeldBack(c.entry, c.index+1)
		}
	}
}

// A keyMerge has the cursors of [window.recordsFrom].
type keyMerge struct {
	window  *window
	from    int64
	cursors pqueue.Queue[*keyCursor]
}

// addSubtree adds the entry at this index of the heap, and also its children if its own record is skipped.
func (m *keyMerge) addSubtree(index int) {
	if index >= len(m.window.entries) {
		return
	}
	e := m.window.entries[index]
	m.addEntry(e)
	if e.Offset < m.from {
		m.addChildren(index)
	}
}

func (m *keyMerge) addChildren(index int) {
	m.addSubtree(2*index + 1)
	m.addSubtree(2*index + 2)
}

// addEntry adds a cursor at the first wanted record of the entry and its backlog.
func (m *keyMerge) addEntry(e *entry) {
	isWanted := func(i int) bool { return m.window.heldBackAt(e, i).Number >= m.from }
	switch {
	case !e.Letter && e.Offset >= m.from:
		m.cursors.Add(&keyCursor{e, -1, stored.Numbered{Number: e.Offset}})
	case e.backlog.len() > 0 && isWanted(0): // the search would read blocks from the middle of the backlog
		m.addHeldBack(e, 0)
	default:
		m.addHeldBack(e, sort.Search(e.backlog.len(), isWanted))
	}
}

func (m *keyMerge) addHeldBack(e *entry, index int) {
	if index < e.backlog.len() {
		m.cursors.Add(&keyCursor{e, index, m.window.heldBackAt(e, index)})
	}
}
