package service

import (
	"cmp"
	"fmt"

	"github.com/eventbroker/eventbroker/broker/notice"
)

// A Failure is a failure of the user's code. [Service.WaitIdle] returns the first one when its thread
// has logged it and has called the service again.
type Failure struct {
	Err error

	topic    string
	record   *Record // the record of the handler; nil for a callback
	reason   string  // the reason that a dead letter gets
	reported bool    // its thread has logged it; guarded by the state's lock
}

// Explain returns the error, with the record if the failure has one.
func (f *Failure) Explain() error {
	if f.record == nil {
		return f.Err
	}
	return fmt.Errorf("%s/%d/%d: attempt %d: %w", f.topic, f.record.Partition, f.record.Offset, f.record.Attempt, f.Err)
}

// A Verdict says whether the service counts a failure.
type Verdict int

// The verdicts.
const (
	Ignored      Verdict = iota // the record was revoked before, so its handler has not failed
	Counted                     // the failure counts, but is not the first
	CountedFirst                // the failure that WaitIdle will return

	// Shared is added to Counted or CountedFirst if a batch of several records has failed. No record is known to be at
	// fault, so on_error must not be called.
	Shared Verdict = 4
)

// CallsOnError reports whether the binding must pass the failure to on_error, if the service has that option.
func (v Verdict) CallsOnError() bool { return v == Counted || v == CountedFirst }

// failures keeps the first failure for [Service.WaitIdle], which may return it only when its entry is logged.
// Otherwise the program might exit without that entry. The state's lock guards it.
type failures struct {
	first     *Failure // since the last ClearFailure, or nil
	reporting int      // failures whose threads have not logged them yet
}

// begin precedes the settlement of a failure, which may make the group idle and so end a WaitIdle.
func (fs *failures) begin() { fs.reporting++ }

// end follows when the failure is logged, or turns out not to count.
func (fs *failures) end() { fs.reporting-- }

// count keeps the failure if it is the first.
func (fs *failures) count(f *Failure) Verdict {
	if fs.first != nil {
		return Counted
	}
	fs.first = f
	return CountedFirst
}

// reported returns the first failure if it is logged, and otherwise nil.
func (fs *failures) reported() *Failure {
	if fs.first == nil || !fs.first.reported {
		return nil
	}
	return fs.first
}

// areReported reports whether no thread is reporting a failure, or the first failure is reported.
func (fs *failures) areReported() bool { return fs.reporting == 0 || fs.reported() != nil }

// finishFailure records that the thread has logged its failure. f may be nil. The caller holds the lock.
func (st *state) finishFailure(f *Failure) {
	if f != nil {
		st.failures.end()
		f.reported = true
		st.update()
	}
}

// FailHandler reports that the handler of a delivery has failed, and settles the record. The worker
// still holds it until it calls [Service.Next], so that a stop does not return before the entry is logged. The
// reason is for a dead letter.
//
// With Options.OnError, there is no entry, and only Next settles the record, unless the verdict has [Shared].
func (s *Service) FailHandler(number int64, err error, reason string) (Verdict, *notice.Entry) {
	s.state.mu.Lock()
	d := s.state.holdings.held.find(number)
	if d == nil || !d.mayFail() {
		// A wrong number would otherwise let the record pass as handled.
		isUnknown := d == nil && s.limits.overdue.find(number) == nil && !s.state.isStopping()
		s.state.mu.Unlock()
		if isUnknown {
			return Ignored, s.lateSettlements.Describe(number, Fail, reason)
		}
		return Ignored, nil
	}
	s.state.holdings.beginCall()
	s.state.failures.begin()
	// The time limit must not fail the attempt again while the settlement is on its way. But on_error is the user's
	// code, and may hang, too.
	callsOnError := s.options.OnError && !d.isShared()
	if !callsOnError {
		d.handlerState.step(handlerReturns)
	} else if s.options.HandlerTimeout != 0 {
		d.began = s.state.now() // on_error has a limit of its own
	}
	s.state.mu.Unlock()

	first := d
	var result Result
	if callsOnError {
		result = s.settler.check(s.state.taking, d.records()) // only asks, because on_error may settle the record
	} else {
		first, result = s.settler.settle(s.state.taking, d.records(), Settlement{Outcome: Fail, Reason: reason})
	}
	verdict := Ignored
	s.state.locked(func() {
		s.state.endCall()
		// The lock was free during the call, so the time limit or another report may have counted this attempt.
		counts := result != late && d.mayFail()
		if callsOnError && result != late {
			d.handlerState.step(onErrorBegins)
		} else {
			d.handlerState.step(failureEnds)
		}
		if !counts {
			s.state.failures.end()
			return
		}
		d.failure = &Failure{Err: err, topic: s.group.Topic, record: &first.Record, reason: reason}
		verdict = s.state.failures.count(d.failure)
	})
	if verdict == Ignored || callsOnError {
		return verdict, nil
	}
	if d.isShared() {
		verdict += Shared
	}
	return verdict, s.reporter.describeFailure(first, result, err, reason)
}

// settleReported settles a failure that the binding has reported itself.
func (s *Service) settleReported(number int64) *notice.Entry {
	s.state.mu.Lock()
	d := s.state.holdings.held.find(number)
	if d == nil || d.handlerState != handlerInOnError {
		s.state.mu.Unlock()
		return nil
	}
	d.handlerState.step(failureEnds)
	s.state.holdings.beginCall()
	s.state.mu.Unlock()
	defer s.state.locked(s.state.endCall)
	_, result := s.settler.settle(s.state.taking, d.records(), Settlement{Outcome: Fail, Reason: d.failure.reason})
	return s.reporter.describeSettlement(d, Fail, d.failure.reason, result)
}

// FailOnError returns the entry for a failure of the code that reports failures. It returns nil if that code is
// overdue or late with this delivery, because it may have failed by being interrupted.
func (s *Service) FailOnError(number int64, err error) *notice.Entry {
	s.state.mu.Lock()
	defer s.state.mu.Unlock()
	d := s.state.holdings.held.find(number)
	if (d != nil && d.handlerState == handlerLate) || s.limits.overdue.find(number) != nil {
		return nil
	}
	isLogged, hasStack := s.reporter.throttle.admitFailure(&cmp.Or(d, &Delivery{}).Record, err.Error(), settled)
	if !isLogged {
		return nil
	}
	e := s.group.describeCallback("on_error", err)
	e.OmitsStack = !hasStack
	return e
}

// FailCallback reports that the running callback has failed. The service goes on.
func (s *Service) FailCallback(err error) (verdict Verdict, entry *notice.Entry) {
	s.state.locked(func() {
		c := &s.state.callbacks
		if c.running == "" || c.failure != nil {
			return
		}
		s.state.failures.begin()
		c.failure = &Failure{Err: err}
		verdict = s.state.failures.count(c.failure)
		entry = s.group.describeCallback(c.running, err)
	})
	return verdict, entry
}

// A Crash is the reason of a service that has ended because one of its threads could not go on.
type Crash struct{ Err error }

func (c *Crash) Error() string { return c.Err.Error() }

// CallbackThread stands for the thread of the callbacks in place of a delivery.
const CallbackThread = -1

// FailWorker ends the service because a thread cannot go on. number is the delivery that the thread
// holds, 0, or [CallbackThread].
func (s *Service) FailWorker(number int64, err error) (entry *notice.Entry) {
	s.state.locked(func() {
		if crash := (&Crash{err}); s.state.life.fail(crash) {
			entry = s.group.describeEnd(crash)
		}
		s.state.holdings.beginCall() // so that the service does not end before the entry of the return
		if number == CallbackThread {
			s.state.endCallback()
			s.state.callbacks.done = true
		}
	})
	defer s.state.locked(s.state.endCall)
	s.Stop() // first, so that no other worker takes the record
	s.state.notify(s.Finish(number, Release, ""))
	return entry
}

// ClearFailure makes the next failure the first. Call it with the result of [Service.WaitIdle].
func (s *Service) ClearFailure(f *Failure) {
	s.state.locked(func() {
		if s.state.failures.first == f {
			s.state.failures.first = nil
		}
	})
}
