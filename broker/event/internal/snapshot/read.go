package snapshot

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A topicReader reads the parts of a topic that are in blocks together with those in memory. Its iterators
// hold one block at a time.
type topicReader struct {
	name   string
	topic  stored.Topic
	blocks stored.TopicBlocks
	from   remote.BlockReader // nil for a cluster, which has no blocks
}

// readersOf returns a reader for each topic, in the order of their names.
func readersOf(file *stored.File, from remote.BlockReader) (topics []*topicReader) {
	for _, name := range slices.Sorted(maps.Keys(file.Image.Topics)) {
		topics = append(topics, &topicReader{name, file.Image.Topics[name], file.Shelved[name], from})
	}
	return topics
}

// readAll puts all records and dead letters into the topic.
func (r *topicReader) readAll() {
	r.readIDs(r.firstKept(), nil)
	if delays := r.topic.Delays; delays != nil {
		for i := range delays.Partitions {
			delays.Partitions[i] = stored.DelayQueue{Records: slices.SortedFunc(r.delayed(i), stored.CompareDelayed)}
		}
	}
	for group := range r.topic.Groups {
		r.topic.Groups[group] = r.wholeGroup(group)
	}
	for i := range r.topic.Partitions {
		log := slices.AppendSeq(make([]stored.Record, 0, r.end(i)-r.first(i)), r.log(i))
		r.topic.Partitions[i] = stored.Partition{Base: r.first(i), Records: log}
	}
	r.blocks = stored.TopicBlocks{}
}

// wholeGroup returns the group with all its records and dead letters.
func (r *topicReader) wholeGroup(name string) stored.Group {
	g := r.topic.Groups[name]
	g.Dead = nil
	for f := range r.deadLetters(name) {
		g.AddDeadLetter(f)
	}
	for i := range g.Places {
		g.Places[i].Offered = slices.Collect(r.redeliveries(name, i))
	}
	for _, w := range g.Windows {
		for i := range w.Slots {
			backlog := slices.Collect(r.heldBack(&w.Slots[i]))
			w.Slots[i] = r.withRecord(w.Slots[i])
			w.Slots[i].Backlog = backlog
		}
	}
	return g
}

// withRecord returns the entry with its record, and without blocks. The caller must replace its backlog.
func (r *topicReader) withRecord(e stored.Entry) stored.Entry {
	e.Record = r.entryRecord(&e)
	e.State.Stored = nil
	e.State.HeldFrom = 0
	e.Shelved = nil
	return e
}

// first returns the offset at which the partition's log begins. The log has the history, and then the retained records.
func (r *topicReader) first(partition int) int64 {
	return r.topic.Partitions[partition].Base - int64(r.blocks.Log(partition).Len())
}

// earliest returns the offset of the partition's earliest retained record, or its end if it retains none.
func (r *topicReader) earliest(partition int) int64 {
	if segments := r.segments(partition); len(segments) > 0 {
		return segments[len(segments)-1].End
	}
	return r.first(partition)
}

// end returns the offset of the partition's next record.
func (r *topicReader) end(partition int) int64 {
	p := &r.topic.Partitions[partition]
	return p.Base + int64(len(p.Records))
}

// segments returns the history of the partition.
func (r *topicReader) segments(partition int) []stored.Segment {
	if r.topic.History == nil {
		return nil
	}
	return r.topic.History.Partitions[partition]
}

// unsettled returns the number of the partition's unsettled records (EX-49).
func (r *topicReader) unsettled(partition int) int64 {
	if h := r.topic.History; h != nil && len(h.Open) > 0 {
		return h.Open[partition]
	}
	return 0
}

// record returns a record of the partition's log.
func (r *topicReader) record(partition int, offset int64) stored.Record {
	if p := &r.topic.Partitions[partition]; offset >= p.Base {
		return p.Records[offset-p.Base]
	}
	return stored.ReadRecord(r.from, r.blocks.Log(partition), r.name, partition, offset)
}

// records yields the records of the partition's log from the offset first up to, but not including, end.
func (r *topicReader) records(partition int, first, end int64) iter.Seq[stored.Record] {
	return between(first, end, func(offset int64) stored.Record { return r.record(partition, offset) })
}

// log yields all records of the partition's log in their order.
func (r *topicReader) log(partition int) iter.Seq[stored.Record] {
	return r.records(partition, r.first(partition), r.end(partition))
}

// delayedCount returns the number of the partition's delayed records.
func (r *topicReader) delayedCount(partition int) int {
	if r.topic.Delays == nil {
		return 0
	}
	q := &r.topic.Delays.Partitions[partition]
	count := len(q.Records)
	for i := range q.Runs {
		count += q.Runs[i].Len()
	}
	return count
}

// delayed yields the delayed records of the partition, unsorted.
func (r *topicReader) delayed(partition int) iter.Seq[stored.Delayed] {
	var parts []iter.Seq[stored.Delayed]
	if r.topic.Delays != nil {
		q := &r.topic.Delays.Partitions[partition]
		parts = append(parts, slices.Values(q.Records))
		for i := range q.Runs {
			parts = append(parts, runRecords(&q.Runs[i], r.from))
		}
	}
	return concat(parts...)
}

// runRecords yields the records of the run that are not cancelled.
func runRecords(run *stored.Run, from remote.BlockReader) iter.Seq[stored.Delayed] {
	return func(yield func(stored.Delayed) bool) {
		for number := run.Records.First; number < run.Records.End; number = run.SkipCancelled(number + 1) {
			if !yield(run.Read(from, number)) {
				return
			}
		}
	}
}

// deadLetters yields the dead letters of the group in their order.
func (r *topicReader) deadLetters(group string) iter.Seq[base.Failure] {
	g := r.topic.Groups[group]
	inMemory := func(i int64) base.Failure { return g.Causes[g.Dead[i].Delivery].Failure(g.Dead[i]) }
	return concat(r.blocks.Letters[group].All(r.from), between(0, int64(len(g.Dead)), inMemory))
}

// redeliveries yields the group's redeliveries of the partition in their order.
func (r *topicReader) redeliveries(group string, partition int) iter.Seq[base.ConsumerRecord] {
	inMemory := r.topic.Groups[group].Places[partition].Offered
	blocks := r.blocks.Letters[group]
	count := blocks.Redeliveries(partition)
	if count == 0 {
		return slices.Values(inMemory)
	}
	read := func(i int64) base.ConsumerRecord {
		record := blocks.Redelivery(r.from, partition, int(i))
		if i == 0 {
			record.Attempt = inMemory[0].Attempt // of the placeholder
		}
		return record
	}
	return concat(between(0, int64(count), read), slices.Values(inMemory[1:]))
}

func (r *topicReader) entryRecord(e *stored.Entry) stored.Record {
	if e.State.Stored != nil {
		return e.State.Stored.Read(r.from)
	}
	return e.Record
}

// heldBack yields the records that are held back behind the entry, in their order.
func (r *topicReader) heldBack(e *stored.Entry) iter.Seq[stored.Numbered] {
	q := cmp.Or(e.Shelved, &block.Queue{})
	read := func(number int64) stored.Numbered { return stored.ReadNumbered(r.from, q, number) }
	return concat(between(q.First, q.End, read), slices.Values(e.Backlog))
}

// between yields the results of read for the numbers from first up to, but not including, end.
func between[T any](first, end int64, read func(int64) T) iter.Seq[T] {
	return func(yield func(T) bool) {
		for number := first; number < end; number++ {
			if !yield(read(number)) {
				return
			}
		}
	}
}

func concat[T any](parts ...iter.Seq[T]) iter.Seq[T] {
	return func(yield func(T) bool) {
		for _, part := range parts {
			for value := range part {
				if !yield(value) {
					return
				}
			}
		}
	}
}
