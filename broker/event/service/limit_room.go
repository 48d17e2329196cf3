package service

import (
	"log/slog"
	"slices"
	"time"
)

// A handler's time stands still while its send waits for room in another topic (SV-15). Otherwise a slow next stage
// would fail healthy records, and each retry would send its results again, which keeps that stage full. In its own
// topic, the handler may wait for itself, so there the time runs on.

// A roomPause is a time in which a handler has sends that wait for room.
type roomPause struct {
	waits     []*RoomWait
	countedTo time.Duration // the handler has got back the time until then, by state.now
	logAt     time.Duration // when the pause is logged (SV-17); 0 after that
}

// pause stops the time of the handlers of these deliveries, until the caller calls resume.
func (l *limits) pause(held deliveries, w *RoomWait) (resume func()) {
	heads := slices.DeleteFunc(slices.Clone(held), func(d *Delivery) bool { return !d.isHead() })
	l.state.locked(func() {
		now := l.state.now()
		for _, d := range heads {
			l.countPause(d, now)
			if l.pauses[d] == nil {
				l.pauses[d] = &roomPause{countedTo: now, logAt: now + slowAfter}
			}
			l.pauses[d].waits = append(l.pauses[d].waits, w)
			if d.due > now+slowAfter {
				l.setDue(d, now+slowAfter)
			}
		}
	})
	return func() {
		l.state.locked(func() {
			for _, d := range heads {
				if p := l.pauses[d]; p != nil {
					p.waits = slices.DeleteFunc(p.waits, func(other *RoomWait) bool { return other == w })
					l.countPause(d, l.state.now())
				}
			}
		})
	}
}

// countPause gives the handler back the time of its pause until now. It returns the pause if that goes on. The caller
// holds the lock.
func (l *limits) countPause(d *Delivery, now time.Duration) *roomPause {
	p := l.pauses[d]
	if p == nil {
		return nil
	}
	d.began += now - max(p.countedTo, d.began) // on_error may have begun during the pause
	p.countedTo = now
	// A handler in C may hang without asking for the result of its send.
	p.waits = slices.DeleteFunc(p.waits, (*RoomWait).isOver)
	if len(p.waits) == 0 {
		delete(l.pauses, d)
		return nil
	}
	return p
}

// postpone sets the next check of a handler that has time left because of pauses, and reports whether it has. The
// caller holds the lock.
func (l *limits) postpone(d *Delivery, now time.Duration) bool {
	p := l.countPause(d, now)
	due := d.began + l.limit
	if due <= now {
		return false
	}
	if p != nil {
		due = max(due, now+retryInterval) // the rest of its time may be tiny
		if p.logAt > now {
			due = min(due, p.logAt)
		} else if p.logAt != 0 {
			p.logAt = 0
			hint := slog.String("hint", "it waits for room in topic "+p.waits[0].Topic)
			l.state.notices.add(Notice{Entry: l.reporter.describeRecord(slowMessage, &d.Record, hint)})
		}
	}
	l.setDue(d, due)
	return true
}
