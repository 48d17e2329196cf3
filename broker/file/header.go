package file

import (
	"bytes"
	"errors"
	"fmt"
	"sync"

	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

// The file begins with two copies of its header, each at the beginning of a page.
const (
	magic          = wal.EventMagic
	format         = 1
	headerSize     = wal.HeaderSize
	pageSize       = wal.PageSize
	headerAreaSize = wal.HeaderAreaSize
)

// An epoch locates a checkpoint and the journal that follows it. Positions count the bytes of all journals, so they
// only rise.
type epoch struct {
	Checkpoint remote.Block
	Start      int64 // position of the journal's first frame
	Room       int64 // size of the journal
}

func (ep *epoch) extent() extent {
	return extent{ep.Checkpoint.Offset, ep.Checkpoint.Size + ep.Room}
}

// offset returns where in the file a position of the journal is.
func (ep *epoch) offset(position int64) int64 {
	return ep.Checkpoint.Offset + ep.Checkpoint.Size + position - ep.Start
}

// A header says how far the disk certainly has the calls. The zero value belongs to a file whose creation
// has not ended.
type header struct {
	ID    uint64 // identifies the file; a backup gets a new ID
	Epoch epoch
	End   int64 // a position in the journal of Epoch

	IsBackup bool // the file is a backup, unless its journal goes beyond End
}

// writeHeader writes the copy 0 or 1.
func (s *store) writeHeader(which int, h header) error {
	return s.write(wal.EncodeHeader(magic, format, &h), int64(which)*pageSize)
}

// endsAt reports whether the end marker is at the header's end, as in a copy of the closed file.
func (s *store) endsAt(h header) bool {
	length, err := s.read(make([]byte, 4), h.Epoch.offset(h.End))
	return err == nil && bytes.Equal(length, wal.Zeros[:4])
}

// headerAreas saves garbage, because connections verify their file ten times a second.
var headerAreas = sync.Pool{New: func() any { return new([headerAreaSize]byte) }}

// readHeaders returns the intact copies, the first copy first. An empty file has one zero header.
func (s *store) readHeaders() (intact []header, err error) {
	buffer := headerAreas.Get().(*[headerAreaSize]byte)
	defer headerAreas.Put(buffer)
	area, err := s.read(buffer[:], 0)
	if err != nil {
		return nil, err
	}
	if wal.IsBlank(area) {
		return []header{{}}, nil
	}
	if bytes.HasPrefix(area, []byte(archive.Magic)) {
		return nil, osfile.InvalidPath(s.path, "is the backup of a cluster, which only `eventbroker restore` reads")
	}
	intact, err = wal.DecodeHeaders[header](area, magic, format)
	if has, isNewer := errors.AsType[wal.FormatError](err); isNewer {
		return nil, newerError(s.path, "format", int(has), format)
	}
	switch {
	case wal.HasMagic(area, wal.PubSubMagic):
		return nil, fmt.Errorf("%w, but of pub-sub", foreignError(s.path))
	case !wal.HasMagic(area, magic) && !s.hasSecondCopy(): // with the checkpoint's copy, a salvage needs no header
		return nil, foreignError(s.path)
	case len(intact) == 0:
		return nil, damagedError(s.path, "its header is cut off or has a wrong checksum")
	}
	return intact, nil
}

// setHeader writes both copies of the header, with a sync before each. No other connection may have the file open.
func (s *store) setHeader(h header) error {
	return runSteps(
		s.sync,
		func() error { return s.writeHeader(0, h) },
		s.sync,
		func() error { return s.writeHeader(1, h) },
	)
}
