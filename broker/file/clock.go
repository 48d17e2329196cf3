package file

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// clockLevel is the level from which a file knows the time of its last call.
const clockLevel codec.Level = 5

// clockEntry returns a clockFrame if the system's clock is behind the last call, and otherwise nil. recently is a time
// that the caller has read; it saves a second look at the clock.
func (l *localState) clockEntry(recently time.Time) *entry {
	if recently.UnixMilli() >= l.saved.Time {
		return nil
	}
	now := time.Now()
	if now.UnixMilli() >= l.saved.Time {
		return nil
	}
	return &entry{clockFrame, remote.Entry{Time: now, Level: l.level}}
}

// setBack applies a clockFrame.
func (l *localState) setBack(to time.Time) remote.Effect {
	l.machine.SetBack(time.Duration(l.saved.Time-to.UnixMilli()) * time.Millisecond)
	l.saved.Time = to.UnixMilli()
	return remote.Changed
}

// followClock tells all connections if the system's clock was set back. It needs the write lock, and keeps the local
// state.
func (c *client) followClock(recently time.Time) error {
	e := c.local.clockEntry(recently)
	if e == nil {
		return nil
	}
	if _, _, err := c.change(e); endsConnection(err) { // after another error, the next call tries again
		return err
	}
	return c.catchUpLocked()
}
