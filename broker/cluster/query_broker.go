package cluster

import (
	"context"
	"errors"
	"io"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A query never fetches a page under the lock, because all calls would wait for it. If it needs a page, it becomes a
// long answer, so the client's repeated requests find the work under way. That answer fetches the page into the cache,
// and tries again. If the query needs many pages, it reads a copy of the broker instead.

// maxMisses is the number of pages after which a query gets a copy. The copy takes the lock for as long as a checkpoint
// does, but each further page would repeat the query, and would push a page of the workers out of the cache.
const maxMisses = 32

// queryBroker answers a query of a broker. The caller holds h.mu.
func (h *queryHandler) queryBroker(p pending, q protocol.Query) {
	if h.state.Machines[q.System] == nil { // after a reset, until the client has opened its next session
		return
	}
	result, missed := h.queryCached(p.level, q)
	switch {
	case missed != nil:
		h.startAnswer(p, q.ID, streamWeight, func(ctx context.Context) func(io.Writer) error {
			return func(w io.Writer) error { return writeResult(w, h.queryWithPages(ctx, p, q, missed)) }
		})
	case len(result.Value) <= protocol.SmallPart:
		p.answer(&protocol.Answer{Error: result.Error, Data: result.Value})
	default:
		h.startAnswer(p, q.ID, leastWeight+len(result.Value), func(context.Context) func(io.Writer) error {
			return func(w io.Writer) error { return writeResult(w, &result) }
		})
	}
}

// writeResult fails with errAnswerLost if the result is nil.
func writeResult(w io.Writer, result *remote.Result) error {
	switch {
	case result == nil:
		return errAnswerLost
	case result.Error != nil:
		return result.Error
	}
	_, err := w.Write(result.Value)
	return err
}

// queryCached returns the result, or a page that the query needs. The caller holds h.mu.
func (h *queryHandler) queryCached(level codec.Level, q protocol.Query) (result remote.Result, missed *pages.ID) {
	m := h.state.Machines[q.System]
	missed, err := h.state.Query(pages.CachedOnly, func() { result = m.Query(h.now(), level, q.Call) })
	if err != nil {
		result.Error = remote.NewError(err)
	}
	return result, missed
}

// queryWithPages returns the result of a query that has missed a page, or nil if the client must ask again.
func (h *queryHandler) queryWithPages(
	ctx context.Context, p pending, q protocol.Query, missed *pages.ID,
) *remote.Result {
	ctx, end := context.WithCancel(ctx)
	defer end()
	for misses := 1; ; misses++ {
		data := h.pager.fetchIntact(ctx, *missed)
		if data != nil {
			h.pager.cache.Add(*missed, data)
		}
		h.mu.Lock()
		if !h.mayAnswer(p, q) || h.state.Machines[q.System] == nil { // the state was replaced or reset meanwhile
			h.mu.Unlock()
			return nil
		}
		var result remote.Result
		result, missed = h.queryCached(p.level, q)
		if missed == nil {
			h.mu.Unlock()
			return &result
		}
		if data == nil || misses == maxMisses { // only a copy can tell a lost page from a deleted one
			query := h.copyBroker(ctx, p.level, q.Call)
			h.mu.Unlock()
			return query()
		}
		h.mu.Unlock()
	}
}

// copyBroker returns a function that answers the call as of now, like queryWithPages. It keeps the pages until ctx
// ends. The caller holds h.mu, but the function runs without it.
func (h *queryHandler) copyBroker(ctx context.Context, level codec.Level, call []byte) func() *remote.Result {
	h.collector.keepPages(ctx)
	source := newPageSource(h.pager)
	cache := pages.NewCache(exportCache, func(name string) ([]byte, error) {
		id, _ := pages.ParseName(name)
		if data := h.pager.cache.Find(id); data != nil {
			return data, nil
		}
		return source.get(ctx, name)
	})
	query := h.state.PrepareQuery(h.now(), level, call, cache)
	return func() *remote.Result {
		result, err := query()
		if errors.Is(err, errAnswerLost) {
			return nil
		}
		if err != nil {
			result.Error = remote.NewError(err)
		}
		return &result
	}
}
