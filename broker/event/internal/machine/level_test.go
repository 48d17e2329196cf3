package machine_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/internal/snapshot"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// blocksAt returns the state after a checkpoint of this level, which only a cluster's log may still order.
func blocksAt(m remote.FileMachine, level codec.Level, from remote.BlockReader, to remote.BlockWriter) *stored.File {
	file := machine.CoreOf(m).SnapshotFile()
	snapshot.WriteBlocks(file, &block.Writer{From: from, To: to}, level)
	return file
}

// newHeldRedelivery returns a file with a history whose only key has a redelivery in flight, and the offsets 2 and 3
// held back behind it in a block. With isSecond, the redelivery has come behind offset 1, and the block is older.
func newHeldRedelivery(t *testing.T, isSecond bool) (*savedFile, []base.ConsumerRecord) {
	f := newSavedFile(t, 1, base.ByKey)
	f.retain(time.Hour)
	f.send(2, withKeys(1))
	rejected := f.take()
	f.settle(rejected, base.Reject)
	ahead := f.take()
	if !isSecond {
		f.settle(ahead, base.Ack)
	}
	f.call(protocol.Call{Op: "redeliver", Group: "g", Deliveries: []int64{rejected[0].Delivery}}, nil)
	f.send(2, withKeys(1))
	redelivered := f.take()
	f.checkpoint()
	if isSecond {
		f.settle(ahead, base.Ack)
		redelivered = f.take()
	}
	require.Len(t, redelivered, 1)
	return f, redelivered
}

// EX-49
func TestHistory_KnowsTheFirstRecordBehindARedelivery(t *testing.T) {
	for _, isSecond := range []bool{false, true} {
		f, redelivered := newHeldRedelivery(t, isSecond)
		assert.EqualValues(t, 2, stateOf(f.saved).Topics["t"].Groups["g"].Windows[0].Slots[0].State.HeldFrom)
		f.checkpoint()
		f.now += 2 * time.Hour.Milliseconds()
		assert.Equal(t, []int64{2}, f.history().Oldest, "only the settled records expire")
		f.settle(redelivered, base.Ack)
		assert.EqualValues(t, 2, f.take()[0].Offset)
	}
}

// EX-24, EX-49
func TestHistory_KnowsTheFirstRecordBehindADisplacedHead(t *testing.T) {
	f := newSavedFile(t, 1, base.ByKey)
	f.retain(time.Hour)
	f.send(2, withKeys(2))
	f.send(2, withKeys(1))
	heads := f.take()
	rejected, otherKey := heads[:1], heads[1:]
	f.settle(rejected, base.Reject)
	f.settle(f.take(), base.Release)
	f.checkpoint() // offset 3 is now held back in a block
	f.call(protocol.Call{Op: "redeliver", Group: "g", Deliveries: []int64{rejected[0].Delivery}}, nil)
	require.Zero(t, f.take()[0].Offset)
	f.settle(otherKey, base.Ack)
	f.now += 2 * time.Hour.Milliseconds()
	assert.Equal(t, []int64{2}, f.history().Oldest, "only the settled records expire")
}

// The dead letter of a lost process makes room for a due record, which must get its due time (EX-47).
func TestLoss_HasTheLevelOfItsEntry(t *testing.T) {
	replica := block.Must(machine.New(1, broker.Options{}))
	file := block.Must(machine.NewFile(1, broker.Options{}, &mapBlocks{}, codec.Latest, nil))
	e := remote.Entry{Session: 1, Time: time.UnixMilli(1000), Level: codec.Latest}
	call := func(c protocol.Call) {
		e.Call = encodeFor(c)
		require.Nil(t, replica.Apply(e.Session, e.Time, e.Level, e.Call).Error)
		require.Nil(t, file.Try(e).Result.Error)
	}
	call(protocol.Call{Op: "create", Count: 1})
	call(protocol.Call{Op: "publish"})
	call(protocol.Call{Op: "send", Send: &base.SendOptions{NotBefore: time.UnixMilli(3000)}})
	e.Time = time.UnixMilli(4000)
	for e.Session = 1; e.Session <= 2; e.Session++ {
		member := string(rune('a' + e.Session))
		call(protocol.Call{Op: "join_with", Group: "g", Member: member, Rules: &base.Rules{MaxAttempts: 1}})
		call(protocol.Call{Op: "next", Group: "g", Member: member, Count: 1})
		replica.SetPresence(e.Session, remote.Absent, e.Time, e.Level)
		file.End(e, true)
	}
	for _, m := range []any{replica, file} {
		assert.EqualValues(t, 3000, stateOf(m).Topics["t"].Partitions[0].Records[0].Arrival())
	}
}
