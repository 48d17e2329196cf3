package base

import "time"

// A Retention has the limits of a topic's history.
type Retention struct {
	Duration time.Duration
	MaxBytes int64
}

// A History sums up the settled records that a topic keeps; see retain. Without any limit, the topic keeps none.
type History struct {
	Duration time.Duration // how long the history keeps a record; zero without this limit
	MaxBytes int64         // how many bytes the history keeps; zero without this limit
	Records  int64         // the number of records in the history
	Bytes    int64         // the size of these records, as it counts for the limit
	Oldest   []int64       // the offset in each partition at which a group begins if it starts at the oldest record
	Since    time.Time     // the earliest time of the partitions' first records in it; zero if none has a time
}

// End is the start that comes after every record (EX-47).
const End = 1000 * (MaxSeconds + 1)

// CheckStart validates a start, which is in milliseconds since 1970.
func CheckStart(start int64) error {
	if 0 <= start && start <= End {
		return nil
	}
	return Invalid("start", "is outside the years 1970 through 9999: %d ms", start)
}
