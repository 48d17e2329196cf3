package stored

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Start selects the records of one partition that have arrived at a time or later (EX-47).
type Start struct {
	Time        int64 // in milliseconds since 1970
	From        int64 // the offset of the first record that may be selected
	UntimedFrom int64 // the offset from which a record without attributes may be that late
}

// Selects reports whether the record at this offset may have arrived at the start or later.
func (s Start) Selects(r Record, offset int64) bool {
	isSelectedByOffset := r.Attributes == 0 && offset >= s.UntimedFrom
	return offset >= s.From && (r.Arrival() >= s.Time || isSelectedByOffset)
}

// MaySelect reports false if the start selects no record of the segment.
func (s Start) MaySelect(p *Segment) bool { return p.Latest >= s.Time || p.End > s.UntimedFrom }

// Find returns the offset of the log's first record that the start selects, and whether there is one. It reads only
// the blocks that may have such a record, and fails like [ReadRecord].
func (s Start) Find(from remote.BlockReader, log *block.Queue, topic string, partition int) (int64, bool) {
	if log.Len() == 0 {
		return 0, false
	}
	if s.From > log.First { // a readKey has no room for it, but only queries set it
		offset := s.search(from, log, topic, partition)
		return offset, offset < log.End
	}
	key := readKey{startRead, lastBlockOf(log), uint64(s.Time), uint64(s.UntimedFrom)}
	offset := recallNumber(from, key, func(blocks remote.BlockReader) int64 {
		return s.search(blocks, log, topic, partition)
	})
	return offset, offset < log.End
}

// search returns the end of the log if the start selects no record.
func (s Start) search(from remote.BlockReader, log *block.Queue, topic string, partition int) int64 {
	for i := range log.Blocks {
		span := &log.Blocks[i]
		hasEarlierTimes := span.Bound != 0 && span.Bound <= s.Time
		isEarlier := hasEarlierTimes && (span.Timed || span.End() <= s.UntimedFrom)
		if isEarlier || span.End() <= s.From {
			continue
		}
		content, err := remote.ReadOnce(from, span.Block)
		block.Must(content, withOffsets(err, log, span, topic, partition))
		for offset := max(span.First, log.First); offset < span.End(); offset++ {
			if s.Selects(decodeRecord(block.Item(content, span.Count, int(offset-span.First))), offset) {
				return offset
			}
		}
	}
	return log.End
}
