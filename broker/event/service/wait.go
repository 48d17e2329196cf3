package service

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/ctxerr"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// CheckWait returns an error if the service cannot be waited for. Once it has returned nil, it always does.
func (s *Service) CheckWait() error {
	switch life := s.state.readLife(); {
	case s.options.Loop:
		return &broker.ArgumentError{Argument: "service", Reason: "is a loop"}
	case !life.hasJoined():
		return errNotJoined
	}
	return nil
}

// lateGrace is how long [Service.WaitEnd] waits for the code on which a stop has given up. The program may exit after
// that wait, and a handler that was cancelled needs a moment to clean up.
const lateGrace = time.Second

// WaitEnd waits until the service has ended, or has left after a stop has given up. It returns the reason if the
// service has failed.
func (s *Service) WaitEnd(ctx context.Context, caller Caller) error {
	w := &wait{caller: caller, target: s, forEnd: true}
	if !waits.begin(w) {
		return fmt.Errorf("%w: the service cannot end while its handler or callback waits for it", broker.ErrTimedOut)
	}
	defer waits.end(w)
	mayReturn := func() bool { return s.state.hasEnded() || (s.state.life.gaveUp && s.state.hasLeft()) }
	if !s.state.await(ctx, mayReturn) {
		return fmt.Errorf("%w: the service of group %q of topic %q has not ended", cause(ctx),
			s.group.Name, s.group.Topic)
	}
	s.state.awaitAtMost(ctx, lateGrace, s.state.hasEnded)
	s.AwaitNotices(ctx)
	return s.state.readLife().reason
}

// cause returns the error for a wait whose context has ended.
func cause(ctx context.Context) error {
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return ctxerr.Add(ctx, broker.ErrTimedOut)
	}
	return ctx.Err()
}

// WaitIdle waits until the group has settled every record. It returns the first failure of the user's
// code, or otherwise the reason why the service has failed, as soon as there is one.
func (s *Service) WaitIdle(ctx context.Context, caller Caller) (*Failure, error) {
	ctx = remote.WithWaiting(ctx)
	w := &wait{caller: s.beforeGroupWait(ctx, caller), target: s, forGroup: true}
	mayWait := waits.begin(w)
	if mayWait {
		defer waits.end(w)
	} else {
		ctx = expired() // a wait would deadlock, but the group may be idle already
	}
	waiting, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go s.cancelEarly(waiting, cancel, caller)
	err := s.member.WaitIdle(waiting)
	var found failureFound
	if early := context.Cause(waiting); errors.As(early, &found) {
		return found.Failure, nil
	} else if err != nil && errors.Is(early, errNoMember) {
		err = early
	} else if !mayWait && errors.Is(err, broker.ErrTimedOut) {
		err = fmt.Errorf("%w; %w", err, errOwnGroup)
	}
	if err == nil {
		// A failure may have made the group idle, so the call waits until that failure is logged.
		if s.state.await(ctx, s.state.failures.areReported) {
			s.settler.checkMember(ctx) // the workers may not have noticed yet that it is gone
		} else {
			err = fmt.Errorf("%w: a failure is still being reported", cause(ctx))
		}
	}
	// A failure comes before success, because its dead letter may be what has made the group idle.
	s.state.mu.Lock()
	defer s.state.mu.Unlock()
	if failure := s.state.failures.reported(); failure != nil {
		return failure, nil
	}
	return nil, cmp.Or(s.state.life.reason, err)
}

var errNoMember = fmt.Errorf("%w: the service has left, and its group has records but no member", broker.ErrTimedOut)

// failureFound is the cause with which a failure ends a wait.
type failureFound struct{ *Failure }

func (failureFound) Error() string { return "the user's code has failed" }

// cancelEarly cancels a wait for an idle group as soon as it has another result.
func (s *Service) cancelEarly(ctx context.Context, cancel context.CancelCauseFunc, caller Caller) {
	var result error
	s.state.await(ctx, func() bool {
		result = s.state.life.reason
		if failure := s.state.failures.reported(); failure != nil {
			result = failureFound{failure}
		}
		isOver := s.state.hasLeft() && (s.state.callbacks.done || caller.Service == s)
		return result != nil || isOver
	})
	if result != nil {
		cancel(result)
	} else if ctx.Err() == nil {
		if backlog, err := s.member.Backlog(ctx); err == nil && backlog.Members == 0 {
			cancel(errNoMember)
		}
	}
}
