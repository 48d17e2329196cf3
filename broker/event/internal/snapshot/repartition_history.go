package snapshot

import (
	"maps"
	"math"
	"slices"
	"sort"

	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// The periods of moved records that are not in the history.
const (
	beforeHistory = -1            // only a window or a dead letter has the record
	afterHistory  = math.MaxInt64 // the record is retained
)

// joinPeriods makes the periods of the old history as long as the new partitions allow (EX-46). Each partition gets a
// piece for each period, so more partitions would otherwise multiply the pieces.
func (m *topicMove) joinPeriods(h *stored.History) {
	sums := map[int64]stored.Piece{} // by period
	var bytes int64
	for _, p := range slices.Concat(h.Partitions...) {
		sum := sums[p.Period]
		sums[p.Period] = stored.Piece{Bytes: sum.Bytes + p.Bytes, Entered: max(sum.Entered, p.Entered)}
		bytes += p.Bytes
	}
	m.periodBytes = maxPeriodBytes(bytes, len(m.lists))
	joined := map[int64]int64{} // old number => new number
	var open stored.HistoryPeriod
	var lastEntered int64 // the next period has not begun earlier
	for i, number := range slices.Sorted(maps.Keys(sums)) {
		sum := sums[number]
		isOver := h.Duration != 0 && sum.Entered > open.Began+h.Duration/16
		if i == 0 || isOver || open.Bytes+sum.Bytes > m.periodBytes {
			open = stored.HistoryPeriod{Number: number, Began: lastEntered}
		}
		open.Bytes += sum.Bytes
		joined[number] = open.Number
		lastEntered = sum.Entered
	}
	for _, pieces := range h.Partitions {
		for i := range pieces {
			pieces[i].Period = joined[pieces[i].Period]
		}
	}
}

// maxPeriodBytes returns the most bytes of a period with several records, as in package core (EX-46).
func maxPeriodBytes(historyBytes int64, partitions int) int64 {
	if historyBytes <= 16<<10 {
		return 0
	}
	return min(historyBytes/64, int64(partitions)*128<<10)
}

// periodOf returns the period in which a record has entered the old history.
func (m *topicMove) periodOf(at position) int64 {
	switch {
	case !m.isInLog(at):
		return beforeHistory
	case at.offset >= m.source.earliest(at.partition):
		return afterHistory
	}
	return m.pieceOf(at).Period
}

// pieceOf returns the piece of a record of the old log. A retained record enters the history now.
func (m *topicMove) pieceOf(at position) stored.Piece {
	pieces := m.source.pieces(at.partition)
	if i := sort.Search(len(pieces), func(i int) bool { return pieces[i].End > at.offset }); i < len(pieces) {
		return pieces[i]
	}
	return stored.Piece{Entered: m.Now, Period: m.source.topic.History.Period.Number}
}

// historyBounds returns the indexes in a new partition's list at which its history begins and ends. The first passed
// records of the list are settled by all groups, or in their windows.
//
// A history has no holes. So it also gets the retained records that the groups' progress puts before one of its
// records. It keeps them as long as a group needs them.
func (m *topicMove) historyBounds(partition, passed int) (first, end int) {
	list := m.lists[partition]
	first = passed
	if hasLimit(m.source.topic.History) {
		for first > 0 && list[first-1].period != beforeHistory {
			first--
		}
	}
	end = len(list)
	for end > passed && list[end-1].period == afterHistory {
		end--
	}
	return first, end
}

// newHistory returns the history of the new logs, whose retained records begin at these offsets.
func (m *topicMove) newHistory(logs []stored.Partition, earliest []int64) *stored.History {
	if m.source.topic.History == nil {
		return nil
	}
	h := *m.source.topic.History
	h.Partitions = make([][]stored.Piece, len(logs))
	for i, log := range logs {
		h.Partitions[i] = m.newPieces(i, log.Base, earliest[i])
	}
	return unlessUnused(&h)
}

// newPieces returns the pieces for these offsets of a new partition. No record gets older than it was.
func (m *topicMove) newPieces(partition int, first, end int64) (pieces []stored.Piece) {
	var p stored.Piece
	for offset := first; offset < end; offset++ {
		from := m.lists[partition][offset-m.starts[partition]].from
		old := m.pieceOf(from)
		record := m.record(from)
		if offset == first || old.Period > p.Period || p.Bytes+int64(record.Size()) > m.periodBytes {
			p = stored.Piece{Entered: p.Entered, Period: max(p.Period, old.Period)}
			pieces = append(pieces, p)
		}
		p.End = offset + 1
		p.Entered = max(p.Entered, old.Entered)
		addToPiece(&p, record)
		pieces[len(pieces)-1] = p
	}
	return pieces
}
