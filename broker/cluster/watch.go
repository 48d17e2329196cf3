package cluster

import (
	"cmp"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/simulated"
)

// longestWatch is how long a replica keeps a watch. The client then asks again; otherwise it
// would not notice that the replica has died.
const longestWatch = time.Second

// A watch is a request that waits for a condition, for example for a record. It takes nothing, so
// nothing is lost if its client or its replica dies.
type watch struct {
	pending
	condition protocol.Condition
	timer     *time.Timer

	state *state.State // the state that due reads
	due   func() int64
}

// A watchList is the part of a replica that keeps the watches. The caller of its methods holds mu.
type watchList struct {
	*shared
	all map[*watch]bool
}

// checkAll follows an entry.
func (l *watchList) checkAll() {
	for w := range l.all {
		l.check(w)
	}
}

func (l *watchList) add(p pending) {
	w := &watch{pending: p}
	if p.level.Decode(p.request.Data, &w.condition) != nil {
		return
	}
	l.all[w] = true
	w.timer = time.AfterFunc(min(w.condition.Wait, cmp.Or(simulated.WatchInterval, longestWatch)), func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.end(w, protocol.Answer{More: true})
	})
	l.check(w)
}

// check answers if the condition holds. If the condition waits for the end of a back-off,
// check orders an entry for that time, because only entries tell the log's time.
func (l *watchList) check(w *watch) {
	if l.state.Position < w.condition.Position {
		return
	}
	c := l.state.Find(&w.request)
	if c == nil || c.System == "" {
		l.end(w, protocol.Answer{Forgotten: true})
		return
	}
	if w.state != l.state {
		w.state = l.state
		w.due = l.state.Machines[c.System].Watch(w.level, w.condition.Data)
	}
	var due int64
	_, _ = l.state.Query(pages.Lenient, func() { due = w.due() }) // the client's next call finds a missing page
	if left := due - max(l.state.Time.UnixMilli(), 0); left <= 0 {
		l.end(w, protocol.Answer{})
	} else if left < l.tickAfter.Milliseconds() {
		l.setTick(time.Duration(left) * time.Millisecond)
	}
}

func (l *watchList) end(w *watch, a protocol.Answer) {
	if l.all[w] {
		delete(l.all, w)
		w.timer.Stop()
		w.answer(&a)
	}
}
