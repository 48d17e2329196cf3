// Package block keeps lists of items in the blocks of a file. An item is a string of bytes; package stored says
// what the bytes mean. This package reaches the disk only through [remote.BlockReader] and [remote.BlockWriter].
//
// A block has its items, and then for each item the 32-bit number of the bytes up to its end.
package block

import (
	"encoding/binary"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// ItemOverhead is the number of bytes that a block needs for an item beside its content.
const ItemOverhead = 4

// Item returns item i of a block that has this content and this number of items.
func Item(content string, count, i int) string {
	ends := content[len(content)-ItemOverhead*count:]
	start := 0
	if i > 0 {
		start = readEnd(ends, i-1)
	}
	return content[start:readEnd(ends, i)]
}

func readEnd(ends string, i int) int {
	return int(binary.LittleEndian.Uint32([]byte(ends[ItemOverhead*i:][:ItemOverhead])))
}

// AddFreed returns the freed bytes of a block after it has lost an item of this length. The block still needs the
// rest of its size. isWhole says that it has lost no item before.
//
// A block that has lost items and has 0 freed bytes is uncounted: an earlier level or a salvage has removed the items.
// It stays uncounted, because a part of the sum would pass for the whole sum.
func AddFreed(freed int, isWhole bool, item int) int {
	if freed == 0 && !isWhole {
		return 0
	}
	return freed + item + ItemOverhead
}

// Must returns the value. If err is not nil, it ends the call with a panic of type [remote.BlockError].
func Must[T any](value T, err error) T {
	if err != nil {
		panic(remote.BlockError{Err: err})
	}
	return value
}

// Count returns the number of items of a block that comes from outside, or 0 if it is malformed.
func Count(content string) int {
	if len(content) < ItemOverhead {
		return 0
	}
	size := readEnd(content[len(content)-ItemOverhead:], 0)
	if size < 0 || size > len(content) || (len(content)-size)%ItemOverhead != 0 {
		return 0
	}
	ends := content[size:]
	count := len(ends) / ItemOverhead
	for i := 1; i < count; i++ {
		if readEnd(ends, i) < readEnd(ends, i-1) {
			return 0
		}
	}
	return count
}
