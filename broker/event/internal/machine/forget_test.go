package machine_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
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

func (f *savedFile) forget(id string) (wasRemembered bool) {
	f.call(protocol.Call{Op: "forget", ID: id}, &wasRemembered)
	return wasRemembered
}

// drawCallForFewIDs returns a call for the topic t with two partitions, and for its member m of the group g. It settles
// the records of partition 1 seldom, so that an old record is often kept longer than a newer one with its id.
func drawCallForFewIDs(r *rand.Rand, step int) protocol.Call {
	sameForAWhile := step / 4 * 7 % 150 // so that an id also changes several times between two checkpoints
	c := protocol.Call{Topic: "t", ID: fmt.Sprint(oneOf(r, r.IntN(150), sameForAWhile))}
	switch n := r.IntN(100); {
	case n < 55:
		c.Op = "send"
		c.Send = &base.SendOptions{ID: c.ID, Partition: new(r.IntN(2)), Latest: n < 15}
		if 7 < n && n < 20 {
			c.Send.Delay = oneOf(r, time.Millisecond, time.Minute)
		}
	case n < 85:
		c.Op = oneOf(r, "forget", "forget", "forget", "cancel", "cancel_keeping_id", "end_delay")
	case n < 90:
		return protocol.Call{Op: "next", Topic: "t", Group: "g", Member: "m", Count: 1}
	case n < 98:
		return protocol.Call{Op: "seek", Topic: "t", Group: "g", Partition: r.IntN(8) / 7}
	case n == 98:
		c.Op = "set_id_window"
		c.Window = oneOf(r, 0, 5*time.Second, 30*time.Second)
	case step%4 == 0:
		c.Op = "end_delays"
	default:
		c.Op = "delayed"
		c.Count = base.MaxPage
	}
	return c
}

// EX-52. The nodes are tiny, so the places of an id lie at many depths of the tree, and no merge may uncover an old
// one. The replica has no runs.
func TestForget_NoCheckpointBringsAnIDBack(t *testing.T) {
	for seed := range uint64(4) {
		r := rand.New(rand.NewPCG(seed, 2))
		now := time.UnixMilli(1e12)
		blocks := &mapBlocks{complete: oneOf[int64](r, 4, 10, 20)}
		load := func(state []byte) remote.FileMachine {
			return block.Must(machine.NewFile(1000, broker.Options{}, blocks, codec.Latest, state))
		}
		file := load(nil)
		replica := block.Must(machine.New(1000, broker.Options{}))
		for step := range 1500 {
			now = now.Add(time.Duration(r.IntN(100)) * time.Millisecond)
			c := drawCallForFewIDs(r, step)
			switch {
			case step == 0:
				c = protocol.Call{Op: "create", Topic: "t", Count: 2}
			case step == 1:
				c = protocol.Call{Op: "join", Topic: "t", Group: "g", Member: "m", Room: base.AnyRoom}
			case c.Op == "seek":
				p := stateOf(replica).Topics["t"].Partitions[c.Partition]
				c.Offset = p.Base + int64(len(p.Records))
			}
			at := fmt.Sprintf("seed %d, step %d: %s", seed, step, c.Op)
			call := codec.Latest.Append(nil, &c)
			want := replica.Apply(1, now, codec.Latest, call)
			got := file.Try(remote.Entry{Session: 1, Time: now, Level: codec.Latest, Call: call}).Result
			require.Equal(t, want.Error, got.Error, at)
			if c.Op != "next" {
				require.Equal(t, want.Value, got.Value, at)
			}
			if step < 2 || r.IntN(6) > 0 || c.Op == "delayed" { // in a file, a query ends no window
				continue
			}
			blocks.next = map[int64]string{}
			blocks.small = oneOf(r, 0, blocks.complete, blocks.complete)
			state := block.Must(file.Save(blocks))
			blocks.blocks = blocks.next
			file = load(state)
			if r.IntN(4) == 0 {
				var backup bytes.Buffer
				require.NoError(t, file.Export().(remote.Streamed).Encode(codec.Latest, &backup))
				imported := block.Must(machine.New(1000, broker.Options{}))
				require.NoError(t, imported.Import(decodeState(backup.Bytes())), at)
				require.Equal(t, encodedIDs(replica), encodedIDs(imported), at)
			}
		}
	}
}

// EX-52. The end of an earlier window drops runs without a checkpoint.
func TestForget_OutlastsTheEndOfAnotherWindow(t *testing.T) {
	f := newSavedFile(t, 1, base.ByKey)
	for _, prefix := range []string{"old", "young"} {
		f.now += time.Hour.Milliseconds() / 2
		f.send(1, withIDs(prefix, 0))
		f.settle(f.take(), base.Ack)
		f.reload()
	}
	require.True(t, f.forget("young0"))
	f.reload()
	f.now += time.Hour.Milliseconds()/2 + 1
	assert.False(t, f.isDuplicate("young0"))
}

// Otherwise each call of forget would take disk for ever.
func TestForget_TakesNoDiskOnceItHasMetTheOldPlace(t *testing.T) {
	f := newSavedFile(t, 1, base.ByKey)
	f.send(20, withIDs("", 0))
	f.settle(f.take(), base.Ack)
	f.checkpoint()
	for i := range 20 {
		require.True(t, f.forget(fmt.Sprint(i)))
	}
	f.blocks.small = 128
	f.reload()
	assert.Zero(t, f.saved.Stored())
}

// FI-06. The few bytes of a new run itself are part of Growth.
func TestFileMachine_EstimatesTheCallsForAnID(t *testing.T) {
	delays := map[string]time.Duration{"forget": 0, "cancel_keeping_id": time.Hour, "end_delay": time.Hour}
	for op, delay := range delays {
		f := newSavedFile(t, 1, base.ByPartition)
		f.send(50, withIDs("", delay))
		f.checkpoint()
		for i := range 49 {
			f.call(protocol.Call{Op: op, ID: fmt.Sprint(i + 1)}, nil)
			require.Equal(t, remote.Moved, f.effect, op)
		}
		f.checkpoint()
		f.diskFull = true
		f.call(protocol.Call{Op: op, ID: "0"}, nil)
		assert.Equal(t, remote.Moved, f.effect, "%s must not use up the room of the workers", op)
	}
}
