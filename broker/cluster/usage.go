package cluster

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

const (
	// garbageDelay is the least time between two checkpoints that only free space.
	garbageDelay = 3 * time.Second
	// shortBlock is the size below which more readers make blocks no shorter, because each block costs a request.
	shortBlock = pages.MaxBlock / 8
	// fewBlocks is the number of blocks from which a broker gets at least short blocks, whatever the options say.
	fewBlocks = 1024
	// maxBlocks is the number of blocks from which a broker gets longer blocks, whatever its readers need.
	maxBlocks = 200_000
	// blockListWeight is how many bytes of entries cost as much as a byte in the list of blocks, beyond the snapshot's
	// size. Each checkpoint encodes and decodes that list.
	blockListWeight = 3
	// byteTime is how much each byte of a snapshot delays the next checkpoint on full servers. So a large broker spends
	// only a small share of its time on checkpoints.
	byteTime = time.Microsecond
)

// A usage has the figures from which a replica decides when a checkpoint is due, and how much space it holds. Sizes are
// in bytes.
type usage struct {
	options ReplicaOptions

	// Since the last checkpoint:
	age     time.Duration
	entries int64
	calls   int64
	moved   int64 // what the next checkpoint stores in addition to the data of the calls
	fetched int64 // of pages

	// Of the last checkpoint:
	table      *pages.Table // nil before the first one
	snapshot   int64
	blockList  int64 // the event broker's part in the snapshot
	isUnstored bool

	index pages.Index
}

// isCheckpointDue reports whether the changes since the last checkpoint take much memory, or would take a new replica
// long to repeat.
func (u usage) isCheckpointDue() bool {
	changes := u.entries + u.moved
	if u.table == nil { // the snapshot's records are in memory, too
		return changes+u.snapshot >= int64(u.options.SnapshotBytes)
	}
	return max(changes, u.fetched) >= u.interval(u.snapshot)
}

// interval returns the bytes of changes between two checkpoints with snapshots of this size.
func (u usage) interval(snapshot int64) int64 {
	return max(int64(u.options.SnapshotBytes), snapshot+blockListWeight*u.blockList)
}

// wantedReserve returns the size for two snapshots, the records of one checkpoint, and half as much for the log
// meanwhile. In a small broker it grows twice as fast as the calls come, so that it stays ahead of them.
func (u usage) wantedReserve() int64 {
	var snapshot int64
	if u.index.Newest.Sum != 0 { // otherwise the size may include the event broker's records
		snapshot = u.snapshot
	}
	used := 2*u.calls + snapshot
	if u.table != nil {
		used += u.table.Bytes
	}
	interval := u.interval(snapshot)
	return u.options.leastReserve() + 2*snapshot + min(used, interval+interval/2)
}

// needsFreeingCheckpoint reports whether servers that became full at this position need a checkpoint. isTooLarge is
// true if the last checkpoint has not fitted.
func (u usage) needsFreeingCheckpoint(fullAt uint64, isTooLarge bool) bool {
	pause := garbageDelay + time.Duration(u.blockList)*byteTime
	switch {
	case u.isUnstored: // the next one has its pages too, unless workers have finished them
		fillsLog := u.entries >= u.wantedReserve()/4 // fast workers could use up the room before the pause ends
		return isTooLarge && (u.age >= max(pause, spacePause) || fillsLog)
	case u.table != nil && u.index.Newest != u.table.Snapshot: // the index is out of date
		return false
	}
	// It takes two checkpoints to free what a call has removed, because the servers also keep the older snapshot.
	keepsGarbage := u.index.Older.Through < fullAt
	// The log and the next checkpoint must fit into the half of the reserve that a refusal has freed.
	usesReserve := u.entries+u.moved >= u.wantedReserve()/8
	hasPaused := u.age >= pause+time.Duration(u.snapshot)*byteTime
	return keepsGarbage || usesReserve || hasPaused
}

// blockSizeFor weighs two costs. Short blocks keep the cache small if there are many readers, and long blocks keep the
// snapshots small if there are many records.
func (o ReplicaOptions) blockSizeFor(e protocol.Extent) int64 {
	byOption := int64(o.SnapshotBytes) * pages.MaxBlock / defaultSnapshotBytes
	byReaders := max(o.leastCache()/max(int64(e.Places)+1, 1), shortBlock) // a block for each fits the cache
	byRecords := max(min(e.Bytes/fewBlocks, shortBlock), e.Bytes/maxBlocks)
	size := max(min(byOption, byReaders), byRecords)
	return min(max(size, pages.MinBlock), pages.MaxBlock)
}

// leastCache returns a size that holds the pages which the entries since a checkpoint have read.
func (o ReplicaOptions) leastCache() int64 { return 2 * int64(max(o.SnapshotBytes, 0)) }

// leastReserve returns the reserve of an empty broker.
func (o ReplicaOptions) leastReserve() int64 {
	return min(max(int64(o.SnapshotBytes)/64, 16<<10), pages.MaxBlock)
}
