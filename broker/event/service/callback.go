package service

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/holder"
)

// callbacks is the state of the thread that calls on_assigned and on_revoked. The state's lock guards it.
type callbacks struct {
	due     []Callback
	owned   []int         // the member's partitions after all callbacks that are due
	running string        // name of the callback that the thread is calling, or ""
	thread  holder.Thread // the thread that is calling it
	failure *Failure      // the failure of the running callback, or nil
	gone    bool          // the member has left
	done    bool          // the thread has got the end, or there is no thread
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
func (s *Service) NextCallback(thread holder.Thread, slice time.Duration) (Callback, error) {
	if !s.options.Callbacks {
		return Callback{}, &broker.ArgumentError{Argument: "service", Reason: "was created without callbacks"}
	}
	s.threads.Or(threadBit(thread))
	next, err := s.state.takeCallback(thread)
	if err != nil || next.End || next.Partitions != nil {
		return next, err
	}
	ctx, cancel := within(s.state.membership, slice)
	defer cancel()
	s.awaitRebalance(ctx)
	return s.state.takeCallback(thread)
}

// CallbackReady returns when [Service.NextCallback] need not wait, or ctx has ended. The two must not
// overlap, otherwise callbacks could change their order.
func (s *Service) CallbackReady(ctx context.Context) {
	s.state.mu.Lock()
	ready := len(s.state.callbacks.due) > 0 || s.state.callbacks.gone || s.state.callbacks.done
	s.state.mu.Unlock()
	if !ready {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		defer context.AfterFunc(s.state.membership, cancel)()
		s.awaitRebalance(ctx)
	}
}

// awaitRebalance adds the callbacks for the next change of the partitions. ctx must end when the member has left.
func (s *Service) awaitRebalance(ctx context.Context) {
	revoked, assigned, err := s.member.NextRebalance(ctx)
	isContextError := errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled)
	gone := err != nil && (s.state.hasLeft() || !isContextError)
	if gone {
		s.state.stopAsGone(err)
	}
	s.state.locked(func() {
		if gone {
			s.state.callbacks.gone = true
			revoked = s.state.callbacks.owned
		}
		s.state.callbacks.add(revoked, assigned)
	})
}

// takeCallback takes the lock, ends the running callback, and begins the next one if it is due.
func (st *state) takeCallback(thread holder.Thread) (next Callback, err error) {
	st.locked(func() {
		st.endCallback()
		switch c := &st.callbacks; {
		case !st.life.hasJoined():
			err = errNotJoined
		case len(c.due) > 0 && !c.done:
			next = c.due[0]
			c.due = c.due[1:]
			c.thread = thread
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
func (st *state) endCallback() {
	st.finishFailure(st.callbacks.failure)
	st.callbacks.running = ""
	st.callbacks.failure = nil
}
