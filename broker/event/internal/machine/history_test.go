package machine_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func (f *savedFile) retain(duration time.Duration) {
	f.call(protocol.Call{Op: "retain", Retention: &base.Retention{Duration: duration}}, nil)
}

// history follows a change, because only a change drops the records whose time is over.
func (f *savedFile) history() (h base.History) {
	f.call(protocol.Call{Op: "expire_sends"}, nil)
	f.call(protocol.Call{Op: "history"}, &h)
	return h
}

// handle sends and acknowledges records of 1,000 bytes, one each second.
func (f *savedFile) handle(count int) {
	for range count {
		f.now += 1000
		f.call(protocol.Call{Op: "send", Payload: strings.Repeat("x", 944), Send: &base.SendOptions{}}, nil)
		f.settle(f.take(), base.Ack)
	}
}

// EX-46, FI-11
func TestMoveWaits_History(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	f.retain(time.Hour)
	f.handle(1)
	f.checkpoint()
	f.now -= 5 * time.Hour.Milliseconds()
	f.whole.MoveWaits(-5 * time.Hour)
	f.saved.MoveWaits(-5 * time.Hour)
	f.now += time.Hour.Milliseconds()
	assert.EqualValues(t, 1, f.history().Records)
	f.now++
	f.call(protocol.Call{Op: "expire_sends"}, nil)
	assert.Equal(t, remote.Changed, f.effect, "the other copies must drop the record, too")
	assert.Zero(t, f.history().Records)
}

// FI-06
func TestFileMachine_EstimatesTheHistory(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	f.retain(time.Hour)
	for offset := range int64(200) {
		f.call(protocol.Call{Op: "publish"}, nil)
		f.call(protocol.Call{Op: "seek", Group: "g", Offset: offset + 1}, nil)
	}
	f.checkpoint()
	f.send(20, func(int) base.SendOptions { return base.SendOptions{} })
	f.retain(time.Second)
	f.now += 2000
	assert.Zero(t, f.history().Records)
	f.checkpoint()

	growth := f.saved.Growth()
	f.diskFull = true
	for range 20 {
		f.settle(f.take(), base.Ack)
	}
	assert.EqualValues(t, 20, f.history().Records)
	assert.Less(t, f.saved.Growth()-growth, int64(100), "a full disk has room for only one segment")
	f.checkpoint()
}

// A call without an effect reaches only one copy. If the clock is then set back, no wait moves (FI-11).
func TestHistory_ACallWithoutAnEffectLeavesNoTrace(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	f.retain(time.Minute)
	f.handle(1)
	f.call(protocol.Call{Op: "seek_to", Group: "g"}, nil)
	late := remote.Entry{Time: time.UnixMilli(f.now).Add(time.Hour), Level: codec.MovingWaits}
	late.Call = encodeFor(protocol.Call{Op: "expire_sends"})
	assert.Equal(t, remote.Nothing, f.saved.Try(late).Effect)
	f.settle(f.take(), base.Ack)
	f.now += 2 * time.Minute.Milliseconds()
	assert.Zero(t, f.history().Records)
}

// EX-48, EX-62
func TestHistory_CountsNoSettledBlockWhenItGetsALimit(t *testing.T) {
	f := newSavedFile(t, 1, base.ByKey)
	f.blocks.complete = 1
	for range 64 { // 1 KiB each
		f.call(protocol.Call{Op: "send", Payload: strings.Repeat("x", 968), Send: &base.SendOptions{}}, nil)
	}
	f.checkpoint()
	taken := f.take()
	f.settle(taken[:61], base.Ack)
	require.Greater(t, machine.CoreOf(f.saved).HistoryBytes(), int64(3<<10), "the test needs a partly settled segment")
	f.retain(time.Hour)
	f.settle(taken[61:], base.Ack)
	assert.EqualValues(t, 3<<10, f.history().Bytes)
}

func (f *failingFile) retain(maxBytes int64) {
	f.call(protocol.Call{Op: "retain", Retention: &base.Retention{MaxBytes: maxBytes}}, nil)
}

func (f *failingFile) seek(offset int64) {
	f.call(protocol.Call{Op: "seek", Group: "g", Offset: offset}, nil)
}

func (f *failingFile) history() (h base.History) {
	f.call(protocol.Call{Op: "history"}, &h)
	return h
}

// sendBlock sends records to partition 0 that share a block.
func (f *failingFile) sendBlock(payloads ...string) {
	f.complete = 1 << 20
	c := protocol.Call{Op: "send_many"}
	for _, payload := range payloads {
		c.Records = append(c.Records, base.ProducerRecord{Payload: payload, Partition: new(0)})
	}
	f.call(c, nil)
}

// newDamagedHistory returns a file whose group g is held up within a block. Of its earlier records, the first has left
// an earlier history, the second was never in one, and the third is in the history.
func newDamagedHistory(t *testing.T, maxBytes int64) *failingFile {
	f := newFailingFile(t, &base.Rules{})
	f.capacity = 5
	f.options.MaxBytes = maxBytes
	f.load()
	f.sendBlock("1", "22", "333", "damaged")
	f.sendBlock("later")
	for i, limit := range []int64{1, 0, 1000} {
		f.retain(limit)
		f.seek(int64(i + 1))
	}
	f.damaged = "damaged"
	assert.EqualValues(t, 1, f.take().Quarantined)
	return f
}

// FI-10, FI-12
func TestHistory_KeepsNoGroupFromPassingDamage(t *testing.T) {
	const all = int64(3*56 + len("333"+"damaged"+"later"))
	skip := protocol.Call{Op: "seek_to", Group: "g", Offset: base.End}
	for name, c := range map[string]struct {
		calls []protocol.Call
		bytes int64
	}{
		"seek": {[]protocol.Call{skip}, all},
		"delete": {[]protocol.Call{
			{Op: "create_group_at", Group: "h", Offset: base.End}, {Op: "delete_group", Group: "g"},
		}, all},
		"drop":     {[]protocol.Call{{Op: "retain", Retention: &base.Retention{MaxBytes: 1}}, skip}, 0},
		"turn off": {[]protocol.Call{{Op: "retain"}, skip}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			for _, maxBytes := range []int64{0, 1 << 20} {
				f := newDamagedHistory(t, maxBytes)
				for _, call := range c.calls {
					f.call(call, nil)
				}
				assert.Equal(t, c.bytes, f.history().Bytes)
				assert.Zero(t, usageOf(f.machine))
				f.damaged = ""
				assert.NoError(t, machine.CheckInvariants(f.machine))
			}
		})
	}
}

// EX-47
func TestHistory_SeeksReadOnlyTheBlocksThatTheyNeed(t *testing.T) {
	f := newFailingFile(t, &base.Rules{})
	f.options.MaxPayload = 20_000
	f.load()
	f.retain(1 << 20)
	f.sendBlock(strings.Repeat("long", 5000))
	f.seek(1)
	f.sendBlock("a", "b")
	f.seek(2)
	assert.EqualValues(t, 2, f.history().Records, "the block is passed only in part")
	f.now++
	f.sendBlock("c", "passed")
	f.damaged = "passed"
	f.seek(5)
	f.damaged = "long"
	var moved base.Moved
	f.call(protocol.Call{Op: "seek_to", Group: "g", Offset: f.now}, &moved)
	assert.EqualValues(t, 2, moved.Lag)
}

// EX-45
func TestHistory_LeavesTheStateAfterItsLastReplay(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	f.retain(time.Hour)
	f.handle(1)
	f.call(protocol.Call{Op: "seek_to", Group: "g"}, nil)
	f.retain(0)
	f.settle(f.take(), base.Ack)
	assert.Nil(t, stateOf(f.whole).Topics["t"].History)
}

// EX-43, CL-05
func TestRetryNow_EndsTheBackoffOfASuspect(t *testing.T) {
	f := newFailingFile(t, &base.Rules{Order: base.ByKey, HandOver: time.Minute, MaxAttempts: 2})
	f.send(0, 0, "a")
	f.take()
	f.machine.End(f.entry(nil), true)
	f.join("m")
	release := nextCall(0, base.Release, f.take().Records...)
	release.Settlements[0].Rest = time.Hour
	f.call(release, nil)
	assert.Empty(t, f.take().Records)
	f.call(protocol.Call{Op: "retry_now", Group: "g"}, nil)
	assert.Len(t, f.take().Records, 1)
}

// EX-42, FI-10
func TestPause_HidesAQuarantine(t *testing.T) {
	f := newFailingFile(t, nil)
	f.send(0, 0, "damaged")
	f.send(1, 0, "intact")
	f.damaged = "damaged"
	f.call(protocol.Call{Op: "retry", Group: "g", Member: "m", Partition: f.take().Records[0].Partition}, nil)
	f.call(protocol.Call{Op: "pause", Group: "g"}, nil)
	assert.Empty(t, f.take().Records)
}

func TestPause_ARecordWakesNoProcess(t *testing.T) {
	f := newSavedFile(t, 1, base.ByKey)
	f.call(protocol.Call{Op: "pause", Group: "g"}, nil)
	f.send(1, withKeys(1))
	require.Len(t, f.wakeUpTimes, 1)
	assert.EqualValues(t, remote.Never, f.wakeUpTimes[0].Due)
}
