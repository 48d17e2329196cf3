package web

import (
	"context"
	"net/url"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker/admin"
)

// lookAge is how long the answer of a look is used again.
const lookAge = time.Second

// looks lets all tabs share one look at the broker.
type looks struct {
	mutex  sync.Mutex // guards latest
	latest *call      // nil before the first look, and after a change
}

// forget makes the next request look again, so that it sees a change.
func (l *looks) forget() {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.latest = nil
}

type overview struct {
	admin.Overview
	Title    string `json:"title"`
	ReadOnly bool   `json:"read_only"`
}

// overview returns the latest look if that is recent or still running, and otherwise starts a look.
func (h *Handler) overview(ctx context.Context, _ url.Values) (any, error) {
	h.looks.mutex.Lock()
	if h.looks.latest == nil || h.looks.latest.endedBefore(time.Now().Add(-lookAge)) {
		h.looks.latest = start(func() (any, error) {
			look, err := admin.Look(h.broker)
			return overview{look, h.options.Title, h.options.ReadOnly}, err
		})
	}
	latest := h.looks.latest
	h.looks.mutex.Unlock()
	return latest.wait(ctx)
}
