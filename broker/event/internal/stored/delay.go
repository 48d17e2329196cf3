package stored

import "cmp"

// Delays has the delayed records of a topic.
type Delays struct {
	Partitions []DelayQueue
	Last       int64  // number of the last record
	Blocked    uint64 // set of the partitions whose first record is due, and has found no room

	Quarantined uint64 `level:"5"` // set of the partitions whose first record is in a damaged block

	// Series tells these records from earlier and later ones with the same numbers. It is 0 until a call of EndDelays
	// needs a second step.
	Series int64 `level:"6"`

	HasQueued bool `level:"9"` // a record without a delay has queued behind due records since the numbers began
}

// A DelayQueue has the delayed records of a partition.
type DelayQueue struct {
	Records []Delayed // those that are not in blocks, sorted
	Runs    []Run     // those in blocks
}

// A DueTime is the place of a delayed record in its queue.
type DueTime struct {
	Due    int64 // in milliseconds since 1970
	Number int64 // tells which record was sent first
}

// Compare orders delayed records.
func (a DueTime) Compare(b DueTime) int {
	return cmp.Or(cmp.Compare(a.Due, b.Due), cmp.Compare(a.Number, b.Number))
}

// A Delayed is a delayed record. In a block, it is the 64-bit due time, the 64-bit number, and a [Record].
type Delayed struct {
	Time   DueTime
	Record Record

	Relative bool `level:"5"` // it was sent with a delay, not for a point in time
}

// CompareDelayed orders delayed records, for package slices.
func CompareDelayed(a, b Delayed) int { return a.Time.Compare(b.Time) }

// AppendItem appends the record as an item of a block.
func (d Delayed) AppendItem(dst []byte) []byte {
	dst = appendNumber(dst, d.Time.Due)
	dst = appendNumber(dst, d.Time.Number)
	return d.Record.AppendItem(dst)
}

// An Arrival says when a delayed record that has entered its partition was due.
type Arrival struct {
	Offset int64
	Due    int64 // in milliseconds since 1970
}

// LastArrival returns the index of the last arrival at or below the offset, or -1.
func LastArrival(list []Arrival, offset int64) int {
	i := len(list) - 1
	for i >= 0 && list[i].Offset > offset {
		i--
	}
	return i
}

// NotBefore returns a time before which the record has not waited in its partition, or 0. It takes [Topic.Arrivals].
func NotBefore(arrivals [][]Arrival, partition int, offset int64) int64 {
	if len(arrivals) > 0 {
		if i := LastArrival(arrivals[partition], offset); i >= 0 {
			return arrivals[partition][i].Due
		}
	}
	return 0
}
