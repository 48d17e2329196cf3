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

// loggedOutage is what a service has logged about an outage of its cluster. It is zero if no outage is known.
type loggedOutage struct {
	began    time.Time // the last answer before the outage
	reported time.Time // the last entry
}

// contact returns when the cluster last answered, and an error if its last request has failed. It makes no call. The
// method is optional, because a released interface cannot grow.
func (s *Service) contact() (answered time.Time, err error) {
	if m, ok := s.member.(interface{ Contact() (time.Time, error) }); ok {
		return m.Contact()
	}
	return time.Time{}, nil
}

// watchCluster logs outages and their ends, until the member has left. The workers cannot do that, because a call that
// waits for a record goes on waiting in an outage.
func (s *Service) watchCluster() {
	ticker := time.NewTicker(contactInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ticker.C:
		case <-s.membership.Done():
			return
		}
		if s.member.Closed() { // a loop leaves only while its thread runs it
			return
		}
		answered, err := s.contact()
		s.notify(s.describeReturn(answered))
		if err != nil && time.Since(answered) >= quietOutage {
			s.notify(s.describeOutage(err))
		}
	}
}

// describeOutage returns the entry for an outage, or nil if this outage of a cluster was logged recently.
func (s *Service) describeOutage(err error) *notice.Entry {
	if s.group.Home == "cluster" {
		answered, _ := s.contact()
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.logged.reported.IsZero() {
			s.logged.began = answered
		} else if time.Since(s.logged.reported) < outageReminder {
			return nil
		}
		s.logged.reported = time.Now()
	}
	return s.warning("waiting for the "+s.group.Home, slog.Any("error", err))
}

// describeReturn returns an entry if the cluster has answered since an outage was logged, and otherwise nil. It is a
// warning, so that every log that shows the outage also shows its end.
func (s *Service) describeReturn(answered time.Time) *notice.Entry {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.logged.reported.IsZero() || !answered.After(s.logged.began) {
		return nil
	}
	outage := answered.Sub(s.logged.began).Round(time.Second)
	s.logged = loggedOutage{}
	return s.warning("the cluster is back", slog.Duration("after", outage))
}

// pauseInOutage waits before a call is repeated.
func (s *Service) pauseInOutage() {
	select {
	case <-time.After(retryInterval):
	case <-s.membership.Done():
	}
}
