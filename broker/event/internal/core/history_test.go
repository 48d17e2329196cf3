package core

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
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

// segmentEnds returns the ends of the segments of the topic t.
func (r *replica) segmentEnds() (ends []int64) {
	for _, p := range block.Must(r.Broker.topics.find("t")).partitions[1].segments {
		ends = append(ends, p.End)
	}
	return ends
}

// EX-46
func TestHistory_ASegmentSpansASixteenthOfTheDuration(t *testing.T) {
	r := newHistoryReplica(t, 0)
	r.retain("t", base.Retention{Duration: 1600 * time.Millisecond, MaxBytes: 1 << 30})
	r.pass("t", 2, 64*kib)
	for _, r.now = range []int64{1200, 1300, 1301} {
		r.pass("t", 1, kib)
	}
	assert.Equal(t, []int64{1, 2, 4, 5}, r.segmentEnds())
}

// EX-46
func TestHistory_ASegmentCountsASixteenthOfTheBytes(t *testing.T) {
	r := newHistoryReplica(t, 0)
	r.retain("t", base.Retention{MaxBytes: 1 << 30})
	r.pass("t", 1, 31*kib)
	for range 3 {
		r.now += 1000 // without a duration, the time ends no segment
		r.pass("t", 1, kib)
	}
	assert.Equal(t, []int64{1, 3, 4}, r.segmentEnds())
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

func TestDropSegment_CountsTheFreedBytesOfTheFirstBlock(t *testing.T) {
	spans := []block.Span{
		{Block: remote.Block{Size: 1000}, First: 0, Count: 10},
		{Block: remote.Block{Size: 2000}, First: 10, Count: 10},
	}
	first, second := int64(stored.BytesOf(&spans[0])), int64(stored.BytesOf(&spans[1]))
	for segment, want := range map[stored.Segment]block.Queue{
		{End: 5, Bytes: 300}:                    {First: 5, End: 20, Blocks: spans, Freed: 400},
		{End: 10, Bytes: first - 100}:           {First: 10, End: 20, Blocks: spans[1:]},
		{End: 12, Bytes: first + 200}:           {First: 12, End: 20, Blocks: spans[1:], Freed: 300},
		{End: 21, Bytes: first + second + 1000}: {First: 20, End: 20, Blocks: spans[2:]}, // ends in memory
	} {
		q := block.Queue{First: 1, End: 20, Blocks: spans, Freed: 100}
		p := partition{onDisk: &q, segments: []stored.Segment{segment}}
		p.log.StartAt(q.End)
		p.log.Append(logRecord{})
		p.dropSegment()
		assert.Equal(t, want, q, "%+v", segment)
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
	assert.Contains(t, reason(), `group "g" has not acknowledged offset 1 of partition 1, because it has no members`)
	r.seekTo(1, 0)
	assert.Contains(t, reason(), `group "last"`, "the history has room for the replay")
	r.retain("t", base.Retention{MaxBytes: kib})
	assert.Contains(t, reason(), "because it replays the history, and has used up the history's max_bytes")
	r.call(1, func() { block.Must(r.Broker.SetPaused("t", "g", true)) })
	assert.Contains(t, reason(), "because it is paused")
	assert.Contains(t, reason(), "`eventbroker copy --capacity`")
}

var forASecond = base.Retention{Duration: time.Second, MaxBytes: 1 << 30}

// EX-46
func TestHistory_ASegmentExpiresAfterTheDuration(t *testing.T) {
	for _, level := range []codec.Level{beforeReplays, codec.Replays} {
		r := newHistoryReplica(t, 0)
		r.level = level
		r.retain("t", forASecond)
		r.expireAt(r.now) // the first call searches all topics in any case
		r.pass("t", 1, kib)
		assert.False(t, r.expireAt(2000))
		assert.True(t, r.expireAt(2001))
	}
}

// EX-46. The next call may have an earlier time than a call that has left no trace.
func TestHistory_AnExpiredSegmentGoesWhenTheGroupHasPassedIt(t *testing.T) {
	for _, passedAt := range []int64{2000, 2001} {
		r := newHistoryReplica(t, 0)
		r.retain("t", forASecond)
		r.pass("t", 1, kib)
		r.rewind(0)
		assert.False(t, r.expireAt(2001))
		r.now = passedAt
		r.rewind(base.End)
		if passedAt < 2001 {
			assert.True(t, r.expireAt(2001))
		}
		assert.Empty(t, r.segmentEnds())
	}
}

// EX-46. Calls hide an expired segment, so only its bytes show whether a timer has dropped it.
func TestHistory_FreesItsMemoryWithoutACall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, topic := newTopic(t)
		block.Must(b.CreateGroup("t", "g", base.ByPartition))
		block.Must(b.Retain("t", forASecond))
		for range 2 {
			block.Must(topic.Publish(0, "a"))
			block.Must(b.SeekTo("t", "g", base.End))
			time.Sleep(500 * time.Millisecond)
		}
		time.Sleep(time.Second)
		v := block.Must(b.View("t"))
		defer v.Close()
		assert.Zero(t, v.topic.history.bytes)
	})
}

// EX-46
func TestRetain_BringsBackNoRecordIfTheTimerIsLate(t *testing.T) {
	b, topic := newTopic(t)
	block.Must(b.CreateGroup("t", "g", base.ByPartition))
	block.Must(b.Retain("t", base.Retention{Duration: time.Hour, MaxBytes: kib}))
	block.Must(topic.Publish(0, "a"))
	block.Must(b.SeekTo("t", "g", base.End))
	b.createdAt += 2 * time.Hour.Milliseconds()
	block.Must(b.Retain("t", base.Retention{MaxBytes: kib}))
	assert.Zero(t, block.Must(b.SeekTo("t", "g", 0)).Lag)
}

// EX-47. The records are older than the history, so the invariants also check that Retain counts them.
func TestHistory_AStartFindsTheLatestRecordOfASegment(t *testing.T) {
	r := newReplica(t, 2, 1)
	r.join(1, "g", "m", base.Rules{})
	r.sendWith(base.SendOptions{Time: time.UnixMilli(900)})
	r.sendWith(base.SendOptions{Time: time.UnixMilli(100)})
	r.retainBytes(kib)
	r.diskFull = true // so the records share a segment
	r.rewind(base.End)
	assert.EqualValues(t, 2, r.rewind(500))
}

// EX-49
func TestHistory_AnOldClientLeavesARecordUnsettled(t *testing.T) {
	r := newMixedReplica(t, 2, 1)
	r.retainBytes(kib)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a")
	r.take(m, 1)
	r.send(0, "b")
	r.atLevel(beforeReplays, func() { r.take(m, 1) })
	assert.Equal(t, []int64{0}, r.kept("t"))
}

// EX-46
func TestHistory_WaitsForAReplayInAWindowOnlyForANewClient(t *testing.T) {
	for level, expires := range map[codec.Level]bool{beforeReplays: true, codec.Replays: false} {
		r := newMixedReplica(t, 1, 1)
		r.level = level
		r.call(1, func() { block.Must(r.Broker.Retain("t", forASecond)) })
		m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
		r.send(0, "a")
		r.settle(m, r.take(m, 1)[0], base.Ack)
		r.rewind(0)
		r.take(m, 1)
		assert.Equal(t, expires, r.expireAt(2001), "level %d", level)
	}
}

func TestHistory_ShowsACutWhileRecordsAreMissing(t *testing.T) {
	r := newHistoryReplica(t, 0)
	cutAt := func(now int64) (at time.Time) {
		r.now = now
		r.call(1, func() { at = View{r.topic}.HistoryCutAt() })
		return at
	}
	r.retain("t", forASecond)
	r.pass("t", 2, 64*kib)
	assert.Zero(t, cutAt(1000))
	r.now = 1500
	r.call(1, func() { r.ShedHistory() })
	assert.Equal(t, time.UnixMilli(1500), cutAt(2000))
	r.expireAt(2001)
	assert.Zero(t, cutAt(2001), "a later record has expired")

	r.pass("t", 1, kib)
	r.call(1, func() { r.ShedHistory() })
	assert.Equal(t, time.UnixMilli(2001), cutAt(3001))
	assert.Zero(t, cutAt(3002))

	r.retain("t", base.Retention{MaxBytes: kib})
	r.pass("t", 1, kib)
	r.call(1, func() { r.ShedHistory() })
	assert.Equal(t, time.UnixMilli(3002), cutAt(9000))
}

// EX-49. Two windows have the second record, so the size leaves out the first for as long as it is unsettled.
func TestHistory_DropsTheOldestRecordThatASeekSettles(t *testing.T) {
	r := newReplica(t, 2, 2)
	r.retainBytes(200)
	var members []base.Member
	for _, group := range []string{"g", "x", "y"} {
		members = append(members, r.join(1, group, "m", base.Rules{Order: base.ByKey}))
	}
	takeAndSettleFirst := func(records int) {
		r.take(members[0], records)
		for _, m := range members[1:] {
			r.settle(m, r.take(m, records)[0], base.Ack)
		}
	}
	r.send(1, "oldest", "in flight")
	takeAndSettleFirst(2)
	r.send(0, strings.Repeat("x", 200))
	takeAndSettleFirst(1)
	r.rewind(base.End)
	assert.Equal(t, []int64{0}, r.kept("t"))
}
