package file

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"
)

// A fakeKernel has the long sleeps of all connections to one file. It works like Linux's futex on every system, but
// knows exactly who sleeps. No time limit ends unless the test says so, and thus a lost wake-up is never made up for.
type fakeKernel struct {
	mu       sync.Mutex
	sleepers []*fakeSleeper
	woken    []*client // the connection of each sleep that a wake-up has ended
	swallows bool      // the next wake-up is counted, but its thread sleeps on
	stopped  *client   // whose threads get no wake-up, and are not counted

	onProbe     func() // runs before the next probe; may be nil
	onSlotSleep func() // runs before the next sleep in a slot; may be nil
}

type fakeSleeper struct {
	client *client
	offset uintptr // of its word in the shared page
	limit  time.Duration
	ended  chan struct{}
}

// A fakeSystem is the system of one connection, with its sleeps in a fakeKernel.
type fakeSystem struct {
	system
	kernel *fakeKernel
	client *client
}

func (k *fakeKernel) locked(do func()) {
	k.mu.Lock()
	defer k.mu.Unlock()
	do()
}

// takeHook removes a hook, so that it runs only once. It never returns nil.
func (k *fakeKernel) takeHook(hook *func()) (do func()) {
	k.locked(func() { do, *hook = *hook, nil })
	if do == nil {
		return func() {}
	}
	return do
}

func (s fakeSystem) probe(number int64) lockState {
	s.kernel.takeHook(&s.kernel.onProbe)()
	return s.system.probe(number)
}

func (s fakeSystem) sleep(word *atomic.Uint32, value uint32, limit time.Duration) {
	if offsetOf(word) >= unsafe.Offsetof(s.client.shared.slots) {
		s.kernel.takeHook(&s.kernel.onSlotSleep)()
	}
	sleeper := &fakeSleeper{s.client, offsetOf(word), limit, make(chan struct{})}
	s.kernel.locked(func() {
		if word.Load() == value {
			s.kernel.sleepers = append(s.kernel.sleepers, sleeper)
		} else {
			close(sleeper.ended)
		}
	})
	<-sleeper.ended
}

func (s fakeSystem) wake(word *atomic.Uint32, old uint32, count int) (woken int) {
	s.system.wake(word, old, count) // for the short waits
	k := s.kernel
	k.end(func(sleeper *fakeSleeper) bool {
		if sleeper.offset != offsetOf(word) || sleeper.client == k.stopped || woken == count {
			return false
		}
		woken++
		if k.swallows {
			k.swallows = false
			return false
		}
		k.woken = append(k.woken, sleeper.client)
		return true
	})
	return woken
}

// end ends the chosen sleeps.
func (k *fakeKernel) end(isChosen func(*fakeSleeper) bool) {
	k.locked(func() {
		k.sleepers = slices.DeleteFunc(k.sleepers, func(s *fakeSleeper) bool {
			if !isChosen(s) {
				return false
			}
			close(s.ended)
			return true
		})
	})
}

// check ends the sleeps of a connection whose limit is at most half a second. So the connection checks the file once.
func (k *fakeKernel) check(c *client) {
	k.end(func(s *fakeSleeper) bool { return s.client == c && s.limit <= time.Second/2 })
}

// limitsOf returns the limit of each current sleep of a connection.
func (k *fakeKernel) limitsOf(c *client) (limits []time.Duration) {
	k.locked(func() {
		for _, s := range k.sleepers {
			if s.client == c {
				limits = append(limits, s.limit)
			}
		}
	})
	return limits
}

// A noTimeoutSystem is a real system whose sleeps have no useful limit, so a lost wake-up shows as a hang. It keeps the
// limits below shortest, because a thread also sleeps until a delayed record is due.
type noTimeoutSystem struct {
	system
	shortest time.Duration
}

func (s noTimeoutSystem) sleep(word *atomic.Uint32, value uint32, limit time.Duration) {
	if limit >= s.shortest {
		limit = time.Hour
	}
	s.system.sleep(word, value, limit)
}
