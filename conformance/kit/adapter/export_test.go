package adapter

import "time"

// SetTimeout changes the timeout of a running adapter. Call it after the hello, which may
// take long on a busy machine.
func (a *Adapter) SetTimeout(d time.Duration) { a.timeout = d }

// LimitGrace changes how long a process may take to end after it closed its output.
func LimitGrace(limit time.Duration) (restore func()) {
	before := grace
	grace = limit
	return func() { grace = before }
}
