package cluster

// The servers that store the log and the pages have limited space. If it runs out, the cluster could be stuck for good:
// only workers and checkpoints free space, and both must write first. So one replica keeps a reserve: pages of zeros
// that it can delete (CL-14).
//
// For example, senders fill the servers while the reserve has 8 MB:
//
//  1. The servers refuse a write. The replica deletes 4 MB of the reserve, and appends an entry that makes all replicas
//     refuse sends; see full.go.
//  2. Workers go on in the freed space. Frequent checkpoints keep the log short, and drop the pages that the workers
//     have finished.
//  3. From time to time, the replica tries to grow the reserve to twice its wanted size. When that fits, it deletes the
//     extra half, and appends an entry that allows sends. So the next refusal does not follow at once.
//
// Invariants:
//
//   - Only entries of the log change state.FullAt, so all replicas agree on whether the servers are full.
//   - A refusal costs half of the reserve. The other half is for the next refusal, or for the next replica if this one
//     dies.
//   - A replica begins to store a checkpoint only if the reserve has reached the checkpoint's size. Half a checkpoint
//     would leave no space for workers, and must not be deleted, because another replica may be completing it.

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

const (
	// spacePause is the least time between two attempts to find space on full servers.
	spacePause = 5 * time.Second
	// longestSpacePause is the time between two such attempts while nothing is freed. A server reclaims the disk of
	// each attempt only after minutes.
	longestSpacePause = time.Minute
	// shrinkDelay is how long a reserve stays too large, so that it is not written anew after each checkpoint.
	shrinkDelay = 10 * time.Second
	// holdInterval is the least time between two entries that hold the moves; see mustHoldMoves. Each holds them for
	// twice as long.
	holdInterval = 500 * time.Millisecond
	// maxRefusals is the number of entries in a row that full servers refuse before the replica turns unhealthy.
	maxRefusals = 10
	// pageOverhead is about what the servers store beside a page.
	pageOverhead = 128
)

// A refuser is a [Log] that signals when its servers have refused an entry because they are full.
type refuser interface{ Refusals() <-chan struct{} }

// A spaceManager is the part of a replica that deals with full servers.
type spaceManager struct {
	refusals <-chan struct{} // may be nil

	// Only the goroutine of storeCheckpoints uses these.
	reserve  reserve
	neededAt time.Time // when at least half of the reserve was last needed
	retryAt  time.Time // of the next attempt to find space
	shortage shortage  // zero unless the last attempt to resume has failed

	// The replica's mu guards the fields below.
	mustList   bool                  // another replica may have changed the reserve, so its pages must be listed again
	wasRefused bool                  // the servers have refused a write since the reserve was last halved
	isTooLarge bool                  // the unstored checkpoint has not fitted
	callBytes  int64                 // the size of the calls since the last checkpoint
	heldAt     time.Time             // when an entry last held the moves
	nextChange *protocol.SpaceChange // goes into this replica's entries until some change is applied; may be nil

	// ownsReserve is true if this replica has appended the last probe or entry with requests. Only that replica keeps
	// the reserve at its wanted size. Probes count, so the reserve has an owner before the first client comes.
	ownsReserve bool
}

// A shortage says when to try again to resume sends. A failed attempt writes until the servers are full, so it is
// costly.
type shortage struct {
	since, until time.Time // of the first failed attempt, and of the next one
	fitting      int64     // if the stored blocks shrink below this size, the next attempt comes earlier
}

func newSpaceManager(log Log) (m spaceManager) {
	m.reserve.store, _ = log.(pages.Store)
	if from, ok := log.(refuser); ok && m.reserve.store != nil {
		m.refusals = from.Refusals()
	}
	return m
}

// handleRefusal stops sends and asks keepReserve to halve the reserve, if the error says that the servers are full.
func (r *Replica) handleRefusal(err error) {
	if errors.Is(err, broker.ErrDiskFull) {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.wasRefused = true
		r.changed.raise()
		r.refuseSends()
	}
}

// isRefused waits for an appended entry, and reports whether full servers have refused it. If so, it calls
// handleRefusal. Without a sign of a refusal, it gives up after attemptTime.
func (r *Replica) isRefused(ctx context.Context, applied <-chan struct{}) bool {
	wasSignaled := false
	for limit := attemptTime; ; limit = retryPause {
		select {
		case <-applied:
			return false
		case <-ctx.Done():
			return false
		case <-r.refusals: // it may concern an earlier entry, or another stream with the same subjects
			wasSignaled = true
		case <-time.After(limit):
			if wasSignaled {
				r.handleRefusal(broker.ErrDiskFull)
				sleep(ctx, retryPause)
			}
			return wasSignaled
		}
	}
}

// requeue queues the requests of a refused batch again, so that their clients need not notice the loss. It returns
// false if the batch has come after all, or if the replica has no reserve.
func (r *Replica) requeue(serial uint64) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	refused := r.pendingBatches[serial]
	if refused == nil || !r.usesPages() {
		return false
	}
	delete(r.pendingBatches, serial)
	r.queue = append(slices.DeleteFunc(refused.requests, func(old pending) bool {
		return slices.ContainsFunc(r.queue, func(p pending) bool { return p.request.Client == old.request.Client })
	}), r.queue...)
	return true
}

// keepReserve halves the reserve after a refusal. Otherwise, if this replica owns the reserve, it brings the reserve to
// its wanted size, or tries to resume sends.
func (r *Replica) keepReserve(ctx context.Context) error {
	v := &r.reserve
	r.mu.Lock()
	wasRefused := r.wasRefused
	if wasRefused || r.mustList {
		v.listedAt = time.Time{}
	}
	r.wasRefused = false
	r.mustList = false
	keeps := r.ownsReserve && r.usesPages() && r.Healthy() && r.nextChange == nil
	r.orderFreeingCheckpoint()
	fullAt := r.state.FullAt
	if fullAt == 0 {
		r.shortage = shortage{}
	}
	mayFit := r.index.Older.Bytes < r.shortage.fitting || !time.Now().Before(r.shortage.until)
	isDue := keeps && (fullAt == 0 || mayFit && r.hasFreedSpace() && !time.Now().Before(r.retryAt))
	wanted := r.wantedReserve()
	r.mu.Unlock()
	if !wasRefused && !isDue {
		return nil
	}
	if time.Since(v.listedAt) >= sweepInterval {
		if _, err := v.list(ctx); err != nil {
			return err
		}
	}
	switch {
	case wasRefused:
		return v.shrink(ctx, v.size/2)
	case fullAt != 0:
		return r.tryToResume(ctx, fullAt, wanted)
	case v.size <= 2*wanted:
		r.neededAt = time.Now()
	case time.Since(r.neededAt) >= shrinkDelay:
		return v.shrink(ctx, wanted+wanted/2)
	}
	err := v.grow(ctx, wanted)
	r.handleRefusal(err)
	return err
}

// findSpace tests how much is free by growing the reserve to this size. If that fails, it returns the lacking bytes. It
// then halves the reserve, because the test has taken the space that workers need.
func (r *Replica) findSpace(ctx context.Context, size int64) (lacking int64, err error) {
	v := &r.reserve
	began := time.Now()
	if err := v.grow(ctx, size); !errors.Is(err, broker.ErrDiskFull) {
		return 0, err
	}
	lacking = size - v.size
	err = v.shrink(ctx, v.size/2)
	r.retryAt = time.Now().Add(max(spacePause, 5*time.Since(began)))
	return lacking, err
}

// tryToResume ends the refusal of sends, or lets the histories drop the bytes that are lacking.
func (r *Replica) tryToResume(ctx context.Context, fullAt uint64, wanted int64) error {
	lacking, err := r.findSpace(ctx, 2*wanted)
	if err == nil && lacking == 0 {
		err = r.reserve.shrink(ctx, wanted)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	m := r.state.paged()
	deletes := r.collects() && !r.sweptAt.IsZero() && len(r.exports) == 0 // otherwise dropping would free nothing
	mayShed := deletes && m != nil && m.HasHistory()
	if lacking > 0 && !mayShed {
		since := cmp.Or(r.shortage.since, time.Now())
		until := time.Now().Add(min(time.Since(since), longestSpacePause))
		r.shortage = shortage{since, until, r.index.Older.Bytes - min(lacking, r.index.Older.Bytes/2)}
	}
	if err == nil && r.state.FullAt == fullAt && (lacking == 0 || mayShed) {
		r.nextChange = &protocol.SpaceChange{After: fullAt, IsFull: lacking > 0, Shed: lacking}
		r.queued.raise()
	}
	return err
}

// makeSpaceFor reports whether the servers can take a checkpoint, at least with the help of the reserve.
func (r *Replica) makeSpaceFor(ctx context.Context, s *snapshot, pinned map[pages.ID][]byte) (fits bool, err error) {
	v := &r.reserve
	r.mu.Lock()
	isFull := r.refusesSends()
	isCovered := !isFull && r.ownsReserve && spaceOf(pinned)+int64(r.state.pagedSize) <= v.size
	mustWait := r.isTooLarge && time.Now().Before(r.retryAt)
	r.mu.Unlock()
	if isCovered || mustWait {
		return isCovered, nil
	}
	needed, err := r.neededSpace(ctx, s, pinned)
	if err != nil {
		return false, err
	}
	kept := v.size
	lacking, err := r.findSpace(ctx, needed)
	r.mu.Lock()
	r.isTooLarge = lacking > 0
	if r.isTooLarge {
		r.faults.warn("the servers have no room for a snapshot; raise max_file or max_file_store", "lacking", lacking)
		r.refuseSends()
	}
	r.mu.Unlock()
	if err != nil || lacking > 0 {
		return false, err
	}
	if isFull {
		kept = v.size - needed
	}
	err = v.shrink(ctx, kept)
	return err == nil, err
}

// neededSpace returns the bytes of a checkpoint that the servers do not have yet.
func (r *Replica) neededSpace(ctx context.Context, s *snapshot, pinned map[pages.ID][]byte) (int64, error) {
	names, err := r.reserve.list(ctx)
	if err != nil {
		return 0, err
	}
	missing := maps.Clone(pinned)
	for _, name := range names {
		if id, ok := pages.ParseName(name); ok {
			delete(missing, id)
		}
	}
	var size byteCount
	err = s.write(&size)
	return spaceOf(missing) + int64(size) + r.leastReserve()/8, err // with some entries, and the index
}

func spaceOf(pinned map[pages.ID][]byte) (size int64) {
	for _, data := range pinned {
		size += int64(len(data)) + pageOverhead
	}
	return size
}

func (r *Replica) leastReserve() int64 {
	return min(max(int64(r.options.SnapshotBytes)/64, 16<<10), pages.MaxBlock)
}

// The caller of these methods holds r.mu.

// wantedReserve returns the size for two snapshots, the records of one checkpoint, and half as much for the log
// meanwhile. In a small broker it grows twice as fast as the calls come, so that it stays ahead of them.
func (r *Replica) wantedReserve() int64 {
	var snapshot int64
	if r.index.Newest.Sum != 0 { // otherwise snapshotSize may include the event broker's records
		snapshot = int64(r.snapshotSize)
	}
	used := 2*r.callBytes + snapshot
	if r.state.Pages != nil {
		used += r.state.Pages.Bytes
	}
	interval := max(int64(r.options.SnapshotBytes), snapshot+3*int64(r.state.pagedSize))
	return r.leastReserve() + 2*snapshot + min(used, interval+interval/2)
}

func (r *Replica) refusesSends() bool { return r.state.FullAt != 0 || r.nextChange != nil }

func (r *Replica) refuseSends() {
	if r.usesPages() && !r.refusesSends() {
		r.nextChange = &protocol.SpaceChange{IsFull: true}
		r.queued.raise()
	}
}

// trackSpace updates the spaceManager after an entry, and applies the entry's HoldsMoves and Space to the state.
func (r *Replica) trackSpace(e protocol.Entry) {
	b := e.Batch
	if len(b.Requests) > 0 || e.IsProbe() && b.Replica != 0 {
		r.ownsReserve = b.Replica == r.id
		r.mustList = r.mustList || !r.ownsReserve
	}
	before := r.callBytes
	for i := range b.Requests {
		r.callBytes += int64(max(len(b.Requests[i].Data)-1, 0)) // a renewal has one byte
	}
	// Wake keepReserve after each step of bytes, so that the reserve grows ahead of a burst of sends.
	if step := r.leastReserve() / 2; r.ownsReserve && r.callBytes/step != before/step {
		r.changed.raise()
	}
	if m := r.state.paged(); m != nil && b.HoldsMoves {
		m.HoldMoves(r.state.Time)
		r.heldAt = time.Now()
	}
	r.orderFreeingCheckpoint()
	if !r.state.changeSpace(b.Space) {
		return
	}
	r.nextChange = nil
	r.mustList = true
	r.changed.raise()
	switch logger := r.options.Logger.With("position", e.Position); {
	case b.Space.Shed > 0:
		logger.Warn("the servers are full, so the histories drop their oldest records", "bytes", b.Space.Shed)
	case b.Space.IsFull:
		logger.Warn("the servers are full, so sends fail; work off the backlog, or raise max_file or max_file_store")
	default:
		logger.Info("the servers have room, so sends work again")
	}
}

// movedBytes returns the bytes that the next checkpoint stores in addition to the data of the calls.
func (r *Replica) movedBytes() int64 {
	if m := r.state.paged(); m != nil {
		return m.Unsaved()
	}
	return 0
}

// mustHoldMoves reports whether workers move records faster than checkpoints free their old pages. A record that moves,
// for example from its partition to a window, is stored again. So on full servers, an entry can hold such moves back.
func (r *Replica) mustHoldMoves() bool {
	return r.state.FullAt != 0 && r.state.paged() != nil && r.index.Newest.Sum != 0 &&
		time.Since(r.heldAt) >= holdInterval && (r.isTooLarge || r.movedBytes() >= r.wantedReserve()/4)
}

func (r *Replica) orderFreeingCheckpoint() {
	if r.state.FullAt != 0 && r.ownsReserve && r.Healthy() && r.needsFreeingCheckpoint() {
		r.wantsCheckpoint = true
		r.queued.raise()
	}
}

// needsFreeingCheckpoint reports whether full servers need a checkpoint. It takes two checkpoints to free what a call
// has removed, because the servers also keep the older snapshot.
func (r *Replica) needsFreeingCheckpoint() bool {
	s := r.state
	pause := garbageDelay + time.Duration(s.pagedSize)*time.Microsecond
	switch {
	case s.unstored != nil: // the next one has its pages too, unless workers have finished them
		return r.isTooLarge && time.Since(r.checkpointAt) >= max(pause, spacePause)
	case s.Pages != nil && r.index.Newest != s.Pages.Snapshot:
		return false
	}
	return r.index.Older.Through < s.FullAt || int64(r.unsaved)+r.movedBytes() >= r.wantedReserve()/8 ||
		time.Since(r.checkpointAt) >= pause+time.Duration(r.snapshotSize)*time.Microsecond
}

// hasFreedSpace reports whether the servers have dropped what was garbage when they became full.
func (r *Replica) hasFreedSpace() bool {
	return r.index.Older.Through >= r.state.FullAt && r.state.unstored == nil &&
		(len(r.garbage) == 0 || len(r.exports) > 0)
}
