package core

import "sort"

// A loss of power takes the last calls of a file, and later records then get the same offsets. So no worker may see a
// record before the disk has the call that gave the record its offset (FI-03). That call can be a send, but also a take
// that finds a delayed record due, or a settlement that makes room. So each append to a partition leaves a mark.

// appendMarks has a mark for each call of a file that has appended to a partition, the oldest first. It is no part of
// the state. It stays short, because each checkpoint replaces the whole broker.
type appendMarks []appendMark

type appendMark struct {
	position int64 // see [Call]
	offset   int64 // of the call's first record in the partition
}

// markAppend notes that the current call gives the partition's next offset to a record. r may be nil.
func (r *Replicated) markAppend(p *partition) {
	if r == nil {
		return
	}
	r.markNewRecord(p.topic)
	if r.call.Position == 0 {
		return
	}
	marks := r.appends[p]
	if n := len(marks); n == 0 || marks[n-1].position != r.call.Position {
		r.appends[p] = append(marks, appendMark{r.call.Position, p.end()})
	}
	r.hasAppended = true
}

// HasAppended reports whether the current or last call of a file has given a record its offset.
func (r *Replicated) HasAppended() bool { return r.hasAppended }

// AppendedAt returns the position of the call that gave a record of [Call.Topic] its offset. It returns 0 for a record
// that the broker had when it was restored.
func (r *Replicated) AppendedAt(partition int, offset int64) int64 {
	marks := r.appends[&r.topic.partitions[partition]]
	later := sort.Search(len(marks), func(i int) bool { return marks[i].offset > offset })
	if later == 0 {
		return 0
	}
	return marks[later-1].position
}
