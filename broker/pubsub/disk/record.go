package disk

import (
	"encoding/binary"
	"errors"
	"hash/crc32"

	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// The buckets of a file, each of which maps keys to sealed records. Numbers are
// big-endian, so that keys are in numeric order.
//
// The bucket "format" has two records: "version" => the layout (see layout.go), and
// "total" => number of the transaction, sum of the weights of all other records.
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

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

var errChecksum = errors.New("its checksum is wrong")

// seal returns the body with a checksum of key and body in front (PS-15).
func seal(key, body []byte) []byte {
	return append(checksum(key, body), body...)
}

// unseal returns the body of a sealed record.
func unseal(key, record []byte) ([]byte, error) {
	if len(record) < crc32.Size || string(checksum(key, record[crc32.Size:])) != string(record[:crc32.Size]) {
		return nil, errChecksum
	}
	return record[crc32.Size:], nil
}

// weight returns what a sealed record adds to the total: the square of its checksum. The checksum itself is not enough,
// because it is linear: two records that are both one change too old could cancel each other out.
func weight(record []byte) uint64 {
	if record == nil {
		return 0
	}
	sum := uint64(binary.BigEndian.Uint32(record))
	return sum * sum
}

func totalBody(transaction, total uint64) []byte {
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, transaction), total)
}

func checksum(key, body []byte) []byte {
	sum := crc32.Update(crc32.Checksum(key, castagnoli), castagnoli, body)
	return binary.BigEndian.AppendUint32(nil, sum)
}

func topicKey(topic uint64) []byte {
	return binary.BigEndian.AppendUint64(nil, topic)
}

func messageKey(topic uint64, offset int64) []byte {
	return appendInt(topicKey(topic), offset)
}

// cursorKey has the length of the name before the name, so that no key is a
// prefix of another one.
func cursorKey(topic uint64, cursor engine.CursorID) []byte {
	key := appendBool(topicKey(topic), cursor.Group)
	return append(append(key, byte(len(cursor.Name))), cursor.Name...)
}

func deadLetterKey(cursor []byte, id int64) []byte {
	return appendInt(append([]byte(nil), cursor...), id)
}

func topicBody(topic string, options engine.TopicOptions) []byte {
	return append(appendInt(nil, int64(options.Retain)), topic...)
}

func progressBody(p engine.Progress) []byte {
	body := appendInt(appendInt(appendInt(nil, p.Next), int64(p.Attempts)), p.Lost)
	return appendInt(appendInt(body, p.Again), int64(p.Retries))
}

func deadLetterBody(l engine.DeadLetter) []byte {
	body := appendInt(appendInt(nil, l.Offset), int64(l.Attempts))
	return append(append(appendInt(body, int64(len(l.Payload))), l.Payload...), l.Error...)
}

func appendInt(b []byte, n int64) []byte { return binary.BigEndian.AppendUint64(b, uint64(n)) }

func appendBool(b []byte, yes bool) []byte {
	if yes {
		return append(b, 1)
	}
	return append(b, 0)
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

func (r *reader) cursor() engine.CursorID {
	group := r.byte() == 1
	return engine.CursorID{Group: group, Name: string(r.bytes(int64(r.byte())))}
}

func (r *reader) progress() engine.Progress {
	return engine.Progress{Next: r.int(), Attempts: int(r.int()), Lost: r.int(), Again: r.int(), Retries: int(r.int())}
}

func (r *reader) deadLetter(id int64) engine.DeadLetter {
	deadLetter := engine.DeadLetter{ID: id, Offset: r.int(), Attempts: int(r.int())}
	deadLetter.Payload = string(r.bytes(r.int()))
	deadLetter.Error = string(r.rest)
	return deadLetter
}
