package cluster

// Only checkpoints free room on the servers, and they need room themselves, like the calls of workers. So a replica
// keeps a reserve (CL-14):
//
//   - Whenever the servers refuse something as full, it deletes half of the reserve. The other half is for the next
//     refusal, or for the next replica if this one dies. An entry then makes all replicas refuse sends; see full.go.
//   - Frequent checkpoints keep the log short, and drop the pages that workers have finished.
//   - Sends work again when twice the reserve has fitted, so that the next refusal does not follow at once.
//   - It begins to store a checkpoint only if the reserve has had that size. The pages of half a checkpoint would leave
//     no room for workers, and must not be deleted, because another replica may be completing it.

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

const (
	// roomPause is the least time between two attempts to find room on full servers.
	roomPause = 5 * time.Second
	// longestRoomPause is the time between two such attempts while nothing is freed. A server reclaims the disk of each
	// attempt only after minutes.
	longestRoomPause = time.Minute
	// shrinkDelay is how long a reserve stays too large, so that it is not written anew after each checkpoint.
	shrinkDelay = 10 * time.Second
	// holdInterval is half the time for which an entry holds the moves.
	holdInterval = 500 * time.Millisecond
	// maxRefusals is the number of entries in a row that full servers refuse before the replica turns unhealthy.
	maxRefusals = 10
	// pageOverhead is about what the servers store beside a page.
	pageOverhead = 128
)

// A refuser is a [Log] that signals when its servers have refused an entry because they are full.
type refuser interface{ Refusals() <-chan struct{} }

// A room is the part of a replica that deals with full servers.
type room struct {
	refusals <-chan struct{} // may be nil

	// Only the goroutine of storeCheckpoints uses these.
	reserve  reserve
	neededAt time.Time // when at least half of the reserve was last needed
	retryAt  time.Time // of the next attempt to find room
	shortage shortage  // zero unless the last attempt to resume has failed

	// The replica's mu guards the rest.
	isKeeper   bool        // of the reserve, because it has appended the last probe or entry with requests
	mustList   bool        // another replica may have changed the reserve
	wasRefused bool        // since it has last halved the reserve
	isTooLarge bool        // the unstored checkpoint has not fitted
	added      int64       // the bytes of calls since the last checkpoint
	heldAt     time.Time   // when an entry last held the moves
	nextChange *roomChange // that it appends until a change counts, or nil
}

// A shortage says when another attempt to resume is worth its writes.
type shortage struct {
	since, until time.Time // of the first failed attempt, and of the next one
	fitting      int64     // the bytes of blocks at which it may succeed earlier
}

func newRoom(log Log) (m room) {
	m.reserve.store, _ = log.(pages.Store)
	if from, ok := log.(refuser); ok && m.reserve.store != nil {
		m.refusals = from.Refusals()
	}
	return m
}

// noteRefusal makes room if the error says that the servers are full.
func (r *Replica) noteRefusal(err error) {
	if errors.Is(err, broker.ErrDiskFull) {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.wasRefused = true
		r.changed.raise()
		r.refuseSends()
	}
}

// isRefused waits at most attemptTime for an entry. If full servers refuse it, isRefused makes room and returns true.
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
				r.noteRefusal(broker.ErrDiskFull)
				sleep(ctx, retryPause)
			}
			return wasSignaled
		}
	}
}

// takeBack follows the refusal of a batch. It queues the requests again, so that their clients need not notice the
// loss. It returns false if the batch has come after all, or if the replica has no reserve.
func (r *Replica) takeBack(serial uint64) bool {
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

// keepReserve gives the reserve the size that is due.
func (r *Replica) keepReserve(ctx context.Context) error {
	v := &r.reserve
	r.mu.Lock()
	wasRefused := r.wasRefused
	if wasRefused || r.mustList {
		v.listedAt = time.Time{}
	}
	r.wasRefused = false
	r.mustList = false
	keeps := r.isKeeper && r.usesPages() && r.Healthy() && r.nextChange == nil
	r.orderRoomCheckpoint()
	fullAt := r.state.FullAt
	if fullAt == 0 {
		r.shortage = shortage{}
	}
	mayFit := r.index.Older.Bytes < r.shortage.fitting || !time.Now().Before(r.shortage.until)
	isDue := keeps && (fullAt == 0 || mayFit && r.hasFreedRoom() && !time.Now().Before(r.retryAt))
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
	r.noteRefusal(err)
	return err
}

// findRoom lets the reserve grow to this size. If the servers lack some bytes, it returns their number, and leaves at
// least half of the room to the workers.
func (r *Replica) findRoom(ctx context.Context, size int64) (lacking int64, err error) {
	v := &r.reserve
	began := time.Now()
	if err := v.grow(ctx, size); !errors.Is(err, broker.ErrDiskFull) {
		return 0, err
	}
	lacking = size - v.size
	err = v.shrink(ctx, v.size/2)
	r.retryAt = time.Now().Add(max(roomPause, 5*time.Since(began)))
	return lacking, err
}

// tryToResume ends the refusal of sends, or lets the histories drop the bytes that are lacking.
func (r *Replica) tryToResume(ctx context.Context, fullAt uint64, wanted int64) error {
	lacking, err := r.findRoom(ctx, 2*wanted)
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
		until := time.Now().Add(min(time.Since(since), longestRoomPause))
		r.shortage = shortage{since, until, r.index.Older.Bytes - min(lacking, r.index.Older.Bytes/2)}
	}
	if err == nil && r.state.FullAt == fullAt && (lacking == 0 || mayShed) {
		r.nextChange = &roomChange{After: fullAt, IsFull: lacking > 0, Shed: lacking}
		r.queued.raise()
	}
	return err
}

// makeRoomFor reports whether the servers can take a checkpoint, at least with the help of the reserve.
func (r *Replica) makeRoomFor(ctx context.Context, s *snapshot, pinned map[pages.ID][]byte) (fits bool, err error) {
	v := &r.reserve
	r.mu.Lock()
	isFull := r.refusesSends()
	isCovered := !isFull && r.isKeeper && roomOf(pinned)+int64(r.state.pagedSize) <= v.size
	mustWait := r.isTooLarge && time.Now().Before(r.retryAt)
	r.mu.Unlock()
	if isCovered || mustWait {
		return isCovered, nil
	}
	needed, err := r.neededRoom(ctx, s, pinned)
	if err != nil {
		return false, err
	}
	kept := v.size
	lacking, err := r.findRoom(ctx, needed)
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

// neededRoom returns the bytes of a checkpoint that the servers do not have yet.
func (r *Replica) neededRoom(ctx context.Context, s *snapshot, pinned map[pages.ID][]byte) (int64, error) {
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
	return roomOf(missing) + int64(size) + r.leastReserve()/8, err // with some entries, and the index
}

func roomOf(pinned map[pages.ID][]byte) (size int64) {
	for _, data := range pinned {
		size += int64(len(data)) + pageOverhead
	}
	return size
}

func (r *Replica) leastReserve() int64 {
	return min(max(int64(r.options.SnapshotBytes)/64, 16<<10), pages.MaxBlock)
}

// The caller of these methods holds r.mu.

// wantedReserve has room for two snapshots, the records of one checkpoint, and half as much for the log meanwhile. In
// a small broker it grows twice as fast as the calls come, so that it stays ahead of them.
func (r *Replica) wantedReserve() int64 {
	var snapshot int64
	if r.index.Newest.Sum != 0 { // otherwise snapshotSize may include the event broker's records
		snapshot = int64(r.snapshotSize)
	}
	used := 2*r.added + snapshot
	if r.state.Pages != nil {
		used += r.state.Pages.Bytes
	}
	interval := max(int64(r.options.SnapshotBytes), snapshot+3*int64(r.state.pagedSize))
	return r.leastReserve() + 2*snapshot + min(used, interval+interval/2)
}

func (r *Replica) refusesSends() bool { return r.state.FullAt != 0 || r.nextChange != nil }

func (r *Replica) refuseSends() {
	if r.usesPages() && !r.refusesSends() {
		r.nextChange = &roomChange{IsFull: true}
		r.queued.raise()
	}
}

// applyRoom applies what an entry means for the room.
func (r *Replica) applyRoom(e Entry, b batch) {
	if len(b.Requests) > 0 || e.Data[0] == probe && b.Replica != 0 {
		r.isKeeper = b.Replica == r.id
		r.mustList = r.mustList || !r.isKeeper
	}
	before := r.added
	for i := range b.Requests {
		r.added += int64(max(len(b.Requests[i].Data)-1, 0)) // a renewal has one byte
	}
	if step := r.leastReserve() / 2; r.isKeeper && r.added/step != before/step {
		r.changed.raise()
	}
	if m := r.state.paged(); m != nil && b.HoldsMoves {
		m.HoldMoves(r.state.Time)
		r.heldAt = time.Now()
	}
	r.orderRoomCheckpoint()
	if !r.state.changeRoom(b.Room) {
		return
	}
	r.nextChange = nil
	r.mustList = true
	r.changed.raise()
	switch logger := r.options.Logger.With("position", e.Position); {
	case b.Room.Shed > 0:
		logger.Warn("the servers are full, so the histories drop their oldest records", "bytes", b.Room.Shed)
	case b.Room.IsFull:
		logger.Warn("the servers are full, so sends fail; work off the backlog, or raise max_file or max_file_store")
	default:
		logger.Info("the servers have room, so sends work again")
	}
}

// moved returns the bytes that the next checkpoint stores beyond those of the calls.
func (r *Replica) moved() int64 {
	if m := r.state.paged(); m != nil {
		return m.Unsaved()
	}
	return 0
}

// mustHoldMoves reports whether workers move records faster than checkpoints free their old pages.
func (r *Replica) mustHoldMoves() bool {
	return r.state.FullAt != 0 && r.state.paged() != nil && r.index.Newest.Sum != 0 &&
		time.Since(r.heldAt) >= holdInterval && (r.isTooLarge || r.moved() >= r.wantedReserve()/4)
}

func (r *Replica) orderRoomCheckpoint() {
	if r.state.FullAt != 0 && r.isKeeper && r.Healthy() && r.needsRoomCheckpoint() {
		r.wantsCheckpoint = true
		r.queued.raise()
	}
}

// needsRoomCheckpoint reports whether full servers need a checkpoint. It takes two to free what a call has removed.
func (r *Replica) needsRoomCheckpoint() bool {
	s := r.state
	pause := garbageDelay + time.Duration(s.pagedSize)*time.Microsecond
	switch {
	case s.unstored != nil: // the next one has its pages too, unless workers have finished them
		return r.isTooLarge && time.Since(r.checkpointAt) >= max(pause, roomPause)
	case s.Pages != nil && r.index.Newest != s.Pages.Snapshot:
		return false
	}
	return r.index.Older.Through < s.FullAt || int64(r.unsaved)+r.moved() >= r.wantedReserve()/8 ||
		time.Since(r.checkpointAt) >= pause+time.Duration(r.snapshotSize)*time.Microsecond
}

// hasFreedRoom reports whether the servers have dropped what was garbage when they became full.
func (r *Replica) hasFreedRoom() bool {
	return r.index.Older.Through >= r.state.FullAt && r.state.unstored == nil &&
		(len(r.garbage) == 0 || len(r.exports) > 0)
}
