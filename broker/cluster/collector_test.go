package cluster

import (
	"context"
	"errors"
	"maps"
	"sync/atomic"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A movingStore is a log whose pages and index can be replaced under a running replica. No entry comes after that. A
// frozen replica is in this situation when it wakes up, until it reads the log again.
type movingStore struct {
	*pageStore
	now atomic.Pointer[pageStore]
}

func (s *movingStore) moveTo(other *pageStore) {
	s.down.Store(true)
	s.now.Store(other)
}

func (s *movingStore) DeletePage(ctx context.Context, name string) error {
	return s.now.Load().DeletePage(ctx, name)
}

func (s *movingStore) ListPages(ctx context.Context) ([]string, error) {
	return s.now.Load().ListPages(ctx)
}

func (s *movingStore) Snapshots(ctx context.Context) (pages.Index, error) {
	return s.now.Load().Snapshots(ctx)
}

// inMovingStore runs a test with 60 records, each in a page.
func inMovingStore(t *testing.T, test func(*world, *event.Broker, *movingStore)) {
	inWorld(t, func(_ *testing.T, w *world) {
		moving := &movingStore{pageStore: w.pages}
		moving.now.Store(w.pages)
		w.wrapLog = func() Log { return moving }
		w.snapshotBytes = 1 << 20
		w.restartAll()
		b := w.connectRoomy()
		publishNumbered(b, 60)
		w.checkpointTwice()
		test(w, b, moving)
	})
}

// checkpointTwice lets the older snapshot drop what the state has dropped.
func (w *world) checkpointTwice() {
	for range 2 {
		w.checkpoint(64)
		time.Sleep(time.Second)
	}
}

func (s *pageStore) clone() *pageStore {
	s.lock.Lock()
	defer s.lock.Unlock()
	return &pageStore{world: s.world, byName: maps.Clone(s.byName), index: s.index}
}

// CP-03
func TestCollector_LeavesThePagesOfAnotherBroker(t *testing.T) {
	inMovingStore(t, func(w *world, _ *event.Broker, moving *movingStore) {
		other := &pageStore{world: w, byName: map[string][]byte{}}
		other.index = pages.Index{Newest: pages.Snapshot{Through: 2, Sum: 1}, Older: pages.Snapshot{Through: 1, Sum: 1}}
		for number := range int64(40) {
			other.byName[pages.ID{Number: number, Sum: 7}.String()] = []byte("a page")
		}
		var lists atomic.Int64
		other.before.Store(new(func(request string) error {
			if request == "list" {
				lists.Add(1)
			}
			if request == "index" && lists.Load() == 0 {
				return errors.New("the sweep comes first")
			}
			return nil
		}))
		r := w.replicas[0].Load()
		r.mu.Lock()
		r.collector.sweptAt = r.collector.sweptAt.Add(-sweepInterval)
		moving.moveTo(other)
		r.mu.Unlock()
		time.Sleep(2 * collectInterval)
		require.Positive(t, lists.Load())
		assert.Len(t, other.all(), 40)
	})
}

// The servers get back an earlier copy of both streams while the replica is deleting pages.
func TestCollector_StopsWhenAnEarlierCopyReturns(t *testing.T) {
	inMovingStore(t, func(w *world, b *event.Broker, moving *movingStore) {
		earlier := w.pages.clone()
		count := len(earlier.all())
		must(b.Seek("t", "g", 0, 60))
		w.pages.beforeEach("delete", func() {
			moving.moveTo(earlier)
		})
		w.checkpointTwice()
		time.Sleep(2 * collectInterval)
		require.Same(t, earlier, moving.now.Load())
		assert.Greater(t, len(earlier.all()), count-deletesPerIndex)
	})
}

func TestCollector_DeletesOnlyWhatTheOlderSnapshotHasDropped(t *testing.T) {
	inMovingStore(t, func(w *world, b *event.Broker, _ *movingStore) {
		all := w.pages.all()
		r := w.replicas[0].Load()
		r.mu.Lock()
		r.collector.addGarbage(pages.Sorted(all))
		r.mu.Unlock()
		must(b.Seek("t", "g", 0, 60))
		w.checkpoint(64)
		time.Sleep(2 * collectInterval)
		assert.Equal(t, all, w.pages.all(), "only the newest snapshot has dropped the pages")
		w.checkpoint(64)
		time.Sleep(2 * collectInterval)
		assert.Empty(t, w.pages.all())
	})
}
