package service

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// callbacks is the state of the thread that calls on_assigned and on_revoked.
type callbacks struct {
	due     []Callback
	owned   []int    // the member's partitions after all callbacks that are due
	running string   // name of the callback that the thread is calling, or ""
	failure *Failure // the failure of the running callback, or nil
	gone    bool     // the member has left
	done    bool     // the thread has got the end, or there is no thread
}

// A Callback is the result of [Service.NextCallback]. If it has no partitions and is not the end, repeat
// the call.
type Callback struct {
	Partitions []int // in ascending order
	Revoked    bool  // otherwise they are assigned
	End        bool
}

func (c *callbacks) add(revoked, assigned []int) {
	if len(revoked) > 0 {
		c.due = append(c.due, Callback{Partitions: revoked, Revoked: true})
	}
	if len(assigned) > 0 {
		c.due = append(c.due, Callback{Partitions: assigned})
	}
	kept := slices.DeleteFunc(slices.Clone(c.owned), func(p int) bool { return slices.Contains(revoked, p) })
	c.owned = slices.Sorted(slices.Values(append(kept, assigned...)))
}

// NextCallback records that the last callback has finished, and waits at most for the slice until the
// service gets or loses partitions.
func (s *Service) NextCallback(slice time.Duration) (Callback, error) {
	if !s.options.Callbacks {
		return Callback{}, &broker.ArgumentError{Argument: "service", Reason: "was created without callbacks"}
	}
	next, err := s.takeCallback()
	if err != nil || next.End || next.Partitions != nil {
		return next, err
	}
	ctx, cancel := within(s.membership, slice)
	defer cancel()
	s.awaitRebalance(ctx)
	return s.takeCallback()
}

// CallbackReady returns when [Service.NextCallback] need not wait, or ctx has ended. The two must not
// overlap, otherwise callbacks could change their order.
func (s *Service) CallbackReady(ctx context.Context) {
	s.mu.Lock()
	ready := len(s.callback.due) > 0 || s.callback.gone || s.callback.done
	s.mu.Unlock()
	if !ready {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		defer context.AfterFunc(s.membership, cancel)()
		s.awaitRebalance(ctx)
	}
}

// awaitRebalance adds the callbacks for the next change of the partitions. ctx must end when the member has left.
func (s *Service) awaitRebalance(ctx context.Context) {
	revoked, assigned, err := s.member.NextRebalance(ctx)
	isContextError := errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled)
	gone := err != nil && (s.hasLeft() || !isContextError)
	if gone {
		s.stopAsGone(err)
	}
	s.locked(func() {
		s.callback.gone = s.callback.gone || gone
		if gone {
			revoked = s.callback.owned
		}
		s.callback.add(revoked, assigned)
	})
}

func (s *Service) takeCallback() (next Callback, err error) {
	s.locked(func() {
		s.endCallback()
		switch c := &s.callback; {
		case s.phase < joined:
			err = errNotJoined
		case len(c.due) > 0 && !c.done:
			next = c.due[0]
			c.due = c.due[1:]
			c.running = "on_assigned"
			if next.Revoked {
				c.running = "on_revoked"
			}
		case c.gone || c.done:
			next.End = true
			c.done = true
		}
	})
	return next, err
}

// endCallback records that no callback is running. The caller holds the lock.
func (s *Service) endCallback() {
	c := &s.callback
	if c.failure != nil {
		s.finishFailure(c.failure)
	}
	c.running = ""
	c.failure = nil
}
