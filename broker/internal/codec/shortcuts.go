package codec

import (
	"encoding/binary"
	"math/bits"
	"unsafe"
)

// zeroTime has the 7 bytes of the zero time as a little-endian number: the varint of its seconds, and 0 nanoseconds.
const (
	zeroTime     = 0x00_03_ce_f9_8f_db_ff
	zeroTimeSize = 7
)

// signed returns the number that an unsigned varint stands for.
func signed(u uint64) int64 { return int64(u>>1) ^ -int64(u&1) }

// decodeSimple does what [decoder.decode] would do, from step i and from this index of the data on. It stops at the
// first part that needs memory or is malformed, and returns both indexes. The data must have all the steps, and
// at least 8 bytes. If borrows is true, a string needs no memory, because it is a part of the data.
//
// Each process of a file decodes the calls of all others, and most fields of a call are empty. So it skips these in
// runs. It calls no function that is not inlined, because its variables then stay in registers.
func decodeSimple(steps []step, i int, data []byte, at int, value unsafe.Pointer, borrows bool) (int, int) {
	for uint(i) < uint(len(steps)) {
		s := &steps[i]
		word := wordAt(data, at)
		if byte(word) == 0 && s.run > 0 {
			empty := min(bits.TrailingZeros64(word)/8, s.run)
			i += empty
			at += empty
			continue
		}
		u, size := word&0xff, 1
		if u >= 0x80 {
			if s.kind == timeKind && word<<8>>8 == zeroTime {
				i++
				at += zeroTimeSize
				continue
			}
			if u, size = varintIn(word); size > 8 {
				break
			}
		}
		n := signed(u)
		switch part := unsafe.Add(value, s.offset); {
		case s.kind == stringKind && borrows && n > 0 && n <= int64(len(data)-at-size):
			*(*string)(part) = unsafe.String(&data[at+size], n)
			size += int(n)
		case s.kind == intKind:
			*(*int)(part) = int(n)
		case s.kind == int64Kind:
			*(*int64)(part) = n
		case s.kind == boolKind:
			*(*bool)(part) = n != 0
		default:
			return i, at
		}
		i++
		at += size
	}
	return i, at
}

// wordAt returns the 8 bytes from this index on as a little-endian number. Behind the end of the data they are 0xff,
// which ends no varint.
func wordAt(data []byte, at int) uint64 {
	if at+8 <= len(data) {
		return binary.LittleEndian.Uint64(data[at : at+8])
	}
	return ^(^binary.LittleEndian.Uint64(data[len(data)-8:]) >> uint(8*(at+8-len(data))))
}

// varintIn returns the unsigned varint with which the bytes of the word begin, and its size. The size is 9 if the word
// lacks the end. A duration has 5 to 7 bytes, and a loop over them would take several times as long.
func varintIn(word uint64) (u uint64, size int) {
	ends := ^word & 0x8080808080808080
	u = word & (ends ^ (ends - 1)) // without the bytes behind the first end
	// Neighbours move together: groups of 7 bits, then of 14, then of 28.
	u = u&0x007f007f007f007f | u&0x7f007f007f007f00>>1
	u = u&0x00003fff00003fff | u&0x3fff00003fff0000>>2
	u = u&0x000000000fffffff | u&0x0fffffff00000000>>4
	return u, bits.TrailingZeros64(ends)/8 + 1
}
