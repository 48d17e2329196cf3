package machine_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func decodeState(data []byte) *stored.State {
	var state stored.State
	block.Must(0, codec.Latest.Decode(data, &state))
	return &state
}

func encodedIDs(m remote.Machine) []byte {
	return codec.Latest.Append(nil, stored.Topic{IDs: stateOf(m).Topics["t"].IDs})
}

// idOperations have results that depend on the ids and the delayed records, but not on the numbers of calls.
var idOperations = []string{"send", "send_many", "delayed", "cancel", "cancel_keeping_id", "forget", "end_delay"}

// varyIDCall may turn a result of drawCall into a similar call of level 6.
func varyIDCall(r *rand.Rand, c *protocol.Call) {
	switch {
	case c.Op == "cancel":
		c.Op = oneOf(r, "cancel", "cancel_keeping_id", "forget", "end_delay")
	case c.Op == "delayed" && r.IntN(3) == 0:
		c.Op = "end_delays"
	case c.Send != nil && c.Send.ID != "" && r.IntN(8) == 0:
		*c = protocol.Call{Op: "forget", Topic: c.Topic, ID: c.Send.ID}
	case c.Send != nil:
		c.Send.Latest = (c.Send.Replace && r.IntN(2) == 0) || (c.Send.ID != "" && r.IntN(8) == 0)
	}
	for i, record := range c.Records {
		c.Records[i].Latest = (record.Replace && r.IntN(2) == 0) || (record.ID != "" && r.IntN(16) == 0)
	}
}

// A replica, a replica that often restores its snapshot, a file, and the file's backups must remember the same ids,
// while the window and the clock change.
func TestIDs_AreTheSameInAllCopies(t *testing.T) {
	for seed := range uint64(5) {
		r := rand.New(rand.NewPCG(seed, 1))
		now := time.UnixMilli(1e12)
		capacity := oneOf(r, 12, 60, 400)
		options := broker.Options{MaxPayload: 200, MaxBytes: oneOf[int64](r, 0, 30_000)}
		newReplica := func() remote.Machine { return block.Must(machine.New(capacity, options)) }
		blocks := &mapBlocks{complete: oneOf[int64](r, 40, 512)}
		file := block.Must(machine.NewFile(capacity, options, blocks, codec.Latest, nil))
		steady := newReplica()
		restored := newReplica()
		for step := range 1500 {
			now = now.Add(time.Duration(r.IntN(300)) * time.Millisecond)
			c := drawCall(r, stateOf(steady), 1, step)
			if step > 0 && r.IntN(50) == 0 {
				window := time.Duration(r.IntN(4)*r.IntN(9)) * time.Second
				c = protocol.Call{Op: "set_id_window", Topic: "t", Window: window}
			}
			varyIDCall(r, &c)
			at := fmt.Sprintf("seed %d, step %d: %s", seed, step, c.Op)
			call := codec.Latest.Append(nil, &c)
			want := steady.Apply(1, now, codec.Latest, call)
			require.Equal(t, want, restored.Apply(1, now, codec.Latest, call), at)
			got := file.Try(remote.Entry{Session: 1, Time: now, Level: codec.Latest, Call: call}).Result
			require.Equal(t, want.Error == nil, got.Error == nil, at)
			if slices.Contains(idOperations, c.Op) {
				require.Equal(t, want.Value, got.Value, at)
			}
			if r.IntN(100) == 0 {
				by := time.Duration(r.IntN(100)-70) * time.Second
				now = now.Add(by)
				steady.MoveWaits(by)
				restored.MoveWaits(by)
				file.MoveWaits(by)
			}
			if r.IntN(20) > 0 || protocol.Find(c.Op, codec.Latest).OnlyReads() { // in a file, that ends no window
				continue
			}
			snapshot := codec.Latest.Append(nil, restored.Snapshot())
			require.Equal(t, codec.Latest.Append(nil, steady.Snapshot()), snapshot, at)
			restored = newReplica()
			restored.Restore(decodeState(snapshot))

			blocks.next = map[int64]string{}
			blocks.small = oneOf(r, 0, blocks.complete)
			state := block.Must(file.Save(blocks))
			blocks.blocks = blocks.next
			file = block.Must(machine.NewFile(capacity, options, blocks, codec.Latest, state))

			var backup bytes.Buffer
			require.NoError(t, file.Export().(remote.Streamed).Encode(codec.Latest, &backup))
			imported := newReplica()
			require.NoError(t, imported.Import(decodeState(backup.Bytes())), at)
			require.Equal(t, encodedIDs(steady), encodedIDs(imported), at)
		}
	}
}
