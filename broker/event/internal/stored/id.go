package stored

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"hash/crc32"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// IDBudget is the number of bytes that the option MaxBytes counts for an id during its window (EX-38).
const IDBudget = 64

// IDs has what a topic knows about the ids of its records. Times are in milliseconds since 1970.
//
// The ids that were published at about the same time form a period, and their windows end together. So an [ID] needs no
// time, and the end of a window changes no ID: it may stay stored long after the topic has forgotten it.
type IDs struct {
	Window  int64      // in milliseconds
	Ended   int64      // number of the last period whose window is over; periods count from 1
	Periods []IDPeriod // those after it

	Recent []ID              // those that are not in blocks, sorted; never the id of a delayed record
	Runs   map[int64][]IDRun // by node of the tree, the oldest first; see [RootNode]
	Depth  int               // no node with runs is deeper
	Moved  int64             // milliseconds by which the relative delayed records have ever moved with the clock

	Duplicates int64 `level:"9"` // number of the records that were ever dropped as duplicates (EX-63)
}

// An IDPeriod stands for the ids that were published from First through Last.
type IDPeriod struct{ First, Last, Count int64 }

// Count returns the number of the ids whose window is not over. ids may be nil.
func (ids *IDs) Count() (n int64) {
	if ids == nil {
		return 0
	}
	for _, p := range ids.Periods {
		n += p.Count
	}
	return n
}

// LastPeriod returns the number of the newest period. ids may be nil.
func (ids *IDs) LastPeriod() int64 {
	if ids == nil {
		return 0
	}
	return ids.Ended + int64(len(ids.Periods))
}

// Period returns the period with this number, or nil if it has ended or does not exist.
func (ids *IDs) Period(number int64) *IDPeriod {
	if number <= ids.Ended || number > ids.LastPeriod() {
		return nil
	}
	return &ids.Periods[number-ids.Ended-1]
}

// An IDHash stands for an id: it is the first half of its SHA-256. The zero value means none.
//
// Tables have the hash in place of the id, so their entries have one size. With SHA-256, no sender can forge a
// collision.
type IDHash struct{ High, Low uint64 }

// HashID returns the hash of the id, or the zero value for the empty id.
func HashID(id string) IDHash {
	if id == "" {
		return IDHash{}
	}
	sum := sha256.Sum256(unsafe.Slice(unsafe.StringData(id), len(id)))
	return IDHash{binary.BigEndian.Uint64(sum[:]), binary.BigEndian.Uint64(sum[8:])}
}

// IDHash returns the hash of the record's id, or the zero value.
func (r Record) IDHash() IDHash { return HashID(r.Frame().ID()) }

// IsZero reports whether the hash stands for no id.
func (h IDHash) IsZero() bool { return h == IDHash{} }

// Compare orders hashes.
func (h IDHash) Compare(other IDHash) int {
	if h.High != other.High {
		return cmp.Compare(h.High, other.High)
	}
	return cmp.Compare(h.Low, other.Low)
}

// An ID says where the record with an id is or was.
type ID struct {
	Hash  IDHash
	Place IDPlace
}

// CompareIDs orders ids, for package slices.
func CompareIDs(a, b ID) int { return a.Hash.Compare(b.Hash) }

// An IDPlace is the place of a published record, or with Delayed of a record in a [Run].
type IDPlace struct {
	Offset    int64 // with Delayed: when the record is due, less IDs.Moved if it is relative
	Number    int64 // of the period, or 0 for none; with Delayed: the record's number
	Partition int32

	Delayed    bool // the place is outdated unless a run has a record with the id there
	Relative   bool // of the delayed record
	WasDelayed bool // the published record was delayed before
	Gone       bool // the record is not kept, whatever is at its position now

	Cancelled bool `level:"6"` // the delayed record was cancelled, but its id kept; WasDelayed and Gone are set, too

	// Hides says that an older run may have a place of the id that a call has made the topic forget. That place must
	// never be found again, so a newer place inherits the flag, and stays stored as long as an older one may exist.
	Hides bool `level:"6"`

	Key KeyHint `level:"6"` // of the published record
}

// A KeyHint has 16 bits of [Record.KeyHash], or is 0 if that is unknown. It tells which backlogs of a window may have
// a record, so that a search need not read the blocks of all keys.
type KeyHint int32

// HintOf returns the hint for a result of [Record.KeyHash].
func HintOf(keyHash uint64) KeyHint { return KeyHint(max(uint16(keyHash>>32^keyHash), 1)) }

// Fits reports whether the record may have the key with this hash.
func (h KeyHint) Fits(keyHash uint64) bool { return h == 0 || h == HintOf(keyHash) }

// An IDHint is a short hash of an id. It tells which entries of a window may have the id, without reading their blocks.
type IDHint int32

// These hints belong to no id.
const (
	UnknownID IDHint = iota // the record may have any id
	NoID
)

// HintOfID returns the hint of an id, which may be empty.
func HintOfID(id string) IDHint {
	if id == "" {
		return NoID
	}
	const bits = 27 // so that it is stored in four bytes
	sum := crc32.ChecksumIEEE(unsafe.Slice(unsafe.StringData(id), len(id)))
	return max(IDHint(sum%(1<<bits)), NoID+1)
}

// IDHint returns the hint of the record's id.
func (r Record) IDHint() IDHint { return HintOfID(r.Frame().ID()) }

// Receipt returns the result of a duplicate.
func (p IDPlace) Receipt() base.Receipt {
	if p.Delayed || p.WasDelayed {
		p.Offset = base.Delayed
	}
	return base.Receipt{Partition: int(p.Partition), Offset: p.Offset, Duplicate: true}
}

// DelayedID returns the id of a delayed record that goes into a run.
func (ids *IDs) DelayedID(hash IDHash, partition int, d *Delayed) ID {
	p := IDPlace{Offset: d.Time.Due, Number: d.Time.Number, Partition: int32(partition), Delayed: true}
	if d.Relative {
		p.Relative = true
		p.Offset -= ids.Moved
	}
	return ID{hash, p}
}

// DueTime returns the time of the record of a [IDs.DelayedID].
func (ids *IDs) DueTime(p IDPlace) DueTime {
	if p.Relative {
		p.Offset = max(p.Offset+ids.Moved, 1)
	}
	return DueTime{Due: p.Offset, Number: p.Number}
}
