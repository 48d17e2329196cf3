package machine

import (
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A call that cancels or replaces a delayed record in a block has a short frame, but is the slowest to replay. So a
// journal has only as many as take about the time that opening the file takes anyway. That grows with the checkpoint.
const (
	minSearches    = 48
	bytesPerSearch = 384 // of the saved state
)

// maxReadCacheBytes returns the size above which a read cache is not worth encoding: the journal has no room for it, or
// a checkpoint is cheaper. A journal's room grows with the saved state.
func (m *fileMachine) maxReadCacheBytes() int { return min(max(4*m.loadedSize, 256<<10), 4<<20) }

// openReadCache precedes each change.
func (m *fileMachine) openReadCache(e *remote.Entry, isReplay bool) {
	if isReplay {
		m.readCache.Recall(e.ReadCache)
	} else {
		m.readCache.Record()
	}
}

// closeReadCache gives the outcome its read cache. unsaved is the estimate from before the change.
func (m *fileMachine) closeReadCache(isReplay bool, unsaved int64, out *remote.Outcome) {
	if out.Effect > remote.Counted && !m.readCache.IsEmpty() {
		m.searches += m.readCache.DelayedSearches()
		if !isReplay {
			// A payload that moves from a block into memory must be saved again, so the estimate shows it.
			reads, isComplete := m.readCache.Encode(m.Unsaved() > unsaved, m.maxReadCacheBytes())
			out.ReadCache = reads
			out.NeedsCheckpoint = !isComplete || m.searches > minSearches+m.loadedSize/bytesPerSearch
		}
	}
	m.readCache.Close()
}
