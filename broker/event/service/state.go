package service

import (
	"context"
	"sync"
	"time"
)

// A state has what the parts of a service share: one lock, the plain data that it guards, and the means to wait for a
// change. It calls neither the broker nor the user's code.
type state struct {
	began time.Time // when the service was created

	// These follow the phase, for calls that wait and for code that does not hold the lock. Only step ends them.
	taking     context.Context // ends when the service stops
	stopTaking context.CancelFunc
	membership context.Context // ends in the phase left
	signalLeft context.CancelFunc
	mayLeave   chan struct{} // closed in the phase finished

	open        context.Context // ends when a [Closing] begins
	signalClose context.CancelFunc

	// mu guards everything below, and the fields of other parts that say so. It is never held during a call of the
	// member, except Hurry.
	mu        sync.Mutex
	life      lifecycle
	holdings  holdings
	failures  failures
	callbacks callbacks
	notices   notices
	changed   chan struct{} // closed to wake await; nil if no call waits

	settlingEnded sync.Cond // wakes awaitSettling; changed would wake the supervisor for each record
}

func newState(o *Options) *state {
	st := &state{began: time.Now(), mayLeave: make(chan struct{})}
	st.taking, st.stopTaking = context.WithCancel(context.Background())
	st.membership, st.signalLeft = context.WithCancel(context.Background())
	st.open, st.signalClose = context.WithCancel(context.Background())
	st.settlingEnded.L = &st.mu
	st.holdings.forgetsLate = o.ForgetLate
	st.callbacks.done = !o.Callbacks
	return st
}

// now returns the time since the service was created. It needs no lock, nor do isStopping and hasLeft.
func (st *state) now() time.Duration { return time.Since(st.began) }

func (st *state) isStopping() bool { return st.taking.Err() != nil }

func (st *state) hasLeft() bool { return st.membership.Err() != nil }

// hasEnded reports whether the service has left, and its handlers and callbacks have returned. Overdue handlers do not
// count. The caller holds the lock.
func (st *state) hasEnded() bool {
	return st.life.phase == left && st.callbacks.done && len(st.holdings.held) == 0
}

// isOver reports whether a run need not wait for the service's handlers. After [Service.Close], workers cannot finish
// their records, so the service may never end. The caller holds the lock.
func (st *state) isOver() bool {
	return st.hasEnded() || (st.life.phase == left && st.life.abandonsHandlers())
}

// step is [lifecycle.step], and also ends the contexts of the old phase. The caller holds the lock, and calls update.
func (st *state) step(t trigger) bool {
	if !st.life.step(t) {
		return false
	}
	switch t {
	case stopComes:
		st.stopTaking()
	case workEnds:
		close(st.mayLeave)
	case leaveEnds:
		st.signalLeft()
	}
	return true
}

// readLife takes the lock, and returns a copy of the life.
func (st *state) readLife() lifecycle {
	st.mu.Lock()
	defer st.mu.Unlock()
	return st.life
}

// stopAsGone takes the lock, and stops the service because its member is gone or its data is damaged.
func (st *state) stopAsGone(err error) {
	st.locked(func() {
		st.life.loseMember(err)
		st.step(stopComes)
	})
}

// locked makes a change under the lock, and wakes the calls that wait.
func (st *state) locked(change func()) {
	st.mu.Lock()
	defer st.mu.Unlock()
	change()
	st.update()
}

// update moves a stopping service without work to finished, and wakes the calls that wait. It must follow every change
// for which a call may wait. The caller holds the lock.
func (st *state) update() {
	if st.life.phase == stopping && st.holdings.calls == 0 && !st.holdings.isBusy() {
		st.step(workEnds)
	}
	if st.hasEnded() || (st.life.phase == left && st.life.closed) {
		live.remove(st)
	}
	if st.changed != nil {
		close(st.changed)
		st.changed = nil
	}
}

// await waits until the condition holds, and returns false if ctx ends first. It calls the condition under the lock.
func (st *state) await(ctx context.Context, condition func() bool) bool {
	st.mu.Lock()
	defer st.mu.Unlock()
	for !condition() {
		if ctx.Err() != nil {
			return false
		}
		if st.changed == nil {
			st.changed = make(chan struct{})
		}
		changed := st.changed
		st.mu.Unlock()
		select {
		case <-changed:
		case <-ctx.Done():
		}
		st.mu.Lock()
	}
	return true
}

func (st *state) awaitAtMost(ctx context.Context, limit time.Duration, condition func() bool) {
	ctx, cancel := within(ctx, limit)
	defer cancel()
	st.await(ctx, condition)
}

// pauseInOutage waits before a call is repeated.
func (st *state) pauseInOutage() { st.awaitAtMost(context.Background(), retryInterval, st.hasLeft) }

// A job counts the requests for some work that are not served yet. The state's lock guards it.
type job int

// request runs the work in a goroutine, without the lock. Runs of one job never overlap, so their calls keep their
// order. All requests during a run lead to one more run. The caller holds the lock.
func (st *state) request(requests *job, work func()) {
	*requests++
	if *requests > 1 {
		return
	}
	go st.locked(func() {
		for *requests > 0 {
			served := *requests
			st.mu.Unlock()
			work()
			st.mu.Lock()
			*requests -= served
		}
	})
}
