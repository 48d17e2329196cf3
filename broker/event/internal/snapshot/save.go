// Package snapshot works on a whole copy of a broker's state, in the forms of package stored. It moves the
// copy's records into the blocks of a file and back, validates a copy that comes from outside, checks whether
// a copy fits other settings, and changes the number of its partitions. It never touches a running broker.
//
// A function that reads or writes blocks fails like [block.Must].
package snapshot

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// mergedBlocks is the most blocks of delayed records or ids that one checkpoint merges into a run, so that the
// checkpoint stays short.
const mergedBlocks = 32

// WriteBlocks moves all records and dead letters of the state into blocks. It changes file, but not the queues and
// lists of blocks that file shares with a running broker.
//
// Only the checkpoints of a cluster's log may have an older level than the latest, from [codec.Pages] on. Their blocks
// must equal those of the old release, because blocks show in the results of the following entries.
func WriteBlocks(file *stored.File, w *block.Writer, level codec.Level) {
	state := file.Image
	delayedReads := maxDelayedReads
	for _, name := range slices.Sorted(maps.Keys(state.Topics)) { // so that the blocks of a topic stay together
		file.Shelved[name] = writeTopic(state.Topics[name], file.Shelved[name], w, level, &delayedReads)
	}
	for number, s := range state.Senders {
		if !s.Waiting { // its record is in a block now, or not needed
			s.Record = stored.Record{}
			state.Senders[number] = s
		}
	}
}

// writeTopic empties the lists of the topic, and returns its new blocks.
func writeTopic(
	t stored.Topic, old stored.TopicBlocks, w *block.Writer, level codec.Level, delayedReads *int,
) stored.TopicBlocks {
	written := old
	written.Records = writeLogs(t.Partitions, &old, w)
	written.Letters = map[string]*stored.DeadLetterBlocks{}
	groups := slices.Sorted(maps.Keys(t.Groups))
	for i := range t.Partitions {
		for entries := range batchesOf(entriesOf(t, groups, i), w) {
			writeEntries(entries, written.Log(i), w)
		}
	}
	delayed := delayedIDs(t)
	reader := &topicReader{topic: t, blocks: written, from: w.From}
	var thinner *idThinner
	if t.IDs != nil && level >= codec.Rewrites {
		thinner = newIDThinner(reader, delayedReads)
	}
	if t.Delays != nil {
		for i := range t.Delays.Partitions {
			writeDelayed(&t.Delays.Partitions[i], w, level)
		}
	}
	if t.IDs != nil {
		writeIDs(reader, delayed, thinner, w)
	}
	for _, name := range groups {
		g := t.Groups[name]
		if w.Plan.IsForCopy() {
			g.Tally = reader.copiedCounters(name, old.Letters[name])
		}
		if blocks := writeDeadLetters(&g, old.Letters[name], w, level); blocks != nil {
			written.Letters[name] = blocks
		}
		t.Groups[name] = g
	}
	return written
}

// writeLogs returns the blocks of each partition, or nil if all partitions are empty.
func writeLogs(partitions []stored.Partition, old *stored.TopicBlocks, w *block.Writer) []block.Queue {
	w.Describe = stored.DescribeRecord
	defer func() { w.Describe = nil }()
	var logs []block.Queue
	for i, p := range partitions {
		log := old.Log(i)
		if log.Len() == 0 {
			if len(p.Records) == 0 {
				continue
			}
			log = &block.Queue{First: p.Base, End: p.Base}
		}
		if logs == nil {
			logs = make([]block.Queue, len(partitions))
		}
		logs[i] = log.Extend(w, len(p.Records), func(dst []byte, k int) []byte {
			dst = p.Records[k].AppendItem(dst)
			p.Records[k] = stored.Record{} // otherwise a cluster's first checkpoint would hold all records twice
			return dst
		})
		partitions[i] = stored.Partition{Base: logs[i].End}
	}
	return logs
}

// extend is [block.Queue.Extend] for a list of items.
func extend[Item interface{ AppendItem([]byte) []byte }](q *block.Queue, w *block.Writer, items []Item) block.Queue {
	return q.Extend(w, len(items), func(dst []byte, i int) []byte { return items[i].AppendItem(dst) })
}

// entriesOf returns the entries of these groups' windows for one partition.
func entriesOf(t stored.Topic, groups []string, partition int) []*stored.Entry {
	var entries []*stored.Entry
	for _, name := range groups {
		windows := t.Groups[name].Windows
		if len(windows) == 0 {
			continue
		}
		for i := range windows[partition].Slots {
			entries = append(entries, &windows[partition].Slots[i])
		}
	}
	return entries
}

// batchBlocks is the size, in blocks, of the records that a copy holds in memory while it thins a list.
const batchBlocks = 16

// batchesOf yields the entries in parts whose records fit into memory. A checkpoint needs only one part, because its
// plan has a limit. A copy moves all records, so it goes by their offsets, which is also the order of their blocks.
func batchesOf(entries []*stored.Entry, w *block.Writer) iter.Seq[[]*stored.Entry] {
	return func(yield func([]*stored.Entry) bool) {
		if !w.Plan.IsForCopy() {
			yield(entries)
			return
		}
		slices.SortStableFunc(entries, func(a, b *stored.Entry) int {
			return cmp.Compare(a.State.Offset, b.State.Offset)
		})
		complete, _ := w.To.Sizes()
		first := 0
		var size int64
		for i, e := range entries {
			if i+1 < len(entries) && entries[i+1].State.Offset == e.State.Offset { // they can share their record
				continue
			}
			size += int64(e.State.Size)
			if size >= batchBlocks*complete || i+1 == len(entries) {
				if !yield(entries[first : i+1]) {
					return
				}
				first, size = i+1, 0
			}
		}
	}
}

// A recordKey identifies the record of some entries. A rewrite joins only entries that have shared an item before, so
// it cannot change an entry's record.
type recordKey struct {
	offset  int64
	thinned stored.Location // zero for a record from memory
}

// writeEntries moves the records of one partition's entries into blocks. log has the new blocks of that
// partition. Each record is written once, however many groups have it.
func writeEntries(entries []*stored.Entry, log *block.Queue, w *block.Writer) {
	var records []stored.Record
	var unsaved []*stored.Entry
	var numbers []int64            // for each unsaved entry: the index of its record
	index := map[recordKey]int64{} // the indexes in records
	for _, e := range entries {
		if e.State.Letter && len(e.Backlog) > 0 && e.Shelved == nil {
			e.State.HeldFrom = e.Backlog[0].Number
		}
		if len(e.Backlog) > 0 || e.Shelved != nil {
			e.Shelved = new(extend(cmp.Or(e.Shelved, &block.Queue{}), w, e.Backlog))
		}
		switch offset := e.State.Offset; {
		case log.First <= offset && offset < log.End:
			relocate(e, log, offset)
		case e.State.Stored != nil && !w.Plan.Thins(e.State.Stored.Block, false):
			location := *e.State.Stored
			location.Block = w.Keep(location.Block)
			e.State.Stored = &location
		default:
			key := recordKey{offset: offset}
			if e.State.Stored != nil {
				key.thinned = *e.State.Stored
				e.Record = e.State.Stored.Read(w.Plan)
				e.Record.Text = strings.Clone(e.Record.Text) // otherwise it would keep its whole block in memory
				e.State.Stored = nil
				w.Plan.Spend(len(e.Record.Text))
			}
			if _, found := index[key]; !found {
				index[key] = int64(len(records))
				records = append(records, e.Record)
			}
			unsaved = append(unsaved, e)
			numbers = append(numbers, index[key])
		}
		e.Backlog = nil
	}
	written := extend(&block.Queue{}, w, records)
	for i, e := range unsaved {
		relocate(e, &written, numbers[i])
	}
}

// relocate makes the entry refer to an item of the queue, which has its record.
func relocate(e *stored.Entry, q *block.Queue, number int64) {
	location := stored.Locate(q, number, stored.RecordItem)
	location.ID = e.Record.IDHint()
	if e.State.Stored != nil {
		location.ID = e.State.Stored.ID
	}
	e.State.Stored = location
	e.Record = stored.Record{}
}

// isReadable reports whether all blocks of the queue can be read. A damaged block must not stop all checkpoints.
func isReadable(q *block.Queue, from remote.BlockReader) bool {
	for _, s := range q.Blocks {
		if _, err := from.Get(s.Block); err != nil {
			return false
		}
	}
	return true
}
