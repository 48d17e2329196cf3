package machine_test

import (
	"fmt"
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

// A savedFile makes calls for the member m of the group g of the topic t. It compares a machine that begins anew at
// each checkpoint with a machine that never saves.
type savedFile struct {
	t            *testing.T
	level        codec.Level // of the calls
	saved, whole remote.FileMachine
	blocks       *mapBlocks
	state        []byte // of the last checkpoint
	now          int64
	diskFull     bool
	effect       remote.Effect       // of the last call
	wakeUpTimes  []remote.WakeUpTime // likewise
}

func newSavedFile(t *testing.T, partitions int, order base.Order) *savedFile {
	return newSavedFileAt(t, codec.Latest, partitions, order)
}

func newSavedFileAt(t *testing.T, level codec.Level, partitions int, order base.Order) *savedFile {
	f := &savedFile{t: t, level: level, blocks: &mapBlocks{complete: 1 << 20}, now: 1e12}
	f.saved = f.load()
	f.whole = f.load()
	f.call(protocol.Call{Op: "create", Count: partitions}, nil)
	f.call(protocol.Call{Op: "join_with", Group: "g", Member: "m", Rules: &base.Rules{Order: order}}, nil)
	f.checkpoint()
	return f
}

func (f *savedFile) load() remote.FileMachine {
	return block.Must(machine.NewFile(100, broker.Options{MaxBytes: 1 << 20}, f.blocks, codec.Latest, f.state))
}

// call decodes the result into value, which may be nil.
func (f *savedFile) call(c protocol.Call, value any) {
	c.Topic = "t"
	e := remote.Entry{Session: 1, Time: time.UnixMilli(f.now), Level: f.level, NoRoom: f.diskFull}
	e.Call = f.level.Append(nil, &c)
	want := f.whole.Try(e).Result
	out := f.saved.Try(e)
	got := out.Result
	require.Nil(f.t, got.Error)
	require.Equal(f.t, want, got, c.Op)
	require.Equal(f.t, usageOf(f.whole), usageOf(f.saved), c.Op)
	f.effect = out.Effect
	f.wakeUpTimes = out.WakeUpTimes
	if value != nil {
		require.NoError(f.t, f.level.Decode(got.Value, value))
	}
}

// checkpoint saves and loads the machine, and checks its estimates.
func (f *savedFile) checkpoint() {
	f.t.Helper()
	const spanBytes = 100 // for the places of new blocks, which a file reserves itself
	f.blocks.next = map[int64]string{}
	state := block.Must(f.saved.Save(f.blocks))
	var all, added int64
	for offset, data := range f.blocks.next {
		all += int64(len(data))
		if _, isOld := f.blocks.blocks[offset]; !isOld {
			added += int64(len(data))
		}
	}
	require.LessOrEqual(f.t, added, f.saved.Unsaved(), "new blocks")
	require.LessOrEqual(f.t, int64(len(state)-len(f.state)), f.saved.Growth()+spanBytes, "growth of the state")
	f.blocks.blocks = f.blocks.next
	f.state = state
	f.saved = f.load()
	require.GreaterOrEqual(f.t, f.saved.Stored(), all, "blocks in use")
	require.LessOrEqual(f.t, f.saved.Stored(), 2*all, "a block that a window shares counts twice")
	for _, op := range []string{"describe", "inspect", "progress", "pending", "peek", "failures", "failures_after"} {
		f.call(protocol.Call{Op: op, Group: "g", Count: base.MaxPage}, nil)
	}
}

func (f *savedFile) send(count int, o func(i int) base.SendOptions) {
	for i := range count {
		f.call(protocol.Call{Op: "send", Payload: fmt.Sprint(i, strings.Repeat("x", 500)), Send: new(o(i))}, nil)
	}
}

func (f *savedFile) take() []base.ConsumerRecord {
	var result base.NextResult
	f.call(protocol.Call{Op: "next", Group: "g", Member: "m", Count: base.MaxRecords}, &result)
	return result.Records
}

func (f *savedFile) settle(records []base.ConsumerRecord, outcome base.Outcome) []int {
	c := protocol.Call{Op: "next", Group: "g", Member: "m", Reason: strings.Repeat("r", base.MaxReason)}
	for i := range records {
		c.Settlements = append(c.Settlements, records[i].Settle(outcome))
	}
	var result base.NextResult
	f.call(c, &result)
	return result.Settled
}

func withKeys(keys int) func(int) base.SendOptions {
	return func(i int) base.SendOptions { return base.SendOptions{Key: fmt.Sprint(i % keys)} }
}

func delayed(int) base.SendOptions { return base.SendOptions{Delay: time.Second} }

// A file reserves the estimated room, so that a full disk never stops a checkpoint (FI-06).
func TestFileMachine_EstimatesDeadLetters(t *testing.T) {
	for _, order := range []base.Order{base.ByPartition, base.ByKey} {
		f := newSavedFile(t, 1, order)
		f.send(4, withKeys(1))
		f.checkpoint()
		redeliver := protocol.Call{Op: "redeliver", Group: "g"}
		for range 4 {
			records := f.take()
			redeliver.Deliveries = append(redeliver.Deliveries, records[0].Delivery)
			f.settle(records, base.Reject)
			f.checkpoint()
		}
		redeliver.Deliveries = redeliver.Deliveries[:3]
		f.call(redeliver, nil)
		f.checkpoint()
		for range 3 {
			f.settle(f.take(), base.Retry)
			f.call(protocol.Call{Op: "describe"}, nil)
			f.settle(f.take(), base.Ack)
		}
		f.checkpoint()
		f.call(protocol.Call{Op: "delete_group", Group: "g"}, nil)
		assert.Zero(t, usageOf(f.saved))
	}
}

func TestFileMachine_EstimatesWindows(t *testing.T) {
	f := newSavedFile(t, 1, base.ByKey)
	f.send(90, withKeys(30))
	f.checkpoint()
	for range 3 {
		records := f.take()
		require.Len(t, records, 30)
		f.checkpoint()
		f.settle(records, base.Ack)
		f.checkpoint()
	}
}

// Otherwise the estimate would grow with each record, and the file would reserve more and more room.
func TestFileMachine_EstimatesAnEntryOnlyOnce(t *testing.T) {
	f := newSavedFile(t, 1, base.ByKey)
	f.call(protocol.Call{Op: "create_group", Group: "keeps-the-records"}, nil)
	f.send(3, withKeys(3))
	f.take()
	growth := f.saved.Growth()
	f.call(protocol.Call{Op: "seek", Group: "g"}, nil)
	f.settle(f.take(), base.Ack)
	f.send(3, withKeys(3))
	f.take()
	assert.Equal(t, growth, f.saved.Growth())
	f.send(1, func(int) base.SendOptions { return base.SendOptions{} })
	f.take()
	assert.Greater(t, f.saved.Growth(), growth)
}

func TestFileMachine_EstimatesDelayedRecords(t *testing.T) {
	f := newSavedFile(t, 16, base.ByPartition)
	for range 2 {
		f.send(16, delayed)
		f.checkpoint()
		f.now++
	}
	f.now += 2000
	require.Len(t, f.take(), 16)
	f.checkpoint()
}

// FI-06
func TestFileMachine_AFullDiskLetsRecordsEnterOnlyAnEmptyWindow(t *testing.T) {
	f := newSavedFile(t, 1, base.ByKey)
	f.send(3, withKeys(3))
	f.diskFull = true
	first := f.take()
	require.Len(t, first, 1)
	assert.Equal(t, []int{base.NoRoom}, f.settle(first, base.Reject))
	f.now += 500
	require.Empty(t, f.take())
	assert.NotEqual(t, remote.Nothing, f.effect, "the other processes must learn of the lack of room")
	f.diskFull = false
	f.now += 999
	require.Len(t, f.take(), 1, "only the record whose back-off is over")
	f.now++
	require.Len(t, f.take(), 2)
}

func TestFileMachine_AFullDiskLetsDueRecordsEnterOnlyAnEmptyPartition(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	due := func() int64 {
		c := protocol.Call{Op: "next", Topic: "t", Group: "g", Member: "m"}
		return f.saved.Watch(codec.Latest, codec.Latest.Append(nil, c))().Due
	}
	stillDelayed := func() int {
		var status base.TopicStatus
		f.call(protocol.Call{Op: "inspect"}, &status)
		return status.Delayed
	}
	f.send(3, delayed)
	f.now += 2000
	f.diskFull = true
	first := f.take()
	require.Len(t, first, 1)
	assert.Equal(t, f.now+1000, due())
	f.diskFull = false
	f.now += 999
	f.take()
	assert.Equal(t, 2, stillDelayed())
	f.settle(first, base.Ack)
	assert.Zero(t, due())
	f.take()
	assert.Equal(t, 1, stillDelayed())
	f.now++
	f.take()
	assert.Zero(t, stillDelayed())
}

func TestFileMachine_ReadsABacklogThatIsPartlyOnTheDisk(t *testing.T) {
	f := newSavedFile(t, 1, base.ByKey)
	f.send(3, withKeys(1))
	f.take()
	f.checkpoint()
	f.send(2, withKeys(1))
	f.take()
	var records []base.ConsumerRecord
	f.call(protocol.Call{Op: "peek", Group: "g", Count: base.MaxPage}, &records)
	require.Len(t, records, 5)
	for i := range records {
		assert.EqualValues(t, i, records[i].Offset)
	}
}

func TestFileMachine_InspectsAllTopics(t *testing.T) {
	f := newSavedFile(t, 1, base.ByKey)
	f.send(1, withKeys(1))
	var status base.TopicStatus
	var all map[string]base.TopicStatus
	f.call(protocol.Call{Op: "inspect"}, &status)
	f.call(protocol.Call{Op: "inspect_all"}, &all)
	assert.Equal(t, map[string]base.TopicStatus{"t": status}, all)
}
