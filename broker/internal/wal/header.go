package wal

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
)

// A file begins with two copies of its header, each at the beginning of a page. A copy is one sector: the magic, the
// 32-bit number of the format, the fields, zeros, and a CRC-32C of all that.
const (
	HeaderSize     = 512
	PageSize       = 4096
	HeaderAreaSize = 2 * PageSize
)

// The magics tell the kinds of files apart.
const (
	EventMagic  = "eventbroker file"
	PubSubMagic = "eventbroker subs"
)

// EncodeHeader returns a copy of a header. fields points to a struct of a fixed size.
func EncodeHeader(magic string, format uint32, fields any) []byte {
	sector, _ := binary.Append(le.AppendUint32([]byte(magic), format), le, fields)
	sector = append(sector, Zeros[:HeaderSize-4-len(sector)]...)
	return le.AppendUint32(sector, Checksum(0, sector))
}

// IsBlank reports whether a file with this header area is empty, or has lost its first sector in a loss of power.
func IsBlank(area []byte) bool {
	return len(area) <= HeaderSize && bytes.Equal(area, Zeros[:len(area)])
}

// HasMagic reports whether a copy in the header area begins with the magic. The copy may be damaged.
func HasMagic(area []byte, magic string) bool {
	for page := range slices.Chunk(area, PageSize) {
		if bytes.HasPrefix(page, []byte(magic)) {
			return true
		}
	}
	return false
}

// A FormatError is the format of an intact header that its reader does not know.
type FormatError uint32

func (e FormatError) Error() string { return fmt.Sprintf("unknown format %d", uint32(e)) }

// DecodeHeaders returns the fields of the intact copies in the header area, the first copy first. Its only error is a
// [FormatError].
func DecodeHeaders[Fields any](area []byte, magic string, format uint32) (intact []Fields, err error) {
	for page := range slices.Chunk(area, PageSize) {
		if len(page) < HeaderSize || !bytes.HasPrefix(page, []byte(magic)) ||
			le.Uint32(page[HeaderSize-4:]) != Checksum(0, page[:HeaderSize-4]) {
			continue
		}
		// This follows the checksum, because a flipped bit must not look like the file of a newer version.
		if has := le.Uint32(page[len(magic):]); has != format {
			return nil, FormatError(has)
		}
		var fields Fields
		_, _ = binary.Decode(page[len(magic)+4:], le, &fields)
		intact = append(intact, fields)
	}
	return intact, nil
}
