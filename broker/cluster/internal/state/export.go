package state

import (
	"bufio"
	"cmp"
	"hash/crc32"
	"io"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Export returns a snapshot with all records. It reads the pages while it is written, through a cache of its own.
// It also streams a state without pages, because the stream leaves out what a backup must not have (MV-07).
func (s *State) Export(cache *pages.Cache) Snapshot {
	level := s.Level
	copied := s.snapshotWith(true, func(m remote.Paged) any {
		reader := s.Reader.Clone(cache)
		saved := m.State(codec.Latest)
		return streamedPart(func(w io.Writer) (err error) {
			defer pages.Catch(&err)
			return m.Stream(level, reader, saved, w)
		})
	})
	copied.Meta.Pages = nil
	return copied
}

// ToArchive converts a stored snapshot, and returns its number of clients. The bytes of the brokers are the
// same in both. It fails like Read, or with the writer's error.
func ToArchive(from io.Reader, to io.Writer) (clients int, err error) {
	sum := crc32.NewIEEE()
	watched := &archive.Source{Reader: from}
	r := bufio.NewReaderSize(io.TeeReader(watched, sum), 64<<10)
	damaged := func() error { return cmp.Or(watched.Err, errBrokenSnapshot) }
	first, err := r.ReadByte()
	if err != nil {
		return 0, damaged()
	}
	level := codec.Level(first) // the level of the session
	if err := protocol.CheckLevel(codec.Latest, level); err != nil {
		return 0, err
	}
	var meta Metadata
	if level.Read(r, &meta) != nil {
		return 0, damaged()
	}
	head := meta.Head()
	return meta.Users(), head.WriteAround(to, level, func(w io.Writer) error {
		for isLast := false; !isLast; {
			data, _ := r.Peek(r.Size()) // watched keeps the error
			isLast = len(data) < r.Size()
			brokers := data[:max(len(data)-crc32.Size, 0)] // the last bytes may be the checksum
			if _, err := w.Write(brokers); err != nil {
				return err
			}
			_, _ = r.Discard(len(brokers)) // they are in the buffer
		}
		if watched.Err != nil || sum.Sum32() != CRCResidue {
			return damaged()
		}
		return nil
	})
}

// Users returns the number of connections that use a broker. It leaves out sessions whose lease has ended, and the
// sessions in which replicas drop expired data.
func (m *Metadata) Users() (n int) {
	for _, c := range m.Sessions {
		if c != nil && c.System != "" && !c.Absent && c.Lease != ExpiryLease {
			n++
		}
	}
	return n
}

// Head returns the beginning of an archive with the brokers.
func (m *Metadata) Head() archive.Head {
	head := archive.Head{Time: m.Time, Settings: map[string]remote.Settings{}}
	for name, s := range m.Settings {
		head.Settings[name] = s
	}
	return head
}

// MayBeExported reports whether a client may be making a backup. A backup does not renew its lease meanwhile.
func (s *State) MayBeExported() bool {
	for _, c := range s.Sessions {
		if c.System == "" {
			return true
		}
	}
	return s.Users() > 0
}
