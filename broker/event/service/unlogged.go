package service

import (
	"context"
	"log/slog"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// Unlogged is a part of the dead letters that a service must log.
type Unlogged struct {
	Taken       int          // includes those that were redelivered or discarded meanwhile
	DeadLetters []DeadLetter // the others
	LeftOut     int          // how many the group has only counted
}

// A DeadLetter is an event.Failure.
type DeadLetter struct {
	Record
	Reason string
	Time   time.Time
}

// An unloggedList logs the dead letters that no worker has logged, for example because its process has crashed.
type unloggedList struct {
	state    *state
	member   Member
	reporter *reporter
	emptying job
}

// check begins to empty the group's list if it has dead letters.
func (u *unloggedList) check() {
	if u.member.HasUnlogged() {
		u.state.locked(func() { u.state.request(&u.emptying, u.empty) })
	}
}

// empty confirms each part of the list only when it is logged, so that a crash loses no line.
func (u *unloggedList) empty() {
	for logged := 0; !u.state.hasLeft(); {
		list, err := u.member.TakeUnlogged(u.state.membership, logged)
		logged = 0 // a call without an answer may have counted, and a repeated line is better than a lost one
		if remote.IsOutage(err) {
			u.state.pauseInOutage()
			continue
		}
		if err != nil || list.Taken == 0 {
			return
		}
		var entries []*notice.Entry
		for _, d := range list.DeadLetters {
			since := slog.String("since", d.Time.UTC().Format(time.RFC3339))
			entries = append(entries, u.reporter.describeDeadLetter(&d.Record, d.Reason, since))
		}
		if list.LeftOut > 0 {
			entries = append(entries, u.reporter.group.describeLeftOut(list.LeftOut, list.LeftOut))
		}
		if !u.state.notifyAndWait(u.state.membership, entries...) {
			return
		}
		logged = list.Taken
	}
}

// finish precedes the end of the notices, and also logs how many lines were left out. The wait is short, because the
// next service logs the rest of the list.
func (u *unloggedList) finish() {
	isDone := func() bool { return u.emptying == 0 || u.state.life.closed }
	u.state.awaitAtMost(context.Background(), time.Second, isDone)
	u.reporter.throttle.logSummary()
}
