package disk

import (
	"encoding/binary"
	"errors"
	"hash/crc32"

	"github.com/eventbroker/eventbroker/broker/internal/wal"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// The buckets of an old file, each of which maps keys to sealed records. Numbers are
// big-endian, so that keys are in numeric order.
//
// The bucket "format" has two records: "version" => the layout and
// "total" => number of the transaction, sum of the weights of all other records.
//
// That is layout 2. Layout 1 differs:
//
//   - The bucket "format" has no record "total".
//   - A cursor has only next, attempts and lost.
//   - A dead letter has one more byte after its attempts, which is 1 while it is being
//     redelivered. Its attempts then belong to the redelivery.
//   - The file has a list of its free pages.
var (
	formatBucket = []byte("format")
	// topic number, from 1 in the order of creation => retain, name
	topicBucket = []byte("topics")
	// topic number, offset => payload
	messageBucket = []byte("messages")
	// topic number, cursor => next, attempts, lost, again, retries
	cursorBucket = []byte("cursors")
	// topic number, cursor, dead letter's ID => offset, attempts, length of payload, payload, error
	deadLetterBucket = []byte("letters")
)

var buckets = [][]byte{formatBucket, topicBucket, messageBucket, cursorBucket, deadLetterBucket}

var (
	versionKey = []byte("version")
	totalKey   = []byte("total")
)

var errChecksum = errors.New("its checksum is wrong")

// unseal returns the body of a sealed record, which has a checksum of its key and body in front.
func unseal(key, record []byte) ([]byte, error) {
	if len(record) < crc32.Size || string(checksum(key, record[crc32.Size:])) != string(record[:crc32.Size]) {
		return nil, errChecksum
	}
	return record[crc32.Size:], nil
}

// weight returns what a sealed record adds to the total: the square of its checksum. The checksum itself is not enough,
// because it is linear: two records that are both one change too old could cancel each other out.
func weight(record []byte) uint64 {
	sum := uint64(binary.BigEndian.Uint32(record))
	return sum * sum
}

func totalBody(transaction, total uint64) []byte {
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, transaction), total)
}

func checksum(key, body []byte) []byte {
	sum := wal.Checksum(wal.Checksum(0, key), body)
	return binary.BigEndian.AppendUint32(nil, sum)
}

// A reader reads the fields of a key or body. If a field is missing, it sets
// failed and returns zero values.
type reader struct {
	rest   []byte
	failed bool
}

func (r *reader) bytes(n int64) []byte {
	if n < 0 || n > int64(len(r.rest)) {
		r.failed = true
		n = 0
	}
	field := r.rest[:n]
	r.rest = r.rest[n:]
	return field
}

func (r *reader) int() int64 {
	if field := r.bytes(8); len(field) == 8 {
		return int64(binary.BigEndian.Uint64(field))
	}
	return 0
}

func (r *reader) byte() byte {
	if field := r.bytes(1); len(field) == 1 {
		return field[0]
	}
	return 0
}

// cursor reads a byte that is 1 for a group, the length of the name, and the name.
func (r *reader) cursor() engine.CursorID {
	group := r.byte() == 1
	return engine.CursorID{Group: group, Name: string(r.bytes(int64(r.byte())))}
}
