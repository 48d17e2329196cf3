package service

import (
	"log/slog"
	"time"

	"github.com/eventbroker/eventbroker/broker/notice"
)

const (
	// quietOutage is how long a cluster may be silent before a service without calls logs that. It outlasts the pause
	// between two renewals of the lease, and the change to another replica.
	quietOutage = 5 * time.Second
	// outageReminder is the shortest time between two entries about the same outage.
	outageReminder = time.Minute
	// contactInterval is how often a service checks the state of its connection.
	contactInterval = time.Second
)

// An outageLog logs when a cluster stops answering, and when it is back.
type outageLog struct {
	state  *state
	member Member
	group  Group

	// The state's lock guards these.
	began    time.Time // the last answer before the outage
	reported time.Time // the last entry; zero if no outage is known
}

// watch logs outages and their ends, until the member has left. The workers cannot do that, because a call that waits
// for a record goes on waiting in an outage.
func (o *outageLog) watch() {
	for tick := time.Tick(contactInterval); ; {
		select {
		case <-tick:
		case <-o.state.membership.Done():
			return
		}
		if o.member.Closed() { // a loop leaves only while its thread runs it
			return
		}
		answered, err := o.member.Contact()
		o.state.notify(o.describeReturn(answered))
		if err != nil && time.Since(answered) >= quietOutage {
			o.state.notify(o.describe(err))
		}
	}
}

// describe returns the entry for an outage, or nil if this outage of a cluster was logged recently.
func (o *outageLog) describe(err error) *notice.Entry {
	if o.group.Home == "cluster" {
		answered, _ := o.member.Contact()
		o.state.mu.Lock()
		defer o.state.mu.Unlock()
		if o.reported.IsZero() {
			o.began = answered
		} else if time.Since(o.reported) < outageReminder {
			return nil
		}
		o.reported = time.Now()
	}
	return o.group.warning("waiting for the "+o.group.Home, slog.Any("error", err))
}

// describeReturn returns an entry if the cluster has answered since an outage was logged, and otherwise nil. It is a
// warning, so that every log that shows the outage also shows its end.
func (o *outageLog) describeReturn(answered time.Time) *notice.Entry {
	o.state.mu.Lock()
	defer o.state.mu.Unlock()
	if o.reported.IsZero() || !answered.After(o.began) {
		return nil
	}
	o.reported = time.Time{}
	return o.group.warning("the cluster is back", slog.Duration("after", answered.Sub(o.began).Round(time.Second)))
}
