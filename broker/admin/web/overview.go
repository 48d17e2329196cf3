package web

import (
	"context"
	"net/url"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker/admin"
)

// overviewMaxAge is how long an overview is used again.
const overviewMaxAge = time.Second

// An overviewCache lets all tabs share one query of the broker.
type overviewCache struct {
	mutex  sync.Mutex // guards latest
	latest *call      // nil before the first query, and after a change
}

// invalidate makes the next request query the broker again, so that it sees a change.
func (l *overviewCache) invalidate() {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.latest = nil
}

type overview struct {
	admin.Overview
	Title    string `json:"title"`
	ReadOnly bool   `json:"read_only"`
}

// overview returns the result of the latest query if that query is recent or still running. Otherwise it starts a new
// query.
func (h *Handler) overview(ctx context.Context, _ url.Values) (any, error) {
	h.overviewCache.mutex.Lock()
	if h.overviewCache.latest == nil || h.overviewCache.latest.endedBefore(time.Now().Add(-overviewMaxAge)) {
		h.overviewCache.latest = start(func() (any, error) {
			result, err := admin.Look(h.broker)
			return overview{result, h.options.Title, h.options.ReadOnly}, err
		})
	}
	latest := h.overviewCache.latest
	h.overviewCache.mutex.Unlock()
	return latest.wait(ctx)
}
