package main

// #include "eventbroker.h"
import "C"

import (
	"context"
	"sync"
	"sync/atomic"

	"github.com/eventbroker/eventbroker/broker"
)

// A handleTable maps handles to entries. A handle consists of the sign bit, which is 0,
// the bits connected and inFile, the two callBits, which only callers set, a generation (27 bits)
// and a slot (the lower 32 bits, from firstSlot).
// When a handle is closed, its slot is used again with the next generation, so
// that the old handle remains invalid.
type handleTable struct {
	slots atomic.Pointer[[]atomic.Pointer[entry]]

	writers     sync.Mutex // guards generations, free and every store to slots
	generations []uint32
	free        []uint32
}

// An entry is the object behind a handle.
type entry struct {
	handle uint64
	value  any                     // for example *event.Broker
	broker uint64                  // handle of the broker that value is or belongs to
	poison *atomic.Pointer[string] // message of the panic that made the broker unusable

	closing sync.Mutex // held by closeAndWarn

	// open and close are nil unless the value is a waiter. close cancels open, which ends the calls that wait.
	open  context.Context
	close context.CancelFunc
}

// checkOpen returns an error if the broker is closed. A function of this package that
// validates arguments itself must call it first, because a closed broker is reported
// before a wrong argument.
func (e *entry) checkOpen() error {
	owner := handles.get(e.broker)
	if owner == nil {
		return broker.ErrClosed
	}
	if b, ok := owner.value.(*pubsub); ok && b.Closed() { // its handle is removed after the last delivery
		return broker.ErrClosed
	}
	return nil
}

// firstSlot differs in each major version, because the libraries of two major versions can be in one process.
// Each then refuses the handles of the other. Version 1 counts from 1.
const firstSlot = C.EB_ABI_MAJOR << 28

const (
	lastGeneration = 1<<27 - 1
	connected      = 1 << 62 // EB_CONNECTED
	inFile         = 1 << 61 // EB_FILE
	noWait         = 1 << 60 // EB_NO_WAIT
	syncLater      = 1 << 59 // EB_SYNC_LATER
	callBits       = noWait | syncLater
)

var handles = newHandleTable()

func newHandleTable() *handleTable {
	t := &handleTable{}
	t.slots.Store(&[]atomic.Pointer[entry]{})
	return t
}

// get returns the entry, or nil if the handle is closed or never existed.
func (t *handleTable) get(handle uint64) *entry {
	slots := *t.slots.Load()
	slot := handle&0xffffffff - firstSlot // a lower number wraps around, and is then out of range
	if slot >= uint64(len(slots)) {
		return nil
	}
	if e := slots[slot].Load(); e != nil && e.handle == handle {
		return e
	}
	return nil
}

// add adds a broker.
func (t *handleTable) add(value any) uint64 {
	return t.store(&entry{value: value, poison: new(atomic.Pointer[string])})
}

// addMarked adds a broker in a cluster or a file. Its handle and its objects' handles have the bits of marks.
func (t *handleTable) addMarked(value any, marks uint64) uint64 {
	return t.store(&entry{handle: marks, value: value, poison: new(atomic.Pointer[string])})
}

// addTo adds an object that belongs to the broker of owner.
func (t *handleTable) addTo(owner *entry, value any) uint64 {
	return t.store(&entry{value: value, broker: owner.broker, poison: owner.poison})
}

// addWaiter adds a waiter. Its calls stop waiting when the handle is closed.
func (t *handleTable) addWaiter(owner *entry, w waiter) uint64 {
	e := &entry{value: w, broker: owner.broker, poison: owner.poison}
	e.open, e.close = context.WithCancel(context.Background())
	return t.store(e)
}

func (t *handleTable) store(e *entry) uint64 {
	t.writers.Lock()
	defer t.writers.Unlock()
	if len(t.free) == 0 {
		t.grow()
	}
	slot := t.free[len(t.free)-1]
	t.free = t.free[:len(t.free)-1]
	e.handle |= e.broker&(connected|inFile) | uint64(t.generations[slot])<<32 | uint64(firstSlot+slot)
	if e.broker == 0 {
		e.broker = e.handle
	}
	(*t.slots.Load())[slot].Store(e)
	return e.handle
}

// remove closes the handle and returns its entry, or nil if it was closed
// before.
func (t *handleTable) remove(handle uint64) *entry {
	t.writers.Lock()
	defer t.writers.Unlock()
	e := t.get(handle)
	if e == nil {
		return nil
	}
	slot := uint32(handle - firstSlot)
	(*t.slots.Load())[slot].Store(nil)
	if e.close != nil {
		e.close()
	}
	t.generations[slot]++
	if t.generations[slot] <= lastGeneration {
		t.free = append(t.free, slot) // otherwise the slot has no generation left
	}
	return e
}

// all returns the entries of all open handles.
func (t *handleTable) all() (entries []*entry) {
	slots := *t.slots.Load()
	for i := range slots {
		if e := slots[i].Load(); e != nil {
			entries = append(entries, e)
		}
	}
	return entries
}

func (t *handleTable) grow() {
	old := *t.slots.Load()
	bigger := make([]atomic.Pointer[entry], max(16, 2*len(old)))
	for i := range old {
		bigger[i].Store(old[i].Load())
	}
	for slot := len(bigger) - 1; slot >= len(old); slot-- {
		t.free = append(t.free, uint32(slot))
		t.generations = append(t.generations, 1) // from 1, so that small numbers are invalid
	}
	t.slots.Store(&bigger)
}
