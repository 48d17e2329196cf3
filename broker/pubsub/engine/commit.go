package engine

// With a [SyncDeferrer], a publish has two steps. The first gives the message its offset, and appends it to the journal
// and to the topic's pending messages. The second follows the sync, and moves the message into the log. Cursors see
// only the log, so no handler gets a message that the disk lacks, and no worker waits for the disk (PS-15).
//
// The other changes by users count the pending messages as published. They commit these messages before they return.

// end returns the offset of the next publish.
func (t *topic) end() int64 { return t.log.Next() + int64(t.pending.Len()) }

// noteChange follows a change that the call must commit.
func (t *topic) noteChange() {
	if t.engine.commit != nil {
		t.changed = t.engine.position()
	}
}

// commit waits until the disk has the topic's changes by users, also those of other calls that this call has seen.
// Then it moves their messages into the log. It releases the lock while it waits.
func (t *topic) commit() error {
	if t.engine.commit == nil {
		return nil
	}
	position, end := t.changed, t.end()
	t.mu.Unlock()
	err := t.engine.commit(position)
	t.mu.Lock()
	for err == nil && t.log.Next() < end {
		t.add(*t.pending.At(t.pending.Base()))
		t.pending.TrimFront()
	}
	return err
}
