package service

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// ErrAbandoned is the cause with which a binding cancels a wait that its user has interrupted. Any
// other end of the context is the limit of the wait.
var ErrAbandoned = errors.New("the wait was abandoned")

// Stopped is the result of a stop or a drain.
type Stopped struct {
	GaveUp  bool        // a handler or a callback was running at the limit
	Late    []*Delivery // the deliveries of these handlers, sorted by partition
	NotIdle bool        // a drain has left records, or does not know
	Err     error       // why the service has failed, if a drain must report that; NotIdle is then true
	Entry   *notice.Entry
}

// Stop makes the service take no more records, and returns at once. From now on, it waits only briefly
// for a cluster.
func (s *Service) Stop() { s.StopWithin(false) }

// StopWithin is Stop, but if the user has set a limit, the calls to a cluster keep their timeout.
func (s *Service) StopWithin(limited bool) { s.StopBy(Caller{}, limited) }

// StopBy is StopWithin for a caller that may be a handler. A handler's stop excuses no crash, because it may give up on
// the process in that way with each attempt.
func (s *Service) StopBy(caller Caller, limited bool) {
	s.locked(func() {
		if caller.Service != s {
			s.announceStop()
		}
		s.stopTaking()
		if !limited && s.phase >= joined {
			s.member.Hurry()
		}
	})
}

// Close stops, and leaves the group without waiting for handlers.
func (s *Service) Close() {
	s.finishLog()
	var hasJoined bool
	s.locked(func() {
		s.closed = true
		hasJoined = s.phase >= joined
	})
	s.Stop()
	if hasJoined {
		s.giveUp()
	}
}

// StopAndWait stops, and waits until handlers and callbacks have finished and the member has left. If
// ctx ends first, it leaves without them. limited says whether the user has set a limit; without one, it
// waits only briefly for a cluster. [Service.CheckWait] must have succeeded.
func (s *Service) StopAndWait(ctx context.Context, limited bool, caller Caller) Stopped {
	ctx = remote.WithWaiting(ctx)
	s.StopBy(caller, limited)
	if s.options.WaitForOthers && caller.Service == s && caller.Delivery > 0 {
		return s.waitForOthers(ctx, caller)
	}
	w := s.newStop(caller)
	if !waits.begin(w) { // a wait would deadlock; the service still ends once the caller has returned
		s.locked(func() { s.entangled = s.entangled || caller.Service != s })
		return Stopped{}
	}
	defer waits.end(w)
	hasStopped := func() bool {
		awaitsCallback := !s.callback.done && !w.skipsCallback
		return s.hasLeft() && !awaitsCallback && !s.isBusy()
	}
	if s.await(ctx, hasStopped) {
		s.await(ctx, func() bool { return !s.overfills }) // or a send after the stop could exceed the limits
		if limited && s.options.Flush {
			s.flush(ctx)
		}
		s.AwaitNotices(ctx)
		return Stopped{}
	}
	// An interrupt ends only the wait. The limit is not reached, so the handlers keep their records.
	if isAbandoned(ctx) {
		return Stopped{}
	}
	defer s.markGaveUp()
	return s.giveUp()
}

// markGaveUp lets [Service.WaitEnd] return although handlers or callbacks still run.
func (s *Service) markGaveUp() { s.locked(func() { s.gaveUp = true }) }

func (s *Service) newStop(caller Caller) *wait {
	return &wait{caller: caller, target: s, forEnd: true, skipsCallback: caller.is(s, CallbackThread)}
}

// StopsAtOnce reports whether [Service.StopAndWait] is certain to return without waiting.
func (s *Service) StopsAtOnce(caller Caller) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if caller.Service == s {
		return caller.Delivery == 0 || (caller.Delivery > 0 && !s.options.WaitForOthers)
	}
	return s.hasEnded() && s.leaveError == nil
}

func isAbandoned(ctx context.Context) bool { return errors.Is(context.Cause(ctx), ErrAbandoned) }

// isBusy reports whether a stop must wait for a worker. The caller holds the lock.
func (s *Service) isBusy() bool {
	return slices.ContainsFunc(s.held, func(d *Delivery) bool { return !s.isForgotten(d) })
}

func (s *Service) isForgotten(d *Delivery) bool { return s.options.ForgetLate && d.late.Load() }

// handling returns the deliveries whose handlers are running, sorted by partition. The caller holds the
// lock.
func (s *Service) handling() []*Delivery {
	handling := slices.DeleteFunc(slices.Clone(s.held), func(d *Delivery) bool { return d.handled || s.isForgotten(d) })
	slices.SortFunc(handling, func(a, b *Delivery) int {
		return cmp.Or(cmp.Compare(a.Partition, b.Partition), cmp.Compare(a.Delivery, b.Delivery))
	})
	return handling
}

// markLate takes the records from the running handlers. It first lets the calls in progress end, so that
// each record is either settled as its handler wanted, or in the result.
func (s *Service) markLate(exceptStopping bool) (result Stopped) {
	s.StopBy(Caller{Service: s}, false) // its caller has announced the stop if that is due
	s.await(context.Background(), func() bool {
		if s.calls > 0 {
			return false
		}
		result.Late = slices.DeleteFunc(s.handling(), func(d *Delivery) bool { return exceptStopping && d.stopping })
		for _, d := range result.Late {
			d.late.Store(true)
		}
		result.GaveUp = len(result.Late) > 0 || s.callback.running != ""
		s.update()
		return true
	})
	return result
}

// giveUp leaves the group although handlers may be running.
func (s *Service) giveUp() Stopped {
	result := s.markLate(false)
	s.leave()
	for _, d := range result.Late {
		if d.Handler != nil {
			d.Handler.Cancel(nil)
		}
	}
	return result
}

// waitForOthers is the stop of a handler with Options.WaitForOthers. Handlers that have stopped the
// service do not wait for each other. The service cannot leave, because the caller's record must count.
func (s *Service) waitForOthers(ctx context.Context, caller Caller) Stopped {
	s.locked(func() {
		if d := s.find(caller.Delivery); d != nil {
			d.stopping = true
		}
	})
	done := s.await(ctx, func() bool {
		return s.calls == 0 && !slices.ContainsFunc(s.handling(), func(d *Delivery) bool { return !d.stopping })
	})
	if done || isAbandoned(ctx) {
		return Stopped{}
	}
	defer s.markGaveUp()
	result := s.markLate(true)
	for _, d := range result.Late {
		s.sendSettlement(ctx, d.settlement(Release))
	}
	return result
}

// leave returns when the member has left.
func (s *Service) leave() {
	var first bool
	s.locked(func() {
		first = s.phase != leaving
		s.phase = leaving
	})
	if first {
		s.prefetcher.flush() // first, because the leave would give back records whose acknowledgements wait here
		s.finishLog()
		err := s.member.Leave() // also fails if the topic does not exist any more
		s.removeSibling()
		s.locked(func() {
			if remote.IsOutage(err) {
				s.leaveError = err
			}
			s.signalLeft()
		})
	}
	<-s.membership.Done()
}

// flush waits until a cluster has carried out the leave, or ctx has ended.
func (s *Service) flush(ctx context.Context) {
	for s.outage() != nil && ctx.Err() == nil {
		if _, err := s.member.Settle(ctx, Settlement{}); !remote.IsOutage(err) {
			s.locked(func() { s.leaveError = nil })
		}
	}
}

// outage returns the error of the leave, if a cluster has not answered it.
func (s *Service) outage() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.leaveError
}
