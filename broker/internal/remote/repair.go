package remote

import "time"

// A Repairer makes the calls of the commands seek and delete. Each call counts, checks and acts at one instant, so
// senders and workers may go on meanwhile. The calls fail if the topic or the group does not exist.
type Repairer interface {
	// PlanSeek returns what Seek would do, and changes nothing.
	PlanSeek(topic, group string, s Seek) (SeekResult, error)
	// Seek moves the group in all chosen partitions, or in none.
	Seek(topic, group string, s Seek) (SeekResult, error)
	// FindStart returns the offset of the partition's first record that the start selects. With a group, only
	// the records that the group has not settled count. It is for the command peek.
	FindStart(topic, group string, partition int, start int64) (int64, error)
	// PlanDelete returns what Delete would destroy, and changes nothing.
	PlanDelete(topic, group string) (Deletion, error)
	// Delete deletes the group, or the topic if group is empty. If agreed is not nil, it refuses to destroy more.
	Delete(topic, group string, agreed *Deletion) (DeleteResult, error)
}

// A Seek says where a group should continue.
type Seek struct {
	Partition *int // nil for all
	To        SeekTarget
	Offset    int64 // for ToOffset; for ToTime, the time in milliseconds since 1970

	// Agreed has the steps of a plan that the operator has confirmed, or is empty. Their offsets replace Offset, unless
	// To is not ToOffset and the history has dropped them.
	// The seek is refused if it would skip more, or would repeat records where the plan repeats none.
	Agreed []SeekStep
}

// A SeekTarget is a kind of place in a partition.
type SeekTarget int

// Files and clusters store these values.
const (
	ToOffset   SeekTarget = iota
	ToEarliest            // the oldest record, also of the history
	ToEnd
	ToTime
)

// A SeekStep moves a group in one partition.
type SeekStep struct {
	Partition int   `json:"partition"`
	From      int64 `json:"from"`
	To        int64 `json:"to"`
	Skipped   int64 `json:"skipped"`  // records that the group has not settled, and never gets
	Repeated  int64 `json:"repeated"` // records that it has settled, and gets again
}

// A SeekResult says what a seek does.
type SeekResult struct {
	Steps   []SeekStep // for each partition in which the seek changes something
	Refusal string     // why the agreed steps were not made, or empty
	Left    Backlog    // of the chosen partitions, at the end of the call
}

// A Backlog counts the records that a group will still get.
type Backlog struct {
	Records      int       `json:"records"`
	Redeliveries int       `json:"redeliveries"` // dead letters that are offered again
	Delayed      int       `json:"delayed"`      // records that have not entered their partitions, even if they are due
	NextDue      time.Time `json:"next_due,omitzero"`
}

// A Deletion counts what is destroyed with a topic or a group.
type Deletion struct {
	Records     int   `json:"records"` // the records that the topic retains; 0 for a group
	History     int64 `json:"history"` // the records of its history; 0 for a group
	Delayed     int   `json:"delayed"`
	Groups      int   `json:"groups"`
	Lag         int   `json:"lag"` // without the delayed records
	DeadLetters int   `json:"dead_letters"`
	Members     int   `json:"members"`
	Accepted    int64 `json:"-"` // all records that the topic has ever had, with the delayed records
}

// A DeleteResult says what a deletion has destroyed, or would have destroyed.
type DeleteResult struct {
	Loss    Deletion
	Deleted bool // false if the loss is more than was agreed
}
