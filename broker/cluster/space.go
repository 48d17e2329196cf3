package cluster

// The servers that store the log and the pages have limited space. If it runs out, the cluster could be stuck for good:
// only workers and checkpoints free space, and both must write first. So one replica keeps a reserve: pages of zeros
// that it can delete (CL-14).
//
// For example, senders fill the servers while the reserve has 8 MB:
//
//  1. The servers refuse a write. The replica deletes 4 MB of the reserve, and appends an entry that makes all replicas
//     refuse sends; see full.go of package state.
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
//     would leave no space for workers, and must not be deleted, because another replica may be completing it. Only
//     the snapshot after a loss is stored unchecked, because no worker can go on without it.

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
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
	// usageDelay is how long several servers may take data beyond a quota. NATS sums up its usage every 1.5 seconds.
	usageDelay = 2 * time.Second
	// pageOverhead is about what the servers store beside a page.
	pageOverhead = 128
)

// A spaceManager is the part of a replica that deals with full servers.
type spaceManager struct {
	*shared
	pager     *pager
	collector *collector

	// Only the goroutine of storeCheckpoints changes these.
	reserve  reserve
	neededAt time.Time // when at least half of the reserve was last needed
	retryAt  time.Time // of the next attempt to find space
	shortage shortage  // zero unless the last attempt to resume has failed

	refusedPages int64 // the bytes in the new pages of the last checkpoint that has not fitted

	// mu guards the rest.
	mustList   bool                  // another replica may have changed the reserve, so its pages must be listed again
	wasRefused bool                  // the servers have refused a write since the reserve was last halved
	isTooLarge bool                  // the unstored checkpoint has not fitted
	heldAt     time.Time             // when an entry last held the moves
	nextChange *protocol.SpaceChange // goes into this replica's entries until some change is applied; may be nil
}

// A shortage says when to try again to resume sends. A failed attempt writes until the servers are full, so it is
// costly.
type shortage struct {
	since, until time.Time // of the first failed attempt, and of the next one
	fitting      int64     // if the stored blocks shrink below this size, the next attempt comes earlier
}

// handleRefusal stops sends and asks keepReserve to halve the reserve, if the error says that the servers are full.
func (m *spaceManager) handleRefusal(err error) {
	if errors.Is(err, broker.ErrDiskFull) {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.wasRefused = true
		m.changed.raise()
		m.refuseSends()
	}
}

// keepReserve halves the reserve after a refusal. Otherwise, if this replica owns the reserve, it brings the reserve to
// its wanted size, or tries to resume sends.
func (m *spaceManager) keepReserve(ctx context.Context) error {
	v := &m.reserve
	m.mu.Lock()
	wasRefused := m.wasRefused
	if wasRefused || m.mustList {
		v.listedAt = time.Time{}
	}
	m.wasRefused = false
	m.mustList = false
	keeps := m.role.ownsReserve && m.healthy.Load() && m.nextChange == nil
	m.orderFreeingCheckpoint()
	fullAt := m.state.FullAt
	if fullAt == 0 {
		m.shortage = shortage{}
	}
	isDue := keeps && (fullAt == 0 || m.mayResume())
	wanted := m.pager.usage().wantedReserve()
	m.mu.Unlock()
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
		return v.shrink(ctx, v.size.Load()/2)
	case fullAt != 0:
		return m.tryToResume(ctx, fullAt, wanted)
	case v.size.Load() <= 2*wanted:
		m.neededAt = time.Now()
	case time.Since(m.neededAt) >= shrinkDelay:
		return v.shrink(ctx, wanted+wanted/2)
	}
	err := v.grow(ctx, wanted)
	m.handleRefusal(err)
	return err
}

// findSpace tests how much is free by growing the reserve to this size. If that fails, it returns the lacking bytes. It
// then halves the reserve, because the test has taken the space that workers need.
func (m *spaceManager) findSpace(ctx context.Context, size int64) (lacking int64, err error) {
	v := &m.reserve
	began := time.Now()
	if err := v.grow(ctx, size); !errors.Is(err, broker.ErrDiskFull) {
		return 0, err
	}
	lacking = size - v.size.Load()
	err = v.shrink(ctx, v.size.Load()/2)
	m.retryAt = time.Now().Add(max(spacePause, 5*time.Since(began)))
	return lacking, err
}

// tryToResume ends the refusal of sends, or lets the histories drop the bytes that are lacking.
func (m *spaceManager) tryToResume(ctx context.Context, fullAt uint64, wanted int64) error {
	lacking, err := m.findSpace(ctx, 2*wanted)
	if err == nil && lacking == 0 {
		err = m.reserve.shrink(ctx, wanted)
	}
	// If the room holds no two pages, the halving leaves no reserve, and no checkpoint could ever rewrite sparse pages;
	// see roomForCopies. A smaller reserve has shorter pages.
	for size := wanted / 2; err == nil && m.reserve.size.Load() == 0 && size >= pages.MinBlock; size /= 4 {
		_, err = m.findSpace(ctx, size)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	paged := m.state.Paged()
	mayShed := paged != nil && paged.HasHistory() && m.collector.isPrompt() // otherwise dropping would free nothing
	if lacking > 0 && !mayShed {
		since := cmp.Or(m.shortage.since, time.Now())
		until := time.Now().Add(min(time.Since(since), longestSpacePause))
		m.shortage = shortage{since, until, m.pager.index.Older.Bytes - min(lacking, m.pager.index.Older.Bytes/2)}
	}
	hasChange := lacking == 0 || mayShed
	// Another replica may have changed FullAt during the test. This change would then never count, and stay pending.
	if err == nil && m.state.FullAt == fullAt && hasChange {
		m.nextChange = &protocol.SpaceChange{After: fullAt, IsFull: lacking > 0, Shed: lacking}
		m.queued.raise()
	}
	return err
}

// makeSpaceFor reports whether the servers can take a checkpoint, at least with the help of the reserve.
func (m *spaceManager) makeSpaceFor(
	ctx context.Context, s *state.Snapshot, pinned map[pages.ID][]byte,
) (fits bool, err error) {
	v := &m.reserve
	m.mu.Lock()
	isFull := m.refusesSends()
	isCovered := !isFull && m.role.ownsReserve && spaceOf(pinned)+int64(m.state.PagedSize) <= v.size.Load()
	// Later snapshots on full servers replace older ones, and a wait before each would keep sends from resuming.
	isAmongFirstTwo := isFull && m.pager.index.Older.Through < cmp.Or(m.state.FullAt, m.state.Position)
	isEarly := m.isTooLarge && time.Now().Before(m.retryAt)
	// Workers fill the log meanwhile, so a checkpoint that has become much smaller must not wait.
	mustWait := isEarly && spaceOf(pinned) >= m.refusedPages/2
	m.mu.Unlock()
	if isCovered || mustWait {
		return isCovered, nil
	}
	if isEarly { // the last attempt may be why this one fails, so it must not put off the next
		defer func(planned time.Time) { m.retryAt = planned }(m.retryAt)
	}
	needed, err := m.neededSpace(ctx, s, pinned)
	if err != nil {
		return false, err
	}
	kept := v.size.Load()
	lacking, err := m.findSpace(ctx, needed)
	isUncounted := m.log.CountsLate() && time.Since(v.grownAt) < usageDelay
	if hasFitted := err == nil && lacking == 0; hasFitted && isUncounted && isAmongFirstTwo {
		defer sleep(ctx, usageDelay) // until the servers have also counted the deleted pages
		if v.isOverdrawn(ctx) {      // a snapshot beyond the quota would stop all calls for good
			lacking, err = needed, v.shrink(ctx, v.size.Load()/2)
			m.retryAt = time.Now().Add(2 * spacePause)
		}
	}
	m.mu.Lock()
	m.isTooLarge = lacking > 0
	if m.isTooLarge {
		m.refusedPages = spaceOf(pinned)
		m.faults.warn("the servers have no room for a snapshot; raise max_file or max_file_store", "lacking", lacking)
		m.refuseSends()
	}
	m.mu.Unlock()
	if err != nil || lacking > 0 {
		return false, err
	}
	if isFull {
		kept = v.size.Load() - needed
	}
	err = v.shrink(ctx, kept)
	return err == nil, err
}

// neededSpace returns the bytes of a checkpoint that the servers do not have yet.
func (m *spaceManager) neededSpace(ctx context.Context, s *state.Snapshot, pinned map[pages.ID][]byte) (int64, error) {
	names, err := m.reserve.list(ctx)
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
	err = s.Write(&size)
	return spaceOf(missing) + int64(size) + m.options.leastReserve()/8, err // with some entries, and the index
}

func spaceOf(pinned map[pages.ID][]byte) (size int64) {
	for _, data := range pinned {
		size += int64(len(data)) + pageOverhead
	}
	return size
}

// The caller of these methods holds m.mu.

func (m *spaceManager) refusesSends() bool { return m.state.FullAt != 0 || m.nextChange != nil }

func (m *spaceManager) refuseSends() {
	if !m.refusesSends() {
		m.nextChange = &protocol.SpaceChange{IsFull: true}
		m.queued.raise()
	}
}

// reset follows the replacement of the state.
func (m *spaceManager) reset() {
	m.nextChange = nil
	m.mustList = true
}

// afterStore follows the storing of the last checkpoint, by any replica. It wakes keepReserve, because the wanted size
// depends on the stored snapshot.
func (m *spaceManager) afterStore() {
	m.isTooLarge = false
	m.changed.raise()
}

// track follows an entry whose calls have this many bytes.
func (m *spaceManager) track(e *protocol.Entry, applied state.Applied, calls int64) {
	m.mustList = m.mustList || !m.role.ownsReserve
	// Wake keepReserve after each step of bytes, so that the reserve grows ahead of a burst of sends.
	step := m.options.leastReserve() / 2
	if total := m.growth.callBytes; m.role.ownsReserve && total/step != (total-calls)/step {
		m.changed.raise()
	}
	if applied.HeldMoves {
		m.heldAt = time.Now()
	}
	if applied.Checkpoint == nil {
		m.orderFreeingCheckpoint()
	}
	if !applied.ChangedSpace {
		return
	}
	m.reset()
	m.changed.raise()
	switch logger := m.options.Logger.With("position", e.Position); {
	case e.Space.Shed > 0:
		logger.Warn("the servers are full, so the histories drop their oldest records", "bytes", e.Space.Shed)
	case e.Space.IsFull:
		logger.Warn("the servers are full, so sends fail; work off the backlog, or raise max_file or max_file_store")
	default:
		logger.Info("the servers have room, so sends work again")
	}
}

// mustHoldMoves reports whether workers move records faster than checkpoints free their old pages. A record that moves,
// for example from its partition to a window, is stored again. So on full servers, an entry can hold such moves back.
func (m *spaceManager) mustHoldMoves() bool {
	if m.state.FullAt == 0 || m.state.Paged() == nil || time.Since(m.heldAt) < holdInterval {
		return false
	}
	u := m.pager.usage()
	hasStoredPages := u.index.Newest.Sum != 0
	return hasStoredPages && (m.isTooLarge || u.moved >= u.wantedReserve()/4)
}

func (m *spaceManager) orderFreeingCheckpoint() {
	fullAt := m.state.FullAt
	isInCharge := fullAt != 0 && m.role.ownsReserve && m.healthy.Load()
	if isInCharge && m.pager.usage().needsFreeingCheckpoint(fullAt, m.isTooLarge) {
		m.pager.order()
	}
}

// mayResume reports whether it is time to test whether full servers have room again. Only keepReserve may call it.
func (m *spaceManager) mayResume() bool {
	older := m.pager.index.Older
	now := time.Now()
	mayFit := older.Bytes < m.shortage.fitting || !now.Before(m.shortage.until)
	// The servers have dropped what was garbage when they became full.
	hasFreedSpace := older.Through >= m.state.FullAt && m.pager.unstored == nil && m.collector.isDone()
	return mayFit && hasFreedSpace && !now.Before(m.retryAt)
}

// roomForCopies returns the bytes that the next checkpoint may copy out of sparse pages. The old pages stay for two
// more checkpoints, so the copies must fit into the reserve. Otherwise each later checkpoint would inherit them, and
// none could free space any more. So on full servers, only the reserve that really exists counts.
func (m *spaceManager) roomForCopies() int64 {
	room := m.pager.usage().wantedReserve() / 8
	switch {
	case !m.refusesSends():
		return room
	case m.role.ownsReserve:
		return min(room, m.reserve.size.Load()/4)
	}
	return 0
}
