package stored

// A History describes the records that a topic keeps after all groups have acknowledged them (EX-44). They stay in the
// first part of each partition's log, so entering the history and replaying it move no record. Only their division into
// segments is stored here; package core has the rules.
//
// For example, a log has the offsets 10 to 17, and its segments end at 13 and 15. Then 10 to 12 and 13 to 14 are in the
// history, and 15 to 17 are retained.
//
// Invariants:
//
//   - A partition's first segment begins at the first record of its log, and each other segment at the End before it.
//   - Every segment has at least one record.
//   - Open counts no more records than the partition's segments have.
type History struct {
	Duration   int64       // in milliseconds, or 0
	MaxBytes   int64       // or 0
	Partitions [][]Segment // by partition, in the order of their offsets
	Period     HistoryPeriod

	// CutAt is when a full disk or broker has last dropped records, in milliseconds since 1970. It is 0 again when the
	// history reaches one of its own limits. Without limits, only a full disk sets it, to pause the surplus (FI-12).
	CutAt int64 `level:"6"`
	// Open has for each partition the number of its last records that are unsettled (EX-49). It is empty if none is.
	Open []int64 `level:"6"`
}

// HasLimit reports whether the history keeps more than the records that a group needs. h may be nil.
func (h *History) HasLimit() bool { return h != nil && (h.Duration != 0 || h.MaxBytes != 0) }

// Size returns the bytes of all segments.
func (h *History) Size() (bytes int64) {
	for _, segments := range h.Partitions {
		bytes += SegmentBytes(segments)
	}
	return bytes
}

// SegmentBytes returns the sum of the segments' Bytes.
func SegmentBytes(segments []Segment) (bytes int64) {
	for i := range segments {
		bytes += segments[i].Bytes
	}
	return bytes
}

// A Segment is a part of a partition's history that is dropped whole. It has all that is needed to drop its records
// without reading them, and to pass them in a search by time.
//
// Segments belong to partitions, because a group that is stuck in one partition must not let the others grow. Their
// periods give them one order in the topic.
type Segment struct {
	End     int64 // offset after its last record; for the last segment, that is the earliest retained offset
	Bytes   int64 // that its records count (OP-03); they are not in [TopicBlocks.Bytes]
	Latest  int64 // none of its records has a later arrival; the highest number if that is unknown
	Entered int64 // when its last record entered the history or was settled, in milliseconds since 1970
	Period  int64 // the number of its period; the lowest is dropped first
}

// A HistoryPeriod is a time in which each partition gets at most one segment. It ends after a fraction of the Duration
// or of the size of the history. So a history has few segments, and dropping a whole segment loses little.
type HistoryPeriod struct {
	Number int64 // no segment has a higher number
	Began  int64 // in milliseconds since 1970
	Bytes  int64 // of the records that have entered since then
}

// PeriodsPerHistory says how exactly a history keeps its limits of size and time (EX-46).
const PeriodsPerHistory = 16

// MaxPeriodBytes returns the most bytes of a period with several records, in a history of this size. A small history
// has a period for each record, so that cases can check it.
func MaxPeriodBytes(historyBytes int64) int64 {
	if historyBytes <= 16<<10 {
		return 0
	}
	return historyBytes / PeriodsPerHistory
}
