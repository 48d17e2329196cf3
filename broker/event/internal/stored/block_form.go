package stored

import (
	"math/bits"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The bits of [remote.BlockForm.Kinds].
const (
	OfRecords     = 1 << RecordItem
	OfNumbered    = 1 << NumberedItem
	OfDeadLetters = 1 << DeadLetterItem
	OfDelayed     = OfDeadLetters << 1
	OfIDs         = OfDelayed << 1
	OfFilter      = OfIDs << 1
)

// FormOf says as what a block from outside can be read without a panic. A block does not name its kind, so FormOf tries
// all; a wrong kind mostly fails at the first item.
func FormOf(level codec.Level, content string) remote.BlockForm {
	count := block.Count(content)
	form := remote.BlockForm{Items: int32(count)}
	try := func(kind int32, isValid func(item string) bool) {
		for i := range count {
			if !isValid(block.Item(content, count, i)) {
				return
			}
		}
		form.Kinds |= kind
	}
	if count > 0 {
		try(OfRecords, hasRecordAt(0, Record.IsValid))
		try(OfNumbered, hasRecordAt(numberBytes, Record.IsValid))
		try(OfDelayed, hasRecordAt(dueTimeBytes, Record.CanBeDelayed))
		try(OfDeadLetters, func(item string) bool {
			partition := partitionOfLetter(level, item)
			form.LetterPartitions = max(form.LetterPartitions, int32(partition)+1)
			return partition >= 0
		})
	}
	if content != "" && len(content)%lineBytes == 0 {
		form.Kinds |= OfFilter
	}
	if content != "" && len(content)%IDItemBytes == 0 {
		form.Kinds |= OfIDs
		for ; content != ""; content = content[IDItemBytes:] {
			if p := decodeID(content).Place; !p.Gone || p.Delayed {
				form.IDPartitions = max(form.IDPartitions, p.Partition+1)
			}
		}
	}
	return form
}

func hasRecordAt(start int, isValid func(Record) bool) func(item string) bool {
	return func(item string) bool { return len(item) >= start+lengthBytes && isValid(decodeRecord(item[start:])) }
}

// partitionOfLetter returns -1 unless the item is a dead letter of at most this level.
func partitionOfLetter(latest codec.Level, item string) int {
	if len(item) <= numberBytes {
		return -1
	}
	var d DeadLetter
	level := codec.Level(item[numberBytes])
	if level < codec.First || level > latest || level.Decode([]byte(item[numberBytes+1:]), &d) != nil {
		return -1
	}
	r := &d.Record
	if r.Partition >= base.MaxPartitions || r.Delivery != decodeNumber(item) || !base.ValidAttributes(r.Attributes) {
		return -1
	}
	return max(r.Partition, -1)
}

// IsValid reports whether the other fields of a run from outside agree with its queue, which must be valid.
func (r *Run) IsValid() bool {
	q := &r.Records
	hasFirsts := len(r.Firsts)%dueTimeBytes == 0 && len(r.Firsts) >= dueTimeBytes*len(q.Blocks)
	if q.Len() == 0 || (len(r.Firsts) > 0 && !hasFirsts) {
		return false
	}
	if len(r.Cancelled) == 0 {
		return r.Gaps == 0 && q.End < 1<<32 // the first cancellation allocates a bit for each number
	}
	return int64(len(r.Cancelled)) > q.End/8 && !r.IsCancelled(q.First) &&
		r.Gaps == countBits(r.Cancelled, q.First, q.End)
}

// IsValid reports whether the counts of a block from outside agree.
func (b *DeadLetterBlock) IsValid() bool {
	if len(b.Removed) == 0 {
		return b.Left == b.Count
	}
	return len(b.Removed) == (b.Count+7)/8 && b.Left == b.Count-countBits(b.Removed, 0, int64(b.Count))
}

func countBits(set []byte, first, end int64) (count int) {
	for i := first; i < end; i++ {
		if i%8 == 0 && i+8 <= end {
			count += bits.OnesCount8(set[i/8])
			i += 7
		} else {
			count += int(set[i/8] >> (i % 8) & 1)
		}
	}
	return count
}
