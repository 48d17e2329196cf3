package snapshot

import (
	"encoding/binary"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Package file salvages files after random damage. These tests have the states that chance seldom hits.

// A disk has the content of each block by its offset. A damaged block is empty.
type disk []string

func (d *disk) Get(b remote.Block) (string, error) {
	if (*d)[b.Offset] == "" {
		return "", broker.ErrDamaged
	}
	return (*d)[b.Offset], nil
}

func (d *disk) put(content []byte) remote.Block {
	*d = append(*d, string(content))
	return remote.Block{Offset: int64(len(*d) - 1), Size: int64(len(content))}
}

// queue writes a block of two items for each letter of the layout. An x is a damaged block. The items count from 0.
func (d *disk) queue(layout string, item func(number int64) []byte) *block.Queue {
	q := &block.Queue{}
	for _, letter := range layout {
		first := item(q.End)
		items := slices.Concat(first, item(q.End+1))
		content := binary.LittleEndian.AppendUint32(items, uint32(len(first)))
		content = binary.LittleEndian.AppendUint32(content, uint32(len(items)))
		if letter == 'x' {
			content = nil
		}
		q.Blocks = append(q.Blocks, block.Span{Block: d.put(content), First: q.End, Count: 2})
		q.End += 2
	}
	return q
}

// salvage salvages a file with this topic, and returns a reader of the result.
func (d *disk) salvage(topic stored.Topic, blocks stored.TopicBlocks) (*topicReader, []remote.Loss) {
	file := &stored.File{
		Image:   &stored.State{Topics: map[string]stored.Topic{"t": topic}},
		Shelved: map[string]stored.TopicBlocks{"t": blocks},
	}
	var report remote.Damage
	DropDamaged(file, d, &report)
	return readersOf(file, d)[0], report.Losses
}

func topicWith(g stored.Group) stored.Topic {
	return stored.Topic{Partitions: make([]stored.Partition, len(g.Places)), Groups: map[string]stored.Group{"g": g}}
}

func recordAt(offset int64) stored.Record { return stored.Record{Text: fmt.Sprint(offset)} }

// MV-06. Otherwise an innocent record could become a dead letter at its first failure.
func TestDropDamaged_TheAttemptsOfARecordAreLostWithIt(t *testing.T) {
	for layout, want := range map[string]struct {
		next     string
		failures int
		bits     uint64
	}{
		".x.": {"4", 0, 0b10},
		"x..": {"2", 2, 0b11},
		"..x": {"2", 2, 0b11},
	} {
		var d disk
		log := d.queue(layout, func(offset int64) []byte { return recordAt(offset).AppendItem(nil) })
		places := []stored.Progress{{Committed: 2, Failures: 2}, {}}
		topic := topicWith(stored.Group{Places: places, Suspects: 0b11, Resting: 0b11})
		topic.Partitions[0].Base = log.End
		r, _ := d.salvage(topic, stored.TopicBlocks{Records: []block.Queue{*log, {}}})
		g := r.topic.Groups["g"]
		assert.Equal(t, want.next, r.record(0, g.Places[0].Committed).Text, layout)
		assert.Equal(t, want.failures, g.Places[0].Failures, layout)
		assert.Equal(t, []uint64{want.bits, want.bits}, []uint64{g.Suspects, g.Resting}, layout)
	}
}

// MV-06. The head has the offset 10. The blocks have the offsets from 11 on, and the memory has 20 and 21.
func TestDropDamaged_KeepsTheOtherRecordsOfAKeyInOrder(t *testing.T) {
	lostHead := remote.Loss{Kind: remote.LostRecords, Topic: "t", Group: "g", Count: 1}
	lostHead.Offsets = []remote.Range{{First: 10, Last: 10}}
	lostAmong := func(first, last int64) remote.Loss {
		offsets := []remote.Range{{First: first, Last: last}}
		return remote.Loss{Kind: remote.LostHeldBack, Topic: "t", Group: "g", Count: 2, Offsets: offsets}
	}
	for name, c := range map[string]struct {
		head, heldBack string // layouts
		hasRedelivery  bool   // of the offset 5
		want           []int64
		losses         []remote.Loss
	}{
		"first block":           {".", "x.", false, []int64{10, 13, 14, 20, 21}, []remote.Loss{lostAmong(11, 12)}},
		"last block":            {".", ".x", false, []int64{10, 11, 12, 20, 21}, []remote.Loss{lostAmong(13, 19)}},
		"head":                  {"x", ".", false, []int64{11, 12, 20, 21}, []remote.Loss{lostHead}},
		"head and all blocks":   {"x", "x", false, []int64{20, 21}, []remote.Loss{lostAmong(11, 19), lostHead}},
		"head, with redelivery": {"x", ".", true, []int64{5, 11, 12, 20, 21}, []remote.Loss{lostHead}},
	} {
		var d disk
		held := func(offset int64) stored.Numbered { return stored.Numbered{Number: offset, Record: recordAt(offset)} }
		head := d.queue(c.head, func(int64) []byte { return recordAt(10).AppendItem(nil) })
		location := stored.Locate(head, 0, stored.RecordItem)
		size := recordAt(10).Size()
		w := stored.Window{Records: 99, Bytes: 99, Slots: []stored.Entry{{
			State:   stored.EntryState{Offset: 10, Key: 7, Size: size, Stored: location},
			Shelved: d.queue(c.heldBack, func(n int64) []byte { return held(11 + n).AppendItem(nil) }),
			Backlog: []stored.Numbered{held(20), held(21)},
		}}}
		place := stored.Progress{Committed: 30}
		if c.hasRedelivery {
			state := stored.EntryState{Offset: 5, Key: 7, Letter: true}
			w.Slots = append(w.Slots, stored.Entry{State: state, Record: recordAt(5)})
			place.Letters = 1
		}
		topic := topicWith(stored.Group{Places: []stored.Progress{place}, Windows: []stored.Window{w}})
		r, losses := d.salvage(topic, stored.TopicBlocks{})
		assert.Equal(t, c.losses, losses, name)

		g := r.wholeGroup("g")
		var got []int64
		for _, record := range windowRecords(&g) {
			assert.Equal(t, recordAt(record.from.offset), record.Record, name)
			got = append(got, record.from.offset)
		}
		assert.Equal(t, c.want, got, name)
		records := len(c.want) - place.Letters
		assert.Equal(t, []int{records, records * size}, []int{g.Windows[0].Records, g.Windows[0].Bytes}, name)
	}
}

// MV-06. The first redelivery is a suspect that has failed twice.
func TestDropDamaged_KeepsTheOtherRedeliveriesInOrder(t *testing.T) {
	for name, c := range map[string]struct {
		layout   string
		inMemory []base.ConsumerRecord
		want     []string // offset and failed attempts
		suspects uint64
		offered  uint64
	}{
		"first block":             {"x.", nil, []string{"2 0", "3 0"}, 0b10, 0b11},
		"last block":              {".x", nil, []string{"0 2", "1 0"}, 0b11, 0b11},
		"all blocks, with memory": {"x", []base.ConsumerRecord{{Offset: 9}}, []string{"9 0"}, 0b10, 0b11},
		"all":                     {"x", nil, nil, 0b10, 0b10},
	} {
		var d disk
		q := d.queue(c.layout, func(offset int64) []byte {
			return (&stored.DeadLetter{Record: base.ConsumerRecord{Offset: offset}}).AppendItem(nil, codec.Latest)
		})
		placeholder := []base.ConsumerRecord{{Attempt: 2}}
		place := stored.Progress{Letters: q.Len() + len(c.inMemory), Offered: slices.Concat(placeholder, c.inMemory)}
		letters := map[string]*stored.DeadLetterBlocks{"g": {Offered: map[int]*block.Queue{0: q}}}
		r, losses := d.salvage(
			topicWith(stored.Group{Places: []stored.Progress{place, {}}, SuspectLetters: 0b11, Offered: 0b11}),
			stored.TopicBlocks{Letters: letters},
		)
		assert.Same(t, q, letters["g"].Offered[0], "a running broker shares the map")
		assert.Equal(t, []remote.Loss{{Kind: remote.LostDeadLetters, Topic: "t", Group: "g", Count: 2}}, losses, name)

		var got []string
		for record := range r.redeliveries("g", 0) {
			got = append(got, fmt.Sprint(record.Offset, record.Attempt))
		}
		assert.Equal(t, c.want, got, name)
		g := r.topic.Groups["g"]
		assert.Equal(t, len(c.want), g.Places[0].Letters, name)
		assert.Equal(t, []uint64{c.suspects, c.offered}, []uint64{g.SuspectLetters, g.Offered}, name)
	}
}

// MV-06. The records are due from 100 on, and those at 101 and 104 are cancelled.
func TestDropDamaged_ACancelledRecordStaysCancelled(t *testing.T) {
	period := func(from, until int64) remote.Period {
		return remote.Period{From: time.UnixMilli(from), Until: time.UnixMilli(until)}
	}
	for layout, want := range map[string]struct {
		left []int64
		lost int64
		due  remote.Period
	}{
		"x..": {[]int64{102, 103, 105}, 1, period(100, 102)},
		".x.": {[]int64{100, 105}, 2, period(101, 104)},
		"..x": {[]int64{100, 102, 103}, 1, remote.Period{From: time.UnixMilli(103)}},
	} {
		var d disk
		run := stored.Run{Next: stored.DueTime{Due: 100}, Records: *d.queue(layout, func(n int64) []byte {
			return stored.Delayed{Time: stored.DueTime{Due: 100 + n}}.AppendItem(nil)
		})}
		run.Remove(&d, 1)
		run.Remove(&d, 4)
		delays := &stored.Delays{Partitions: []stored.DelayQueue{{Runs: []stored.Run{run}}}, Blocked: 1, Quarantined: 1}
		topic := stored.Topic{Partitions: make([]stored.Partition, 1), Delays: delays}
		r, losses := d.salvage(topic, stored.TopicBlocks{})
		loss := remote.Loss{Kind: remote.LostDelayed, Topic: "t", Count: want.lost, Due: want.due}
		assert.Equal(t, []remote.Loss{loss}, losses, layout)

		var left []int64
		for record := range r.delayed(0) {
			left = append(left, record.Time.Due)
		}
		require.Equal(t, want.left, left, layout)
		assert.Equal(t, len(left), r.delayedCount(0), layout)
		assert.Equal(t, left[0], r.topic.Delays.Partitions[0].Runs[0].Next.Due, layout)
		assert.Zero(t, r.topic.Delays.Blocked|r.topic.Delays.Quarantined, layout)
	}
}

// MV-06. Otherwise a send with an id would still fail after the salvage.
func TestDropDamaged_KeepsNoRunOfIDsWithADamagedPart(t *testing.T) {
	for _, isFilterDamaged := range []bool{true, false} {
		var d disk
		run := stored.IDRun{Filter: d.put(nil)}
		var want []remote.Loss
		if !isFilterDamaged {
			run.AddBlock(stored.IDBlock{Block: remote.Block{Offset: run.Filter.Offset, Size: stored.IDItemBytes}})
			run.Filter = d.put([]byte("intact"))
			want = []remote.Loss{{Kind: remote.LostIDs, Topic: "t", Count: 1}}
		}
		ids := &stored.IDs{Runs: map[int64][]stored.IDRun{stored.RootNode: {run}}}
		r, losses := d.salvage(stored.Topic{Partitions: make([]stored.Partition, 1), IDs: ids}, stored.TopicBlocks{})
		assert.Empty(t, r.topic.IDs.Runs)
		assert.Equal(t, want, losses)
	}
}
