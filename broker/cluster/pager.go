package cluster

import (
	"context"
	"errors"
	"runtime"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

const (
	// garbageDelay is the least time between two checkpoints that only free space.
	garbageDelay = 3 * time.Second
	// maxCache bounds the growth of the cache for many readers.
	maxCache = 512 << 20
	// maxBlocks is the number of blocks from which a broker gets the longest blocks, whatever its readers need.
	maxBlocks = 200_000
)

// A pager is the part of a replica that decides when checkpoints are due, stores them, and deletes pages. None of this
// changes the result of a call. The replica's mu guards the fields from index on.
type pager struct {
	store           pages.Store // nil if the log keeps only whole snapshots
	cache           *pages.Cache
	changed, stored signal // a checkpoint was made or loaded; it was stored
	collectable     signal

	index           pages.Index // as it was last read; zero after the state was replaced
	lastStored      *snapshot   // the last checkpoint that is known to be stored, or nil
	wantsCheckpoint bool
	checkpointAt    time.Time // when the last checkpoint was made or loaded
	sizedAt         int64     // the reader's Fetched when the cache last got its size

	// orderedLastCheckpoint is true if this replica has appended the entry that caused the last checkpoint. It then
	// stores the checkpoint without the delay of a standby; see hasWaited.
	orderedLastCheckpoint bool
	// appendedLastClientRequest is true if the last request of a client came through this replica. Unlike
	// answeredLastBatch, it ignores the requests that replicas make themselves to expire data; see collects.
	appendedLastClientRequest bool

	garbage map[pages.ID]bool    // the pages that this replica will delete
	sweptAt time.Time            // when it has last listed all pages, or zero if garbage may lack some
	exports map[*pages.Table]int // the number of backups that read each table
}

func newPager(log Log) pager {
	store, _ := log.(pages.Store)
	return pager{
		store: store, changed: newSignal(), stored: newSignal(), collectable: newSignal(),
		garbage: map[pages.ID]bool{}, exports: map[*pages.Table]int{},
	}
}

func (r *Replica) startPager(ctx context.Context) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.cache = pages.NewCache(r.leastCache(), func(name string) ([]byte, error) {
		defer r.stalled.Store(nil)
		return r.fetch(ctx, name, r.stall)
	})
	r.state.reader.Cache = r.cache
	if r.store != nil {
		r.tasks.Go(func() { r.storeCheckpoints(ctx) })
		r.tasks.Go(func() { r.collect(ctx) })
	}
}

// fetch waits while the servers do not answer, because a call in the log must have one result. It calls failed after
// each such attempt.
func (r *Replica) fetch(ctx context.Context, name string, failed func()) ([]byte, error) {
	for limit := attemptTime; ctx.Err() == nil; limit = min(2*limit, longestAttempt) {
		attempt, cancel := context.WithTimeout(ctx, limit)
		data, err := r.store.GetPage(attempt, name)
		cancel()
		if err == nil || errors.Is(err, pages.ErrMissing) || ctx.Err() != nil {
			return data, err
		}
		r.faults.outage("cannot read a page; trying again", err)
		failed()
		sleep(ctx, retryPause)
	}
	return nil, ctx.Err()
}

// leastCache returns a size that holds the pages which the entries since a checkpoint have read.
func (r *Replica) leastCache() int64 { return 2 * int64(max(r.options.SnapshotBytes, 0)) }

// The caller of these methods holds r.mu.

// stall lets another replica take over, and lets [Replica.Vitals] do without the lock.
func (r *Replica) stall() {
	r.healthy.Store(false)
	r.queued.raise()
	r.stalled.Store(new(r.vitals()))
}

func (r *Replica) usesPages() bool { return r.store != nil && r.state.level >= protocol.PagesLevel }

// setState replaces the state by a loaded or an empty one.
func (r *Replica) setState(s *state) {
	s.reader.Cache = r.cache
	r.state = s
	if s.Pages != nil {
		r.lastStored = new(s.snapshot())
	}
	r.index = pages.Index{}
	r.nextChange = nil
	r.mustList = true
	r.sweptAt = time.Time{}
	r.afterCheckpoint(false)
}

// dropState makes the replica load a snapshot before it answers again.
func (r *Replica) dropState() {
	r.setState(newState())
	r.healthy.Store(false)
	r.queued.raise()
}

// applyEntry applies an entry, and the checkpoint that it orders. If it fails, the state is half changed.
func (r *Replica) applyEntry(e protocol.Entry) (answers []*protocol.Answer, err error) {
	defer pages.Catch(&err)
	s, b := r.state, e.Batch
	answers = s.apply(e)
	if slices.ContainsFunc(b.Requests, s.isOfClient) {
		r.appendedLastClientRequest = b.Replica == r.id
	}
	r.trackSpace(e)
	if b.BlockSize != 0 {
		r.makeCheckpoint(b)
	} else if s.reader.Fetched-r.sizedAt > r.leastCache()/4 {
		r.sizeCache()
	}
	return answers, nil
}

// makeCheckpoint makes the checkpoint that the batch orders.
func (r *Replica) makeCheckpoint(b protocol.Batch) {
	s := r.state
	isFirst := s.Pages == nil
	if isFirst && r.snapshotSize > defaultSnapshotBytes {
		runtime.GC() // the pages of a whole broker then fit into the memory of the garbage
	}
	s.checkpoint(b.BlockSize)
	// The snapshot's true size is known only when it is stored.
	r.trackSnapshot(r.snapshotSize+r.unsaved, s.records())
	if isFirst { // the size of the whole snapshot would delay the next checkpoint
		r.snapshotSize = 0
	}
	r.snapshotSize = max(r.snapshotSize, s.pagedSize)
	r.afterCheckpoint(b.Replica == r.id)
}

func (r *Replica) afterCheckpoint(isOwn bool) {
	r.unsaved = 0
	r.callBytes = 0
	r.wantsCheckpoint = false
	r.orderedLastCheckpoint = isOwn
	r.checkpointAt = time.Now()
	r.sizeCache()
	r.changed.raise()
}

// sizeCache makes the cache large enough for a block of each reader. Otherwise readers that take turns would push each
// other's blocks out, and each record would cost a page.
func (r *Replica) sizeCache() {
	r.sizedAt = r.state.reader.Fetched
	if m := r.state.paged(); m != nil && r.state.Pages != nil {
		_, bytes := m.Readers()
		r.cache.SetLimit(max(r.leastCache(), min(r.leastCache()/2+bytes+bytes/2, maxCache)))
	}
}

// blockSize returns the size of the next blocks.
func (r *Replica) blockSize() int64 {
	var e protocol.Extent
	if m := r.state.paged(); m != nil {
		e.Places, _ = m.Readers()
		e.Bytes = m.Stored() + int64(r.snapshotSize)
	}
	// With a small SnapshotBytes, the pages of each checkpoint would otherwise take longer to store than the last ones.
	return max(r.blockSizeFor(e), min(int64(r.unsaved)/64, pages.MaxBlock/8))
}

// blockSizeFor weighs two costs. Short blocks keep the cache small if there are many readers, and long blocks keep the
// snapshots small if there are many records.
func (r *Replica) blockSizeFor(e protocol.Extent) int64 {
	const short = pages.MaxBlock / 8
	size := int64(r.options.SnapshotBytes) * pages.MaxBlock / defaultSnapshotBytes
	size = min(size, max(r.leastCache()/max(int64(e.Places)+1, 1), short))
	size = max(size, min(e.Bytes/1024, short), e.Bytes/maxBlocks)
	return min(max(size, pages.MinBlock), pages.MaxBlock)
}

// isCheckpointDue reports whether the changes since the last checkpoint take much memory, or would take a new replica
// long to repeat.
func (r *Replica) isCheckpointDue() bool {
	s := r.state
	size := int64(r.unsaved) + r.movedBytes()
	if s.Pages == nil {
		return size+int64(r.snapshotSize) >= int64(r.options.SnapshotBytes)
	}
	// Each checkpoint encodes and decodes the list of all blocks, so that list weighs more than the rest.
	return max(size, s.reader.Fetched) >= int64(max(r.options.SnapshotBytes, r.snapshotSize+3*s.pagedSize))
}

// hasGarbage reports whether further checkpoints may free much space on the servers. The size of the log does not
// tell, because a short entry can delete a topic.
func (r *Replica) hasGarbage() bool {
	s := r.state
	if s.Pages == nil {
		return false
	}
	kept := s.Pages.Bytes
	if s.unstored == nil { // otherwise only a smaller checkpoint helps, because it may fit a full server
		// An unknown snapshot may be whole, or may precede a report. And a sweep needs a known one.
		if older := r.index.Older; older.Through != 0 && s.tableOf(older) < 0 {
			return true
		}
		kept = max(kept, r.index.Older.Bytes)
	}
	needed := s.storedBytes()
	return kept-needed > max(int64(r.options.SnapshotBytes), needed/16)
}

// hasWaited reports whether the last checkpoint is this old. A replica that stands by waits longer, so that it acts
// only if the other one has died.
func (r *Replica) hasWaited(d time.Duration) bool {
	if !r.answeredLastBatch && !r.orderedLastCheckpoint {
		d += 2 * garbageDelay
	}
	return time.Since(r.checkpointAt) >= d
}
