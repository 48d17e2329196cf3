package cluster

// From pagesLevel on, the event broker keeps its lists in the same blocks as in a file. The blocks show in results, for
// example in where a history begins. So an entry of the log orders each checkpoint, and every replica makes the same
// pages in its memory. No option of a replica affects the state, except through the entries that it appends.

import (
	"io"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// paged returns the event broker, or nil.
func (s *state) paged() remote.Paged {
	m, _ := s.machines["event"].(remote.Paged)
	return m
}

// checkpoint moves the event broker's lists into pages, and leaves the snapshot in s.unstored.
func (s *state) checkpoint(blockSize int64) {
	w := pages.NewWriter(s.reader, blockSize)
	m := s.paged()
	var rest []byte
	if m != nil {
		rest = m.WriteBlocks(s.level, s.reader, w)
	}
	s.writeUploads(w)
	s.Pages = w.Finish(s.Position, rest)
	if m != nil {
		if err := s.resume(m, rest); err != nil {
			panic(err) // it has just written that state
		}
	}
	s.Pages.Bytes = s.storedBytes()
	s.tables = append(s.tables, s.Pages)
	s.unstored = new(s.snapshotWith(func(remote.Paged) any { return rest }))
}

// resume gives the event broker a state that refers to s.Pages.
func (s *state) resume(m remote.Paged, saved []byte) error {
	s.pagedSize = len(saved)
	err := m.Resume(s.level, s.reader, saved)
	if len(s.Pages.Lost) > 0 {
		m.ExpectDamage()
	}
	return err
}

// query calls a function that changes nothing. So a missing page is only an error.
func (s *state) query(read func()) (err error) {
	defer pages.Catch(&err)
	defer func() { s.reader.Mode = pages.Strict }()
	s.reader.Mode = pages.Lenient
	read()
	return nil
}

// export returns a snapshot with all records. It reads the pages while it is written, through a cache of its own.
func (s *state) export(client codec.Level, cache *pages.Cache) snapshot {
	level := min(s.level, client)
	copied := s.snapshotWith(func(m remote.Paged) any {
		reader := s.reader.Clone(cache)
		saved := m.State(codec.Latest)
		return streamedPart(func(w io.Writer) (err error) {
			defer pages.Catch(&err)
			return m.Stream(level, reader, saved, w)
		})
	})
	copied.meta.Pages = nil
	if level < s.level { // a backup needs no other metadata
		copied.level = level
		copied.meta = metadata{Time: s.Time, Settings: copied.meta.Settings, Sessions: copied.meta.Sessions}
		for _, c := range copied.meta.Sessions {
			*c = session{ID: c.ID, System: c.System, Lease: c.Lease, Absent: c.Absent}
		}
	}
	return copied
}
