package snapshot

import (
	"bytes"
	"cmp"
	"io"
	"iter"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Streamed is a [remote.Streamed]: a state whose records, dead letters and ids may be in blocks. It has the same
// bytes as a [stored.State] that has them all in memory, except for what a copy leaves out.
type Streamed struct {
	File *stored.File
	remote.BlockReader

	isExport bool // Encode must leave out the forgotten ids, and the reasons of deleted records
}

var _ remote.Streamed = (*Streamed)(nil)

// NewStreamed takes over the file, and reads no block. It copies what a running broker would change in the file, so
// that broker may get further calls, as long as the blocks stay readable.
func NewStreamed(file *stored.File, from remote.BlockReader) *Streamed {
	file.Image.Senders = nil // no copy needs them, and they may still have records that are settled by now
	for _, r := range readersOf(file, from) {
		for group, letters := range r.blocks.Letters {
			r.blocks.Letters[group] = letters.Clone()
		}
		if ids := r.topic.IDs; ids != nil {
			ids.Runs = maps.Clone(ids.Runs)
		}
		for _, q := range cmp.Or(r.topic.Delays, &stored.Delays{}).Partitions {
			for i := range q.Runs {
				q.Runs[i].Cancelled = slices.Clone(q.Runs[i].Cancelled)
				q.Runs[i].Firsts = slices.Clone(q.Runs[i].Firsts)
				q.Runs[i].Freed = maps.Clone(q.Runs[i].Freed)
			}
		}
	}
	return &Streamed{File: file, BlockReader: from, isExport: true}
}

// Encode implements [remote.Streamed]. It does not change the state.
func (s *Streamed) Encode(level codec.Level, w io.Writer) (err error) {
	defer remote.CatchBlockError(&err)
	e := &encoder{out: level.NewEncoder(w), isExport: s.isExport}
	state := s.File.Image
	e.write(state, codec.Fields{&state.Topics: func() {
		e.writeMap(maps.Keys(state.Topics), func(name string) {
			e.topicReader = topicReader{name, state.Topics[name], s.File.Shelved[name], s.BlockReader}
			e.writeTopic()
		})
	}})
	return e.out.Flush()
}

// An encoder writes the lists that may be in blocks item by item, and leaves all other fields to package codec.
type encoder struct {
	topicReader // of the current topic
	out         *codec.Encoder
	isExport    bool
}

func (e *encoder) write(pointer any, fields codec.Fields) {
	block.Must(0, e.out.Write(pointer, fields))
}

// writeEach writes a list, whose elements the function writes.
func (e *encoder) writeEach(count int, write func(i int)) {
	e.write(&count, nil)
	for i := range count {
		write(i)
	}
}

// writeMap writes a map, whose values the function writes.
func (e *encoder) writeMap(keys iter.Seq[string], write func(key string)) {
	sorted := slices.SortedFunc(keys, func(a, b string) int {
		return bytes.Compare(codec.First.Append(nil, a), codec.First.Append(nil, b))
	})
	e.writeEach(len(sorted), func(i int) {
		e.write(&sorted[i], nil)
		write(sorted[i])
	})
}

// writePointer writes a pointer, whose value the function writes.
func (e *encoder) writePointer(isSet bool, write func()) {
	e.write(&isSet, nil)
	if isSet {
		write()
	}
}

// writeItems writes a list of count items.
func writeItems[T any](e *encoder, count int, items iter.Seq[T]) {
	e.write(&count, nil)
	var item T // is allocated once
	for item = range items {
		e.write(&item, nil)
	}
}

func (e *encoder) writeTopic() {
	t := &e.topic
	e.write(t, codec.Fields{
		&t.Partitions: func() { e.writeEach(len(t.Partitions), e.writeLog) },
		&t.Groups:     func() { e.writeMap(maps.Keys(t.Groups), e.writeGroup) },
		&t.Delays:     func() { e.writePointer(t.Delays != nil, e.writeDelays) },
		&t.IDs:        func() { e.writePointer(t.IDs != nil, e.writeIDs) },
	})
}

func (e *encoder) writeLog(partition int) {
	p := stored.Partition{Base: e.first(partition)}
	e.write(&p, codec.Fields{&p.Records: func() { writeItems(e, int(e.end(partition)-p.Base), e.log(partition)) }})
}

func (e *encoder) writeGroup(name string) {
	g := e.topic.Groups[name]
	if e.isExport {
		g.Tally = e.copiedCounters(name, e.blocks.Letters[name])
	}
	count := len(g.Dead) + e.blocks.Letters[name].Len()
	causes := newCauseList(count, bufferBytes)
	e.write(&g, codec.Fields{
		&g.Places: func() { e.writeEach(len(g.Places), func(i int) { e.writeProgress(name, i) }) },
		&g.Dead: func() {
			e.write(&count, nil)
			for f := range e.deadLetters(name) {
				e.write(&f.Record, nil)
				causes.add(&f)
			}
		},
		&g.Causes:  func() { writeItems(e, len(causes.all), causes.sorted(e.deadLetters(name))) },
		&g.Windows: func() { e.writeEach(len(g.Windows), func(i int) { e.writeWindow(&g.Windows[i]) }) },
	})
}

func (e *encoder) writeProgress(group string, partition int) {
	p := &e.topic.Groups[group].Places[partition]
	count := len(p.Offered) + max(e.blocks.Letters[group].Redeliveries(partition)-1, 0) // the first has a placeholder
	e.write(p, codec.Fields{&p.Offered: func() { writeItems(e, count, e.redeliveries(group, partition)) }})
}

func (e *encoder) writeWindow(w *stored.Window) {
	e.write(w, codec.Fields{&w.Slots: func() { e.writeEach(len(w.Slots), func(i int) { e.writeEntry(&w.Slots[i]) }) }})
}

func (e *encoder) writeEntry(entry *stored.Entry) {
	whole := e.withRecord(*entry)
	count := len(entry.Backlog) + cmp.Or(entry.Shelved, &block.Queue{}).Len()
	e.write(&whole, codec.Fields{&whole.Backlog: func() { writeItems(e, count, e.heldBack(entry)) }})
}

func (e *encoder) writeDelays() {
	d := e.topic.Delays
	e.write(d, codec.Fields{&d.Partitions: func() { e.writeEach(len(d.Partitions), e.writeDelayQueue) }})
}

func (e *encoder) writeDelayQueue(partition int) {
	var q stored.DelayQueue
	records := e.sortedDelayed(partition, bufferBytes)
	e.write(&q, codec.Fields{&q.Records: func() { writeItems(e, e.delayedCount(partition), records) }})
}

// writeIDs reads the ids twice, because their number comes first.
func (e *encoder) writeIDs() {
	mayBeRemembered := func(stored.IDPlace) bool { return true }
	if e.isExport {
		mayBeRemembered = e.mayBeRemembered(e.firstKept())
	}
	all := e.publishedIDs(mayBeRemembered, nil)
	count := 0
	for range all {
		count++
	}
	ids := *e.topic.IDs
	ids.Runs = nil
	ids.Depth = 0
	e.write(&ids, codec.Fields{&ids.Recent: func() { writeItems(e, count, all) }})
}
