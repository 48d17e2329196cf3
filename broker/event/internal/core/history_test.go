package core

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const kib = 1 << 10

func newHistoryReplica(t *testing.T, maxBytes int64) *replica {
	return newEmptyReplica(t, 1, broker.Options{MaxPayload: 64 * kib, MaxBytes: maxBytes})
}

// retain gives a topic with two partitions and the group g a history, and creates them if they are missing.
func (r *replica) retain(topic string, limits base.Retention) {
	r.call(1, func() {
		block.Must(r.Broker.Create(topic, 2))
		block.Must(r.Broker.CreateGroup(topic, "g", base.ByPartition))
		block.Must(r.Broker.Retain(topic, limits))
	})
}

// pass lets records of this size enter the history of partition 1.
func (r *replica) pass(topic string, records, size int) {
	payload := strings.Repeat("x", size-56) // the rest is what each sent record counts (OP-03)
	for range records {
		r.call(1, func() {
			block.Must(r.Send(topic, payload, base.SendOptions{Partition: new(1)}, false))
			block.Must(r.Broker.SeekTo(topic, "g", base.End))
		})
	}
}

// kept returns the number of records in the history of each topic.
func (r *replica) kept(topics ...string) (records []int64) {
	for _, topic := range topics {
		v := block.Must(r.Broker.View(topic))
		records = append(records, v.History().Records)
		v.Close()
	}
	return records
}

// pieceEnds returns the ends of the pieces of the topic t.
func (r *replica) pieceEnds() (ends []int64) {
	for _, p := range block.Must(r.Broker.topics.find("t")).partitions[1].pieces {
		ends = append(ends, p.End)
	}
	return ends
}

// EX-46
func TestHistory_APieceSpansASixteenthOfTheDuration(t *testing.T) {
	r := newHistoryReplica(t, 0)
	r.retain("t", base.Retention{Duration: 1600 * time.Millisecond, MaxBytes: 1 << 30})
	r.pass("t", 2, 64*kib)
	for _, r.now = range []int64{1200, 1300, 1301} {
		r.pass("t", 1, kib)
	}
	assert.Equal(t, []int64{1, 2, 4, 5}, r.pieceEnds())
}

// EX-46
func TestHistory_APieceCountsASixteenthOfTheBytes(t *testing.T) {
	r := newHistoryReplica(t, 0)
	r.retain("t", base.Retention{MaxBytes: 1 << 30})
	r.pass("t", 1, 31*kib)
	for range 3 {
		r.now += 1000 // without a duration, the time ends no piece
		r.pass("t", 1, kib)
	}
	assert.Equal(t, []int64{1, 3, 4}, r.pieceEnds())
}

// EX-45
func TestHistory_GivesWayAfterAnotherHasEnded(t *testing.T) {
	r := newHistoryReplica(t, 3*kib)
	r.retain("ended", base.Retention{MaxBytes: 1 << 30})
	r.pass("ended", 1, kib)
	r.retain("ended", base.Retention{})
	assert.Nil(t, block.Must(r.Broker.topics.find("ended")).history)

	r.retain("t", base.Retention{MaxBytes: 1 << 30})
	r.pass("t", 5, kib)
	assert.Equal(t, []int64{3}, r.kept("t"))
}

// FI-12
func TestShedHistory_DropsAPartOfTheLargest(t *testing.T) {
	for size, want := range map[int][]int64{
		64 * kib: {12, 4, 14}, // a sixteenth
		8 * kib:  {10, 4, 10}, // the minimum
	} {
		r := newHistoryReplica(t, 0)
		for topic, records := range map[string]int{"a": 12, "b": 4, "c": 16} {
			r.retain(topic, base.Retention{MaxBytes: 1 << 30})
			r.pass(topic, records, size)
		}
		r.call(1, func() { assert.True(t, r.ShedHistory()) })
		assert.Equal(t, want, r.kept("a", "b", "c"))
	}
}

// FI-12
func TestShedHistory_SaysWhenNothingIsLeft(t *testing.T) {
	r := newHistoryReplica(t, 0)
	r.retain("t", base.Retention{MaxBytes: 1 << 30})
	r.pass("t", 1, kib)
	r.call(1, func() { assert.True(t, r.ShedHistory()) })
	r.call(1, func() { assert.False(t, r.ShedHistory()) })
}

func TestDropPiece_CountsTheFreedBytesOfTheFirstBlock(t *testing.T) {
	spans := []block.Span{
		{Block: remote.Block{Size: 1000}, First: 0, Count: 10},
		{Block: remote.Block{Size: 2000}, First: 10, Count: 10},
	}
	first, second := int64(stored.BytesOf(&spans[0])), int64(stored.BytesOf(&spans[1]))
	for piece, want := range map[stored.Piece]block.Queue{
		{End: 5, Bytes: 300}:                    {First: 5, End: 20, Blocks: spans, Freed: 400},
		{End: 10, Bytes: first - 100}:           {First: 10, End: 20, Blocks: spans[1:]},
		{End: 12, Bytes: first + 200}:           {First: 12, End: 20, Blocks: spans[1:], Freed: 300},
		{End: 21, Bytes: first + second + 1000}: {First: 20, End: 20, Blocks: spans[2:]}, // ends in memory
	} {
		q := block.Queue{First: 1, End: 20, Blocks: spans, Freed: 100}
		p := partition{onDisk: &q, pieces: []stored.Piece{piece}, topic: &topicState{history: &history{}}}
		p.log.StartAt(q.End)
		p.log.Append(logRecord{})
		p.dropPiece()
		assert.Equal(t, want, q, "%+v", piece)
	}
}

func TestPassedBlocks_AreThoseThatNoGroupNeeds(t *testing.T) {
	r := newHistoryReplica(t, 0)
	r.retain("t", base.Retention{MaxBytes: 1 << 30})
	r.pass("t", 4, kib)
	r.seekTo(1, 2)
	first, second := remote.Block{Size: 1}, remote.Block{Size: 2}
	r.topic.useLogBlocks([]block.Queue{
		{Blocks: []block.Span{{Block: first}}},
		{Blocks: []block.Span{{Block: second, Count: 2}, {First: 2, Count: 2}}},
	})
	assert.Equal(t, []remote.Block{first, second}, slices.Collect(r.PassedBlocks))
	for range r.PassedBlocks {
		break // it would panic if it went on
	}
}

func TestHistory_AGroupByKeyStillReplaysAfterARestart(t *testing.T) {
	r := newHistoryReplica(t, 0)
	r.retain("t", base.Retention{MaxBytes: 1 << 30})
	r.pass("t", 2, kib)
	r.call(1, func() {
		block.Must(r.Broker.CreateGroup("t", "late", base.ByKey))
		block.Must(r.Broker.Seek("t", "late", 1, 0))
	})
	r.restart()
	assert.EqualValues(t, 2, r.Snapshot().Topics["t"].Groups["late"].Windows[1].Replays)
}

func TestFullError_SaysWhyTheFirstGroupIsBehind(t *testing.T) {
	r := newHistoryReplica(t, 0)
	r.retain("t", base.Retention{MaxBytes: 1 << 30})
	r.pass("t", 1, kib)
	r.send(1, "a")
	r.call(1, func() {
		block.Must(r.Broker.CreateGroup("t", "ahead", base.ByPartition))
		block.Must(r.Broker.SeekTo("t", "ahead", base.End))
		block.Must(r.Broker.CreateGroup("t", "last", base.ByPartition))
	})
	reason := func() string { return r.topic.fullError(1, "no room").Error() }
	assert.Regexp(t, `group "g" has not acknowledged offset 1 of partition 1$`, reason())
	r.seekTo(1, 0)
	assert.Contains(t, reason(), `group "last"`, "the history has room for the replay")
	r.retain("t", base.Retention{MaxBytes: kib})
	assert.Contains(t, reason(), "because it replays the history, and has used up the history's max_bytes")
	r.call(1, func() { block.Must(r.Broker.SetPaused("t", "g", true)) })
	assert.Contains(t, reason(), "because it is paused")
}
