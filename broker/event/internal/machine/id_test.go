package machine_test

import (
	"fmt"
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

func withIDs(prefix string, delay time.Duration) func(int) base.SendOptions {
	return func(i int) base.SendOptions { return base.SendOptions{ID: fmt.Sprint(prefix, i), Delay: delay} }
}

func (f *savedFile) isDuplicate(id string) bool {
	var sent base.Sent
	f.call(protocol.Call{Op: "send", Send: &base.SendOptions{ID: id}}, &sent)
	return sent.Position.Duplicate
}

func (f *savedFile) cancel(id string) (cancelled bool) {
	f.call(protocol.Call{Op: "cancel", ID: id}, &cancelled)
	return cancelled
}

// reload is checkpoint without the checks.
func (f *savedFile) reload() {
	f.blocks.next = map[int64]string{}
	f.state = block.Must(f.saved.Save(f.blocks))
	f.blocks.blocks = f.blocks.next
	f.saved = f.load()
}

// FI-06
func TestFileMachine_EstimatesIDs(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	growth := f.saved.Growth()
	f.call(protocol.Call{Op: "set_id_window", Window: time.Minute}, nil)
	assert.Greater(t, f.saved.Growth(), growth)
	f.send(40, withIDs("now", 0))
	f.send(40, withIDs("later", time.Second))
	f.checkpoint()
	require.True(t, f.cancel("later7"))
	f.checkpoint()
	f.now += 2000
	f.take()
	f.checkpoint()
}

// Otherwise reminders that are mostly cancelled would keep their disk until they are due.
func TestFileMachine_DropsCancelledRecords(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	f.send(40, withIDs("", time.Hour))
	f.checkpoint()
	before := f.saved.Stored()
	for i := 1; i <= 30; i++ {
		require.True(t, f.cancel(fmt.Sprint(i)))
	}
	f.blocks.small = 128
	f.reload()
	assert.Less(t, f.saved.Stored(), before/2)
	assert.False(t, f.cancel("30"))
	assert.True(t, f.cancel("31"))
}

// Each checkpoint adds a run, and the file must agree with a machine that has all records in memory.
func TestFileMachine_CancelsInEveryRun(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	addRun := func(dues ...int64) {
		f.send(len(dues), func(i int) base.SendOptions {
			return base.SendOptions{ID: fmt.Sprint(dues[i]), NotBefore: time.UnixMilli(dues[i])}
		})
		f.reload()
	}
	addRun(99)
	require.True(t, f.cancel("99"))
	for _, dues := range [][]int64{{10, 50}, {20, 60, 61, 62}, {30}, {40, 70}, {45}, {80, 85}} {
		addRun(dues...)
	}
	assert.False(t, f.cancel("99"), "another record has got its number")
	for _, id := range []string{"61", "30", "80", "20"} {
		require.True(t, f.cancel(id))
		require.False(t, f.cancel(id))
		f.call(protocol.Call{Op: "delayed", Count: base.MaxPage}, nil)
	}
	for _, id := range []string{"10", "40", "45", "50", "60", "62", "70", "85"} {
		records := f.take()
		require.Equal(t, id, records[0].ID())
		f.settle(records, base.Ack)
	}
}

// The end of a window frees the disk of its ids at once, unless the topic keeps a record.
func TestFileMachine_DropsTheRunsOfForgottenIDs(t *testing.T) {
	for name, keep := range map[string]func(*savedFile){
		"nothing":  nil,
		"retained": func(f *savedFile) { f.send(1, withIDs("kept", 0)) },
		"delayed":  func(f *savedFile) { f.send(1, withIDs("kept", 24*time.Hour)) },
		"in a window": func(f *savedFile) {
			f.send(1, withIDs("kept", 0))
			f.take()
		},
	} {
		f := newSavedFile(t, 1, base.ByKey)
		f.send(1, withIDs("old", 0))
		f.settle(f.take(), base.Ack)
		f.checkpoint()
		oneRun := f.saved.Stored()
		f.now += time.Hour.Milliseconds() / 2
		f.send(1, withIDs("young", 0))
		f.settle(f.take(), base.Ack)
		if keep != nil {
			keep(f)
		}
		f.checkpoint()
		f.now += time.Hour.Milliseconds()
		assert.True(t, f.isDuplicate("young0"), name)
		if keep == nil {
			assert.Equal(t, oneRun, f.saved.Stored())
			continue
		}
		f.now++
		assert.True(t, f.isDuplicate("kept0"), name)
	}
}

// EX-37
func TestMoveWaits_IDs(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	f.send(1, withIDs("handled", 0))
	f.send(3, withIDs("delayed", 2*time.Hour))
	f.settle(f.take(), base.Ack)
	f.checkpoint()
	f.now -= 5 * time.Hour.Milliseconds()
	f.whole.MoveWaits(-5 * time.Hour)
	f.saved.MoveWaits(-5 * time.Hour)
	assert.True(t, f.cancel("delayed1"))
	f.now += time.Hour.Milliseconds()
	assert.True(t, f.isDuplicate("handled0"))
	f.now++
	assert.False(t, f.isDuplicate("handled0"))
}

// FI-11. The times of overdue records cannot move back to before 1970, so the times of a run are not exact afterwards.
func TestMoveWaits_To1970AndBack(t *testing.T) {
	f := newSavedFile(t, 1, base.ByPartition)
	f.send(100, func(int) base.SendOptions { return base.SendOptions{} })
	f.send(1, delayed)
	f.send(1, withIDs("later", time.Hour))
	f.checkpoint()
	f.whole = f.load()
	f.now += time.Minute.Milliseconds()
	for _, m := range []remote.FileMachine{f.whole, f.saved} {
		m.MoveWaits(time.Duration(10_000-f.now) * time.Millisecond)
		m.MoveWaits(time.Duration(f.now-10_000) * time.Millisecond)
	}
	f.take()
	f.call(protocol.Call{Op: "seek", Group: "g", Offset: 100}, nil)
	f.settle(f.take(), base.Ack)
	var status base.TopicStatus
	f.call(protocol.Call{Op: "inspect"}, &status)
	assert.Equal(t, 1, status.Delayed)
	assert.Greater(t, status.NextDue.UnixMilli(), f.now)
}

// The other processes of a file know only the calls that had an effect.
func TestFileMachine_AgreesWithItsJournalAfterARefusedID(t *testing.T) {
	sender := block.Must(machine.NewFile(1, broker.Options{}, &mapBlocks{}, codec.Latest, nil))
	other := block.Must(machine.NewFile(1, broker.Options{}, &mapBlocks{}, codec.Latest, nil))
	call := func(c protocol.Call) remote.Outcome {
		e := remote.Entry{Session: 1, Time: time.UnixMilli(1000), Level: codec.Latest, Call: encodeFor(c)}
		out := sender.Try(e)
		if out.Effect != remote.Nothing {
			e.LeavesOut = out.LeavesOut
			other.Replay(e)
		}
		require.Equal(t, stateOf(sender), stateOf(other))
		return out
	}
	call(protocol.Call{Op: "create", Count: 1})
	call(protocol.Call{Op: "publish"})
	send := protocol.Call{Op: "send", Send: &base.SendOptions{ID: "first"}}
	require.NotNil(t, call(send).Result.Error, "the partition is full")
	assert.Equal(t, remote.Nothing, call(send).Effect, "only the first refusal needs the journal")
}
