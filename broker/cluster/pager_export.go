package cluster

// A backup or a check reads the pages of one instant while the state goes on. Its replica keeps these pages, but a
// replica that takes over may delete them. The client then starts again.

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

const exportCache = 16 << 20

// A pageSource reads the pages of one instant. Any number of goroutines may use it, without the replica's lock.
type pageSource struct {
	*Replica
	pinned    map[pages.ID][]byte
	firstMiss sync.Once
}

// get fails with [pages.ErrMissing] if the page is lost, and with errAnswerLost if it may have been deleted.
func (s *pageSource) get(ctx context.Context, name string) ([]byte, error) {
	id, _ := pages.ParseName(name)
	data := s.pinned[id]
	fetch := func() {
		if stored, _ := s.fetch(ctx, id.String(), func() {}); id.IsIntact(stored) {
			data = stored
		}
	}
	if data == nil {
		fetch()
	}
	if data == nil {
		s.firstMiss.Do(func() { // a server that has just started may lack the page
			sleep(ctx, attemptTime)
			fetch()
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
func (r *Replica) isNeeded(ctx context.Context, id pages.ID) bool {
	index, _ := r.store.Snapshots(ctx) // without the index, the state alone decides
	r.mu.Lock()
	defer r.mu.Unlock()
	table := r.state.Pages
	return table != nil && table.Through >= index.Older.Through && table.Needs(id)
}

// storeCached returns the cache's copy of a page that the servers lack, and stores it again.
func (r *Replica) storeCached(ctx context.Context, id pages.ID) ([]byte, error) {
	data := r.cache.Find(id)
	if data == nil {
		return nil, pages.ErrMissing
	}
	if err := r.store.PutPage(ctx, id.String(), data); err != nil {
		r.faults.warn("cannot store a lost page again", "page", id.String(), "error", err)
	} else {
		r.faults.warn("the servers had lost a page; it is stored again from the cache", "page", id.String())
	}
	return data, nil
}

// The caller of these methods holds r.mu.

func (r *Replica) newPageSource() *pageSource {
	return &pageSource{Replica: r, pinned: r.state.reader.Pinned()}
}

// export returns a function that writes the current state with all its records, for a client of this level.
func (r *Replica) export(ctx context.Context, level codec.Level) func(io.Writer) error {
	ctx, end := context.WithCancel(ctx)
	r.keepPages(ctx)
	source := r.newPageSource()
	cache := pages.NewCache(exportCache, func(name string) ([]byte, error) { return source.get(ctx, name) })
	copied := r.state.export(level, cache)
	return func(w io.Writer) error {
		defer end()
		err := copied.write(w)
		if errors.Is(err, codec.ErrLevel) {
			const format = "is too old to back up or copy this cluster, because newer clients have stored data that " +
				"level %d lacks; upgrade this command or library"
			return &broker.ArgumentError{Argument: "client", Reason: fmt.Sprintf(format, level)}
		}
		return err
	}
}

// startCheck answers with a snapshot that refers to pages, and keeps these pages as long as the answer.
func (r *Replica) startCheck(p pending, id uint64) {
	r.startAnswer(p, id, streamWeight, func(ctx context.Context) func(io.Writer) error {
		r.keepPages(ctx)
		r.answers[id].pages = r.newPageSource()
		return r.state.snapshot().write
	})
}

// sendPage answers with a page, or without data if the page is lost. A check also goes on without its long answer, as
// long as the servers have its pages.
func (r *Replica) sendPage(p pending, q protocol.Query) {
	var source *pageSource
	switch long := r.answers[q.ID]; {
	case r.store == nil:
		return
	case long != nil && long.pages != nil:
		source = long.pages
		long.ask(partWanted{skip: -1}) // only keeps the answer alive
	case r.mayAnswer(p, q):
		source = r.newPageSource()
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
