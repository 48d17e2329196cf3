package stored

import (
	"cmp"
	"encoding/binary"
	"errors"
	"math"
	"sort"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Run has delayed records of one partition in blocks, sorted. Each checkpoint adds a run, and merges short runs.
type Run struct {
	Next    DueTime // of the first record
	Records block.Queue

	Relative bool  `level:"5"` // of all its records
	Moved    int64 `level:"5"` // milliseconds that are added to the times in its blocks

	Low, High int64  `level:"5"` // range of the DueTime.Number of the records that have ids; 0 if none has
	Cancelled []byte `level:"5"` // a bit for each item of Records, or empty; the first record is never cancelled
	Gaps      int    `level:"5"` // number of the cancelled records that Records still has

	// Firsts has the time of each block's first record that is not cancelled, as two 64-bit numbers and without Moved.
	// So a call needs only its record's block. The list ends with the last block, and may begin with
	// blocks that are gone. It is empty in a run from a lower level, or from which a salvage has removed a block.
	Firsts []byte `level:"6"`

	Freed map[int64]int `level:"9"` // number of a block's first item => its result of [block.AddFreed], if not 0
}

const dueTimeBytes = 2 * numberBytes

// AddFirst appends the time of the next block to the Firsts of a new run.
func (r *Run) AddFirst(t DueTime) { r.Firsts = appendNumber(appendNumber(r.Firsts, t.Due), t.Number) }

// AddID stores in a new run that its record with this time has an id.
func (r *Run) AddID(t DueTime) {
	r.Low = min(cmp.Or(r.Low, t.Number), t.Number)
	r.High = max(r.High, t.Number)
}

// decodeTime takes an element of Firsts, or an item.
func (r *Run) decodeTime(text string) DueTime {
	return DueTime{Due: max(decodeNumber(text)+r.Moved, 1), Number: decodeNumber(text[numberBytes:])}
}

// firstOf returns the element of Firsts for a block of Records.
func (r *Run) firstOf(i int) []byte {
	return r.Firsts[len(r.Firsts)-dueTimeBytes*(len(r.Records.Blocks)-i):][:dueTimeBytes]
}

// blockLedBy returns the index of the record's block, and whether Firsts has the time of that record for it.
func (r *Run) blockLedBy(number int64) (int, bool) {
	blocks := r.Records.Blocks
	i := sort.Search(len(blocks), func(i int) bool { return blocks[i].End() > number })
	return i, len(r.Firsts) > 0 && i > 0 && r.SkipCancelled(blocks[i].First) == number
}

// Len returns the number of records that are not cancelled.
func (r *Run) Len() int { return r.Records.Len() - r.Gaps }

// IsCancelled reports whether the record with this number in the run is cancelled.
func (r *Run) IsCancelled(number int64) bool {
	return len(r.Cancelled) > 0 && r.Cancelled[number/8]&(1<<(number%8)) != 0
}

// LeftIn returns the number of the block's records that the run still has.
func (r *Run) LeftIn(s *block.Span) int64 {
	first := max(s.First, r.Records.First)
	if r.Gaps == 0 {
		return s.End() - first
	}
	return s.End() - first - int64(countBits(r.Cancelled, first, s.End()))
}

// Free precedes the removal of the record with this number in the run, and counts its bytes as freed.
func (r *Run) Free(number int64, record Record) {
	s := r.Records.SpanOf(number)
	freed, isCounted := r.Freed[s.First]
	isWhole := !isCounted && r.LeftIn(s) == int64(s.Count)
	r.setFreed(s.First, block.AddFreed(freed, isWhole, dueTimeBytes+lengthBytes+len(record.Text)))
}

func (r *Run) setFreed(first int64, freed int) {
	if freed == 0 {
		return
	}
	if r.Freed == nil {
		r.Freed = map[int64]int{}
	}
	r.Freed[first] = freed
}

// Remove removes the record with this number in the run. It fails like [block.Must].
func (r *Run) Remove(from remote.BlockReader, number int64) {
	if number == r.Records.First {
		next := r.SkipCancelled(number + 1)
		if next < r.Records.End {
			r.Next = r.TimeOf(from, next)
		}
		r.Gaps -= int(next - number - 1)
		for blocks := r.Records.Blocks; len(blocks) > 0 && blocks[0].End() <= next; blocks = blocks[1:] {
			delete(r.Freed, blocks[0].First)
		}
		r.Records.DropBefore(next)
		return
	}
	if i, leads := r.blockLedBy(number); leads {
		if next := r.SkipCancelled(number + 1); next < r.Records.Blocks[i].End() {
			copy(r.firstOf(i), r.item(from, next))
		}
	}
	if len(r.Cancelled) == 0 {
		r.Cancelled = make([]byte, r.Records.End/8+1)
	}
	r.Cancelled[number/8] |= 1 << (number % 8)
	r.Gaps++
}

// TimeOf returns the time of a record that is not cancelled. It reads only if it must, and fails like [block.Must].
func (r *Run) TimeOf(from remote.BlockReader, number int64) DueTime {
	if number == r.Records.First {
		return r.Next
	}
	if i, leads := r.blockLedBy(number); leads {
		return r.decodeTime(string(r.firstOf(i)))
	}
	return r.Read(from, number).Time
}

// SkipCancelled returns the first number from this one on whose record is not cancelled, or the end of the run.
func (r *Run) SkipCancelled(number int64) int64 {
	for number < r.Records.End && r.IsCancelled(number) {
		number++
		// EndDelays cancels long stretches, and each removal skips those before it in its block.
		for number%64 == 0 && number+64 <= r.Records.End && r.cancelledFrom(number) == math.MaxUint64 {
			number += 64
		}
	}
	return number
}

// cancelledFrom returns 64 bits of Cancelled. The number must be a multiple of 8.
func (r *Run) cancelledFrom(number int64) uint64 {
	return binary.LittleEndian.Uint64(r.Cancelled[number/8:])
}

// AddCancellation precedes the removal of the record with this number in the run. It counts the bits of
// [Run.Cancelled] for a run without ids. For a run with ids, [Estimate.AddLoaded] has counted them.
func (e *Estimate) AddCancellation(r *Run, number int64) {
	if r.High == 0 && len(r.Cancelled) == 0 && number != r.Records.First {
		e.Growth += r.cancelledBytes()
	}
}

// cancelledBytes returns the most bytes that Cancelled and Gaps add to a checkpoint.
func (r *Run) cancelledBytes() int64 { return r.Records.End/8 + 2*numberBytes }

// SearchOnce is [Run.Search] through the read cache, so that a replay does not repeat it.
func (r *Run) SearchOnce(from remote.BlockReader, at DueTime) int64 {
	key := readKey{dueRead, lastBlockOf(&r.Records), uint64(at.Due), uint64(at.Number)}
	return recallNumber(from, key, func(blocks remote.BlockReader) int64 { return r.Search(blocks, at) })
}

// Search returns the number of the first record that is not before the time, or the end of the run. It may return a
// cancelled record before that one. Search fails like [block.Must], but only if the damaged block may have the result.
func (r *Run) Search(from remote.BlockReader, at DueTime) int64 {
	first, end := r.Records.First, r.Records.End
	if r.Next.Compare(at) >= 0 {
		return first
	}
	if blocks := r.Records.Blocks; len(r.Firsts) > 0 {
		isNextLater := func(i int) bool { return r.decodeTime(string(r.firstOf(i+1))).Compare(at) > 0 }
		i := sort.Search(len(blocks)-1, isNextLater)
		first = max(first, blocks[i].First)
		end = blocks[i].End()
	}
	// The next sound record stands in for the records of a damaged block, which keeps the order.
	number := first + int64(sort.Search(int(end-first), func(i int) bool {
		sound, time := r.nextSound(from, first+int64(i), end)
		return sound == end || time.Compare(at) >= 0
	}))
	if sound, time := r.nextSound(from, number, end); sound < end && time == at {
		return sound
	} else if sound != number {
		r.Read(from, number) // fails, and names the content of the block
	}
	return number
}

// nextSound returns the first record from this number on whose block is not damaged, or else the end.
func (r *Run) nextSound(from remote.BlockReader, number, end int64) (int64, DueTime) {
	for ; number < end; number = r.Records.SpanOf(number).End() {
		item, err := r.Records.At(from, number)
		if !errors.Is(err, broker.ErrDamaged) {
			return number, r.decodeTime(block.Must(item, err))
		}
	}
	return end, DueTime{}
}

// Find returns the number of the record with this time and id, or -1. It fails if it cannot read a block that may have
// the record. A replay then gets only the -1, because the call has gone on only if another run has the record.
func (r *Run) Find(from remote.BlockReader, at DueTime, id IDHash) (number int64, err error) {
	key := readKey{delayedRead, lastBlockOf(&r.Records), id.High, id.Low}
	number = recallNumber(from, key, func(blocks remote.BlockReader) (found int64) {
		defer remote.CatchBlockError(&err)
		found = -1
		n := r.Search(blocks, at)
		if n < r.Records.End && !r.IsCancelled(n) && r.Read(blocks, n).Record.IDHash() == id {
			found = n
		}
		return found
	})
	return number, err
}

// MayHave reports whether the run may have a record with an id at this time. It reads no block.
func (r *Run) MayHave(at DueTime, isRelative bool) bool {
	return r.Relative == isRelative && r.Low <= at.Number && at.Number <= r.High && r.Next.Compare(at) <= 0
}

// Before implements [pqueue.Element].
func (r *Run) Before(other *Run) bool { return r.Next.Compare(other.Next) < 0 }

// Read returns the record with this number in the run. It fails like [block.Must].
func (r *Run) Read(from remote.BlockReader, number int64) Delayed {
	item := r.item(from, number)
	return Delayed{Time: r.decodeTime(item), Record: decodeRecord(item[dueTimeBytes:]), Relative: r.Relative}
}

func (r *Run) item(from remote.BlockReader, number int64) string {
	item, err := readQueued(from, &r.Records, number, dueTimeBytes+lengthBytes)
	return block.Must(item, remote.WithContent(err, "delayed records"))
}
