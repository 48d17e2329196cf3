package service

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const stopsEarly = "service stops before its group is idle"

// errDeletedBefore says that the topic or group was deleted before a drain began. Such a drain only warns (SV-06).
var errDeletedBefore = errors.New("the group was deleted before the drain")

// Drain waits until the group has settled every record or waiting is of no use, and then does the same
// as [Service.StopAndWait].
func (s *Service) Drain(ctx context.Context, limited bool, caller Caller) Stopped {
	ctx = remote.WithWaiting(ctx)
	w := s.newStop(s.beforeGroupWait(ctx, caller))
	w.forGroup = true
	w.refused = make(chan struct{}, 1)
	if !waits.begin(w) { // the group cannot become idle while the caller waits
		s.StopBy(caller, limited)
		return s.countLeft(Stopped{}, Partition.waiting)
	}
	defer context.AfterFunc(ctx, func() { // at once, although a cluster may delay the end of the wait
		if !isAbandoned(ctx) {
			s.StopBy(caller, false)
		}
	})()
	err := s.awaitDrained(ctx, w)
	waits.end(w)
	if isAbandoned(ctx) {
		return Stopped{}
	}
	result := s.StopAndWait(ctx, limited, caller)
	if err != nil {
		result = s.countLeft(result, Partition.unsettled)
	}
	if errors.Is(err, errDeletedBefore) {
		return result
	}
	// The drain reports why the service has failed, unless all records were settled nevertheless. If the member is
	// gone, an idle group proves nothing, because it may be a new group with the same name.
	reason := s.state.readLife().reason
	if !result.NotIdle && errors.Is(reason, broker.ErrInvalidArgument) {
		result.NotIdle = true
		result.Entry = s.group.warning(stopsEarly, slog.Any("error", reason))
	}
	if result.NotIdle {
		result.Err = reason
	}
	return result
}

// awaitDrained returns nil if the group has become idle. If the group is gone or damaged, the service fails. The
// workers may not have noticed that yet, and after the stop it would be no failure.
func (s *Service) awaitDrained(ctx context.Context, w *wait) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(s.state.taking, cancel)()
	go s.cancelIfBlocked(ctx, cancel, w)
	backlog, err := s.member.Backlog(ctx)
	if errors.Is(err, broker.ErrInvalidArgument) {
		s.state.stopAsGone(err)
		return errDeletedBefore
	}
	if err == nil || ctx.Err() == nil {
		go s.overfiller.followDrain(ctx, s.member, backlog)
		err = s.awaitIdle(ctx, backlog)
	}
	if err == nil {
		s.settler.checkMember(ctx)
	} else if ctx.Err() == nil && !remote.IsOutage(err) {
		s.state.stopAsGone(err)
	}
	return err
}

// cancelIfBlocked cancels a drain as soon as full dead letters block all records.
func (s *Service) cancelIfBlocked(ctx context.Context, cancel context.CancelFunc, w *wait) {
	for ctx.Err() == nil {
		select {
		case <-ctx.Done():
		case <-w.refused: // comes again and again while a partition is blocked
			if backlog, err := s.member.Backlog(ctx); err == nil && waits.isBlocked(w, backlog) {
				cancel()
			}
		}
	}
}

// awaitIdle waits until the group is idle. It logs each kind of blocker once.
func (s *Service) awaitIdle(ctx context.Context, backlog Backlog) error {
	unlogged := Holdups{Delayed: true, Paused: true, Backoff: s.options.RetryFor != 0}
	for ctx.Err() == nil {
		unsettled := backlog.count(Partition.unsettled)
		if unlogged.Delayed && backlog.Delayed > 0 {
			unlogged.Delayed = false
			s.state.notify(s.group.warning("drain waits for delayed records", slog.Int("records", backlog.Delayed),
				slog.String("next_due", backlog.NextDue.UTC().Format(time.RFC3339))))
		}
		if all := unsettled + backlog.Delayed; unlogged.Paused && backlog.Paused && all > 0 {
			unlogged.Paused = false
			s.state.notify(s.group.warning("drain waits for a paused group", slog.Int("records", all)))
		}
		if unlogged.Backoff && backlog.BacksOff {
			unlogged.Backoff = false
			s.state.notify(s.group.warning("drain waits for retries", slog.Int("records", unsettled),
				slog.Duration("retry_for", s.options.RetryFor)))
		}
		// A blocker may also appear during the wait. Only the unlogged kinds end it, because the loop would spin on a
		// blocker that lasts.
		if hasBlocker, err := waitIdleUnless(ctx, s.member, unlogged); !hasBlocker {
			return err
		}
		backlog, _ = s.member.Backlog(ctx) // the blocker may be over by now
	}
	return s.member.WaitIdle(ctx)
}

// waitIdleUnless is [PausableMember.WaitIdleUnless] for any member.
func waitIdleUnless(ctx context.Context, member Member, unless Holdups) (hasBlocker bool, err error) {
	if m, isPausable := member.(PausableMember); isPausable {
		return m.WaitIdleUnless(ctx, unless)
	}
	if unless.Delayed {
		return member.WaitIdleOrDelayed(ctx)
	}
	return false, member.WaitIdle(ctx)
}

// countLeft adds to the result of a drain what the group has not settled.
func (s *Service) countLeft(result Stopped, counted func(Partition) int) Stopped {
	var backlog Backlog
	err := s.state.readLife().leaveError
	if err == nil {
		backlog, err = s.member.Backlog(expired())
	}
	result.NotIdle = err != nil || backlog.count(Partition.unsettled)+backlog.Delayed > 0
	if err != nil {
		result.Entry = s.group.warning(stopsEarly, slog.Any("error", err))
	} else if records := backlog.count(counted) + backlog.Delayed; records > 0 {
		attributes := []slog.Attr{slog.Int("records", records)}
		if backlog.Paused {
			attributes = append(attributes, slog.String("cause", "the group is paused"))
		}
		result.Entry = s.group.warning(stopsEarly, attributes...)
	}
	return result
}
