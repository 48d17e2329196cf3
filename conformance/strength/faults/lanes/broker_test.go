package lanes_test

import (
	"errors"
	"slices"
	"sync"
	"time"
)

// A design says how a broker uses threads. The zero value has a thread for each subscription, which drain starts.
type design struct {
	pool         int  // how many handlers may run at the same time; 0 is no limit
	publishWakes bool // publish starts the deliveries, too
	fault        fault
}

// instant is long enough for all other goroutines of a bubble to run until they block.
const instant = time.Microsecond

// A broker is the pub-sub broker of the specification with threads.
type broker struct {
	design
	workers  sync.WaitGroup
	slots    semaphore // of the pool
	lock     semaphore // calls wait for it, but only a fault holds it for long
	isClosed chan struct{}

	mu     sync.Mutex // guards the topics and their subscriptions
	topics map[string]*topic
}

type topic struct {
	log           []string
	subscriptions []*subscription
	lane          semaphore // for a fault
	taken         int64     // offsets that publishers have taken, for a fault
}

type subscription struct {
	name     string
	handler  func(offset int64, payload string) error
	next     int64
	seeks    int // so that a call notices one
	isActive bool
	lane     semaphore
}

// A semaphore is a channel, because the clock of a bubble stands still while a goroutine waits for a mutex.
type semaphore chan struct{}

// hold takes a place, and returns the function that frees it.
func (s semaphore) hold() (release func()) {
	s <- struct{}{}
	return func() { <-s }
}

// errThrown is what a handler returns if it throws.
var errThrown = errors.New("the handler throws")

func newBroker(d design) *broker {
	if d.pool == 0 {
		d.pool = 1000
	}
	return &broker{
		design: d, slots: make(semaphore, d.pool), lock: make(semaphore, 1), isClosed: make(chan struct{}),
		topics: map[string]*topic{},
	}
}

// enter begins a call, and returns the function that ends it.
func (b *broker) enter() (leave func()) {
	select {
	case b.lock <- struct{}{}:
		<-b.lock
	case <-b.isClosed:
	}
	b.mu.Lock()
	return b.mu.Unlock
}

// yieldIf lets other calls run in the middle of this one, if the broker has the fault.
func (b *broker) yieldIf(f fault) {
	if b.fault == f {
		b.mu.Unlock()
		time.Sleep(instant)
		b.mu.Lock()
	}
}

func (b *broker) createTopic(name string) bool {
	defer b.enter()()
	if b.topics[name] != nil {
		return false
	}
	b.yieldIf(createRaces)
	b.topics[name] = &topic{lane: make(semaphore, 1)}
	return true
}

func (b *broker) publish(name, payload string) int64 {
	leave := b.enter()
	t := b.topics[name]
	if t == nil {
		leave()
		return -1
	}
	offset := int64(len(t.log))
	b.yieldIf(publishRaces)
	if b.fault == payloadsAreSwapped {
		offset = t.taken
		t.taken++
		b.mu.Unlock()
		time.Sleep(instant * time.Duration(2-offset%2))
		b.mu.Lock()
	}
	t.log = append(t.log, payload)
	leave()
	if b.publishWakes || b.fault == publishCallsHandlers {
		b.dispatch(b.fault == publishCallsHandlers)
	}
	return offset
}

func (b *broker) subscribe(topicName, name string, handler func(int64, string) error) {
	defer b.enter()()
	t := b.topics[topicName]
	s := &subscription{name: name, handler: handler, next: int64(len(t.log)), isActive: true, lane: make(semaphore, 1)}
	if b.fault == lanesBeginAtZero {
		s.next = 0
	}
	if b.fault == lanePerTopic {
		s.lane = t.lane
	}
	if shared := len(t.subscriptions) - 16; b.fault == sixteenLanes && shared >= 0 {
		s.lane = t.subscriptions[shared].lane
	}
	extended := append(slices.Clone(t.subscriptions), s)
	b.yieldIf(subscribeRaces)
	t.subscriptions = extended
}

// find requires the lock.
func (b *broker) find(topic, name string) *subscription {
	if b.topics[topic] == nil {
		return nil
	}
	for _, s := range b.topics[topic].subscriptions {
		if s.name == name {
			return s
		}
	}
	return nil
}

func (b *broker) unsubscribe(topic, name string) bool {
	leave := b.enter()
	s, t := b.find(topic, name), b.topics[topic]
	if s != nil {
		s.isActive = b.fault == unsubscribeIsLate
		t.subscriptions = slices.DeleteFunc(t.subscriptions, func(other *subscription) bool { return other == s })
	}
	leave()
	if s != nil && b.fault == unsubscribeWaits {
		select {
		case s.lane <- struct{}{}:
			<-s.lane
		case <-b.isClosed:
		}
	}
	return s != nil
}

func (b *broker) seek(topic, name string, offset int64) bool {
	defer b.enter()()
	for _, s := range b.topics[topic].subscriptions {
		if s.name == name || b.fault == seekMovesAll {
			s.next = offset
			s.seeks++
		}
	}
	return true
}

func (b *broker) offset(topic, name string) int64 {
	defer b.enter()()
	return b.find(topic, name).next
}

func (b *broker) drain() {
	if b.fault != nothingIsDelivered {
		b.dispatch(b.fault == drainWaits)
	}
}

// dispatch gives each subscription a turn.
func (b *broker) dispatch(waits bool) {
	var turns sync.WaitGroup
	leave := b.enter()
	for _, t := range b.topics {
		for _, s := range t.subscriptions {
			if len(s.lane) == 0 || b.fault == tasksWaitInThePool || b.fault == twoCallsAtATime {
				turns.Go(func() { b.turn(t, s) })
			}
		}
	}
	leave()
	b.workers.Go(turns.Wait)
	if waits {
		turns.Wait()
	}
}

// turn delivers the waiting messages, up to the first failure.
func (b *broker) turn(t *topic, s *subscription) {
	switch b.fault {
	case twoCallsAtATime:
	case tasksWaitInThePool:
		defer b.slots.hold()()
		defer s.lane.hold()()
	default:
		defer s.lane.hold()()
		defer b.slots.hold()()
	}
	for b.deliver(t, s) {
	}
}

// deliver makes one call, and reports whether the turn goes on.
func (b *broker) deliver(t *topic, s *subscription) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	offset := s.next
	if !s.isActive || offset == int64(len(t.log)) {
		return false
	}
	if b.fault == offsetMovesFirst {
		s.next++
	}
	if b.skips(t, offset) {
		s.next++
		return true
	}
	seeks := s.seeks
	err := b.call(s, offset, t.log[offset])
	if b.fault == seekIsUndone { // lets the next call of the case come before the result
		b.mu.Unlock()
		time.Sleep(2 * instant)
		b.mu.Lock()
	}
	if s.seeks != seeks && b.fault != seekIsUndone {
		return true
	}
	s.next = offset
	for _, other := range t.subscriptions {
		if other != s && other.name == s.name && b.fault == positionHasOnlyAName {
			other.next = offset + 1
		}
	}
	switch {
	case err == nil || b.fault == failureIsSkipped:
		s.next++
		return true
	case errors.Is(err, errThrown) && b.fault == exceptionEndsTheLane:
		s.isActive = false
	case !s.isActive && b.fault == retryIgnoresTheEnd:
		_ = b.call(s, offset, t.log[offset])
	case b.fault == retriesKeepTheThread:
		return b.backOff()
	}
	return false
}

// skips reports whether a fault loses the message. It requires the lock.
func (b *broker) skips(t *topic, offset int64) bool {
	isRepeat := offset > 0 && t.log[offset] == t.log[offset-1]
	return (t.log[offset] == "" && b.fault == emptyPayloadIsLost) || (isRepeat && b.fault == repeatsAreSkipped)
}

// backOff requires the lock, and frees it for a second. It reports whether the broker is still open.
func (b *broker) backOff() bool {
	b.mu.Unlock()
	defer b.mu.Lock()
	select {
	case <-b.isClosed:
		return false
	case <-time.After(time.Second):
		return true
	}
}

// call requires the lock, and frees it while the handler runs.
func (b *broker) call(s *subscription, offset int64, payload string) error {
	b.mu.Unlock()
	defer b.mu.Lock()
	if b.fault == handlersHoldTheLock {
		defer b.lock.hold()()
	}
	return s.handler(offset, payload)
}
