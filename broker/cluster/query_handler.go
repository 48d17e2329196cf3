package cluster

import (
	"context"
	"errors"
	"io"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A queryHandler is the part of a replica that answers queries.
type queryHandler struct {
	*shared
	pager     *pager
	collector *collector
	space     *spaceManager

	// Both are by the ID of their query, and guarded by mu.
	answers map[uint64]*longAnswer
	checks  map[uint64]*runningCheck
}

// The caller of these methods holds h.mu.

// handle answers a query. It is silent if this replica cannot answer, because another replica may.
func (h *queryHandler) handle(p pending) {
	var q protocol.Query
	if p.level.Decode(p.request.Data, &q) != nil {
		p.answer(&protocol.Answer{Error: remote.NewError(remote.ErrMalformed)})
		return
	}
	switch long := h.answers[q.ID]; {
	case q.Page != "":
		h.sendPage(p, q)
	case long != nil && (q.Skip == 0 || q.Source == long.source):
		long.ask(partWanted{p, q.Skip})
	case q.Skip != 0: // late, so that the replica that has the answer comes first
		time.AfterFunc(attemptTime/2, func() { p.answer(&protocol.Answer{Forgotten: true}) })
	case h.mayAnswer(p, q):
		h.startQuery(p, q)
	}
}

func (h *queryHandler) mayAnswer(p pending, q protocol.Query) bool {
	return h.healthy.Load() && h.state.Position >= q.Position && h.state.Mismatch(&p.request) == ""
}

func (h *queryHandler) startQuery(p pending, q protocol.Query) {
	reply := func(value any) { p.answer(&protocol.Answer{Data: p.level.Append(nil, value)}) }
	switch {
	case q.Copies:
		h.checkCopies(p, q.ID)
	case q.Disk && q.Paged:
		end := h.state.Position
		h.startAnswer(p, q.ID, leastWeight, func(ctx context.Context) func(io.Writer) error {
			return func(io.Writer) error { return h.log.CheckStart(ctx, end) }
		})
	case q.Disk:
		reply(remote.Disk{IsCluster: true, IsFull: h.space.refusesSends()})
	case q.Occupants:
		reply(h.state.ExistingBrokers())
	case q.Upload != nil:
		reply(h.pager.uploadBlockSize(*q.Upload))
	case q.System != "":
		h.queryBroker(p, q)
	case p.level < h.state.Level:
		p.answer(&protocol.Answer{Error: remote.NewError(errTooOldForState)})
	case q.Paged:
		h.startCheck(p, q.ID)
	default:
		h.startAnswer(p, q.ID, streamWeight, h.export)
	}
}

// export returns a function that writes the current state with all its records.
func (h *queryHandler) export(ctx context.Context) func(io.Writer) error {
	ctx, end := context.WithCancel(ctx)
	h.collector.keepPages(ctx)
	source := newPageSource(h.pager)
	cache := pages.NewCache(exportCache, func(name string) ([]byte, error) { return source.get(ctx, name) })
	copied := h.state.Export(cache)
	return func(w io.Writer) error {
		defer end()
		return copied.Write(w)
	}
}

// startCheck answers with a snapshot that refers to pages, and keeps these pages as long as the answer.
func (h *queryHandler) startCheck(p pending, id uint64) {
	h.startAnswer(p, id, streamWeight, func(ctx context.Context) func(io.Writer) error {
		h.collector.keepPages(ctx)
		h.answers[id].pages = newPageSource(h.pager)
		return h.state.Snapshot().Write
	})
}

// sendPage answers with a page, or without data if the page is lost. A check also goes on without its long answer, as
// long as the servers have its pages.
func (h *queryHandler) sendPage(p pending, q protocol.Query) {
	var source *pageSource
	switch long := h.answers[q.ID]; {
	case long != nil && long.pages != nil:
		source = long.pages
		long.ask(partWanted{skip: -1}) // only keeps the answer alive
	case h.mayAnswer(p, q):
		source = newPageSource(h.pager)
	default:
		return
	}
	go func() {
		ctx, cancel := context.WithTimeout(context.Background(), longestAttempt)
		defer cancel()
		if data, err := source.get(ctx, q.Page); ctx.Err() == nil {
			p.answer(&protocol.Answer{Data: data, Forgotten: errors.Is(err, errAnswerLost)})
		}
	}()
}
