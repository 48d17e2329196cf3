package file

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The file begins with two copies of its header, each at the beginning of a page.
const (
	magic      = "eventbroker file"
	format     = 1
	anchorSize = 512
	pageSize   = 4096
	headerSize = 2 * pageSize
)

// A base locates a checkpoint and the journal that follows it. Positions count the bytes of all journals, so they
// only rise.
type base struct {
	Checkpoint remote.Block
	Start      int64 // position of the journal's first frame
	Room       int64 // size of the journal
}

func (b *base) extent() extent { return extent{b.Checkpoint.Offset, b.Checkpoint.Size + b.Room} }

// offset returns where in the file a position of the journal is.
func (b *base) offset(position int64) int64 {
	return b.Checkpoint.Offset + b.Checkpoint.Size + position - b.Start
}

// An anchor says how far the disk certainly has the calls. The zero value belongs to a file whose creation
// has not ended.
type anchor struct {
	ID   uint64 // identifies the file; a backup gets a new ID
	Base base
	End  int64 // a position in the journal of Segment

	IsBackup bool // the file is a backup, and nothing has changed it
}

// writeAnchor writes the copy 0 or 1.
func (s *store) writeAnchor(which int, a anchor) error {
	sector, _ := binary.Append(le.AppendUint32([]byte(magic), format), le, &a)
	sector = append(sector, zeros[:anchorSize-4-len(sector)]...)
	return s.write(le.AppendUint32(sector, crc32.Checksum(sector, castagnoli)), int64(which)*pageSize)
}

// endsAt reports whether the end marker is at the header's end, as in a copy of the closed file.
func (s *store) endsAt(a anchor) bool {
	length, err := s.read(make([]byte, 4), a.Base.offset(a.End))
	return err == nil && bytes.Equal(length, zeros[:4])
}

// readAnchors returns the intact copies, the first copy first. An empty file has one zero anchor.
func (s *store) readAnchors() (intact []anchor, err error) {
	header, err := s.read(make([]byte, headerSize), 0)
	if err != nil {
		return nil, err
	}
	if len(header) <= anchorSize && bytes.Equal(header, zeros[:len(header)]) { // also after a loss of power
		return []anchor{{}}, nil
	}
	if bytes.HasPrefix(header, []byte(archive.Magic)) {
		return nil, invalidPath(s.path, "is the backup of a cluster, which only `eventbroker restore` reads")
	}
	isOurs := false
	for page := range slices.Chunk(header, pageSize) {
		if !bytes.HasPrefix(page, []byte(magic)) {
			continue
		}
		isOurs = true
		if len(page) < anchorSize || le.Uint32(page[anchorSize-4:]) != crc32.Checksum(page[:anchorSize-4], castagnoli) {
			continue
		}
		if has := int(le.Uint32(page[len(magic):])); has != format {
			return nil, newerError(s.path, "format", has, format)
		}
		var a anchor
		_, _ = binary.Decode(page[len(magic)+4:], le, &a)
		intact = append(intact, a)
	}
	switch {
	case !isOurs:
		return nil, foreignError(s.path)
	case len(intact) == 0:
		return nil, damagedError(s.path, "its header is cut off or has a wrong checksum")
	}
	return intact, nil
}

// setAnchor writes both copies of the header, with a sync before each. No other connection may have the file open.
func (s *store) setAnchor(a anchor) error {
	return runSteps(s.sync, func() error { return s.writeAnchor(0, a) }, s.sync, func() error { return s.writeAnchor(1, a) })
}
