package state

// From level 7 on, the event broker keeps its lists in the same blocks as in a file. The blocks show in results, for
// example in where a history begins. So an entry of the log orders each checkpoint, and every replica makes the same
// pages in its memory. No option of a replica affects the state, except through the entries that it appends.

import (
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Paged returns the event broker, or nil.
func (s *State) Paged() remote.Paged {
	m, _ := s.Machines["event"].(remote.Paged)
	return m
}

// checkpoint moves the event broker's lists into pages, and returns the snapshot that refers to them.
func (s *State) checkpoint(blockSize int64, rewrite remote.Rewrite) *Snapshot {
	w := pages.NewWriter(s.Reader, blockSize)
	m := s.Paged()
	var rest []byte
	if m != nil {
		rest = m.WriteBlocks(s.Level, s.Reader, w, rewrite)
	}
	s.writeUploads(w)
	s.Pages = w.Finish(s.Position, rest)
	if m != nil {
		if err := s.resume(m, rest); err != nil {
			panic(err) // it has just written that state
		}
	}
	s.Pages.Bytes = s.StoredBytes()
	return new(s.snapshotWith(true, func(remote.Paged) any { return rest }))
}

// resume gives the event broker a state that refers to s.Pages.
func (s *State) resume(m remote.Paged, saved []byte) error {
	s.PagedSize = len(saved)
	err := m.Resume(s.Level, s.Reader, saved)
	if len(s.Pages.Lost) > 0 {
		m.ExpectDamage()
	}
	return err
}
