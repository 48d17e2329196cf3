package cluster

// A backup, a check or a slow query reads the pages of one instant while the state goes on. Its replica keeps these
// pages, but a replica that takes over may delete them. The client then starts again.

import (
	"context"
	"sync"

	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

const exportCache = 16 << 20

// A pageSource reads the pages of one instant. Any number of goroutines may use it, without the replica's lock.
type pageSource struct {
	pager     *pager
	pinned    map[pages.ID][]byte
	firstMiss sync.Once
}

// newPageSource returns the pages of the current state. The caller holds p.mu.
func newPageSource(p *pager) *pageSource {
	return &pageSource{pager: p, pinned: p.state.Reader.Pinned()}
}

// get fails with [pages.ErrMissing] if the page is lost, and with errAnswerLost if it may have been deleted.
func (s *pageSource) get(ctx context.Context, name string) ([]byte, error) {
	id, _ := pages.ParseName(name)
	data := s.pinned[id]
	if data == nil {
		data = s.pager.fetchIntact(ctx, id)
	}
	if data == nil {
		s.firstMiss.Do(func() { // a server that has just started may lack the page
			sleep(ctx, attemptTime)
			data = s.pager.fetchIntact(ctx, id)
		})
	}
	switch {
	case data != nil:
		return data, nil
	case !s.isNeeded(ctx, id) || ctx.Err() != nil:
		return nil, errAnswerLost
	}
	return s.storeCached(ctx, id)
}

// isNeeded reports whether no replica can have deleted the page so far.
func (s *pageSource) isNeeded(ctx context.Context, id pages.ID) bool {
	p := s.pager
	index, _ := p.log.Snapshots(ctx) // without the index, the state alone decides
	p.mu.Lock()
	defer p.mu.Unlock()
	table := p.state.Pages
	return table != nil && table.Through >= index.Older.Through && table.Needs(id)
}

// storeCached returns the cache's copy of a page that the servers lack, and stores it again.
func (s *pageSource) storeCached(ctx context.Context, id pages.ID) ([]byte, error) {
	p := s.pager
	data := p.cache.Find(id)
	if data == nil {
		return nil, pages.ErrMissing
	}
	if err := p.log.PutPage(ctx, id.String(), data); err != nil {
		p.faults.warn("cannot store a lost page again", "page", id.String(), "error", err)
	} else {
		p.faults.warn("the servers had lost a page; it is stored again from the cache", "page", id.String())
	}
	return data, nil
}
