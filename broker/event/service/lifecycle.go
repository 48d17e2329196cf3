package service

import (
	"errors"

	"github.com/eventbroker/eventbroker/broker"
)

// A phase is a state in the life of a service. The usual way is:
//
//	created -> joining -> running -> stopping -> finished -> leaving -> left
//
// A service has *ended* when it has left, and its last handler and callback have returned; see [state.hasEnded].
// Overdue handlers do not count. It has *failed* if it has a reason, which is no phase.
type phase int

const (
	created        phase = iota // the service has no member
	joining                     // Join waits for the broker
	stoppedCreated              // created, but a stop has come; a join then leads to stopping
	stoppedJoining              // the same for joining
	running                     // the workers take records
	stopping                    // no new handler begins, but the running ones may still settle their records
	finished                    // no worker needs the member; a service leaves at once, and a loop when it is closed
	leaving                     // one caller waits for the broker to remove the member
	left                        // the group has taken back all records, or will when its cluster is back
)

// A trigger ends a phase.
type trigger int

const (
	joinBegins   trigger = iota // a call of Join
	joinSucceeds                // the broker has added the member
	joinFails                   // it has not, so Join may be repeated
	stopComes                   // Stop, Drain, Close, a closed broker, or a failure of the service
	workEnds                    // no record is held, and no call of a worker is in progress
	leaveBegins                 // Close; for a service also the end of its work, or the limit of a stop
	leaveEnds                   // the broker has answered, or a cluster has not answered in time
)

// transitions has all steps of the life. Any other trigger leaves the phase as it is.
var transitions = map[phase]map[trigger]phase{
	created:        {joinBegins: joining, stopComes: stoppedCreated},
	joining:        {joinSucceeds: running, joinFails: created, stopComes: stoppedJoining},
	stoppedCreated: {joinBegins: stoppedJoining},
	stoppedJoining: {joinSucceeds: stopping, joinFails: stoppedCreated},
	running:        {stopComes: stopping},
	stopping:       {workEnds: finished, leaveBegins: leaving},
	finished:       {leaveBegins: leaving},
	leaving:        {leaveEnds: left},
}

// A lifecycle is the life of a service: its phase, and how the stop has gone. It has no lock, clock or goroutine.
// Change the phase through [state.step], and then call [state.update].
type lifecycle struct {
	phase phase

	// These are never reset. They are not phases, because each can be set in several phases.
	closed bool // Close was called, so no worker can finish its record
	gaveUp bool // a stop has reached its limit

	announcement announcement

	reason     error  // why it has failed: see loseMember, Service.FailWorker and limits.checkOverdue; or nil
	failedAs   uint64 // the value of failedServices when reason was set
	isUnlogged bool   // no caller has got the entry for the reason yet
	leaveError error  // the error of a leave that a cluster has not answered, or nil
}

// An announcement says how far the service is in telling its group of a stop; see loss.go.
type announcement int

const (
	notTold    announcement = iota // no stop has come that the group must hear of
	announcing                     // the call is on its way
	announced                      // the call has returned, or was not needed
)

// step reports whether the trigger has changed the phase.
func (l *lifecycle) step(t trigger) bool {
	next, changes := transitions[l.phase][t]
	if changes {
		l.phase = next
	}
	return changes
}

func (l *lifecycle) hasJoined() bool { return l.phase >= running }

func (l *lifecycle) hasStopped() bool { return l.phase > joining && l.phase != running }

// fail keeps the first reason why the service has failed, and reports whether this is the first.
func (l *lifecycle) fail(reason error) bool {
	if l.reason != nil {
		return false
	}
	l.reason = reason
	l.failedAs = failedServices.Add(1)
	return true
}

// loseMember fails the service because its member is gone or its data is damaged, unless the user has stopped it or
// closed the broker.
func (l *lifecycle) loseMember(err error) {
	if !l.hasStopped() && !errors.Is(err, broker.ErrClosed) {
		l.isUnlogged = l.fail(err)
	}
}

// takeUnlogged reports whether the caller must log the reason.
func (l *lifecycle) takeUnlogged() (mustLog bool) {
	mustLog, l.isUnlogged = l.isUnlogged, false
	return mustLog
}

// tellToStop records a stop from outside the handlers, and reports whether the caller must announce it.
func (l *lifecycle) tellToStop(runsHandlers bool) bool {
	if l.announcement != notTold || l.closed || l.reason != nil {
		return false
	}
	l.announcement = announced
	if runsHandlers {
		l.announcement = announcing
	}
	return runsHandlers
}

func (l *lifecycle) giveUp() { l.gaveUp = true }

// abandonsHandlers reports whether the stop no longer waits for the user's code.
func (l *lifecycle) abandonsHandlers() bool { return l.gaveUp || l.closed }
