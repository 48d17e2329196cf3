package pages

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The sizes at which a block may count as complete.
const (
	MinBlock = 64
	MaxBlock = 256 << 10
)

// maxContent is the most bytes of blocks in a page. With its checksum and in Base64, a page fits into 512 KiB. The
// offset of a block is the number of its first page times maxContent, plus its place in that page.
const maxContent = 320 << 10

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// An ID identifies a page. Because of the sum, replicas that differ overwrite none of each other's pages.
type ID struct {
	Number int64
	Sum    uint64 // of all pages of its checkpoint
}

const nameFormat = "%d-%x"

// String returns the name of the page in a [Store].
func (id ID) String() string { return fmt.Sprintf(nameFormat, id.Number, id.Sum) }

// ParseName is the reverse of [ID.String]. It returns false for any other name.
func ParseName(name string) (id ID, ok bool) {
	_, err := fmt.Sscanf(name, nameFormat, &id.Number, &id.Sum)
	return id, err == nil && id.String() == name
}

// IsIntact reports whether the data ends with the checksum that it must have as this page.
func (id ID) IsIntact(data []byte) bool {
	n := len(data) - crc32.Size
	return n >= 0 && checksum(id.Number, data[:n]) == binary.LittleEndian.Uint32(data[n:])
}

func checksum(number int64, content []byte) uint32 {
	sum := crc32.Checksum(binary.AppendVarint(nil, number), castagnoli)
	return crc32.Update(sum, castagnoli, content)
}

// pagesOf returns the numbers of the block's first and last page.
func pagesOf(b remote.Block) (first, last int64) {
	return b.Offset / maxContent, (b.Offset + max(b.Size, 1) - 1) / maxContent
}
