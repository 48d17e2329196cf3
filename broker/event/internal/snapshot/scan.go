package snapshot

import (
	"encoding/binary"
	"io"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Scan implements [remote.Scanner]. The result has its lists in blocks, as after [WriteBlocks] at the latest level.
//
// Scan validates the form of the records, the ids, what a block cannot hold exactly, and that the input refers to no
// block. It leaves the rest to [AdoptFile].
func Scan(level codec.Level, in remote.Input) (_ *Streamed, err error) {
	defer remote.CatchBlockError(&err)
	recorder := &extentRecorder{Input: in}
	d := newDecoder(level, recorder)
	blocks := newExtentReader(level, in)
	state := &stored.State{}
	file := &stored.File{Image: state, Shelved: map[string]stored.TopicBlocks{}}
	d.read(state, codec.Fields{&state.Topics: func() {
		state.Topics = map[string]stored.Topic{}
		for range decode[int](d) {
			name := decode[string](d)
			s := &scanner{decoder: d, in: recorder, blocks: blocks}
			state.Topics[name], file.Shelved[name] = s.scanTopic()
		}
	}})
	return &Streamed{File: file, BlockReader: blocks}, nil
}

// demand fails like [block.Must] unless this part of a state is valid.
func demand(isValid bool, part string) {
	if !isValid {
		block.Must(0, malformed(part))
	}
}

// A decoder reads the parts of an encoded state.
type decoder struct {
	bytes  codec.Reader
	values *codec.Decoder // reads bytes
}

func newDecoder(level codec.Level, from codec.Reader) *decoder {
	return &decoder{from, level.NewDecoder(from)}
}

func (d *decoder) read(pointer any, fields codec.Fields) {
	block.Must(0, d.values.Read(pointer, fields))
}

func decode[T any](from *decoder) (value T) {
	from.read(&value, nil)
	return value
}

// decodeList reads a list, whose elements the function reads.
func decodeList[T any](from *decoder, read func(i int) T) (list []T) {
	for i := range decode[int](from) {
		list = append(list, read(i))
	}
	return list
}

// convertItem reads a value, and appends it as the item of a block.
func convertItem[T interface{ AppendItem([]byte) []byte }](from *decoder, dst []byte) []byte {
	return decode[T](from).AppendItem(dst)
}

// convertRecord is [convertItem] for a [stored.Record], which it also validates. Package codec would allocate each
// text, which makes a restore much slower.
func convertRecord(from *decoder, dst []byte) []byte {
	item := len(dst)
	dst = stored.Record{}.AppendItem(dst)
	text := len(dst)
	length := block.Must(binary.ReadVarint(from.bytes))
	longest := base.MaxRecordSize(&broker.Limits{MaxPayload: broker.MaxMaxPayload})
	demand(length <= int64(longest)+stored.DueBytes, "record")
	dst = append(dst, make([]byte, max(length, 0))...)
	block.Must(io.ReadFull(from.bytes, dst[text:]))
	size := block.Must(binary.ReadVarint(from.bytes))
	stored.Record{Attributes: int32(size)}.AppendItem(dst[:item]) // overwrites only what comes before the text
	demand(size == int64(int32(size)) && stored.RecordIn(dst[item:]).IsValid(), "record")
	return dst
}

// A scanner reads one topic. It is the counterpart of an [encoder].
type scanner struct {
	*decoder // reads in
	in       *extentRecorder
	blocks   *extentReader
	item     []byte // is reused

	entryRecords map[entryRecord]*stored.Location
	delayedIDs   []stored.ID // as if IDs.Moved were 0, because that comes later
}

func (s *scanner) scanTopic() (stored.Topic, stored.TopicBlocks) {
	var t stored.Topic
	blocks := stored.TopicBlocks{Letters: map[string]*stored.DeadLetterBlocks{}}
	s.entryRecords = map[entryRecord]*stored.Location{}
	s.read(&t, codec.Fields{
		&t.Partitions: func() { blocks.Records = decodeList(s.decoder, s.scanLog) },
		&t.Groups: func() {
			t.Groups = map[string]stored.Group{}
			for range decode[int](s.decoder) {
				name := decode[string](s.decoder)
				t.Groups[name], blocks.Letters[name] = s.scanGroup()
			}
		},
		&t.Delays: func() { t.Delays = s.scanDelays() },
		&t.IDs:    func() { t.IDs = s.scanIDs(len(blocks.Records)) },
	})
	for _, log := range blocks.Records {
		t.Partitions = append(t.Partitions, stored.Partition{Base: log.End})
	}
	s.addDelayedIDs(&t)
	return t, blocks
}

// scanQueue reads a list into a queue that begins with this number. describe is like [block.Writer.Describe].
func (s *scanner) scanQueue(
	first int64, convert func(*decoder, []byte) []byte, describe func(*block.Span, []byte),
) block.Queue {
	q := extentQueue{scanner: s, convert: convert, queue: block.Queue{First: first, End: first}}
	for range decode[int](s.decoder) {
		s.in.begin()
		s.item = convert(s.decoder, s.item[:0])
		if describe != nil {
			describe(&q.span, s.item)
		}
		q.add(s.item)
	}
	return q.flush()
}

func (s *scanner) scanLog(int) (log block.Queue) {
	var p stored.Partition
	s.read(&p, codec.Fields{&p.Records: func() {
		log = s.scanQueue(p.Base, convertRecord, stored.DescribeRecord)
	}})
	return log
}

func (s *scanner) scanDelays() *stored.Delays {
	if !decode[bool](s.decoder) {
		return nil
	}
	d := &stored.Delays{}
	s.read(d, codec.Fields{&d.Partitions: func() { d.Partitions = decodeList(s.decoder, s.scanDelayQueue) }})
	return d
}

func (s *scanner) scanDelayQueue(partition int) stored.DelayQueue {
	var q stored.DelayQueue
	var runs []stored.Run
	s.read(&q, codec.Fields{&q.Records: func() { runs = s.scanRuns(partition) }})
	demand(len(q.Runs) == 0, "delayed record")
	q.Runs = runs
	return q
}

// scanRuns reads the delayed records of a partition. Relative records get their own run.
func (s *scanner) scanRuns(partition int) (runs []stored.Run) {
	type openRun struct {
		stored.Run
		extentQueue
	}
	open := map[bool]*openRun{} // by Relative
	var last stored.DueTime
	for range decode[int](s.decoder) {
		s.in.begin()
		d := decode[stored.Delayed](s.decoder)
		demand(validDelayed(d) && last.Compare(d.Time) <= 0, "delayed record")
		last = d.Time
		run := open[d.Relative]
		if run == nil {
			run = &openRun{
				stored.Run{Next: d.Time, Relative: d.Relative},
				extentQueue{scanner: s, convert: convertItem[stored.Delayed]},
			}
			open[d.Relative] = run
		}
		if run.span.Count == 0 {
			run.AddFirst(d.Time)
		}
		if hash := d.Record.IDHash(); !hash.IsZero() {
			run.AddID(d.Time)
			s.delayedIDs = append(s.delayedIDs, new(stored.IDs).DelayedID(hash, partition, &d))
		}
		s.item = d.AppendItem(s.item[:0])
		run.add(s.item)
	}
	for _, run := range []*openRun{open[false], open[true]} {
		if run != nil {
			run.Records = run.flush()
			runs = append(runs, run.Run)
		}
	}
	return runs
}
