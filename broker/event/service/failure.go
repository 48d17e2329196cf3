package service

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"time"

	"github.com/eventbroker/eventbroker/broker/notice"
)

// A Failure is a failure of the user's code. [Service.WaitIdle] returns the first one when its thread
// has logged it and has called the service again.
type Failure struct {
	Err error

	topic    string
	record   *Record // the record of the handler; nil for a callback
	reason   string  // the reason that a dead letter gets
	reported bool    // its thread has logged it; guarded by the service's lock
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
)

// FailHandler reports that the handler of a delivery has failed, and settles the record. The worker
// still holds it until it calls [Service.Next], so that a stop does not return before the entry is logged. The
// reason is for a dead letter.
//
// With Options.OnError, there is no entry, and only Next settles the record.
func (s *Service) FailHandler(number int64, err error, reason string) (Verdict, *notice.Entry) {
	s.mu.Lock()
	d := s.find(number)
	if d == nil || d.late.Load() || d.failure != nil || d.handled {
		s.mu.Unlock()
		return Ignored, nil
	}
	s.calls++
	s.failing++ // before the settlement, which may end a WaitIdle
	// The time limit must not fail the attempt again while the settlement is on its way. But on_error is the user's
	// code, and may hang, too.
	d.returned = !s.options.OnError
	if s.options.OnError && s.options.HandlerTimeout != 0 {
		d.began = s.now() // on_error has a limit of its own
	}
	s.mu.Unlock()

	var result Result
	if s.options.OnError {
		result = s.check(s.taking, d) // only asks, because on_error may settle the record itself
	} else {
		result = s.settle(s.taking, d, Fail, 0, reason)
	}
	verdict := Ignored
	s.locked(func() {
		s.endCall()
		d.handled = result == late || !s.options.OnError
		// The lock was free during the call, so the time limit or another report may have counted this attempt.
		if result == late || s.find(number) != d || d.failure != nil {
			s.failing--
			return
		}
		d.failure = &Failure{Err: err, topic: s.group.Topic, record: &d.Record, reason: reason}
		verdict = s.count(d.failure)
	})
	if verdict == Ignored || s.options.OnError {
		return verdict, nil
	}
	return verdict, s.describeFailure(d, result, err, reason)
}

// describeFailure returns the entry for a failed attempt with this reason, or nil if it is left out.
func (s *Service) describeFailure(d *Delivery, result Result, err error, reason string) (e *notice.Entry) {
	hasNoRoom := s.checkNoRoom(d, result)
	isLogged, hasStack := s.admitFailure(&d.Record, reason, result)
	switch {
	case !isLogged:
		return nil
	case hasNoRoom:
		e = s.describeRecord(deadLettersAreFull, &d.Record)
	default:
		e = s.describeRecord("handler failed", &d.Record, s.consequence(d, result)...)
	}
	e.Attributes = append(e.Attributes, slog.Any("error", err))
	e.OmitsStack = !hasStack
	return e
}

func (s *Service) consequence(d *Delivery, result Result) []slog.Attr {
	switch result {
	case deadLettered:
		return []slog.Attr{slog.String("then", "dead letter")}
	case settledBefore, late:
		return []slog.Attr{slog.String("then", "nothing")}
	case unanswered:
		return []slog.Attr{slog.String("then", "unknown")}
	}
	return describeBackoff(s.member.BackoffAfter(d.Attempt, d.Delivery))
}

func describeBackoff(backoff time.Duration) []slog.Attr {
	return []slog.Attr{slog.String("then", "retry"), slog.Duration("backoff", backoff)}
}

// settleReported settles a failure that the binding has reported itself.
func (s *Service) settleReported(number int64) *notice.Entry {
	s.mu.Lock()
	d := s.find(number)
	if d == nil || d.failure == nil || d.handled || d.late.Load() {
		s.mu.Unlock()
		return nil
	}
	d.handled = true
	s.calls++
	s.mu.Unlock()
	defer s.locked(s.endCall)
	return s.describeSettlement(d, Fail, d.failure.reason, s.settle(s.taking, d, Fail, 0, d.failure.reason))
}

// FailOnError returns the entry for a failure of the code that reports failures. It returns nil if that code is
// overdue or late with this delivery, because it may have failed by being interrupted.
func (s *Service) FailOnError(number int64, err error) *notice.Entry {
	s.mu.Lock()
	defer s.mu.Unlock()
	d := s.find(number)
	if (d != nil && d.late.Load()) || s.limits.findOverdue(number) >= 0 {
		return nil
	}
	isLogged, hasStack := s.admitFailure(&cmp.Or(d, &Delivery{}).Record, err.Error(), settled)
	if !isLogged {
		return nil
	}
	e := s.describeCallback("on_error", err)
	e.OmitsStack = !hasStack
	return e
}

// FailCallback reports that the running callback has failed. The service goes on.
func (s *Service) FailCallback(err error) (verdict Verdict, entry *notice.Entry) {
	s.locked(func() {
		c := &s.callback
		if c.running == "" || c.failure != nil {
			return
		}
		s.failing++
		c.failure = &Failure{Err: err}
		verdict = s.count(c.failure)
		entry = s.describeCallback(c.running, err)
	})
	return verdict, entry
}

func (s *Service) describeCallback(name string, err error) *notice.Entry {
	return s.warning("callback failed", slog.String("callback", name), slog.Any("error", err))
}

// A Crash is the reason of a service that has ended because one of its threads could not go on.
type Crash struct{ Err error }

func (c *Crash) Error() string { return c.Err.Error() }

// FailWorker ends the service because a thread cannot go on. number is the delivery that the thread
// holds, 0, or [CallbackThread].
func (s *Service) FailWorker(number int64, err error) (entry *notice.Entry) {
	s.locked(func() {
		entry = s.setReason(&Crash{err})
		s.removeOverdue(number)
		s.drop(number) // leaving gives it back
		if number == CallbackThread {
			s.endCallback()
			s.callback.done = true
		}
	})
	s.Stop()
	return entry
}

// count keeps the failure for WaitIdle if it is the first. The caller holds the lock.
func (s *Service) count(f *Failure) Verdict {
	if s.failure != nil {
		return Counted
	}
	s.failure = f
	return CountedFirst
}

// finishFailure records that the thread has reported its failure. The caller holds the lock.
func (s *Service) finishFailure(f *Failure) {
	s.failing--
	f.reported = true
	s.update()
}

// ClearFailure makes the next failure the first. Call it with the result of [Service.WaitIdle].
func (s *Service) ClearFailure(f *Failure) {
	s.locked(func() {
		if s.failure == f {
			s.failure = nil
		}
	})
}

// awaitReports waits until no thread is reporting a failure, or the first failure is reported.
func (s *Service) awaitReports(ctx context.Context) bool {
	return s.await(ctx, func() bool { return s.failing == 0 || s.hasFailure() })
}

func (s *Service) hasFailure() bool { return s.failure != nil && s.failure.reported }
