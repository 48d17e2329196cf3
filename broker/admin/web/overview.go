package web

import (
	"context"
	"net/url"
	"slices"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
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
			result, err := look(h.broker)
			return overview{result, h.options.Title, h.options.ReadOnly}, err
		})
	}
	latest := h.overviewCache.latest
	h.overviewCache.mutex.Unlock()
	return latest.wait(ctx)
}

// look is [admin.Look], but a paused group keeps the problems of its stuck and failing records. An operator pauses a
// group because of such a record, and then works on it.
func look(b *event.Broker) (admin.Overview, error) {
	result, err := admin.Look(b)
	isHeld := func(g admin.Group) bool { return g.PausedSince != nil && g.InFlight+g.Retrying > 0 }
	hasHeld := func(t admin.Topic) bool { return slices.ContainsFunc(t.Groups, isHeld) }
	if err != nil || !slices.ContainsFunc(result.Topics, hasHeld) {
		return result, err
	}
	topics, err := b.InspectAll()
	if err != nil {
		return result, err
	}
	for _, topic := range topics {
		for i := range topic.Groups {
			if g := &topic.Groups[i]; !g.PausedSince.IsZero() {
				g.PausedSince = time.Time{}
				g.Members = nil // otherwise the text would blame the workers for the wait
			}
		}
	}
	unpaused, err := admin.LookAt(b, topics)
	// The worst kinds come from that overview. The later kinds do not, because a paused group waits on purpose.
	isOfLaterKind := func(p admin.Problem) bool {
		return !slices.Contains([]admin.Kind{
			admin.Damaged, admin.DiskFull, admin.Suspects, admin.Stuck, admin.WindowFull, admin.Failing,
		}, p.Kind)
	}
	later := slices.DeleteFunc(result.Problems, func(p admin.Problem) bool { return !isOfLaterKind(p) })
	result.Problems = append(slices.DeleteFunc(unpaused.Problems, isOfLaterKind), later...)
	return result, err
}
