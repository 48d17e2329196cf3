package event

// mutation: cases have no services; see service_test.go
import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/handler"
)

// MaxWorkers is the largest number of workers of a service.
const MaxWorkers = 1024

// A Handler handles a record. If it returns nil, the record is acknowledged. If it returns an
// error, panics or ends its goroutine, the attempt has failed.
//
// The context ends when the handler should stop, because the record was taken away
// ([HeldRecord.Revoked]) or the time of [Service.Stop] is over. What the handler returns then
// has no effect.
type Handler func(ctx context.Context, record *HeldRecord) error

// ServeOptions are the options of [Broker.Serve]. The zero value has the defaults.
type ServeOptions struct {
	// Workers is how many records the service handles at the same time, at most [MaxWorkers].
	// The default, 0, means 1. More workers than partitions are of no use.
	Workers int
	// Member, MaxAttempts and Backoff are the same as in [ConsumeOptions].
	Member      string
	MaxAttempts int
	Backoff     time.Duration
	// OnAssigned and OnRevoked are called with the partitions that the service has got or lost,
	// in ascending order, also when it starts and stops. They never run at the same time.
	OnAssigned func(partitions []int)
	OnRevoked  func(partitions []int)
}

// A Service handles the records of a group; see [Broker.Serve]. Any number of goroutines may
// use it.
type Service struct {
	consumer *Consumer
	handler  Handler
	retries  retries

	taking context.Context // ends when the workers must take no more records
	stop   context.CancelFunc

	removed  sync.Once     // logs that somebody has removed the member
	working  atomic.Int32  // number of workers
	scans    atomic.Int64  // counts the calls of running
	finished chan struct{} // closed when all workers have ended
	reports  sync.WaitGroup
	ended    chan struct{} // closed when all goroutines have ended; the watcher is the last

	// Workers share this lock while they settle. Stop takes it alone, because it must find each
	// record either in held or settled.
	settling sync.RWMutex

	mu     sync.Mutex                         // guards everything below
	held   map[*HeldRecord]context.CancelFunc // records whose handlers are running
	failed context.Context                    // ends with the first error of a handler since the last WaitIdle
	fail   context.CancelCauseFunc            // ends failed
}

// Serve joins the group as a new member, starts workers that call the handler with each record,
// and returns. End the service with [Service.Stop].
//
// The workers share the member, and each partition delivers one record at a time, so create
// more partitions than workers. A failed record is delivered again after the back-off, and
// becomes a dead letter after the last attempt; other partitions go on meanwhile. Each failure
// is logged with [slog.Default]. The service also ends, and logs that, if its member is removed from
// the group or the topic is deleted.
//
// Services work in tests with [testing/synctest]: back-offs then take no time. Stop the service
// before the test ends.
//
// Serve fails with [broker.ErrInvalidArgument] if the topic does not exist, the handler is nil
// or an option is wrong, and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Serve(topic, group string, handler Handler, o ServeOptions) (*Service, error) {
	if err := b.topics.checkOpen(); err != nil {
		return nil, err
	}
	retries, err := newRetries(o.MaxAttempts, o.Backoff)
	if err != nil {
		return nil, err
	}
	if err := broker.CheckRange("workers", o.Workers, 0, MaxWorkers); err != nil {
		return nil, err
	}
	if handler == nil {
		return nil, &broker.ArgumentError{Argument: "handler", Reason: "is nil"}
	}
	c, err := b.joinNew(context.Background(), topic, group, cmp.Or(o.Member, rand.Text()))
	if err != nil {
		return nil, err
	}
	s := &Service{consumer: c, handler: handler, retries: retries, finished: make(chan struct{}), ended: make(chan struct{}),
		held: map[*HeldRecord]context.CancelFunc{}}
	s.taking, s.stop = context.WithCancel(context.Background())
	s.failed, s.fail = context.WithCancelCause(context.Background())
	s.start(&o)
	return s, nil
}

func (s *Service) start(o *ServeOptions) {
	workers := max(o.Workers, 1)
	s.working.Store(int32(workers))
	for range workers {
		go s.work()
	}
	joined, left := context.WithCancel(context.Background())
	if o.OnAssigned != nil || o.OnRevoked != nil {
		s.reports.Go(func() { s.report(joined, o.OnAssigned, o.OnRevoked) })
	}
	go s.watch(left)
}

// Stop makes the service take no more records, waits until the running handlers have finished,
// and leaves the group. The records that wait remain in the group; see [Service.Drain]. It returns
// nil if all handlers finished before ctx ended. Otherwise it cancels their contexts and returns
// their records. Other members get the unsettled records, and no attempt counts. To skip the
// wait, pass a context that has ended.
//
// If a cluster does not answer, Stop waits for it until ctx ends or the calls time out. With a
// context that never ends, it waits only a few seconds.
//
// Stop may be called several times. If a handler, OnAssigned or OnRevoked calls it, it does not
// wait, and returns nil: the service leaves the group when its handlers have finished.
func (s *Service) Stop(ctx context.Context) (late []*HeldRecord) {
	s.stop()
	if ctx.Done() == nil {
		s.consumer.Hurry()
	}
	if insideService() {
		return nil
	}
	select {
	case <-s.ended:
		return nil
	case <-ctx.Done():
	}
	s.consumer.Hurry()
	s.settling.Lock()
	defer s.settling.Unlock()
	_, _ = s.consumer.Leave() // fails if the topic does not exist any more
	for r, cancel := range s.running() {
		cancel()
		late = append(late, r)
	}
	slices.SortFunc(late, func(a, b *HeldRecord) int { return cmp.Compare(a.Partition, b.Partition) })
	return late
}

// insideService reports whether a handler, OnAssigned or OnRevoked of a service is on the
// caller's stack.
func insideService() bool {
	const service = "github.com/eventbroker/eventbroker/broker/event.(*Service)."
	return handler.OnStack(service+"call", service+"report")
}

// Drain waits until the group has settled every record of the topic, and then stops like
// [Service.Stop]. Use it at the end of a program, because the records that still wait would be
// lost with the process. Stop publishing first. If ctx ends before, Drain logs how many records
// are left. On a cluster, use Stop: the records remain, and other processes may go on publishing.
func (s *Service) Drain(ctx context.Context) (late []*HeldRecord) {
	if !insideService() {
		topic, group := s.consumer.topic.Name(), s.consumer.group
		if err := s.consumer.topic.broker.WaitIdle(ctx, topic, group); err != nil {
			slog.Warn("service stops before its group is idle", "topic", topic, "group", group, "error", err)
		}
	}
	return s.Stop(ctx)
}

// Close is [Service.Stop] without a limit of time. It always returns nil.
func (s *Service) Close() error {
	s.Stop(context.Background())
	return nil
}

// WaitIdle waits like [Broker.WaitIdle] until the group has settled every record of the topic.
// If a handler has failed since the last call, it returns the first error at once, so that
// a test need not wait for the other attempts.
func (s *Service) WaitIdle(ctx context.Context) error {
	s.mu.Lock()
	failed := s.failed
	s.mu.Unlock()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(failed, cancel)()
	err := s.consumer.topic.broker.WaitIdle(ctx, s.consumer.topic.Name(), s.consumer.group)
	if failed.Err() == nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.failed == failed {
		s.failed, s.fail = context.WithCancelCause(context.Background())
	}
	return context.Cause(failed)
}

// work handles records until the service stops. If a handler ends the goroutine, another one
// continues.
func (s *Service) work() {
	over := false
	defer func() {
		if !over {
			go s.work()
		} else if s.working.Add(-1) == 0 {
			close(s.finished)
		}
	}()
	for !over {
		scans := s.scans.Load()
		if r := s.next(); r != nil {
			s.call(r, scans)
		} else {
			over = true
		}
	}
}

// next returns nil if the worker must end.
func (s *Service) next() *HeldRecord {
	r, err := s.consumer.hold(s.taking, Forever, s.retries)
	if err != nil && !errors.Is(err, broker.ErrClosed) {
		s.removed.Do(func() {
			slog.Error("service ended", "topic", s.consumer.topic.Name(), "group", s.consumer.group, "error", err)
		})
	}
	return r
}

// errEnded is the error of a handler that called [runtime.Goexit].
var errEnded = errors.New("the handler ended its goroutine")

// call calls the handler, settles the record and logs a failure. Stop looks for its name on the
// stack. scans is the value of s.scans before the record was taken.
func (s *Service) call(r *HeldRecord, scans int64) {
	ctx, cancel := context.WithCancel(context.Background())
	s.mu.Lock()
	s.held[r] = cancel
	s.mu.Unlock()
	err, stack := errEnded, ""
	defer func() {
		if result := s.settle(ctx, r, err); err != nil {
			r.log(s.consumer.group, result, err, stack)
		}
	}()
	if s.scans.Load() != scans && r.Revoked() { // the watcher or Stop may have missed it
		err = nil
		return
	}
	defer func() {
		if cause := recover(); cause != nil {
			stack = string(debug.Stack())
			err = errors.New(handler.PanicText(cause)) // calls the user's String method, which may call Goexit
		}
	}()
	err = s.handler(ctx, r)
	if errors.Is(err, ctx.Err()) { // here, because it calls methods of the user's error, which may panic
		err = nil // the handler has stopped because it should, and the delivery has ended
	}
}

// settle settles the record and removes it from held.
func (s *Service) settle(ctx context.Context, r *HeldRecord, err error) int {
	var failure error
	if err != nil && ctx.Err() == nil {
		failure = fmt.Errorf("%v: attempt %d: %w", r, r.Attempt, err)
	}
	s.settling.RLock()
	defer s.settling.RUnlock()
	s.mu.Lock()
	if failure != nil {
		s.fail(failure) // first, because WaitIdle may return after the settlement
	}
	s.held[r]()
	delete(s.held, r)
	s.mu.Unlock()
	if err == nil {
		return r.settle(Ack, 0)
	}
	return r.fail(r.retries.rest(r.Attempt))
}

// log reports a failed attempt. result is that of its settlement.
func (r *HeldRecord) log(group string, result int, err error, stack string) {
	then := "retry"
	if result == Late {
		then = "nothing, because the record was settled or revoked before"
	} else if result != NoRoom && r.isLastAttempt() {
		then = "dead letter"
	}
	attributes := []any{"topic", r.Topic, "group", group, "partition", r.Partition, "offset", r.Offset,
		"attempt", r.Attempt, "then", then, "error", err}
	if stack != "" {
		attributes = append(attributes, "stack", stack)
	}
	slog.Warn("handler failed", attributes...)
}

// watch cancels the contexts of handlers whose deliveries have ended without them. When all
// workers have ended, it leaves the group and calls left.
func (s *Service) watch(left func()) {
	defer close(s.ended)
	for {
		changed := s.consumer.watchDeliveries() // before the look, so that no change is missed
		for checked := false; !checked; {
			checked = s.cancelRevoked()
		}
		select {
		case <-changed:
		case <-s.finished:
			_, _ = s.consumer.Leave() // fails if the topic does not exist any more
			left()
			s.reports.Wait()
			return
		}
	}
}

// running returns a copy of held, so that the lock is free while the broker is asked.
func (s *Service) running() map[*HeldRecord]context.CancelFunc {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.scans.Add(1)
	return maps.Clone(s.held)
}

// cancelRevoked reports whether it has checked all records. It stops if a cluster does not answer.
func (s *Service) cancelRevoked() bool {
	for r, cancel := range s.running() {
		revoked, answered := r.askRevoked()
		if !answered {
			return false
		}
		if revoked {
			cancel()
		}
	}
	return true
}

// report calls the functions after each rebalance, until the member has left. Stop looks for its
// name on the stack.
func (s *Service) report(joined context.Context, onAssigned, onRevoked func([]int)) {
	var owned []int
	for ended := false; !ended; {
		r, err := s.consumer.NextRebalance(joined)
		if ended = err != nil; ended {
			r.Revoked = slices.Sorted(slices.Values(owned))
		}
		owned = append(slices.DeleteFunc(owned, func(p int) bool { return slices.Contains(r.Revoked, p) }), r.Assigned...)
		if onRevoked != nil && len(r.Revoked) > 0 {
			onRevoked(r.Revoked)
		}
		if onAssigned != nil && len(r.Assigned) > 0 {
			onAssigned(r.Assigned)
		}
	}
}
