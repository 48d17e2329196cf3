package event

import (
	"hash/maphash"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/eventbroker/eventbroker/broker"
)

// A table finds topics by name. It is a hash table with linear probing that is
// read without a lock: slots are atomic pointers. The slot of a deleted topic keeps
// the pointer tombstone. When more than half of the slots are used, a new table
// without tombstones replaces them.
type table struct {
	seed   maphash.Seed
	limits *broker.Limits                               // of the broker
	slots  atomic.Pointer[[]atomic.Pointer[topicState]] // nil when the broker is closed, or in a cluster
	remote atomic.Bool                                  // whether the broker is in a cluster and open; find then returns stand-ins

	writers sync.Mutex // guards used and every store to slots; taken before the lock of a topic
	used    int        // slots, including those with tombstones
}

// tombstone has a name that no topic can have.
var tombstone = &topicState{name: strings.Repeat(" ", broker.MaxKafkaName+1)}

const firstSlots = 16

func (t *table) open(limits *broker.Limits) {
	t.limits = limits
	t.seed = maphash.MakeSeed()
	slots := make([]atomic.Pointer[topicState], firstSlots)
	t.slots.Store(&slots)
}

func (t *table) close() {
	t.writers.Lock()
	defer t.writers.Unlock()
	topics := t.all()
	for _, topic := range topics {
		topic.stale.Store(true)
	}
	t.slots.Store(nil)
	t.remote.Store(false)
	for _, topic := range topics { // no call begins to wait any more, because the slots are gone
		topic.mu.Lock()
		topic.wakeAll()
		topic.mu.Unlock()
	}
}

// all returns the topics in any order. The caller holds the lock.
func (t *table) all() []*topicState {
	var topics []*topicState
	if slots := t.slots.Load(); slots != nil {
		for i := range *slots {
			if found := (*slots)[i].Load(); found != nil && found != tombstone {
				topics = append(topics, found)
			}
		}
	}
	return topics
}

func (t *table) checkOpen() error {
	if t.slots.Load() == nil && !t.remote.Load() {
		return broker.ErrClosed
	}
	return nil
}

// find returns the topic, or an error if it does not exist. A call that finds
// its topic just before the broker is closed finishes as if it came before the
// close.
func (t *table) find(name string) (*topicState, error) {
	slots := t.slots.Load()
	if slots == nil {
		if t.remote.Load() {
			return standIn(name), nil
		}
		return nil, broker.ErrClosed
	}
	if len(name) <= broker.MaxKafkaName { // do not hash a longer one
		if _, found := t.slot(*slots, name); found != nil {
			return found, nil
		}
	}
	return nil, t.limits.UnknownTopic(name)
}

// add stores the topic and returns true, or returns false if its name exists.
func (t *table) add(made *topicState) (bool, error) {
	t.writers.Lock()
	defer t.writers.Unlock()
	slots := t.slots.Load()
	if slots == nil {
		return false, broker.ErrClosed
	}
	slot, found := t.slot(*slots, made.name)
	if found != nil {
		return false, nil
	}
	slot.Store(made)
	if t.used++; 2*t.used > len(*slots) {
		t.rebuild()
	}
	return true, nil
}

// remove deletes the topic and reports whether it existed.
func (t *table) remove(name string) (bool, error) {
	t.writers.Lock()
	defer t.writers.Unlock()
	slots := t.slots.Load()
	if slots == nil {
		return false, broker.ErrClosed
	}
	slot, found := t.slot(*slots, name)
	if found == nil {
		return false, nil
	}
	found.mu.Lock()
	defer found.mu.Unlock()
	found.stale.Store(true)
	slot.Store(tombstone)
	found.wakeAll()
	found.leaveBudget()
	return true, nil
}

// slot returns the topic of that name and its slot, or nil and the empty slot for
// it. Do not load that slot again without the lock: by then it may hold another topic.
//
// The first table uses the length of the name as its hash: it is cheap, and a lookup
// passes at most seven other topics.
func (t *table) slot(slots []atomic.Pointer[topicState], name string) (slot *atomic.Pointer[topicState], found *topicState) {
	i, mask := uint64(len(name)), uint64(len(slots)-1)
	if len(slots) > firstSlots {
		i = maphash.String(t.seed, name)
	}
	for ; ; i++ {
		slot = &slots[i&mask]
		if found = slot.Load(); found == nil || found.name == name {
			return slot, found
		}
	}
}

// rebuild replaces the slots by new ones without tombstones, of which at least three
// quarters are free.
func (t *table) rebuild() {
	topics := t.all()
	size := len(*t.slots.Load())
	if 4*len(topics) > size {
		size *= 2
	}
	slots := make([]atomic.Pointer[topicState], size)
	for _, topic := range topics {
		slot, _ := t.slot(slots, topic.name)
		slot.Store(topic)
	}
	t.used = len(topics)
	t.slots.Store(&slots)
}
