package adapter

import (
	"context"
	"time"
)

// SetTimeout changes the timeout of a running adapter. Call it after the hello, which may
// take long on a busy machine.
func (a *Adapter) SetTimeout(d time.Duration) { a.timeout = d }

// CheckLanes runs the check of pub-sub's threads with this index, and returns "" if it finds no fault.
func (a *Adapter) CheckLanes(ctx context.Context, index int) (fault string, inBroker bool) {
	found, err := lanesChecks[index].run(ctx, a)
	if found != nil {
		return found.fault, found.inBroker
	}
	if err != nil {
		return err.Error(), false
	}
	return "", false
}

// LimitGrace changes how long a process may take to end after it closed its output.
func LimitGrace(limit time.Duration) (restore func()) {
	before := grace
	grace = limit
	return func() { grace = before }
}
