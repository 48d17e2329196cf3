package core

import (
	"cmp"

	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A process may connect several times, and a crash ends the handlers of all its sessions. So [Isolation] restricts
// these sessions together, and [Crashes] takes their losses for one crash (SV-38). Each loss still ends only its own
// session's deliveries, because a session of a cluster can be cut off alone.
//
// For example, sessions 1 and 2 of a process run the records A and B. Session 1 is found lost in call 70. A was not
// alone, because B is still in flight. Session 2 is found lost in call 75, and B is then the only record in flight. But
// session 2 remembers crash 70, so B was not alone either, and the conviction of A will take that crash from B.
//
// Invariants:
//
//   - The table has a session from its first join or waiting send until it is gone. No other session can run a record,
//     or keep a handler waiting.
//   - A session that has named no process is a process of its own. No call below level 9 names a process.

// A process is the positive number that a client has named, or else the negative number of its session.
type process int64

// A processTable says which sessions belong to one process.
type processTable map[remote.Session]stored.Session

// add notes the process that the call names.
func (p processTable) add(c *Call, estimate *stored.Estimate) {
	if _, isKnown := p[c.Session]; !isKnown && c.Process > 0 {
		p[c.Session] = stored.Session{Process: c.Process}
		estimate.AddSession()
	}
}

func (p processTable) of(session remote.Session) process {
	return process(cmp.Or(p[session].Process, -int64(session)))
}

// ofCall also knows the process of a send whose session is not in the table yet.
func (p processTable) ofCall(c *Call) process { return cmp.Or(process(c.Process), p.of(c.Session)) }

// sessions returns the sessions of the process, in no order.
func (p processTable) sessions(own process) (all []remote.Session) {
	if own <= 0 {
		return []remote.Session{remote.Session(-own)}
	}
	for session, s := range p {
		if process(s.Process) == own {
			all = append(all, session)
		}
	}
	return all
}

// setCrash makes all sessions of the process remember a crash, or forget it if the number is 0.
func (p processTable) setCrash(own process, number int64, wasStopping bool) {
	for session, s := range p {
		if process(s.Process) == own {
			p[session] = stored.Session{Process: s.Process, Crash: number, WasStopping: wasStopping}
		}
	}
}

// setPresence forgets a session that is gone. If a session comes back, its process has not crashed.
func (p processTable) setPresence(session remote.Session, presence remote.Presence) {
	switch presence {
	case remote.Gone:
		delete(p, session)
	case remote.Present:
		p.setCrash(p.of(session), 0, false)
	case remote.Absent: // describeLoss notes the crash
	}
}
