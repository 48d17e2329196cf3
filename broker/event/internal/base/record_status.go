package base

import "time"

// A RecordStatus says what has become of the record with an id. It is the result of find.
type RecordStatus struct {
	// State is the first of delayed, dead_letter, retrying, running, waiting, dropped, unknown and handled that the
	// record has in any group. A group that was added too late for the record does not count.
	State     RecordState
	Partition int                 // the record's partition; -1 if the record is unknown
	Offset    int64               // the record's offset; -1 if it is unknown, and -2 if it is delayed or was cancelled
	Due       time.Time           // when the record is due; zero if it is not delayed
	Groups    []GroupRecordStatus // what has become of the record in each group, sorted by name

	// Record is the record, with 0 as its attempt and delivery. It is missing if the topic has deleted the record, or
	// if its block is damaged.
	Record *ConsumerRecord `level:"9"`
}

// A GroupRecordStatus says what has become of a record in one group.
type GroupRecordStatus struct {
	Name  string      // the name of the group
	State RecordState // the state of the record in this group

	// Attempt is the current or next attempt of a record that is running or retrying, or the last attempt of a dead
	// letter. In other states it is 0.
	Attempt int
	// Reason is the reason of the last failed attempt, if the record is running, retrying or a dead letter. In other
	// states it is empty.
	Reason string
	// Delivery is the number with which a dead letter is redelivered or discarded. In other states it is 0, with one
	// exception: if a later record has taken a dead letter's id and is forgotten, the state is unknown, and the
	// delivery, attempt and reason describe the outdated dead letter.
	Delivery int64

	// WaitsFor is what keeps the record from being settled. It is empty unless the record is delayed, waiting, running
	// or retrying.
	WaitsFor WaitCause `level:"9"`
	// Head is the record that must be settled first: the next record of the same key, or with order by partition of the
	// same partition. That may be the record itself. It is missing if the record is delayed or settled, or if the group
	// has yet to read a record of this key.
	Head *HeadStatus `level:"9"`
}

// A HeadStatus describes the record that a group settles next, of one key or partition.
type HeadStatus struct {
	Offset     int64     // the record's offset
	ID         string    // the record's id; empty if it has none
	Attempt    int       // the number of its current or next attempt
	Reason     string    // the reason of its last failed attempt; empty if none was given
	Member     string    // the member that holds it; empty if it is not in flight
	Since      time.Time // when the member got it; zero if it is not in flight, or if poll has returned it
	RestsUntil time.Time // when its back-off ends or has ended; zero if it is in flight or has no back-off
}

// A RecordState is the state of a record in a group.
type RecordState string

// The states of a record.
const (
	StateDelayed    RecordState = "delayed"     // it has not entered its partition
	StateWaiting    RecordState = "waiting"     // it waits for a worker, or behind an earlier record
	StateRunning    RecordState = "running"     // it is in flight
	StateRetrying   RecordState = "retrying"    // it has failed, and waits for its next attempt
	StateDeadLetter RecordState = "dead_letter" // it is among the group's dead letters
	StateDropped    RecordState = "dropped"     // it was cancelled, discarded or skipped
	StateHandled    RecordState = "handled"     // the group has acknowledged it
	StateUnknown    RecordState = "unknown"     // it was never sent, or the topic no longer knows
)

// A WaitCause says what a record waits for in a group.
type WaitCause string

// What a record can wait for. The first cause that holds counts.
const (
	WaitHandler   WaitCause = "handler"   // a member has it, and has not settled it
	WaitDelay     WaitCause = "delay"     // it is not due
	WaitSalvage   WaitCause = "salvage"   // a damaged block holds it up
	WaitPause     WaitCause = "pause"     // the group is paused
	WaitWorker    WaitCause = "worker"    // the group has no members
	WaitKey       WaitCause = "key"       // the head is another record of its key
	WaitPartition WaitCause = "partition" // the head is another record of its partition
	WaitBackoff   WaitCause = "backoff"   // its back-off has not ended
	WaitRoom      WaitCause = "room"      // it is due, but its partition is full
	WaitWindow    WaitCause = "window"    // records of other keys fill the group's window
	WaitIsolation WaitCause = "isolation" // it or another record may have crashed a process, and must run apart
	WaitTurn      WaitCause = "turn"      // it can run as soon as a member asks, and earlier records are taken
)
