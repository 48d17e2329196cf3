package service

import "sync/atomic"

// A call that must not wait can take a record that the disk of a file still lacks. The call cannot be undone, and the
// handler must not begin yet (FI-03). So the service keeps the record, and answers WouldWait. The repetition of the
// call, on a thread that may wait, then waits for the disk in place of taking another record.

// Unsynced is the error of a [Member] that has taken records, but must not wait until the disk has them.
type Unsynced struct {
	AwaitDisk func() error

	isOver atomic.Bool // AwaitDisk has succeeded
}

func (*Unsynced) Error() string { return "the disk lacks the record" }

// unsyncedOf returns err if it is an [Unsynced], and otherwise nil.
func unsyncedOf(err error) *Unsynced {
	u, _ := err.(*Unsynced) //nolint:errorlint // nothing wraps it, and each record passes here
	return u
}

// pending returns u, or nil if the disk is known to have the records. u may be nil.
func (u *Unsynced) pending() error {
	if u == nil || u.isOver.Load() {
		return nil
	}
	return u
}

// await waits for the disk. If that fails, it clears the record, so that no handler gets it.
func (u *Unsynced) await(taken *Record) error {
	if err := u.AwaitDisk(); err != nil {
		*taken = Record{}
		return err
	}
	u.isOver.Store(true)
	return nil
}

// An unsyncedRecord is in flight, but no worker holds it yet. If the service stops first, its leave gives it back.
type unsyncedRecord struct {
	record Record
	scans  int // of the holdings, before the call that took it
	disk   *Unsynced
}

// popUnsynced removes and returns the oldest such record. The list must have one. The caller holds the state's lock.
func (h *holdings) popUnsynced() *unsyncedRecord {
	first := h.unsynced[0]
	h.unsynced[0] = nil
	h.unsynced = h.unsynced[1:]
	return first
}
