package wal

import (
	"encoding/binary"
	"hash/crc32"
)

// FrameHead is the size of a frame without its body.
//
// A frame is the 32-bit length of its body, a CRC-32C of the length and the body, and the body. The CRC begins
// with the CRC of the frame before, so an old frame in reused space is never valid. An empty frame, the end marker,
// follows the last frame; the next frame overwrites it.
const FrameHead = 8

var (
	le         = binary.LittleEndian
	castagnoli = crc32.MakeTable(crc32.Castagnoli)
)

// Checksum returns the CRC-32C of the data, beginning with the seed.
func Checksum(seed uint32, data []byte) uint32 { return crc32.Update(seed, castagnoli, data) }

// FrameSum returns the checksum that a frame must have after a frame with the checksum before.
func FrameSum(before uint32, frame []byte) uint32 {
	return Checksum(Checksum(before, frame[:4]), frame[FrameHead:])
}

// Seal sets the length and the checksum of a frame, and returns the checksum.
func Seal(frame []byte, before uint32) uint32 {
	le.PutUint32(frame, uint32(len(frame)-FrameHead))
	sum := FrameSum(before, frame)
	le.PutUint32(frame[4:], sum)
	return sum
}

// AppendEndMarker appends the end marker that follows a frame with the checksum before.
func AppendEndMarker(dst []byte, before uint32) []byte {
	return le.AppendUint32(le.AppendUint32(dst, 0), FrameSum(before, Zeros[:FrameHead]))
}

// ReadHead returns the size and the checksum that the frame at the beginning of data claims to have. data must have
// [FrameHead] bytes.
func ReadHead(data []byte) (size int64, sum uint32) {
	return FrameHead + int64(le.Uint32(data)), le.Uint32(data[4:])
}

// ReadFrame returns the body of the frame at the beginning of data, and whether the frame is intact.
func ReadFrame(data []byte, before uint32) (body []byte, intact bool) {
	if len(data) < FrameHead {
		return nil, false
	}
	size, sum := ReadHead(data)
	if size > int64(len(data)) || sum != FrameSum(before, data[:size]) {
		return nil, false
	}
	return data[FrameHead:size], true
}
