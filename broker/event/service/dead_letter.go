package service

import (
	"context"
	"log/slog"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// A ReportingMember is a [Member] that tells its service what to log about the group (SV-30, SV-31).
type ReportingMember interface {
	Member
	// JoinWarning returns the entry for a group that Join has created beside other groups, or nil.
	JoinWarning(ctx context.Context) *notice.Entry
	// OtherGroups returns the names of the topic's other groups, or "".
	OtherGroups(ctx context.Context) string
	// HasUnlogged reports whether the group had dead letters to log at the last call of Join or WatchDeliveries.
	HasUnlogged() bool
	// TakeUnlogged confirms that this many of the last result are logged, and returns the next dead letters.
	TakeUnlogged(ctx context.Context, logged int) (Unlogged, error)
}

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

// describeSettlement returns the entry for a settlement that no other entry reports, or nil.
func (s *Service) describeSettlement(d *Delivery, outcome Outcome, reason string, result Result) *notice.Entry {
	if result == deadLettered || (result == settled && outcome == reject) {
		return s.describeDeadLetter(&d.Record, cut(reason, loggedReasonBytes))
	}
	if !s.checkNoRoom(d, result) {
		return nil
	}
	if isLogged, _ := s.admitFailure(&d.Record, reason, result); !isLogged {
		return nil
	}
	return s.describeRecord(deadLettersAreFull, &d.Record)
}

// describeRetry returns the entry for a retry with a reason, or nil (SV-37). A loop has no other way to log a failure.
func (s *Service) describeRetry(d *Delivery, settlement Settlement, result Result) *notice.Entry {
	isRetry := settlement.Outcome == Fail || settlement.Outcome == retry
	mayHaveCounted := result == settled || result == unanswered
	if !isRetry || settlement.Reason == "" || !mayHaveCounted {
		return nil
	}
	reason := cut(settlement.Reason, loggedReasonBytes)
	if isLogged, _ := s.admitFailure(nil, reason, result); !isLogged {
		return nil
	}
	attributes := s.consequence(d, result)
	if settlement.Outcome == retry && result == settled {
		attributes = describeBackoff(settlement.Rest)
	}
	e := s.describeRecord("handler failed", &d.Record, attributes...)
	e.Attributes = append(e.Attributes, slog.String("error", reason))
	return e
}

const deadLettersAreFull = "dead letters are full"

// checkNoRoom reports whether the record found no room among the dead letters, and tells the calls that drain the
// group.
func (s *Service) checkNoRoom(d *Delivery, result Result) bool {
	if result == noRoom {
		waits.reportNoRoom(s.group, d.Partition, d.Offset)
	}
	return result == noRoom
}

// describeDeadLetter returns nil if the line is left out.
func (s *Service) describeDeadLetter(r *Record, reason string, more ...slog.Attr) *notice.Entry {
	if !s.admit(deadLetterLine) {
		return nil
	}
	e := s.describeRecord("new dead letter", r, more...)
	e.Attributes = append(e.Attributes, slog.String("reason", reason))
	return e
}

// checkUnlogged starts logUnlogged if the group needs that.
func (s *Service) checkUnlogged() {
	member, ok := s.member.(ReportingMember)
	if !ok || !member.HasUnlogged() {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.unloggedChecks++
	if s.unloggedChecks == 1 {
		go s.logUnlogged(member)
	}
}

// logUnlogged logs the group's list until no check has come meanwhile.
func (s *Service) logUnlogged(member ReportingMember) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.unloggedChecks > 0 {
		checks := s.unloggedChecks
		s.mu.Unlock()
		s.emptyUnlogged(member)
		s.mu.Lock()
		s.unloggedChecks -= checks
	}
	s.update()
}

func (s *Service) emptyUnlogged(member ReportingMember) {
	for logged := 0; !s.hasLeft(); {
		list, err := member.TakeUnlogged(s.membership, logged)
		logged = 0 // a call without an answer may have counted, and a repeated line is better than a lost one
		if remote.IsOutage(err) {
			s.pauseInOutage()
			continue
		}
		if err != nil || list.Taken == 0 {
			return
		}
		var entries []*notice.Entry
		for _, d := range list.DeadLetters {
			since := slog.String("since", d.Time.UTC().Format(time.RFC3339))
			entries = append(entries, s.describeDeadLetter(&d.Record, d.Reason, since))
		}
		if list.LeftOut > 0 {
			entries = append(entries, s.describeLeftOut(list.LeftOut, list.LeftOut))
		}
		if !s.notifyAndWait(s.membership, entries...) {
			return
		}
		logged = list.Taken
	}
}

// finishLog precedes the end of the notices. The wait is short, because the next service logs the rest of the list.
func (s *Service) finishLog() {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	s.await(ctx, func() bool { return s.unloggedChecks == 0 || s.closed })
	s.logSummary()
}
