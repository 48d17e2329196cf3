package protocol

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// An Entry is an entry of the log that a replica has decoded.
type Entry struct {
	Position uint64
	Time     time.Time // when it was stored; the same for every reader
	Data     []byte    // the encoded Batch; never empty
	Batch
}

// Level returns the level of the entry's requests.
func (e *Entry) Level() codec.Level { return max(codec.Level(e.Data[0]), codec.First) }

// IsProbe reports whether the entry only tests the log.
func (e *Entry) IsProbe() bool { return e.Data[0] == probe }

// A Batch is the data of an entry. Without requests, it only lets the time advance.
type Batch struct {
	Replica  uint64 // random number of the author, which answers the requests
	Serial   uint64 // counts the batches of the author
	Requests []Request

	BlockSize  int64    `level:"7"` // unless it is 0, it orders a checkpoint with blocks of this size
	Report     *Report  `level:"7"` // of a lost page, or nil
	Unanswered []uint64 `level:"7"` // serials of batches that the author has not answered, and never will

	Space      *SpaceChange `level:"7"`
	HoldsMoves bool         `level:"7"` // see [remote.Paged.HoldMoves]

	Rewrite remote.Rewrite `level:"8"` // the sparse pages that the checkpoint rewrites
}

// A Report asks all replicas to decide anew which pages are lost.
type Report struct {
	Page      int64
	Recovered uint64 // as in the author's state; so only the first of several reports counts
}

// A SpaceChange says whether the servers are full.
type SpaceChange struct {
	After  uint64 // FullAt in the author's state; so a late copy of the entry does not count
	IsFull bool
	Shed   int64 // the bytes that the histories drop
}

// probe replaces the level in an entry with which a replica only tests the log. The rest of the
// entry has the first level, so that starting another version harms no running replica.
const probe = 0

// EncodeProbe returns the data of an entry that only tests the log.
func EncodeProbe(b Batch) []byte { return codec.First.Append([]byte{probe}, b) }

// DecodeBatch decodes the data of an entry.
func DecodeBatch(latest codec.Level, data []byte) (b Batch, err error) {
	if len(data) > 0 && data[0] == probe {
		err = codec.First.Decode(data[1:], &b)
	} else {
		_, err = Decode(latest, data, &b)
	}
	return b, err
}
