package machine_test

import (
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

func newFileMachine(capacity int) remote.FileMachine {
	return block.Must(machine.NewFile(capacity, broker.Options{}, &mapBlocks{}, codec.Latest, nil))
}

// One machine gets each call as a value that never changes. The other replays bytes that are then overwritten.
func TestReplay_KeepsNoBorrowedMemory(t *testing.T) {
	for seed, capacity := range []int{15, 400} { // with little room, many senders wait
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		caller, other := newFileMachine(capacity), newFileMachine(capacity)
		want := machine.CoreOf(caller).SnapshotFile()
		for step := range 700 {
			e := remote.Entry{Session: remote.Session(1 + r.IntN(3)), Level: codec.Latest}
			e.Time = time.UnixMilli(1e12 + int64(step)*150)
			c := drawCall(r, want.Image, e.Session, step)
			vary(r, &c)
			e.Call = codec.Latest.Append(nil, &c)
			e.Direct = &protocol.Direct{Call: c}
			out := caller.Try(e)
			if out.Effect == remote.Nothing {
				continue
			}
			other.Replay(remote.Entry{
				Session: e.Session, Time: e.Time, Level: e.Level, Call: e.Call, LeavesOut: out.LeavesOut,
			})
			clear(e.Call)
			want = machine.CoreOf(caller).SnapshotFile()
			if step%4 == 0 {
				got := machine.CoreOf(other).SnapshotFile()
				require.Equal(t, codec.Latest.Append(nil, want), codec.Latest.Append(nil, got), "step %d", step)
			}
		}
	}
}

// vary adds the arguments and the operations that drawCall lacks.
func vary(r *rand.Rand, c *protocol.Call) {
	headers := []base.Header{{Name: "trace", Value: fmt.Sprint(r.Int())}}
	switch {
	case r.IntN(2) == 0:
	case c.Send != nil:
		c.Send.Headers = headers
		c.Send.Partition = new(r.IntN(3))
	case len(c.Records) > 0:
		c.Records[0].Headers = headers
		c.Records[0].Partition = new(r.IntN(3))
	case len(c.Messages) > 0:
		*c = protocol.Call{Op: "publish", Topic: c.Topic, Payload: c.Messages[0].Payload}
	case c.Op == "ack":
		c.Op = "ack_many"
		c.Positions = []base.Position{{Partition: c.Partition, Offset: c.Offset}}
	}
}

func TestReplay_AllocatesOnlyTheRecord(t *testing.T) {
	const rounds = 400
	for _, order := range []base.Order{base.ByKey, base.ByPartition} {
		encode := func(c protocol.Call) remote.Entry {
			c.Topic, c.Group, c.Member = "topic", "group", "member"
			return remote.Entry{Time: time.UnixMilli(1e12), Level: codec.Latest, Call: codec.Latest.Append(nil, &c)}
		}
		rules := &base.Rules{Order: order}
		m := newFileMachine(10)
		m.Replay(encode(protocol.Call{Op: "create", Count: 1}))
		m.Replay(encode(protocol.Call{Op: "join_with", Rules: rules}))
		var journal [rounds + 1][]remote.Entry
		for i := range journal {
			send := &base.SendOptions{Key: "key", Headers: []base.Header{{Name: "name", Value: "value"}}}
			ack := []base.Settlement{{Delivery: int64(i + 1), Outcome: base.Ack}}
			journal[i] = []remote.Entry{
				encode(protocol.Call{Op: "start_send", Payload: "sent", Send: send}),
				encode(protocol.Call{Op: "next", Count: 1, Rules: rules}),
				encode(protocol.Call{Op: "next", Count: 1, Rules: rules, Settlements: ack}),
			}
			if order == base.ByPartition {
				journal[i] = append(journal[i],
					encode(protocol.Call{Op: "publish", Payload: "published"}),
					encode(protocol.Call{Op: "poll", Count: 1, Room: base.AnyRoom}),
					encode(protocol.Call{Op: "ack", Offset: int64(2*i + 1)}))
			}
		}
		left := journal[:]
		allocations := testing.AllocsPerRun(rounds, func() {
			for _, e := range left[0] {
				m.Replay(e)
			}
			left = left[1:]
		})
		records := len(journal[0]) / 3
		assert.Equal(t, records, int(allocations), order)
		group := stateOf(m).Topics["topic"].Groups["group"]
		assert.EqualValues(t, records*len(journal), group.Tally.Acknowledged, order)
	}
}
