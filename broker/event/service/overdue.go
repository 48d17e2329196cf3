package service

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A handler is overdue if it runs on after its time limit, or after an operator has rejected its record.

const (
	// extraOverdue is how many more overdue handlers than workers end a service (SV-16).
	extraOverdue = 64
	// maxOverdueOfRecord is how many overdue handlers a record may have in a service that retries by time (SV-29).
	maxOverdueOfRecord = 3
	// maxOverdueExtras is how many extra attempts may be overdue in a service. They do not count for extraOverdue, so
	// they need a limit of their own. It suffices for as many records as a service with one worker survives.
	maxOverdueExtras = extraOverdue / maxOverdueOfRecord * len(extraGaps)
)

// extraGaps lets a record that has hung too often have some extra attempts, because an outage may be over although its
// handlers hang for ever. Each gap counts from the last attempt that hangs: after attempts 1 to 3, that gives the
// attempts 8, 16, 32 and 64. With the defaults of At, the last begins after about 40 minutes.
var extraGaps = [...]int{5, 8, 16, 32}

// An OverdueMember is a [Member] whose group takes part in the rules for overdue handlers.
type OverdueMember interface {
	Member
	// Rejected returns the member's last deliveries that an operator has rejected before the last call of
	// WatchDeliveries.
	Rejected() []int64
	// SetOverdue tells a file or a cluster which records have overdue handlers in the service.
	SetOverdue(ctx context.Context, records []Record) error
	// WaitingSends returns the number of the calls that wait for room in other topics.
	WaitingSends(ctx context.Context) (int, error)
}

// addOverdue moves a delivery from held to overdue. The caller holds the lock.
func (s *Service) addOverdue(d *Delivery) {
	i := s.indexOf(d.Delivery)
	s.held = slices.Delete(s.held, i, i+1)
	s.limits.overdue = append(s.limits.overdue, d)
	if d.failure != nil { // on_error has not returned
		s.finishFailure(d.failure)
	}
	s.announceOverdueChange()
}

// findOverdue returns the index of a delivery in overdue, or -1.
func (l *limits) findOverdue(number int64) int {
	return slices.IndexFunc(l.overdue, func(d *Delivery) bool { return d.Delivery == number })
}

// countExtras returns how many of the overdue deliveries are extra attempts.
func (l *limits) countExtras() (extras int) {
	for _, d := range l.overdue {
		if d.isExtra {
			extras++
		}
	}
	return extras
}

// removeOverdue reports whether the delivery was overdue, and forgets it. The caller holds the lock.
func (s *Service) removeOverdue(number int64) bool {
	i := s.limits.findOverdue(number)
	if i >= 0 {
		s.limits.overdue = slices.Delete(s.limits.overdue, i, i+1)
		s.announceOverdueChange()
	}
	return i >= 0
}

// announceOverdueChange lets the group know, because an overdue handler may still crash the process (CL-11). A
// goroutine makes the calls, so that they keep their order, and no worker waits. The caller holds the lock.
func (s *Service) announceOverdueChange() {
	member, ok := s.member.(OverdueMember)
	if !ok || s.group.Home == "" || s.options.RetryFor == 0 {
		return
	}
	s.limits.unreported++
	if s.limits.unreported == 1 {
		go s.reportOverdue(member)
	}
}

// repeatOverdue follows each change of the group's members, because the group forgets the list when a lease ends.
func (s *Service) repeatOverdue() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.limits.overdue) > 0 {
		s.announceOverdueChange()
	}
}

func (s *Service) reportOverdue(member OverdueMember) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for l := &s.limits; l.unreported > 0 && !s.hasLeft(); {
		changes := l.unreported
		var records []Record
		for _, d := range l.overdue {
			records = append(records, d.Record)
		}
		s.mu.Unlock()
		err := member.SetOverdue(s.membership, records)
		if remote.IsOutage(err) { // the workers' own calls report other errors
			changes = 0
			s.pauseInOutage()
		}
		s.mu.Lock()
		l.unreported -= changes
	}
}

// hasBackPressure reports whether the service is about to end, although its overdue handlers probably only wait for
// room in another topic. Its handlers then get more time (SV-16). In their own topic, they would wait for themselves.
func (s *Service) hasBackPressure() bool {
	member, ok := s.member.(OverdueMember)
	s.mu.Lock()
	isNearLimit := len(s.limits.overdue)-s.limits.countExtras() >= extraOverdue // all workers may time out at once
	s.mu.Unlock()
	if !ok || !isNearLimit || s.options.Loop || s.isStopping() {
		return false
	}
	sends, err := member.WaitingSends(s.membership)
	return err == nil && sends >= extraOverdue/2
}

// checkOverdue ends the service if too many of its threads hang. The caller holds the lock.
func (s *Service) checkOverdue() {
	l := &s.limits
	if s.options.Loop || len(l.overdue)-l.countExtras() < s.options.Workers+extraOverdue || s.isStopping() {
		return
	}
	cause := "had their records rejected"
	if s.options.HandlerTimeout != 0 {
		cause = fmt.Sprintf("exceeded the handler_timeout of %v", l.limit)
	}
	reason := fmt.Errorf("%w: too many handlers hang: %d have %s and are still running",
		broker.ErrTimedOut, len(l.overdue), cause)
	l.notices = append(l.notices, Notice{Entry: s.setReason(reason)})
	s.stopTaking()
	s.member.Hurry()
}

// skipIfHung fails the attempt without a handler if the record has maxOverdueOfRecord overdue handlers and no
// extra attempt is due, and then returns true (SV-29). A dead letter would be too early, because an outage may show as
// timeouts.
func (s *Service) skipIfHung(d *Delivery) bool {
	if s.options.RetryFor == 0 || s.options.HandlerTimeout == 0 || !s.options.Replaces {
		return false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	hung := 0
	lastHung := 0 // the attempt
	for _, other := range s.limits.overdue {
		if other.Partition == d.Partition && other.Offset == d.Offset {
			hung++
			lastHung = other.Attempt
		}
	}
	if hung < maxOverdueOfRecord {
		return false
	}
	extras := hung - maxOverdueOfRecord
	isDue := extras < len(extraGaps) && d.Attempt >= lastHung+extraGaps[extras]
	if isDue && s.limits.countExtras() < maxOverdueExtras {
		d.isExtra = true
		return false
	}
	s.calls++   // the caller's own call ends at once, but the leave must wait for this settlement
	go func() { // because the caller may be an event loop, which must not wait
		reason := fmt.Sprintf("%s, and %d of its handlers still run", s.timeoutReason(), hung)
		result := s.settle(s.taking, d, Fail, 0, reason)
		s.notify(s.describeFailure(d, result, errors.New(reason), reason))
		s.locked(s.endCall)
	}()
	return true
}

// replaceRejected frees the workers whose records an operator has rejected (SV-28). Other revocations replace no
// worker, because their records come again.
func (s *Service) replaceRejected() {
	member, ok := s.member.(OverdueMember)
	if !ok || !s.options.Replaces {
		return
	}
	rejected := member.Rejected()
	if len(rejected) == 0 {
		return
	}
	s.locked(func() {
		s.scans++ // a worker may have taken such a record, and not hold it yet
		for _, d := range s.handling() {
			if d.returned || d.late.Load() || s.closed || !slices.Contains(rejected, d.Delivery) {
				continue
			}
			s.addOverdue(d)
			if d.Handler != nil {
				d.Handler.Cancel(nil)
			}
			s.limits.notices = append(s.limits.notices, Notice{Overdue: d.Delivery})
			s.checkOverdue()
		}
	})
}
