package service

import (
	"context"
	"log/slog"
	"time"
)

// maxAwaitedLines is how many running handlers of a service a run names.
const maxAwaitedLines = 32

// logStart says what the service serves (SV-30). It waits for the supervisor, so that the lines of a run keep the order
// of its services.
func (s *Service) logStart() {
	e := s.warning("serving", slog.String("home", s.group.Address), slog.Int("workers", s.options.Workers))
	e.Level = slog.LevelInfo
	if backlog, err := s.member.Backlog(expired()); err == nil {
		e.Attributes = append(e.Attributes, slog.Int("lag", backlog.count(Partition.unsettled)))
		// A name that is also misspelled in create gets no warning, so this is the only hint.
		if m, knows := s.member.(ReportingMember); knows {
			if others := m.OtherGroups(expired()); others != "" {
				e.Attributes = append(e.Attributes, slog.String("other_groups", others))
			}
		}
	}
	ctx, cancel := context.WithTimeout(s.membership, time.Second)
	defer cancel()
	s.notifyAndWait(ctx, e)
}

// logAwaited waits until the service stops, and names its running handlers. It first waits briefly until the group
// knows of the stop, so that a kill after these lines costs no attempt.
func (s *Service) logAwaited(ctx context.Context, started <-chan struct{}) {
	if !s.await(ctx, func() bool { return s.isStopping() || s.isOver() }) {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, quietOutage)
	defer cancel()
	select {
	case <-started: // the run has logged its start
	case <-s.membership.Done():
	case <-ctx.Done():
	}
	s.await(ctx, func() bool { return !s.announcesStop || s.isOver() })
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.isOver() {
		return
	}
	handling := s.handling()
	for _, d := range handling[:min(len(handling), maxAwaitedLines)] {
		running := (s.now() - d.began).Round(time.Millisecond)
		e := s.describeRecord("run waits for a handler", &d.Record, slog.Duration("running", running))
		e.Level = slog.LevelInfo
		s.addNotice(Notice{Entry: e})
	}
	if more := len(handling) - maxAwaitedLines; more > 0 {
		s.addNotice(Notice{Entry: s.describeLeftOut(more, 0)})
	}
}
