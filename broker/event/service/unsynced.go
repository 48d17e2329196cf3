package service

// A call that must not wait can take a record that the disk of a file still lacks. The call cannot be undone, and the
// handler must not begin yet (FI-03). So the service keeps the record, and answers WouldWait. The repetition of the
// call, on a thread that may wait, then waits for the disk in place of taking another record.

// An Unsynced is the error of [Member.Next] if it has taken a record, but must not wait until the disk has it.
// The function does that waiting.
type Unsynced func() error

func (Unsynced) Error() string { return "the disk lacks the record" }

// An unsyncedRecord is in flight, but no worker holds it yet. If the service stops first, its leave gives it back.
type unsyncedRecord struct {
	record    Record
	scans     int // of the holdings, before the call that took it
	awaitDisk Unsynced
}

// popUnsynced removes and returns the oldest such record, or nil. The caller holds the state's lock.
func (h *holdings) popUnsynced() *unsyncedRecord {
	if len(h.unsynced) == 0 {
		return nil
	}
	first := h.unsynced[0]
	h.unsynced[0] = nil
	h.unsynced = h.unsynced[1:]
	return first
}

// take waits for the disk, and then sets taken.
func (u *unsyncedRecord) take(taken *Record) error {
	err := u.awaitDisk()
	if err == nil {
		*taken = u.record
	}
	return err
}
