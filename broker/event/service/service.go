// Package service is for the bindings of other languages. It has the rules of services and loops for all languages: how
// a worker starts, stops and waits, and what is logged. Programs use Serve and Consume of package event instead.
//
// A [Service] has no workers and calls no handler. A binding runs threads that repeat [Service.Next],
// report failures, and write the entries that calls return to the language's log. One more thread repeats
// [Service.Supervise]. The service counts records that are held and calls in progress, not threads. The
// broker decides what a failure does to a record.
//
// Any number of goroutines may use a Service.
package service

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/ctxerr"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// A Group identifies a group in this process.
type Group struct {
	Broker      any // a pointer
	Topic, Name string
	Home        string // "file" or "cluster" if the broker is a connection
	HomeID      uint64 // the same for all connections to this file or cluster; 0 in memory
	Address     string // for the log: an absolute path, a URL without its login, or "memory:"
}

// family returns the same value for the group in all connections.
func (g Group) family() Group {
	if g.HomeID != 0 {
		g.Broker = nil
	}
	return g
}

// A Service is the state of a service or a loop. It runs, then it stops (it takes no more records), then
// it leaves its group, and when its last handler and callback have finished, it has ended.
type Service struct {
	member  Member
	group   Group
	options Options

	taking     context.Context // ends when the service stops; canceled under mu
	stopTaking context.CancelFunc
	notWaiting context.Context // taking, for calls that must not wait
	membership context.Context // ends when the member has left; canceled under mu
	signalLeft context.CancelFunc
	mayLeave   chan struct{} // closed when the service has stopped, and no worker needs the member

	prefetcher *prefetcher // nil if the service takes no records ahead

	throttle        throttle
	lateSettlements LateSettlements

	siblings *siblings     // set by Join
	threads  atomic.Uint64 // the union of Thread.bit of all threads that have held a record

	mu         sync.Mutex // guards everything below; never held during a call of member, except Hurry and Closed
	phase      phase
	closed     bool
	gaveUp     bool          // a stop has reached its limit
	entangled  bool          // a stop from another service has returned early, because it would have waited for itself
	held       []*Delivery   // at most one record or batch for each thread; faster than a map
	calls      int           // calls of workers that may still settle or take a record
	scans      int           // counts the checks for revoked records
	failing    int           // failures that a worker is still reporting
	failure    *Failure      // the first failure since the last ClearFailure, or nil
	reason     error         // why the service has failed
	failedAs   uint64        // the value of failedServices when reason was set
	endEntry   *notice.Entry // the log entry for reason, until a worker takes it
	leaveError error         // the error of a leave that a cluster has not answered, or nil
	callback   callbacks
	limits     limits
	batches    batches
	logged     loggedOutage
	changed    chan struct{} // closed to wake await; nil if no call waits

	wasToldToStop  bool // by other code than its own handlers
	overfills      bool // a round of overfillOnce is under way
	announcesStop  bool // the call of announceStop is on its way
	unloggedChecks int  // calls of checkUnlogged that logUnlogged has not followed yet
}

type phase int

const (
	created phase = iota
	joining
	joined
	finished
	leaving
)

// New returns a service that has not joined its group. The options must be valid.
func New(member Member, group Group, options Options) *Service {
	s := &Service{
		member:   member,
		group:    group,
		options:  options,
		mayLeave: make(chan struct{}),
		limits:   newLimits(&options),
	}
	s.lateSettlements.topic = group.Topic
	s.lateSettlements.group = group.Name
	s.taking, s.stopTaking = context.WithCancel(context.Background())
	s.membership, s.signalLeft = context.WithCancel(context.Background())
	s.notWaiting = remote.WithoutWaiting(s.taking)
	s.prefetcher = newPrefetcher(s)
	s.callback.done = !options.Callbacks
	return s
}

var (
	errNotJoined = &broker.ArgumentError{Argument: "service", Reason: "has not joined its group"}
	errJoined    = &broker.ArgumentError{Argument: "service", Reason: "has joined its group before"}
)

// Join joins the group as a new member. If it fails, it can be repeated.
func (s *Service) Join(ctx context.Context) (*notice.Entry, error) {
	s.mu.Lock()
	if s.phase != created {
		s.mu.Unlock()
		return nil, errJoined
	}
	s.phase = joining
	s.mu.Unlock()
	partitions, err := s.member.Join(remote.WithWaiting(ctx))
	if err != nil {
		s.locked(func() { s.phase = created })
		return nil, err
	}
	s.addSibling()
	var assigned []int
	if s.options.Callbacks { // now, so that even a service that stops at once reports its partitions
		_, assigned, _ = s.member.NextRebalance(expired())
	}
	// A Close or a stop during the join has found no member to remove or to hurry, and has left that to this call.
	var closed bool
	s.locked(func() {
		s.phase = joined
		closed = s.closed
		s.callback.add(nil, assigned)
		if s.isStopping() {
			s.member.Hurry()
		}
	})
	if closed {
		s.leave()
		return nil, broker.ErrClosed
	}
	if s.group.Home == "cluster" {
		go s.watchCluster()
	}
	if m, overfills := s.member.(OverfillingMember); overfills {
		context.AfterFunc(s.taking, func() { s.overfillDuringStop(m) })
	}
	s.checkUnlogged()
	s.notify(s.describeSecondConnection())
	var warning *notice.Entry
	if m, warns := s.member.(ReportingMember); warns {
		warning = m.JoinWarning(remote.WithWaiting(ctx))
	}
	if s.options.Loop {
		go s.watchLoop()
		return warning, nil
	}
	go s.watch()
	if s.options.Workers <= partitions || s.isByKey() {
		return warning, nil
	}
	s.notify(warning) // through the supervisor, because the result has room for only one entry
	return s.warning("more workers than partitions", slog.Int("workers", s.options.Workers),
		slog.Int("partitions", partitions)), nil
}

// isByKey reports whether the group is ordered by key. Only a member that has joined knows an omitted order.
func (s *Service) isByKey() bool {
	if m, knows := s.member.(interface{ Order() string }); knows {
		return m.Order() == "key"
	}
	return s.options.Order == "key"
}

// Running reports whether the service takes records.
func (s *Service) Running() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.phase == joined && !s.isStopping() && !s.member.Closed()
}

// Ready returns when [Service.Next] need not wait, or ctx has ended.
func (s *Service) Ready(ctx context.Context) {
	if s.Running() {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		defer context.AfterFunc(s.taking, cancel)()
		if s.options.Loop {
			defer context.AfterFunc(s.whenComplete(), cancel)()
		}
		if s.prefetcher != nil {
			defer s.prefetcher.whenNeeded(cancel)()
		}
		if ctx.Err() == nil {
			_ = s.member.Wait(ctx) // Next reports the error
		}
	}
}

func (s *Service) isStopping() bool { return s.taking.Err() != nil }

func (s *Service) hasLeft() bool { return s.membership.Err() != nil }

func (s *Service) hasEnded() bool { return s.hasLeft() && s.callback.done && len(s.held) == 0 }

// locked makes a change under the lock, and wakes the calls that wait.
func (s *Service) locked(change func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change()
	s.update()
}

// update wakes the calls that wait, and lets a finished service leave. It must follow every change for which a call
// may wait. The caller holds the lock.
func (s *Service) update() {
	if s.phase == joined && s.isStopping() && s.calls == 0 && !s.isBusy() {
		s.phase = finished
		close(s.mayLeave)
	}
	if s.changed != nil {
		close(s.changed)
		s.changed = nil
	}
}

// await waits until the condition holds, and returns false if ctx ends first. It calls the condition
// under the lock.
func (s *Service) await(ctx context.Context, condition func() bool) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	for !condition() {
		if ctx.Err() != nil {
			return false
		}
		if s.changed == nil {
			s.changed = make(chan struct{})
		}
		changed := s.changed
		s.mu.Unlock()
		select {
		case <-changed:
		case <-ctx.Done():
		}
		s.mu.Lock()
	}
	return true
}

// checkMember stops the service if its member is gone.
func (s *Service) checkMember(ctx context.Context) {
	if s.isStopping() {
		return
	}
	if _, err := s.member.Settle(ctx, Settlement{}); err != nil && !remote.IsOutage(err) {
		s.stopAsGone(err)
	}
}

// stopAsGone stops the service because its member is gone. That is a failure, unless the service has
// stopped or the broker is closed.
func (s *Service) stopAsGone(err error) {
	s.locked(func() {
		if !s.isStopping() && !errors.Is(err, broker.ErrClosed) {
			s.endEntry = s.setReason(err)
		}
		s.stopTaking()
	})
}

// setReason keeps the first reason why the service has failed, and returns its entry.
func (s *Service) setReason(err error) *notice.Entry {
	if s.reason != nil {
		return nil
	}
	s.reason = err
	s.failedAs = failedServices.Add(1)
	e := s.warning("service ended", slog.Any("error", err))
	e.Level = slog.LevelError
	return e
}

func (s *Service) warning(message string, attributes ...slog.Attr) *notice.Entry {
	names := []slog.Attr{slog.String("topic", s.group.Topic), slog.String("group", s.group.Name)}
	return &notice.Entry{Level: slog.LevelWarn, Message: message, Attributes: append(names, attributes...)}
}

// within returns a context that also ends after the slice, unless that is [Forever].
func within(ctx context.Context, slice time.Duration) (context.Context, context.CancelFunc) {
	if slice == Forever {
		return ctx, func() {}
	}
	return context.WithTimeout(ctx, slice)
}

// expired returns a context whose deadline is over. A call with it does not wait for the broker's
// state, and waits only briefly for the answer of a cluster.
func expired() context.Context { return ctxerr.Expired(context.Background()) }
