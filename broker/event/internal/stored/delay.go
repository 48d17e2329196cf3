package stored

import (
	"cmp"
	"sort"

	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Delays has the delayed records of a topic.
type Delays struct {
	Partitions []DelayQueue
	Last       int64  // number of the last record
	Blocked    uint64 // set of the partitions whose first record is due, and has found no room

	Quarantined uint64 `level:"5"` // set of the partitions whose first record is in a damaged block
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

// A Run has delayed records of one partition in blocks, sorted. Each checkpoint adds a run, and merges short runs.
type Run struct {
	Next    DueTime // of the first record
	Records block.Queue

	Relative bool  `level:"5"` // of all its records
	Moved    int64 `level:"5"` // milliseconds that are added to the times in its blocks

	Low, High int64  `level:"5"` // range of the DueTime.Number of the records that have ids; 0 if none has
	Cancelled []byte `level:"5"` // a bit for each item of Records, or empty; the first record is never cancelled
	Gaps      int    `level:"5"` // number of the cancelled records that Records still has
}

// Len returns the number of records that are not cancelled.
func (r *Run) Len() int { return r.Records.Len() - r.Gaps }

// IsCancelled reports whether the record with this number in the run is cancelled.
func (r *Run) IsCancelled(number int64) bool {
	return len(r.Cancelled) > 0 && r.Cancelled[number/8]&(1<<(number%8)) != 0
}

// Remove removes the record with this number in the run. It fails like [block.Must].
func (r *Run) Remove(from remote.BlockReader, number int64) {
	if number != r.Records.First {
		if len(r.Cancelled) == 0 {
			r.Cancelled = make([]byte, r.Records.End/8+1)
		}
		r.Cancelled[number/8] |= 1 << (number % 8)
		r.Gaps++
		return
	}
	next := r.SkipCancelled(number + 1)
	r.Gaps -= int(next - number - 1)
	r.Records.DropBefore(next)
	if r.Len() > 0 {
		r.Next = r.Read(from, next).Time
	}
}

// SkipCancelled returns the first number from this one on whose record is not cancelled, or the end of the run.
func (r *Run) SkipCancelled(number int64) int64 {
	for number < r.Records.End && r.IsCancelled(number) {
		number++
	}
	return number
}

// Search returns the number of the first record that is not before the time, or the end of the run. That record may
// be cancelled. Search fails like [block.Must].
func (r *Run) Search(from remote.BlockReader, at DueTime) int64 {
	first := r.Records.First
	if r.Next.Compare(at) >= 0 {
		return first
	}
	isReached := func(i int) bool { return r.Read(from, first+int64(i)).Time.Compare(at) >= 0 }
	return first + int64(sort.Search(r.Records.Len(), isReached))
}

// MayHave reports whether the run may have a record with an id at this time. It reads no block.
func (r *Run) MayHave(at DueTime, isRelative bool) bool {
	return r.Relative == isRelative && r.Low <= at.Number && at.Number <= r.High && r.Next.Compare(at) <= 0
}

// Before implements [pqueue.Element].
func (r *Run) Before(other *Run) bool { return r.Next.Compare(other.Next) < 0 }

// Read returns the record with this number in the run. It fails like [block.Must].
func (r *Run) Read(from remote.BlockReader, number int64) Delayed {
	item, err := r.Records.At(from, number)
	item = block.Must(item, remote.WithContent(err, "delayed records"))
	rest := decodeNumbered(item[numberBytes:])
	due := max(decodeNumber(item)+r.Moved, 1)
	return Delayed{Time: DueTime{Due: due, Number: rest.Number}, Record: rest.Record, Relative: r.Relative}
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
