package event

import (
	"context"

	"github.com/eventbroker/eventbroker/broker/event/service"
)

// Stop makes the service take no more records, waits until the running handlers and callbacks have
// finished, and leaves the group. The records that wait remain in the group; see [Service.Drain]. It
// returns nil if all handlers finished before ctx ended. Otherwise it cancels their contexts and returns
// their records. The unsettled records return as by [HeldRecord.Release] without a rest. To skip the
// wait, pass a context that has ended.
//
// If a cluster does not answer, Stop waits for it until ctx ends or the calls time out. With a
// context that never ends, it waits only a few seconds.
//
// Stop may be called several times. If the caller would wait for itself, as a handler of this service would, Stop
// returns nil at once: the service leaves the group when its handlers have finished. A handler of another service does
// wait, so it must hold no lock that this service's handlers need. So does a goroutine that a handler has started.
func (s *Service) Stop(ctx context.Context) (late []*HeldRecord) {
	for _, d := range s.rules.StopAndWait(ctx, ctx.Done() != nil, currentCaller()).Late {
		late = append(late, &d.Handler.(*handling).record)
	}
	return late
}

// Drain waits until the group has settled every record of the topic, and then stops like [Service.Stop]. It also waits
// for delayed records and for retries, and logs that. Stop publishing first.
//
// Drain always stops the service, and fails if records are left. The error matches [broker.ErrTimedOut] if ctx has
// ended, the service was stopped, full dead letters block all records, or the caller would wait for itself.
// Without a deadline, Drain also gives up if a handler waits for room that nobody makes. If the service has failed,
// the error is that of [Service.Wait], or [broker.ErrDamaged] if damage holds up all records. A topic or group that was
// deleted before the call is no failure.
func (s *Service) Drain(ctx context.Context) error {
	_, err := s.rules.Drain(ctx, ctx.Done() != nil, currentCaller())
	return err
}

// Close finishes the service's work, and then is [Service.Stop] without a limit of time. So it also waits for the
// handlers on which an earlier Stop has given up. It always returns nil.
//
// In memory, the service first handles all that can run now: the records that were sent before the call, and what
// their handlers send. Retries get as long again, but at least a second. Close does not wait for delays or a paused
// group, or for room that nobody makes. The broker's other services may be earlier stages, so it also waits for their
// work, unless that stands still for a minute. In a file or on a cluster, the records that wait stay in the group.
func (s *Service) Close() error {
	caller := currentCaller()
	service.NewClosing(s.rules, caller).Wait(context.Background(), false, caller.Thread)
	return nil
}

// Wait waits until the service has ended and its handlers have finished. It returns nil if the
// service was stopped or the broker closed. It fails with [broker.ErrInvalidArgument] if the service
// has ended because its member was removed, or its group or topic deleted, and with
// [broker.ErrTimedOut] if too many of its handlers hang. If Stop or Drain has given up on handlers or callbacks, Wait
// waits for them at most a second, and the end of ctx is then no error.
//
// If ctx ends first, the error matches ctx.Err(), and after a deadline also [broker.ErrTimedOut]. In a handler or
// callback of the service, Wait times out at once.
func (s *Service) Wait(ctx context.Context) error { return s.rules.WaitEnd(ctx, currentCaller()) }

// Running reports whether the service takes records: it has neither stopped nor failed, and its
// broker is open.
func (s *Service) Running() bool { return s.rules.Running() }

// WaitIdle waits like [Broker.WaitIdle] until the group has settled every record of the topic.
// If a handler or callback has failed since the last call, it returns the first error at once, so that
// a test need not wait for the other attempts. If the service has failed, it returns the same as
// [Service.Wait].
func (s *Service) WaitIdle(ctx context.Context) error {
	failure, err := s.rules.WaitIdle(ctx, currentCaller())
	if failure == nil {
		return err
	}
	s.rules.ClearFailure(failure)
	return failure.Explain()
}
