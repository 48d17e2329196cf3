package stored

import (
	"encoding/binary"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Record is the content of a record. Its payload and its attributes share a string, so that a record without
// attributes takes no memory for them.
//
// From level 6 on, a record that was delayed ends with the time at which it was due. That time has [DueBytes], and
// attributes have whole words, so the length shows whether it is there. No user sees it, and no limit counts it.
//
// In a block, a record is Attributes in 32 bits, and Text.
type Record struct {
	Text       string // the payload, the attributes, and perhaps the due time
	Attributes int32  // length of all after the payload
}

const (
	lengthBytes = 4 // in a block, of the length of the attributes
	numberBytes = 8 // in a block, of an offset, a time or another number

	// DueBytes is the length of the due time of a published record. It suffices for the year 9999.
	DueBytes = 6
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

// Frame returns the attributes.
func (r Record) Frame() base.Attributes {
	return base.Attributes(r.Text[len(r.Text)-int(r.Attributes) : len(r.Text)-r.dueLength()])
}

func (r Record) dueLength() int { return int(r.Attributes & (numberBytes - 1)) }

// IsValid reports whether a record from outside has the right form. The other methods rely on that.
func (r Record) IsValid() bool {
	hasValidDue := r.dueLength() == 0 || (r.dueLength() == DueBytes && r.Attributes > DueBytes)
	return r.Attributes >= 0 && int(r.Attributes) <= len(r.Text) && hasValidDue && base.ValidAttributes(r.Frame())
}

// CanBeDelayed is IsValid for a delayed record. [Record.WithDue] needs attributes, and no due time.
func (r Record) CanBeDelayed() bool { return r.IsValid() && r.Attributes != 0 && r.dueLength() == 0 }

// Size returns the number of bytes that the option MaxBytes counts for the record (OP-03).
func (r Record) Size() int { return broker.RecordBytes + len(r.Text) - r.dueLength() }

// Arrival returns the time by which a start selects the record (EX-47), in milliseconds since 1970: the later of its
// time and its due time. It returns 0 if the record has no attributes.
func (r Record) Arrival() int64 {
	switch {
	case r.Attributes == 0:
		return 0
	case r.dueLength() == 0:
		return decodeNumber(string(r.Frame()))
	}
	var due [numberBytes]byte
	copy(due[:], r.Text[len(r.Text)-DueBytes:])
	return int64(binary.LittleEndian.Uint64(due[:]))
}

// WithDue returns a delayed record as it enters the log.
func (r Record) WithDue(due int64) Record {
	if due <= r.Arrival() {
		return r
	}
	var number [numberBytes]byte
	binary.LittleEndian.PutUint64(number[:], uint64(min(due, base.End)))
	return Record{Text: r.Text + string(number[:DueBytes]), Attributes: r.Attributes + DueBytes}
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

// RecordIn returns the record of an item that [Record.AppendItem] has made. It shares the item's memory.
func RecordIn(item []byte) Record {
	return decodeRecord(unsafe.String(unsafe.SliceData(item), len(item)))
}

// DescribeRecord is [block.Writer.Describe] for a log.
func DescribeRecord(s *block.Span, item []byte) {
	r := RecordIn(item)
	isFirst := s.Bound == 0
	s.Timed = (isFirst || s.Timed) && r.Attributes != 0
	s.Bound = max(s.Bound, r.Arrival()+1)
	s.Uncounted += r.dueLength()
}

func decodeRecord(item string) Record {
	attributes := binary.LittleEndian.Uint32([]byte(item[:lengthBytes]))
	return Record{Text: item[lengthBytes:], Attributes: int32(attributes)}
}

// ReadRecord returns a record of a partition's log. It fails like [block.Must]; the error names the records
// of the block.
func ReadRecord(from remote.BlockReader, log *block.Queue, topic string, partition int, offset int64) Record {
	item, err := readQueued(from, log, offset, lengthBytes)
	if err != nil {
		err = withOffsets(err, log, log.SpanOf(offset), topic, partition)
	}
	return decodeRecord(block.Must(item, err))
}

func withOffsets(err error, log *block.Queue, s *block.Span, topic string, partition int) error {
	return remote.WithContent(err, "the offsets %d through %d of partition %d of topic %q",
		max(s.First, log.First), s.End()-1, partition, topic)
}

// BytesOf returns the sum of [Record.Size] for a block of a log, without reading it.
func BytesOf(s *block.Span) int {
	return int(s.Size) - s.Uncounted + (broker.RecordBytes-RecordItemOverhead)*s.Count
}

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

// ItemLen returns the length of the record's item.
func (n Numbered) ItemLen() int { return numberBytes + lengthBytes + len(n.Record.Text) }

func decodeNumbered(item string) Numbered {
	return Numbered{Number: decodeNumber(item), Record: decodeRecord(item[numberBytes:])}
}

// ReadNumbered returns an item of a queue of [Numbered] records. It fails like [block.Must].
func ReadNumbered(from remote.BlockReader, q *block.Queue, number int64) Numbered {
	item, err := readQueued(from, q, number, numberBytes+lengthBytes)
	return decodeNumbered(block.Must(item, remote.WithContent(err, "held-back records of a key")))
}

func appendNumber(dst []byte, n int64) []byte {
	return binary.LittleEndian.AppendUint64(dst, uint64(n))
}

func decodeNumber(item string) int64 {
	return int64(binary.LittleEndian.Uint64([]byte(item[:numberBytes])))
}

// ReadNumber returns the number of the [Numbered] record at this place of the queue, or -1 if it cannot read the block.
func ReadNumber(from remote.BlockReader, q *block.Queue, place int64) int64 {
	item, err := q.At(from, place)
	if err != nil {
		return -1
	}
	return decodeNumber(item)
}

// NumbersBelow returns the numbers below the limit from a sorted queue of [Numbered] records. If it cannot read a
// block, it returns false. A replay gets the same result, even if the damage differs by then.
func NumbersBelow(from remote.BlockReader, q *block.Queue, limit int64) (numbers []int64, isComplete bool) {
	if q.Len() == 0 {
		return nil, true
	}
	const unreadable = "?" // is shorter than a number
	key := readKey{kind: numbersRead, a: lastBlockOf(q), b: uint64(limit)}
	encoded := recall(from, key, func(blocks remote.BlockReader) string {
		var found []byte
		for i := q.First; i < q.End; i++ {
			item, err := q.At(blocks, i)
			if err != nil {
				return unreadable
			}
			if decodeNumber(item) >= limit {
				break
			}
			found = append(found, item[:numberBytes]...)
		}
		return string(found)
	})
	for ; len(encoded) >= numberBytes; encoded = encoded[numberBytes:] {
		numbers = append(numbers, decodeNumber(encoded))
	}
	return numbers, encoded != unreadable
}
