package core

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A return is a delivery that ends with its worker, and counts no attempt: a loop is left, a service or a connection is
// closed, or the process is killed during a stop. The record is then first in line again. If it is itself the cause,
// it ends each new worker, and so stops all keys. But it may also be a healthy job that outlasts each deployment. So
// the broker changes nothing about the record, and only names it (CL-18).
//
// Returns count by connection, because one program may often leave a loop to look at the first record.

// A record is named after returns from namingReturns different connections in a row.
const namingReturns = 3

// keepsReturning reports whether the record is named.
func keepsReturning(retries *stored.Retries) bool {
	return retries.Incidents != nil && len(retries.Incidents.Returns) >= namingReturns
}

// addReturn counts a return from the connection of the current call.
func (c *Crashes) addReturn(retries *stored.Retries) {
	if !slices.Contains(retries.Incidents.Copy().Returns, c.call.Session) {
		c.changeIncidents(retries, func(i *stored.Incidents) {
			i.Returns = appendLast(i.Returns, c.call.Session, namingReturns)
		})
	}
	if keepsReturning(retries) { // also for a known connection, whose other loop may have taken the mark
		retries.LastLoss = base.KeepsReturning
	}
}

// addReturns counts a return for each delivery of the chosen members in the current call's connection. Call it before
// these deliveries end.
func (c *Crashes) addReturns(g *group, chosen func(*member) bool) {
	for d := range g.takenBy(c.call.Session) {
		if chosen(d.holder) {
			c.addReturn(d.attempt.retries)
		}
	}
}

// trackReturns counts or forgets returns after a settlement other than an acknowledgement.
func (c *Crashes) trackReturns(s *base.Settlement, why cause, retries *stored.Retries) {
	switch {
	case s.Outcome != base.Release || s.Rest > 0: // so the worker has outlived the record
		forgetReturns(retries)
	case why.reason == remote.ReasonReturn:
		c.addReturn(retries)
	}
}

func forgetReturns(retries *stored.Retries) {
	if changed := retries.Incidents.Copy(); len(changed.Returns) > 0 {
		changed.Returns = nil
		retries.Incidents = changed.OrNil()
	}
}
