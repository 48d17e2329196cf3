package core

import "time"

// A clock tells the time of a broker. Its fields never change.
type clock struct {
	created   time.Time   // with a monotonic reading, from which the clock counts
	createdAt int64       // the same time in milliseconds since 1970
	calls     *Replicated // whose calls bring their own time; nil in memory
}

// now returns the current time. If the system's clock is set while the broker exists, that does not affect it.
func (c *clock) now() int64 { return c.timeAt(time.Since(c.created)) }

// timeAt returns what now returns when the broker has this age.
func (c *clock) timeAt(age time.Duration) int64 { return c.createdAt + age.Milliseconds() }

// callTime returns the current time, or for a replicated broker the time of its current call.
func (c *clock) callTime() int64 {
	if c.calls != nil {
		return c.calls.time()
	}
	return c.now()
}

// onOwnClock converts a time from the system's clock to the clock that callTime reads. Both clocks round down, so it
// subtracts a millisecond; otherwise the result could be too late.
func (c *clock) onOwnClock(at int64) int64 {
	if c.calls == nil {
		at += c.now() - time.Now().UnixMilli()
	}
	return at - 1
}

// onSystemClock converts a time of callTime to one of the system. They differ only in memory, after the system's clock
// was set or the machine has slept.
func (c *clock) onSystemClock(at int64) int64 {
	if c.calls != nil {
		return at
	}
	now := time.Now()
	if step := now.UnixMilli() - c.timeAt(now.Sub(c.created)); step < -1 || step > 1 { // rounding gives a millisecond
		return at + step
	}
	return at
}
