package machine_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A queried is a cluster's state machine whose blocks have no cache. It has the topic t, and the group g, which is
// ordered by key.
type queried struct {
	mapBlocks
	t       *testing.T
	machine remote.Paged
	read    []int64 // the offsets of the blocks that the last query has read
}

const queriedPartitions = 8

var queriedTime = time.UnixMilli(1000)

func newQueried(t *testing.T, blockSize int64) *queried {
	q := &queried{t: t, mapBlocks: mapBlocks{complete: blockSize, next: map[int64]string{}}}
	q.blocks = q.next
	q.machine = block.Must(machine.New(base.MaxCapacity, broker.Options{MaxPayload: 1 << 20})).(remote.Paged)
	q.apply(protocol.Call{Op: "create", Count: queriedPartitions})
	q.apply(protocol.Call{Op: "join_with", Group: "g", Member: "m", Rules: &base.Rules{Order: base.ByKey}})
	return q
}

func (q *queried) Get(b remote.Block) (string, error) {
	q.read = append(q.read, b.Offset)
	return q.mapBlocks.Get(b)
}

func (q *queried) apply(c protocol.Call) []byte {
	result := q.machine.Apply(1, queriedTime, codec.Latest, encodeFor(c))
	require.Nil(q.t, result.Error, c.Op)
	return result.Value
}

func (q *queried) checkpoint() {
	require.NoError(q.t, q.machine.Resume(codec.Latest, q, q.machine.WriteBlocks(codec.Latest, q, q, remote.Rewrite{})))
}

// send adds records to the partitions in turn. Record i has the id i, and a payload that begins with "<i>".
func (q *queried) send(count, size int, options func(i int) base.SendOptions) {
	for i := range count {
		o := options(i)
		o.ID = fmt.Sprint(i)
		o.Partition = new(i % queriedPartitions)
		q.apply(protocol.Call{Op: "send", Payload: fmt.Sprintf("<%d>", i) + strings.Repeat("x", size), Send: &o})
	}
	q.checkpoint()
}

func withKey(i int) base.SendOptions { return base.SendOptions{Key: fmt.Sprint(i)} }

// take puts all records in flight that the group can take. Neighbours get times that are far apart.
func (q *queried) take() (taken []base.ConsumerRecord) {
	for {
		now := queriedTime.Add(time.Duration(len(taken)*37%101) * time.Millisecond)
		call := protocol.Call{Op: "next", Group: "g", Member: "m", Count: 1, Now: now}
		next := block.Must(remote.Decode[base.NextResult](q.apply(call), nil))
		if len(next.Records) == 0 && !next.Repeat {
			return taken
		}
		taken = append(taken, next.Records...)
	}
}

// ask makes a query, and checks that it reads no block twice.
func ask[Result any](q *queried, c protocol.Call) Result {
	q.t.Helper()
	q.read = nil
	result := q.machine.Query(queriedTime, codec.Latest, encodeFor(c))
	require.Nil(q.t, result.Error, c.Op)
	assert.Len(q.t, slices.Compact(slices.Sorted(slices.Values(q.read))), len(q.read), "%s reads a block twice", c.Op)
	return block.Must(remote.Decode[Result](result.Value, nil))
}

// blocksOf returns the sorted offsets of the blocks with these pending records.
func (q *queried) blocksOf(records ...base.PendingRecord) (offsets []int64) {
	for offset, content := range q.blocks {
		isInBlock := func(r base.PendingRecord) bool { return strings.Contains(content, r.Record.Payload) }
		if slices.ContainsFunc(records, isInBlock) {
			offsets = append(offsets, offset)
		}
	}
	slices.Sort(offsets)
	return offsets
}

func TestPending_ReadsOnlyItsBlocksAndInTheirOrder(t *testing.T) {
	q := newQueried(t, 500)
	q.send(200, 100, withKey)
	taken := q.take()
	for _, limit := range []int{1, 10, base.MaxPage} {
		records := ask[[]base.PendingRecord](q, protocol.Call{Op: "pending", Group: "g", Count: limit})
		require.Len(t, records, min(limit, len(taken)))
		assert.Equal(t, q.blocksOf(records...), q.read)
		for _, r := range records {
			assert.Contains(t, taken, r.Record)
		}
	}
}

func TestPending_ReadsNoBlockBeyondItsLimitInBytes(t *testing.T) {
	q := newQueried(t, 1)
	q.send(6, 1<<20-100, withKey)
	q.take()
	assert.Len(t, ask[[]base.PendingRecord](q, protocol.Call{Op: "pending", Group: "g", Count: 6}), 5)
	assert.Len(t, q.read, 5)
}

func TestPending_AnOutlineReadsOnlyTheShownRecord(t *testing.T) {
	q := newQueried(t, 500)
	q.send(200, 100, withKey)
	q.take()
	call := protocol.Call{Op: "pending", Group: "g", Count: base.MaxPage}
	whole := ask[[]base.PendingRecord](q, call)
	check := func(at base.Position, id string, shown ...base.PendingRecord) {
		t.Helper()
		want := slices.Clone(whole)
		for i := range want {
			if !slices.Contains(shown, want[i]) {
				want[i].Record.Payload = ""
				want[i].Record.Attributes = ""
			}
		}
		call.Positions = []base.Position{at}
		call.ID = id
		assert.Equal(t, want, ask[[]base.PendingRecord](q, call))
		assert.Equal(t, q.blocksOf(shown...), q.read)
	}
	nowhere := base.Position{Offset: -1}
	shown := whole[77]
	check(nowhere, "")
	check(nowhere, shown.Record.ID(), shown)
	check(base.Position{Partition: shown.Record.Partition, Offset: shown.Record.Offset}, "", shown)
}

func TestPeek_ReadsEachBlockOfTheKeysOnce(t *testing.T) {
	const keys, perKey = 5, 40
	q := newQueried(t, 500)
	q.send(queriedPartitions*keys*perKey, 100, func(i int) base.SendOptions { return withKey(i % keys) })
	q.take()
	q.checkpoint()
	call := protocol.Call{Op: "peek", Group: "g", Count: base.MaxPage}
	assert.Len(t, ask[[]base.ConsumerRecord](q, call), keys*perKey)

	call.Offset = keys // behind the heads
	call.Count = 1
	assert.Len(t, ask[[]base.ConsumerRecord](q, call), 1)
	assert.Len(t, q.read, keys, "only the first block of each key can have the record")
}

func TestDelayed_ReadsEachBlockOnce(t *testing.T) {
	q := newQueried(t, 500)
	q.send(200, 100, func(int) base.SendOptions { return base.SendOptions{Delay: time.Hour} })
	assert.Len(t, ask[[]base.DelayedRecord](q, protocol.Call{Op: "delayed", Count: base.MaxPage}), 200)
	ask[[]base.DelayedRecord](q, protocol.Call{Op: "delayed", Count: 1})
	assert.Len(t, q.read, 1)
}

func TestInspect_ReadsABlockOnceForAllGroups(t *testing.T) {
	q := newQueried(t, 500)
	q.apply(protocol.Call{Op: "create_group", Group: "other"})
	q.send(200, 100, withKey)
	q.take()
	ask[base.TopicStatus](q, protocol.Call{Op: "inspect"})
	assert.Len(t, q.read, queriedPartitions)
}

func TestDeadLetters_AreReadOnce(t *testing.T) {
	q := newQueried(t, 500)
	q.send(200, 100, withKey)
	for _, r := range q.take() {
		rejection := []base.Settlement{r.Settle(base.Reject)}
		q.apply(protocol.Call{Op: "next", Group: "g", Member: "m", Settlements: rejection})
	}
	q.checkpoint()
	call := protocol.Call{Op: "failures_after", Group: "g", Count: base.MaxPage}
	assert.Len(t, ask[[]base.Failure](q, call), 200)
	call.Count = 1
	ask[[]base.Failure](q, call)
	assert.Len(t, q.read, 1)
}

func TestFind_ReadsFewBlocksOfRedeliveries(t *testing.T) {
	q := newQueried(t, 1)
	const count = 100 * queriedPartitions
	q.send(count, 10, withKey)
	var deliveries []int64
	for _, r := range q.take() {
		rejection := []base.Settlement{r.Settle(base.Reject)}
		q.apply(protocol.Call{Op: "next", Group: "g", Member: "m", Settlements: rejection})
		deliveries = append(deliveries, r.Delivery)
	}
	redeliver := func(some []int64) { q.apply(protocol.Call{Op: "redeliver", Group: "g", Deliveries: some}) }
	find := func(i int) (reads int) {
		q.read = nil
		result := q.machine.Query(queriedTime, codec.Latest, encodeFor(protocol.Call{Op: "find", ID: fmt.Sprint(i)}))
		require.Nil(t, result.Error)
		require.Contains(t, string(result.Value), fmt.Sprintf("<%d>", i))
		return len(q.read)
	}
	redeliver(deliveries[count/2:])
	q.checkpoint()
	assert.Less(t, find(count-1), 25)

	redeliver(deliveries[:count/2]) // now their offsets are out of order
	for i := range count {
		find(i)
	}
}
