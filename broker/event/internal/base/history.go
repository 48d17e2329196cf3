package base

import "time"

// A Retention has the limits of a topic's history.
type Retention struct {
	Duration time.Duration
	MaxBytes int64
}

// A History sums up the settled records that a topic keeps.
type History struct {
	Duration time.Duration
	MaxBytes int64
	Records  int64
	Bytes    int64
	Oldest   []int64   // by partition: the offset of the first record, in the history or retained, or else of the next
	Since    time.Time // the earliest time of the partitions' first records in the history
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
