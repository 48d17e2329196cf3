package remote

import (
	"io"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// A Paged is a [Machine] that can keep its lists in blocks. It has none until its first Resume.
type Paged interface {
	Machine
	// WriteBlocks moves the lists into blocks, and returns the rest of the state. Equal states give equal results. It
	// empties the state machine, so that no record is in memory twice; call Resume next.
	WriteBlocks(level codec.Level, from BlockReader, to BlockWriter, rewrite Rewrite) []byte
	// SparsePages returns the pages that a checkpoint with blocks of this size could rewrite, the sparsest first. It
	// returns nil if they waste little, and below [codec.Rewrites]. It reads no block.
	SparsePages(level codec.Level, blockSize int64) []SparsePage
	// State returns the state with the records that are in memory, and changes nothing.
	State(level codec.Level) []byte
	// Resume replaces the state by a result of WriteBlocks or State. An empty state has no topics.
	Resume(level codec.Level, from BlockReader, state []byte) error
	// Stream writes a result of State at the latest level like a result of Snapshot at this level. It may run at the
	// same time as other methods, and may panic with a [BlockError].
	Stream(level codec.Level, from BlockReader, state []byte, to io.Writer) error

	// ExpectDamage says that blocks may be damaged, until the next Resume. A change that needs such a block then causes
	// a quarantine or fails, as in a file. Without it, the change panics with a [BlockError], like any query.
	ExpectDamage()
	// LiftQuarantines says that damaged blocks may be readable again.
	LiftQuarantines()
	// OnlyAdd is for calls whose first results cannot be repeated. Until the next Resume, the state machine accepts all
	// records, and skips the calls that might now remove the wrong record. It must follow ExpectDamage.
	OnlyAdd()

	// RaiseLevel gives all later calls the rules of the log's level, if that is [codec.LogRules] or above.
	RaiseLevel(now time.Time, level codec.Level)

	// HoldMoves lets few records move between lists for a second, like a full disk of a file.
	HoldMoves(now time.Time)
	// HasHistory reports whether a history has records.
	HasHistory() bool
	// Shed lets the histories drop at least this many bytes if they can, at the log's time and level. Even for 0, it
	// drops the settled records that topics keep only for new groups.
	Shed(bytes int64, now time.Time, level codec.Level)

	// Stored returns the size of the blocks in use.
	Stored() int64
	// Unsaved returns the bytes that calls have added to memory since Resume, beyond their own size.
	Unsaved() int64
	// Readers returns the number of places at which groups read their backlogs, and the size of the blocks that they
	// need next.
	Readers() (places int, bytes int64)
}
