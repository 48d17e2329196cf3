package file

import (
	"log/slog"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// If the system's clock is set back, a clockFrame moves all waits back with it (FI-11). But the clock may be wrong
// then, as after a boot without a time server. So if it jumps ahead again, another clockFrame moves them forward.
// Otherwise they would end early. The frame's call is the step in milliseconds.

var processStart = time.Now()

// skewAt returns by how many milliseconds the system's clock has been set since the process began.
func skewAt(now time.Time) int64 {
	return (now.Round(0).Sub(processStart.Round(0)) - now.Sub(processStart)).Milliseconds()
}

// minJump keeps the noise of two clocks from counting as a jump, in milliseconds.
const minJump = 1000

// clockStep returns the milliseconds by which the waits must move. jump is how far this process has seen the clock
// jump ahead.
func (l *localState) clockStep(now time.Time, jump int64) int64 {
	sinceLastCall := now.UnixMilli() - l.saved.Time
	if sinceLastCall >= 0 && jump < minJump {
		return 0
	}
	return min(sinceLastCall, max(jump, 0), l.saved.HighestTime-l.saved.Time)
}

// clockEntry returns a clockFrame, or nil if the waits need not move.
func (l *localState) clockEntry(now time.Time, jump int64) *entry {
	step := l.clockStep(now, jump)
	if step == 0 {
		return nil
	}
	return &entry{clockFrame, remote.Entry{Time: now, Level: l.level, Call: le.AppendUint64(nil, uint64(step))}}
}

// moveWaits applies a clockFrame.
func (l *localState) moveWaits(e *entry) remote.Outcome {
	l.saved.Time = e.Time.UnixMilli()
	return l.machine.MoveWaits(time.Duration(le.Uint64(e.Call)) * time.Millisecond)
}

// isClockSet reports whether the waits may have to move. recently is a time that the caller has read.
func (c *client) isClockSet(recently time.Time) bool {
	skew := skewAt(recently)
	if c.local.clockStep(recently, skew-c.skew) != 0 {
		return true
	}
	c.skew = skew
	return false
}

// followClock tells all connections if the system's clock was set. It needs the write lock, and keeps the local state.
func (c *client) followClock(recently time.Time) error {
	if !c.isClockSet(recently) {
		return nil
	}
	now := time.Now() // another connection may have made a call since recently
	skew := skewAt(now)
	if e := c.local.clockEntry(now, skew-c.skew); e != nil {
		if _, _, err := c.change(e); err != nil {
			return err
		}
		c.options.Logger.Warn("the clock was set, so back-offs, hand-overs and delays move with it",
			slog.String("path", c.path), slog.Int64("milliseconds", int64(le.Uint64(e.Call))))
	}
	c.skew = skew
	return c.catchUpLocked()
}
