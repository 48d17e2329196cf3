package disk

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"github.com/eventbroker/eventbroker/broker/internal/random"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// The file has two copies of a header, and frames, both as package wal describes them. The header names the first
// frame of the log. Each frame is a [change] or a [jump], and an end marker follows the last one. The rest of the file
// is free; it has zeros and old frames.
//
// The formats 1 and 2 were databases of bbolt, which convert.go reads.
const format = 3

// A header says where the log begins, and how far the disk certainly has it. A frame that is wrong before that point
// is damage. A later one may come from a loss of power, so the log ends there.
type header struct {
	First  jump
	Length int64 // bytes of the frames
}

func (h header) encode() []byte { return wal.EncodeHeader(wal.PubSubMagic, format, &h) }

// A jump says where the next frame is. Its frame has the kind and these fields, little-endian.
type jump struct {
	Offset int64
	Seed   uint32 // stands for the checksum of the frame before; it is random, so that old frames there are invalid
}

const jumpSize = wal.FrameHead + 1 + 8 + 4

func newJump(offset int64) jump { return jump{offset, random.System.Uint32()} }

func (j jump) appendBody(b []byte) []byte {
	b, _ = binary.Append(append(b, byte(jumpFrame)), binary.LittleEndian, &j)
	return b
}

func decodeJump(body []byte) (j jump, err error) {
	_, err = binary.Decode(body[1:], binary.LittleEndian, &j)
	if err != nil || len(body) != jumpSize-wal.FrameHead || j.Offset < wal.HeaderAreaSize {
		return j, errMalformed
	}
	return j, nil
}

// appendFrame appends a sealed frame, and returns its checksum.
func appendFrame(b []byte, appendBody func([]byte) []byte, before uint32) ([]byte, uint32) {
	start := len(b)
	b = appendBody(append(b, wal.Zeros[:wal.FrameHead]...))
	return b, wal.Seal(b[start:], before)
}

// chunkSize is about how much of a long job is read or written at once.
const chunkSize = 64 << 10

// writeSnapshot writes the frames of a state, and returns their length. They end with the jump next, or if that is nil
// with an end marker.
func writeSnapshot(to io.WriterAt, first jump, topics []engine.KeptTopic, next *jump) (length int64, err error) {
	var chunk []byte
	sum := first.Seed
	for c := range changesOf(topics) {
		if chunk, sum = appendFrame(chunk, c.appendBody, sum); len(chunk) < chunkSize {
			continue
		}
		if _, err := to.WriteAt(chunk, first.Offset+length); err != nil {
			return 0, err
		}
		length += int64(len(chunk))
		chunk = chunk[:0]
	}
	offset := first.Offset + length
	length += int64(len(chunk))
	if next == nil {
		chunk = wal.AppendEndMarker(chunk, sum)
	} else {
		chunk, _ = appendFrame(chunk, next.appendBody, sum)
		length += jumpSize
	}
	_, err = to.WriteAt(chunk, offset)
	return length, err
}

// A newerError is the format of a file that only a later version can read.
type newerError int

func (e newerError) Error() string {
	return fmt.Sprintf("was written by a newer version of EventBroker: it has format %d, "+
		"and this version reads formats up to %d; upgrade EventBroker", int(e), format)
}

var (
	errEventFile = errors.New("it is the file of an event broker, not of pub-sub")
	errNoHeader  = errors.New("both copies of its header are cut off or have a wrong checksum")
	errNoJournal = errors.New("it is no file of pub-sub, or both of its first two pages are damaged")
)

// readHeaderArea returns as much of the header area as the file has.
func readHeaderArea(file io.ReaderAt) ([]byte, error) {
	return readAt(file, make([]byte, wal.HeaderAreaSize), 0)
}

// readAt fills the buffer, and returns the part of it that the file has.
func readAt(file io.ReaderAt, buffer []byte, offset int64) ([]byte, error) {
	n, err := file.ReadAt(buffer, offset)
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return buffer[:n], err
}

// decodeHeader returns the first intact copy of the header.
func decodeHeader(area []byte) (header, error) {
	intact, err := wal.DecodeHeaders[header](area, wal.PubSubMagic, format)
	unknown, _ := errors.AsType[wal.FormatError](err)
	switch {
	case unknown > format:
		return header{}, newerError(unknown)
	case err != nil:
		return header{}, err
	case len(intact) > 0 && intact[0].First.Offset >= wal.HeaderAreaSize:
		return intact[0], nil
	case wal.HasMagic(area, wal.PubSubMagic):
		return header{}, errNoHeader
	case wal.HasMagic(area, wal.EventMagic):
		return header{}, errEventFile
	}
	return header{}, errNoJournal
}
