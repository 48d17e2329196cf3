package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

// A pageStore adds pages to the log of a world.
type pageStore struct {
	*world
	fetched atomic.Int64                               // bytes
	before  atomic.Pointer[func(request string) error] // may refuse each request

	lock   sync.Mutex
	byName map[string][]byte
	index  pages.Index
}

func (s *pageStore) request(ctx context.Context, name string, do func() error) error {
	if before := s.before.Load(); before != nil {
		if err := (*before)(name); err != nil {
			return err
		}
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	s.lock.Lock()
	defer s.lock.Unlock()
	// A replica holds its lock while it repeats a get, and a wait for a lock would stop the fake clock.
	if err := do(); err != nil || name == "get" || !s.lossy.Load() || roll(s.dice, 50) > 0 {
		return err
	}
	return errors.New("the answer is lost")
}

// beforeEach calls do before each request with this name.
func (s *pageStore) beforeEach(name string, do func()) {
	s.before.Store(new(func(request string) error { //nolint:unparam // other tests refuse requests
		if request == name {
			do()
		}
		return nil
	}))
}

func (s *pageStore) PutPage(ctx context.Context, name string, data []byte) error {
	return s.request(ctx, "put", func() error {
		s.byName[name] = data
		return nil
	})
}

func (s *pageStore) GetPage(ctx context.Context, name string) (data []byte, err error) {
	err = s.request(ctx, "get", func() error {
		data = s.byName[name]
		s.fetched.Add(int64(len(data)))
		if data == nil {
			return pages.ErrMissing
		}
		return nil
	})
	return data, err
}

func (s *pageStore) DeletePage(ctx context.Context, name string) error {
	return s.request(ctx, "delete", func() error {
		delete(s.byName, name)
		return nil
	})
}

func (s *pageStore) ListPages(ctx context.Context) (names []string, err error) {
	err = s.request(ctx, "list", func() error {
		names = slices.Collect(maps.Keys(s.byName))
		return nil
	})
	return names, err
}

func (s *pageStore) Snapshots(ctx context.Context) (index pages.Index, err error) {
	err = s.request(ctx, "index", func() error {
		index = s.index
		return nil
	})
	return index, err
}

func (s *pageStore) SaveAfter(ctx context.Context, newest, next pages.Snapshot, write func(io.Writer) error) error {
	var data output
	if err := write(&data); err != nil {
		return err
	}
	return s.request(ctx, "save", func() error {
		if s.index.Newest != newest || next.Through <= newest.Through {
			return nil
		}
		s.index = pages.Index{Newest: next, Older: newest}
		s.keepSnapshot(next.Through, []byte(data.String()))
		return nil
	})
}

// all returns the pages of checkpoints.
func (s *pageStore) all() map[pages.ID][]byte {
	s.lock.Lock()
	defer s.lock.Unlock()
	all := map[pages.ID][]byte{}
	for name, data := range s.byName {
		if id, ok := pages.ParseName(name); ok {
			all[id] = data
		}
	}
	return all
}

// checkpoint orders a checkpoint, which the serving replica stores.
func (w *world) checkpoint(blockSize int64) {
	w.store(Entry{Data: protocol.Encode(codec.OldestClient, protocol.Batch{BlockSize: blockSize})})
	synctest.Wait()
}

// compareReplicas returns an error unless both replicas have the same state.
func (w *world) compareReplicas() error {
	synctest.Wait()
	if a, b := w.replicas[0].Load().Status(), w.replicas[1].Load().Status(); a != b {
		return fmt.Errorf("the replicas differ: %v, %v\n%s", a, b, w.logged.String())
	}
	return nil
}

// newIdleReplica returns a replica that does not run, so that a test can make its steps in the order of a race.
func newIdleReplica() (*Replica, *pageStore) {
	store := newWorld(nil, nil).pages
	return NewReplica(store, ReplicaOptions{Logger: slog.New(slog.DiscardHandler)}), store
}

// applyNext gives an idle replica the next entry of its log.
func applyNext(t *testing.T, r *Replica, b protocol.Batch) {
	r.mu.Lock()
	defer r.mu.Unlock()
	e := Entry{Position: r.state.Position + 1, Time: time.Now(), Data: protocol.Encode(codec.OldestClient, b)}
	assert.NoError(t, r.apply(e))
}
