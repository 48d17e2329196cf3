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
	e := s.group.warning("serving", slog.String("home", s.group.Address), slog.Int("workers", s.options.Workers))
	e.Level = slog.LevelInfo
	if backlog, err := s.member.Backlog(expired()); err == nil {
		e.Attributes = append(e.Attributes, slog.Int("lag", backlog.count(Partition.unsettled)))
		// A name that is also misspelled in create gets no warning, so this is the only hint.
		if others := s.member.OtherGroups(expired()); others != "" {
			e.Attributes = append(e.Attributes, slog.String("other_groups", others))
		}
	}
	ctx, cancel := context.WithTimeout(s.state.membership, time.Second)
	defer cancel()
	s.state.notifyAndWait(ctx, e)
}

// logAwaited waits until the service stops, and names its running handlers. It first waits briefly until the group
// knows of the stop, so that a kill after these lines is no crash.
func (s *Service) logAwaited(ctx context.Context, started <-chan struct{}) {
	if !s.state.await(ctx, s.state.isStopping) {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, quietOutage)
	defer cancel()
	select {
	case <-started: // the run has logged its start
	case <-s.state.membership.Done():
	case <-ctx.Done():
	}
	s.state.await(ctx, func() bool { return s.state.life.announcement != announcing || s.state.isOver() })
	s.state.mu.Lock()
	defer s.state.mu.Unlock()
	if s.state.isOver() {
		return
	}
	handling := heads(s.state.holdings.handling())
	for _, d := range handling[:min(len(handling), maxAwaitedLines)] {
		took := (s.state.now() - d.began).Round(time.Millisecond)
		e := s.reporter.describeRecord("run waits for a handler", &d.Record, slog.Duration("running", took))
		e.Level = slog.LevelInfo
		s.state.addNotice(Notice{Entry: e})
	}
	if more := len(handling) - maxAwaitedLines; more > 0 {
		s.state.addNotice(Notice{Entry: s.group.describeLeftOut(more, 0)})
	}
}
