package stored

import (
	"encoding/binary"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Record is the content of a record. Its payload and its attributes share a string, so that a record without
// attributes takes no memory for them.
//
// In a block, it is the 32-bit length of its attributes, and its text.
type Record struct {
	Text       string // the payload, and then the attributes
	Attributes int32  // length of the attributes
}

const (
	lengthBytes = 4 // in a block, of the length of the attributes
	numberBytes = 8 // in a block, of an offset, a time or another number

	// RecordItemOverhead is the number of bytes that a [Record] takes in a block beside its text.
	RecordItemOverhead = lengthBytes + block.ItemOverhead
	// MovedItemOverhead is the most bytes that a [Delayed] or [Numbered] record takes in a block beside its text.
	MovedItemOverhead = RecordItemOverhead + 2*numberBytes
)

// RecordOf returns the content of a dead letter.
func RecordOf(r *base.ConsumerRecord) Record {
	return Record{Text: r.Payload + string(r.Attributes), Attributes: int32(len(r.Attributes))}
}

// Payload returns the first part of the text.
func (r Record) Payload() string { return r.Text[:len(r.Text)-int(r.Attributes)] }

// Frame returns the second part of the text.
func (r Record) Frame() base.Attributes {
	return base.Attributes(r.Text[len(r.Text)-int(r.Attributes):])
}

// Size returns the number of bytes that the option MaxBytes counts for the record (OP-03).
func (r Record) Size() int { return broker.RecordBytes + len(r.Text) }

// Time returns the record's time in milliseconds since 1970, or 0 if it has no attributes.
func (r Record) Time() int64 {
	if r.Attributes == 0 {
		return 0
	}
	return decodeNumber(string(r.Frame()))
}

// KeyHash returns the FNV-1a hash of the record's key, or 0 if it has no key. A window keeps only the hash,
// because keys may be long. Keys with the same hash wait for each other, which keeps both in order.
func (r Record) KeyHash() uint64 {
	key := r.Frame().Key()
	if key == "" {
		return 0
	}
	hash := uint64(14695981039346656037)
	for i := range len(key) {
		hash = (hash ^ uint64(key[i])) * 1099511628211
	}
	return max(hash, 1)
}

// AppendItem appends the record as an item of a block.
func (r Record) AppendItem(dst []byte) []byte {
	dst = binary.LittleEndian.AppendUint32(dst, uint32(r.Attributes))
	return append(dst, r.Text...)
}

// ItemTime is [Record.Time] for the result of [Record.AppendItem].
func ItemTime(item []byte) int64 {
	attributes := int(binary.LittleEndian.Uint32(item))
	if attributes == 0 {
		return 0
	}
	return int64(binary.LittleEndian.Uint64(item[len(item)-attributes:]))
}

func decodeRecord(item string) Record {
	attributes := binary.LittleEndian.Uint32([]byte(item[:lengthBytes]))
	return Record{Text: item[lengthBytes:], Attributes: int32(attributes)}
}

// ReadRecord returns a record of a partition's log. It fails like [block.Must]; the error names the records
// of the block.
func ReadRecord(from remote.BlockReader, log *block.Queue, topic string, partition int, offset int64) Record {
	item, err := log.At(from, offset)
	if err != nil {
		err = withOffsets(err, log, log.SpanOf(offset), topic, partition)
	}
	return decodeRecord(block.Must(item, err))
}

func withOffsets(err error, log *block.Queue, s *block.Span, topic string, partition int) error {
	return remote.WithContent(err, "the offsets %d through %d of partition %d of topic %q",
		max(s.First, log.First), s.End()-1, partition, topic)
}

// FindTime returns the offset of the log's first record whose time is at least this time, and whether there is one. It
// reads only the blocks that may have such a record, and fails like [ReadRecord].
func FindTime(from remote.BlockReader, log *block.Queue, topic string, partition int, at int64) (int64, bool) {
	for i := range log.Blocks {
		s := &log.Blocks[i]
		if s.Bound != 0 && s.Bound <= at {
			continue
		}
		content, err := remote.ReadOnce(from, s.Block)
		block.Must(content, withOffsets(err, log, s, topic, partition))
		for offset := max(s.First, log.First); offset < s.End(); offset++ {
			if decodeRecord(block.Item(content, s.Count, int(offset-s.First))).Time() >= at {
				return offset, true
			}
		}
	}
	return 0, false
}

// BytesOf returns the sum of [Record.Size] for a block of a log, without reading it.
func BytesOf(s *block.Span) int { return int(s.Size) + (broker.RecordBytes-RecordItemOverhead)*s.Count }

// BytesBefore returns the right value of [block.Queue.Freed] for a log. It fails like [ReadRecord].
func BytesBefore(from remote.BlockReader, log *block.Queue, topic string, partition int) (bytes int) {
	if len(log.Blocks) == 0 {
		return 0
	}
	for offset := log.Blocks[0].First; offset < log.First; offset++ {
		bytes += ReadRecord(from, log, topic, partition, offset).Size()
	}
	return bytes
}

// A Numbered is a record with its offset. In a block, it is the 64-bit offset and a [Record].
type Numbered struct {
	Number int64
	Record Record
}

// AppendItem appends the record as an item of a block.
func (n Numbered) AppendItem(dst []byte) []byte {
	return n.Record.AppendItem(appendNumber(dst, n.Number))
}

func decodeNumbered(item string) Numbered {
	return Numbered{Number: decodeNumber(item), Record: decodeRecord(item[numberBytes:])}
}

// ReadNumbered returns an item of a queue of [Numbered] records. It fails like [block.Must].
func ReadNumbered(from remote.BlockReader, q *block.Queue, number int64) Numbered {
	item, err := q.At(from, number)
	return decodeNumbered(block.Must(item, remote.WithContent(err, "held-back records of a key")))
}

func appendNumber(dst []byte, n int64) []byte {
	return binary.LittleEndian.AppendUint64(dst, uint64(n))
}

func decodeNumber(item string) int64 {
	return int64(binary.LittleEndian.Uint64([]byte(item[:numberBytes])))
}
