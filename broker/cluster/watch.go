package cluster

import (
	"cmp"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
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

	state *state // the state that due reads
	due   func() int64
}

// The caller of these methods holds r.mu.

func (r *Replica) addWatch(p pending) {
	w := &watch{pending: p}
	if p.level.Decode(p.request.Data, &w.condition) != nil {
		return
	}
	r.watches[w] = true
	w.timer = time.AfterFunc(min(w.condition.Wait, cmp.Or(simulated.WatchInterval, longestWatch)), func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.endWatch(w, protocol.Answer{More: true})
	})
	r.checkWatch(w)
}

// checkWatch answers if the condition holds. If the condition waits for the end of a back-off,
// checkWatch orders an entry for that time, because only entries tell the log's time.
func (r *Replica) checkWatch(w *watch) {
	if r.state.Position < w.condition.Position {
		return
	}
	c := r.state.find(&w.request)
	if c == nil || c.System == "" {
		r.endWatch(w, protocol.Answer{Forgotten: true})
		return
	}
	if w.state != r.state {
		w.state = r.state
		w.due = r.state.machines[c.System].Watch(w.level, w.condition.Data)
	}
	var due int64
	_ = r.state.query(func() { due = w.due() }) // the client's next call finds a missing page
	if left := due - max(r.state.Time.UnixMilli(), 0); left <= 0 {
		r.endWatch(w, protocol.Answer{})
	} else if left < r.tickAfter.Milliseconds() {
		r.setTick(time.Duration(left) * time.Millisecond)
	}
}

func (r *Replica) endWatch(w *watch, a protocol.Answer) {
	if r.watches[w] {
		delete(r.watches, w)
		w.timer.Stop()
		w.answer(&a)
	}
}
