package machine_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func (f *savedFile) retain(duration time.Duration, maxBytes int64) {
	f.call(protocol.Call{Op: "retain", Retention: &base.Retention{Duration: duration, MaxBytes: maxBytes}}, nil)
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
	f.retain(time.Hour, 0)
	f.handle(1)
	f.checkpoint()
	f.now -= 5 * time.Hour.Milliseconds()
	f.whole.MoveWaits(-5 * time.Hour)
	f.saved.MoveWaits(-5 * time.Hour)
	f.now += time.Hour.Milliseconds()
	assert.EqualValues(t, 1, f.history().Records)
	f.now++
	assert.Zero(t, f.history().Records)
}

// FI-06
func TestFileMachine_EstimatesTheHistory(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	f.retain(time.Hour, 0)
	f.handle(16)
	f.checkpoint()
	f.send(20, func(int) base.SendOptions { return base.SendOptions{} })
	f.retain(time.Second, 0)
	f.now += 2000
	assert.Zero(t, f.history().Records)
	f.checkpoint()

	growth := f.saved.Growth()
	f.diskFull = true
	for range 20 {
		f.settle(f.take(), base.Ack)
	}
	assert.EqualValues(t, 20, f.history().Records)
	assert.Less(t, f.saved.Growth()-growth, int64(100), "a full disk has room for only one piece")
	f.checkpoint()
}

// A call without an effect reaches only one copy. If the clock is then set back, no wait moves (FI-11).
func TestHistory_ACallWithoutAnEffectLeavesNoTrace(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	f.retain(time.Minute, 0)
	f.handle(1)
	f.call(protocol.Call{Op: "seek_to", Group: "g"}, nil)
	late := remote.Entry{Time: time.UnixMilli(f.now).Add(time.Hour), Level: remote.ClockLevel}
	late.Call = encodeFor(protocol.Call{Op: "expire_sends"})
	_, effect := f.saved.Try(late)
	assert.Equal(t, remote.Nothing, effect)
	f.settle(f.take(), base.Ack)
	f.now += 2 * time.Minute.Milliseconds()
	assert.Zero(t, f.history().Records)
}

// newDamagedHistory returns a file whose group g is held up at the last of three records in a block. The first record
// is gone, and the second is in the history.
func newDamagedHistory(t *testing.T, maxBytes int64) *failingFile {
	f := newFailingFile(t, &base.Rules{})
	f.options.MaxBytes = maxBytes
	f.complete = 1000
	f.load()
	f.call(protocol.Call{Op: "publish_many", Messages: []base.Message{
		{Payload: "1"}, {Payload: "22"}, {Payload: "damaged"},
	}}, nil)
	f.call(protocol.Call{Op: "seek", Group: "g", Offset: 1}, nil)
	f.call(protocol.Call{Op: "retain", Retention: &base.Retention{MaxBytes: 1000}}, nil)
	f.call(protocol.Call{Op: "seek", Group: "g", Offset: 2}, nil)
	f.damaged = "damaged"
	assert.EqualValues(t, 1, f.take().Quarantined)
	return f
}

// FI-10, FI-12
func TestHistory_KeepsNoGroupFromPassingDamage(t *testing.T) {
	skip := protocol.Call{Op: "seek_to", Group: "g", Offset: base.End}
	for name, c := range map[string]struct {
		calls []protocol.Call
		bytes int64
	}{
		"seek": {[]protocol.Call{skip}, 2*32 + 9},
		"delete": {[]protocol.Call{
			{Op: "create_group_at", Group: "h", Offset: base.End}, {Op: "delete_group", Group: "g"},
		}, 2*32 + 9},
		"drop":     {[]protocol.Call{{Op: "retain", Retention: &base.Retention{MaxBytes: 1}}, skip}, 0},
		"turn off": {[]protocol.Call{{Op: "retain"}, skip}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			for _, maxBytes := range []int64{0, 1 << 20} {
				f := newDamagedHistory(t, maxBytes)
				for _, call := range c.calls {
					f.call(call, nil)
				}
				var h base.History
				f.call(protocol.Call{Op: "history"}, &h)
				assert.Equal(t, c.bytes, h.Bytes)
				assert.Zero(t, usageOf(f.machine))
				f.damaged = ""
				assert.NoError(t, machine.CheckInvariants(f.machine))
			}
		})
	}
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
	assert.Empty(t, f.saved.WakeUps())
}
