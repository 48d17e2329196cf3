package base

import "time"

// A RecordStatus says what has become of the record with an id.
type RecordStatus struct {
	// State sums up the groups. It is the first of delayed, dead_letter, retrying, running, waiting, dropped, handled
	// and unknown that a group has.
	State     RecordState
	Partition int                 // -1 if the record is unknown
	Offset    int64               // -1 if the record is unknown, and -2 if it is delayed or was cancelled
	Due       time.Time           // when a delayed record is due
	Groups    []GroupRecordStatus // sorted by name
}

// A GroupRecordStatus says what has become of a record in one group.
type GroupRecordStatus struct {
	Name     string
	State    RecordState
	Attempt  int    // the current or next attempt if it is running or retrying, the last for a dead letter, or 0
	Reason   string // why its last attempt has failed, in these three states
	Delivery int64  // the number with which a dead letter is redelivered or discarded, or 0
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
	StateUnknown    RecordState = "unknown"     // it was never sent, or the topic has forgotten its id
)
