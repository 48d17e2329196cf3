package cluster

import (
	"context"
	"errors"
	"io"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// maxCache bounds the growth of the cache for many readers.
const maxCache = 512 << 20

// A pager is the part of a replica that knows the checkpoints. It decides when the next one is due, and reads and
// stores pages. Its decisions reach the state only through entries of the log, so all replicas make the same pages.
type pager struct {
	*shared
	cache  *pages.Cache
	stored signal // the last checkpoint was stored

	// mu guards the rest.
	tables       tableList
	index        pages.Index     // as it was last read; zero after the state was replaced
	unstored     *state.Snapshot // the last checkpoint, until it is known to be stored
	lastStored   *state.Snapshot // the last checkpoint that is known to be stored, or nil
	isOrdered    bool            // this replica's next entry orders a checkpoint
	checkpointAt time.Time       // when the last checkpoint was made or loaded
	surveyedAt   time.Time       // when hasGarbage last looked for sparse pages
	sizedAt      int64           // the reader's Fetched when the cache last got its size
}

// A tableList has the tables of a state's checkpoints in their order. It begins with the older stored snapshot, or with
// the snapshot from which the state was loaded.
type tableList []*pages.Table

// find returns the index of a stored snapshot's table, or -1.
func (l tableList) find(stored pages.Snapshot) int {
	return slices.IndexFunc(l, func(t *pages.Table) bool { return t.Snapshot == stored })
}

// mayFollow reports whether the last checkpoint may become the snapshot after this one. That also holds if the servers
// have lost later snapshots, because the replica then has the best state that is left.
func (l tableList) mayFollow(newest pages.Snapshot) bool {
	return newest.Through < l[0].Through || l.find(newest) >= 0
}

// fetch waits while the servers do not answer, because a call in the log must have one result. It calls failed after
// each such attempt.
func (p *pager) fetch(ctx context.Context, name string, failed func()) ([]byte, error) {
	for limit := attemptTime; ctx.Err() == nil; limit = min(2*limit, longestAttempt) {
		attempt, cancel := context.WithTimeout(ctx, limit)
		data, err := p.log.GetPage(attempt, name)
		cancel()
		if err == nil || errors.Is(err, pages.ErrMissing) || ctx.Err() != nil {
			return data, err
		}
		p.faults.outage("cannot read a page; trying again", err)
		failed()
		sleep(ctx, retryPause)
	}
	return nil, ctx.Err()
}

// fetchIntact returns nil if the servers lack the page or have damaged it, or if ctx ends.
func (p *pager) fetchIntact(ctx context.Context, id pages.ID) []byte {
	data, err := p.fetch(ctx, id.String(), func() {})
	if err != nil || !id.IsIntact(data) {
		return nil
	}
	return data
}

// storeSnapshot stores the pinned pages, and then the snapshot. The other pages are stored already, or lost.
func (p *pager) storeSnapshot(
	ctx context.Context, newest pages.Snapshot, s *state.Snapshot, pinned map[pages.ID][]byte,
) error {
	err := pages.Each(pages.Sorted(pinned), func(id pages.ID) error {
		return p.log.PutPage(ctx, id.String(), pinned[id])
	})
	if err != nil {
		return err
	}
	return p.log.SaveAfter(ctx, newest, s.Meta.Pages.Snapshot, func(w io.Writer) error {
		var size byteCount
		err := s.Write(io.MultiWriter(w, &size))
		if err == nil {
			p.mu.Lock()
			defer p.mu.Unlock()
			p.growth.snapshotSize = int(size)
		}
		return err
	})
}

// waitForStore slows senders down while the pages are stored more slowly than the log grows. Otherwise the next
// checkpoint would outgrow the reserve. last is the size of the entry before; short entries of workers cause no wait.
func (p *pager) waitForStore(ctx context.Context, last int) {
	if last < protocol.SmallPart/16 {
		return
	}
	p.mu.Lock()
	isBehind := p.isBehind(max((1+blockListWeight)*p.state.PagedSize, protocol.MaxPart))
	p.mu.Unlock()
	if isBehind {
		select {
		case <-p.stored:
		case <-time.After(attemptTime / 2 * time.Duration(min(last, protocol.MaxPart)) / protocol.MaxPart):
		case <-ctx.Done():
		}
	}
}

// The caller of these methods holds p.mu.

// openCache creates the cache. The state calls fetch under p.mu.
func (p *pager) openCache(fetch func(name string) ([]byte, error)) {
	p.cache = pages.NewCache(p.options.leastCache(), fetch)
	p.state.Reader.Cache = p.cache
}

// isBehind reports whether the last checkpoint is not stored, although the log has grown by enough for the next one,
// and by at least this many bytes.
func (p *pager) isBehind(least int) bool {
	return p.unstored != nil && p.growth.entryBytes >= max(p.options.SnapshotBytes, least)
}

// reset follows the replacement of the state by a loaded or an empty one.
func (p *pager) reset() {
	s := p.state
	s.Reader.Cache = p.cache
	p.tables = nil
	p.index = pages.Index{}
	p.unstored = nil
	if s.Pages != nil {
		p.tables = tableList{s.Pages}
		p.lastStored = new(s.Snapshot())
	}
	p.afterCheckpoint()
}

// track follows an entry.
func (p *pager) track(applied state.Applied) {
	if applied.Checkpoint != nil {
		p.growth.addCheckpoint(p.state, len(p.tables) == 0)
		p.tables = append(p.tables, p.state.Pages)
		p.unstored = applied.Checkpoint
		p.afterCheckpoint()
	} else if p.state.Reader.Fetched-p.sizedAt > p.options.leastCache()/4 {
		p.sizeCache()
	}
}

func (p *pager) afterCheckpoint() {
	p.isOrdered = false
	p.checkpointAt = time.Now()
	p.sizeCache()
	p.changed.raise()
}

// sizeCache makes the cache large enough for a block of each reader. Otherwise readers that take turns would push each
// other's blocks out, and each record would cost a page.
func (p *pager) sizeCache() {
	p.sizedAt = p.state.Reader.Fetched
	if m := p.state.Paged(); m != nil && p.state.Pages != nil {
		_, bytes := m.Readers()
		least := p.options.leastCache()
		p.cache.SetLimit(max(least, min(least/2+bytes+bytes/2, maxCache)))
	}
}

func (p *pager) usage() usage {
	s := p.state
	u := usage{
		options: p.options,
		age:     time.Since(p.checkpointAt),
		entries: int64(p.growth.entryBytes),
		calls:   p.growth.callBytes,
		fetched: s.Reader.Fetched,

		table:      s.Pages,
		snapshot:   int64(p.growth.snapshotSize),
		blockList:  int64(s.PagedSize),
		isUnstored: p.unstored != nil,
		index:      p.index,
	}
	if m := s.Paged(); m != nil {
		u.moved = m.Unsaved()
	}
	return u
}

// order makes this replica's next entry order a checkpoint.
func (p *pager) order() {
	p.isOrdered = true
	p.queued.raise()
}

// takeOrder returns the fields of an entry that orders a checkpoint.
// The checkpoint may copy at most maxCopied bytes of sparse pages.
func (p *pager) takeOrder(maxCopied int64) (blockSize int64, rewrite remote.Rewrite) {
	p.isOrdered = false
	blockSize = p.blockSize()
	return blockSize, p.state.Reader.ChooseRewrite(p.sparsePages(blockSize, maxCopied), maxCopied)
}

// sparsePages returns the pages that the next checkpoint may rewrite. It returns nil while the last checkpoint is not
// stored, because the copies would add up, and might never fit full servers.
func (p *pager) sparsePages(blockSize, maxCopied int64) []remote.SparsePage {
	if m := p.state.Paged(); m != nil && p.unstored == nil && maxCopied > 0 {
		return m.SparsePages(p.state.Level, blockSize)
	}
	return nil
}

// blockSize returns the size of the next blocks.
func (p *pager) blockSize() int64 {
	var e protocol.Extent
	if m := p.state.Paged(); m != nil {
		e.Places, _ = m.Readers()
		e.Bytes = m.Stored() + int64(p.growth.snapshotSize)
	}
	// With a small SnapshotBytes, the pages of each checkpoint would otherwise take longer to store than the last ones.
	const mostPages = 64
	return max(p.options.blockSizeFor(e), min(int64(p.growth.entryBytes)/mostPages, shortBlock))
}

// hasGarbage reports whether further checkpoints may free much space on the servers. The size of the log does not
// tell, because a short entry can delete a topic. For maxCopied, see takeOrder.
func (p *pager) hasGarbage(maxCopied int64) bool {
	s := p.state
	if s.Pages == nil {
		return false
	}
	kept := s.Pages.Bytes
	if p.unstored == nil { // otherwise only a smaller checkpoint helps, because it may fit a full server
		// An unknown snapshot may be whole, or may precede a report. And pages are deleted only by a known one.
		if older := p.index.Older; older.Through != 0 && p.tables.find(older) < 0 {
			return true
		}
		kept = max(kept, p.index.Older.Bytes)
	}
	needed := s.StoredBytes()
	// The search for sparse pages takes long in a large state, so it is rare there.
	if time.Since(p.surveyedAt) >= garbageDelay+time.Duration(s.PagedSize)*byteTime {
		p.surveyedAt = time.Now()
		needed -= remote.Waste(p.sparsePages(p.blockSize(), maxCopied))
	}
	return kept-needed > max(int64(p.options.SnapshotBytes), needed/16)
}

// hasWaited reports whether the last checkpoint is this old. A replica that stands by waits longer, so that it acts
// only if the other one has died.
func (p *pager) hasWaited(d time.Duration) bool {
	if !p.role.storesFirst(p.state) {
		d += 2 * garbageDelay
	}
	return time.Since(p.checkpointAt) >= d
}

// setIndex unpins the pages that the index shows as stored. It returns the tables through the older snapshot's table,
// and forgets those before it. isStored is true if the index has the checkpoint that was unstored so far.
func (p *pager) setIndex(index pages.Index) (passed tableList, isStored bool) {
	p.index = index
	older := p.tables.find(index.Older)
	if i := max(p.tables.find(index.Newest), older); i >= 0 {
		p.state.Reader.Unpin(p.tables[i])
		isStored = p.tables[i] == p.state.Pages && p.unstored != nil
	}
	if isStored {
		p.lastStored = p.unstored
		p.unstored = nil
		p.stored.raise()
	}
	passed = slices.Clone(p.tables[:older+1])
	p.tables = slices.Delete(p.tables, 0, max(older, 0))
	return passed, isStored
}
