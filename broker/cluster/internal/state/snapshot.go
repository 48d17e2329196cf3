package state

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Snapshot is a copy of the state: the metadata, and the snapshots of the state machines in the order of their
// names. It shares the payloads with the state, so making it takes little time. Stored, it begins with its level and
// ends with a CRC-32.
type Snapshot struct {
	level codec.Level
	Meta  Metadata
	parts []any
}

// A streamedPart is a part of a snapshot that encodes itself.
type streamedPart func(io.Writer) error

// CRCResidue is the CRC-32 of any data that ends with its own CRC-32.
const CRCResidue = 0x2144df1c

var errBrokenSnapshot = fmt.Errorf("%w: the snapshot is incomplete or has a wrong checksum", broker.ErrDamaged)

// Snapshot returns a copy of the state.
func (s *State) Snapshot() Snapshot {
	return s.snapshotWith(s.Pages != nil, func(m remote.Paged) any { return m.State(s.Level) })
}

// snapshotWith calls pagedPart for the part of a state machine that can have pages, if isPaged is true.
func (s *State) snapshotWith(isPaged bool, pagedPart func(remote.Paged) any) Snapshot {
	meta := s.Metadata
	meta.Settings = maps.Clone(meta.Settings)
	meta.Sessions = map[uint64]*Session{}
	for client, c := range s.Sessions {
		copied := *c
		meta.Sessions[client] = &copied
	}
	var parts []any
	for _, name := range slices.Sorted(maps.Keys(s.Machines)) {
		if m, ok := s.Machines[name].(remote.Paged); ok && isPaged {
			parts = append(parts, pagedPart(m))
		} else {
			parts = append(parts, s.Machines[name].Snapshot())
		}
	}
	return Snapshot{s.Level, meta, parts}
}

// Write writes the snapshot in its stored form.
func (s Snapshot) Write(w io.Writer) error {
	sum := crc32.NewIEEE()
	w = io.MultiWriter(w, sum)
	if _, err := w.Write([]byte{byte(s.level)}); err != nil {
		return err
	}
	for _, part := range append([]any{s.Meta}, s.parts...) {
		var err error
		if stream, ok := part.(streamedPart); ok {
			err = stream(w)
		} else {
			err = s.level.Write(w, part)
		}
		if err != nil {
			return err
		}
	}
	return binary.Write(w, binary.LittleEndian, sum.Sum32())
}

// Read reads a snapshot. It fails with the reader's error, [ErrFormat] or
// [broker.ErrDamaged].
func Read(latest codec.Level, from io.Reader) (*State, error) {
	sum := crc32.NewIEEE()
	watched := &archive.Source{Reader: from}
	r := bufio.NewReader(io.TeeReader(watched, sum))
	s := New()
	if found, err := r.ReadByte(); err == nil {
		s.Level = codec.Level(found)
	}
	if err := protocol.CheckLevel(latest, s.Level); err != nil {
		return nil, err
	}
	snapshots, err := s.readParts(r)
	rest, _ := io.Copy(io.Discard, r)
	if watched.Err != nil {
		return nil, watched.Err
	}
	if err != nil || rest != crc32.Size || sum.Sum32() != CRCResidue {
		return nil, errBrokenSnapshot
	}
	if s.Pages != nil {
		s.Reader.SetTable(s.Pages)
	}
	for name, saved := range snapshots { // only now, because state machines trust their snapshots
		if encoded, isPaged := saved.(*[]byte); !isPaged {
			s.Machines[name].Restore(saved)
		} else if s.resume(s.Paged(), *encoded) != nil {
			return nil, errBrokenSnapshot
		}
	}
	return s, nil
}

// readParts reads the metadata, creates empty state machines, and returns their snapshots.
func (s *State) readParts(r *bufio.Reader) (map[string]any, error) {
	if err := s.Level.Read(r, &s.Metadata); err != nil {
		return nil, err
	}
	snapshots := map[string]any{}
	for _, name := range slices.Sorted(maps.Keys(s.Settings)) {
		if err := s.ensureMachine(name, s.Settings[name]); err != nil {
			return nil, err
		}
		snapshots[name] = s.Machines[name].Snapshot()
		if _, ok := s.Machines[name].(remote.Paged); ok && s.Pages != nil {
			snapshots[name] = new([]byte)
		}
		if err := s.Level.Read(r, snapshots[name]); err != nil {
			return nil, err
		}
	}
	return snapshots, nil
}

// Records returns about how many records the next snapshot would contain. Those of the event broker go into pages.
func (s *State) Records() (n int) {
	for _, m := range s.Machines {
		if counter, ok := m.(remote.Counter); ok {
			n += counter.Records()
		}
	}
	return n
}
