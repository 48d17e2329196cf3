package service

import (
	"log/slog"
	"maps"
	"sync"
	"time"
)

// A handler's time stands still while its send waits for room in another topic (SV-15). Otherwise a slow next stage
// would fail healthy records, and each retry would send its results again, which keeps that stage full. In its own
// topic, the handler may wait for itself, so there the time runs on.

// resultGrace is how long a pause lasts after the end of a wait, unless the handler takes the result sooner. A handler
// that has started a sender may hang without asking for the result.
const resultGrace = time.Second

// A roomClock has the time of a handler that has waited for room. It leaves Delivery.began alone, because the
// prefetcher and the log need the real duration. The state's lock guards it.
type roomClock struct {
	waits     map[*RoomWait]bool // the clock stands still while it has any
	start     time.Duration      // the handler's beginning plus its pauses until countedTo, by state.now
	countedTo time.Duration
	logAt     time.Duration // when the present pause is logged (SV-17); 0 after that
}

// pause stops the time of the handler, until the caller calls the returned function.
func (l *limits) pause(d *Delivery, w *RoomWait) func() {
	st := l.state
	st.mu.Lock()
	defer st.mu.Unlock()
	c := l.clocks[d]
	if c == nil {
		l.forgetClocks()
		c = &roomClock{waits: map[*RoomWait]bool{}}
		l.clocks[d] = c
	}
	now := st.now()
	l.deadline(d, now) // counts the time until now
	if len(c.waits) == 0 {
		c.logAt = now + slowAfter
		l.hasten(d, c.logAt)
	}
	c.waits[w] = true

	resumed := make(chan struct{})
	resume := sync.OnceFunc(func() {
		close(resumed)
		st.mu.Lock()
		defer st.mu.Unlock()
		due := l.deadline(d, st.now())
		if delete(c.waits, w); len(c.waits) == 0 {
			l.hasten(d, due)
		}
	})
	go func() {
		select {
		case <-resumed:
			return
		case <-w.Done:
		}
		select {
		case <-resumed:
		case <-time.After(resultGrace):
			resume()
		}
	}()
	return resume
}

// hasten makes the timer check the delivery by this time, unless it needs no check. The caller holds the lock.
func (l *limits) hasten(d *Delivery, due time.Duration) {
	if d.due > due {
		l.setDue(d, due)
	}
}

// forgetClocks removes the clocks of the handlers that have left held. The caller holds the lock.
func (l *limits) forgetClocks() {
	maps.DeleteFunc(l.clocks, func(d *Delivery, _ *roomClock) bool {
		return d.handlerState == handlerEnded || d.handlerState == handlerOverdue
	})
}

// deadline returns when the handler reaches its limit if its time runs from now on. The caller holds the lock.
func (l *limits) deadline(d *Delivery, now time.Duration) time.Duration {
	c := l.clocks[d]
	if c == nil {
		return d.began + l.limit
	}
	c.start = max(c.start, d.began) // on_error begins anew, perhaps during a pause
	if len(c.waits) > 0 {
		c.start += now - max(c.countedTo, d.began)
	}
	c.countedTo = now
	return c.start + l.limit
}

// postpone sets the next check of a handler that has time left, and reports whether it has. outages is the time that
// the cluster has given back. The caller holds the lock.
func (l *limits) postpone(d *Delivery, now, outages time.Duration) bool {
	due := l.deadline(d, now) + outages
	if due <= now {
		return false
	}
	if c := l.clocks[d]; c != nil && len(c.waits) > 0 { // the end of the pause hastens the check
		due = c.logAt
		if due <= now {
			l.logPause(d, c)
			due = now + slowAfter
		}
	}
	l.setDue(d, due)
	return true
}

// logPause logs each pause once. The caller holds the lock.
func (l *limits) logPause(d *Delivery, c *roomClock) {
	if c.logAt == 0 {
		return
	}
	c.logAt = 0
	topic := ""
	for w := range c.waits {
		topic = max(topic, w.Topic) // any of them will do, but not by chance
	}
	hint := slog.String("hint", "it waits for room in topic "+topic)
	l.state.notices.add(Notice{Entry: l.reporter.describeRecord(slowMessage, &d.Record, hint)})
}
