package snapshot

import (
	"bytes"
	"fmt"
	"io"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A slowDisk caches only the last block, and counts its misses.
type slowDisk struct {
	disk
	last    remote.Block
	content string
	misses  int
}

func (d *slowDisk) Get(b remote.Block) (string, error) {
	if b != d.last {
		d.last = b
		d.content = strings.Clone(d.disk[b.Offset])
		d.misses++
	}
	return d.content, nil
}

func (d *slowDisk) Put(content []byte) (remote.Block, error) { return d.put(content), nil }

func (*slowDisk) Keep(b remote.Block) (remote.Block, error) { return b, nil }

func (*slowDisk) Sizes() (complete, small int64) { return 4096, 1024 }

type bytesInput struct{ *bytes.Reader }

func (in bytesInput) Position() int64 { return in.Size() - int64(in.Len()) }

func liveHeap() int {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc)
}

// topicsWithLongLists returns a topic with about 4 MB for each kind of list.
func topicsWithLongLists() map[string]stored.Topic {
	record := stored.Record{Text: strings.Repeat("x", 8000) + strings.Repeat("\x00", 24), Attributes: 24}
	dead := stored.Group{Places: make([]stored.Progress, 1), Causes: map[int64]stored.Cause{}}
	var delayed stored.DelayQueue
	var entries []stored.Entry
	var head stored.Entry
	for i := range int64(500) {
		letter := base.ConsumerRecord{Payload: record.Text, Delivery: 500 - i}
		dead.AddDeadLetter(base.Failure{Record: letter, Reason: strings.Repeat("r", int(i%3)), Time: time.UnixMilli(i)})
		due := stored.DueTime{Due: 1000 + i, Number: i}
		delayed.Records = append(delayed.Records, stored.Delayed{Time: due, Record: record, Relative: i%3 == 0})
		entries = append(entries, stored.Entry{State: stored.EntryState{Offset: i}, Record: record})
		head.Backlog = append(head.Backlog, stored.Numbered{Number: i, Record: record})
	}
	withWindow := func(entries ...stored.Entry) stored.Topic {
		return topicWith(stored.Group{Places: make([]stored.Progress, 1), Windows: []stored.Window{{Slots: entries}}})
	}
	ids := &stored.IDs{}
	for i := range int64(150_000) {
		place := stored.IDPlace{Offset: i, Number: 1}
		ids.Recent = append(ids.Recent, stored.ID{Hash: stored.HashID(fmt.Sprint(i)), Place: place})
	}
	slices.SortFunc(ids.Recent, stored.CompareIDs)
	logs := make([]stored.Partition, 1)
	return map[string]stored.Topic{
		"dead letters": topicWith(dead),
		"redeliveries": topicWith(stored.Group{Places: []stored.Progress{{Offered: dead.Dead}}}),
		"entries":      withWindow(entries...),
		"held back":    withWindow(head),
		"delayed":      {Partitions: logs, Delays: &stored.Delays{Partitions: []stored.DelayQueue{delayed}}},
		"ids":          {Partitions: logs, IDs: ids},
	}
}

// The test is not parallel, because it measures the heap of this process.
func TestStreamed_KeepsEachListOutOfMemory(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	const limit = 1 << 20
	topics := topicsWithLongLists()
	for name, topic := range topics {
		state := &stored.State{Topics: map[string]stored.Topic{"t": topic}}
		want := codec.Latest.Append(nil, state)
		file := &stored.File{Image: state, Shelved: map[string]stored.TopicBlocks{}}
		d := &slowDisk{}
		WriteBlocks(file, &block.Writer{From: d, To: d}, codec.Latest)

		before := liveHeap()
		written := NewStreamed(file, d)
		peak, writes := 0, 0
		require.NoError(t, written.Encode(codec.Latest, remote.Meter(func(int64) error {
			if writes++; writes%16 == 1 {
				peak = max(peak, liveHeap())
			}
			return nil
		}).Writer(io.Discard)))
		assert.Less(t, peak-before, limit, "Encode of %s", name)
		assert.LessOrEqual(t, d.misses, 2*len(d.disk), name)

		before = liveHeap()
		scanned := block.Must(Scan(codec.Latest, bytesInput{bytes.NewReader(want)}))
		assert.Less(t, liveHeap()-before, limit, "Scan of %s", name)

		for _, s := range []*Streamed{written, scanned} {
			var got bytes.Buffer
			require.NoError(t, s.Encode(codec.Latest, &got))
			assert.Zero(t, bytes.Compare(want, got.Bytes()), name)
		}
		for i := int64(0); name == "ids" && i < 150_000; i += 997 {
			place, found := scanned.File.Image.Topics["t"].IDs.FindInRuns(scanned, stored.HashID(fmt.Sprint(i)))
			require.True(t, found && place.Offset == i, i)
		}
	}
}

func scanTopic(topic stored.Topic) (*Streamed, error) {
	data := codec.Latest.Append(nil, stored.State{Topics: map[string]stored.Topic{"t": topic}})
	return Scan(codec.Latest, bytesInput{bytes.NewReader(data)})
}

func TestScan_KeepsWhatTheCoreMustKnowWithoutABlock(t *testing.T) {
	redelivery := stored.Entry{State: stored.EntryState{Letter: true}, Backlog: []stored.Numbered{{Number: 7}}}
	topic := topicWith(stored.Group{Windows: []stored.Window{{Slots: []stored.Entry{redelivery}}}})
	topic.IDs = &stored.IDs{Ended: 2, Recent: []stored.ID{{Place: stored.IDPlace{Number: 3, Gone: true}}}}
	got := block.Must(scanTopic(topic)).File.Image.Topics["t"]
	assert.EqualValues(t, 7, got.Groups["g"].Windows[0].Slots[0].State.HeldFrom)
	assert.EqualValues(t, 3, got.IDs.Runs[stored.RootNode][0].Newest)
}

// MV-04
func TestScan_RefusesUnsortedDelayedRecords(t *testing.T) {
	record := stored.Record{Text: strings.Repeat("\x00", 24), Attributes: 24}
	records := []stored.Delayed{{Record: record}, {Time: stored.DueTime{Due: 5}, Record: record}}
	topic := stored.Topic{Delays: &stored.Delays{Partitions: []stored.DelayQueue{{Records: records}}}}
	block.Must(scanTopic(topic))
	slices.Reverse(records)
	_, err := scanTopic(topic)
	require.ErrorContains(t, err, "delayed record")
}

func TestSortedDelayed_ReadsTheBlocksOfManyRunsFewTimes(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	d := &slowDisk{}
	runs := make([]stored.Run, 100)
	for i := range runs {
		records := make([]stored.Delayed, 500)
		for k := range records {
			records[k].Time = stored.DueTime{Due: 2 + random.Int64N(1e6), Number: int64(500*i + k)}
		}
		runs[i] = newRun(records, &block.Writer{To: d})
		if i%2 == 1 {
			runs[i].Firsts = nil // as in a run of level 5
		}
		for _, k := range random.Perm(500)[:50] {
			runs[i].Remove(d, int64(k))
		}
	}
	runs[0].Moved = -1e5 // before 1970
	delays := &stored.Delays{Partitions: []stored.DelayQueue{{Runs: runs}}}
	r := &topicReader{topic: stored.Topic{Delays: delays}, from: d}
	want := slices.SortedFunc(r.delayed(0), stored.CompareDelayed)
	for buffer, reads := range map[int]int{bufferBytes: 2, 1: 5} {
		d.misses = 0
		assert.True(t, slices.Equal(want, slices.Collect(r.sortedDelayed(0, buffer))))
		assert.Less(t, d.misses, reads*len(d.disk))
	}
}

func TestCauseList_ReadsAgainOnlyForManyDifferentReasons(t *testing.T) {
	for reasons, wantedPasses := range map[int64]int{10: 0, 1000: 4} {
		g := stored.Group{Causes: map[int64]stored.Cause{}}
		list := newCauseList(1000, 0)
		var letters []base.Failure
		for i := range int64(1000) {
			cause := stored.Cause{Reason: fmt.Sprintf("%100d", i%reasons), Time: i}
			letters = append(letters, cause.Failure(base.ConsumerRecord{Delivery: 37 * i}))
			g.AddDeadLetter(letters[i])
			list.add(&letters[i])
		}
		passes := 0
		got := slices.Collect(list.sorted(func(yield func(base.Failure) bool) {
			passes++
			slices.Values(letters)(yield)
		}))
		assert.Equal(t, codec.Latest.Append(nil, g.Causes), codec.Latest.Append(nil, got))
		assert.Equal(t, wantedPasses, passes)
	}
}
