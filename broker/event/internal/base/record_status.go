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
