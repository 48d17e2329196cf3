package machine_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// mapBlocks has the blocks of a file in a map. It forgets the blocks that a Save does not keep.
type mapBlocks struct {
	blocks, next    map[int64]string // by offset: of the current state, and of the state that is being saved
	count           int64
	complete, small int64
	reads           int
}

func (s *mapBlocks) Get(b remote.Block) (string, error) {
	s.reads++
	return s.blocks[b.Offset], nil
}

func (s *mapBlocks) Put(data []byte) (remote.Block, error) {
	s.count++
	s.next[s.count] = string(data)
	return remote.Block{Offset: s.count, Size: int64(len(data))}, nil
}

func (s *mapBlocks) Keep(b remote.Block) (remote.Block, error) {
	s.next[b.Offset] = s.blocks[b.Offset]
	return b, nil
}

func (s *mapBlocks) Sizes() (complete, small int64) { return s.complete, s.small }

// drawCall returns a call that mostly has an effect in this state, so that long queues of dead letters arise.
func drawCall(r *rand.Rand, state *stored.State, session remote.Session, step int) protocol.Call {
	c := protocol.Call{Topic: "t", Member: fmt.Sprint("m", session)}
	c.Group = oneOf(r, "g", "g", "h", "k", "k", "k", "l")
	c.Partition = r.IntN(3)
	g, exists := state.Topics["t"].Groups[c.Group]
	payload := fmt.Sprint(step, strings.Repeat("x", r.IntN(120)))
	timeout := time.Duration(r.IntN(20)) * time.Second
	id := func() string {
		return oneOf(r, "", fmt.Sprint(r.IntN(20)), fmt.Sprint(r.IntN(step+1)), fmt.Sprint(step))
	}
	switch n := r.IntN(100); {
	case step == 0:
		return protocol.Call{Op: "create", Topic: "t", Count: 3}
	case n < 8 || !exists:
		c.Op = "join_with"
		c.Rules = &base.Rules{MaxAttempts: r.IntN(4), HandOver: time.Duration(r.IntN(3)) * time.Second}
		if c.Group >= "k" {
			c.Rules.Order = base.ByKey
		}
	case n < 10:
		c = protocol.Call{Op: "publish_many", Topic: "t"}
		for range r.IntN(30) {
			c.Messages = append(c.Messages, base.Message{Partition: r.IntN(3), Payload: payload})
		}
	case n < 12:
		c = protocol.Call{Op: oneOf(r, "send_many", "start_send_many"), Topic: "t", Timeout: timeout}
		for range r.IntN(12) {
			record := base.ProducerRecord{Payload: payload, Key: oneOf(r, "", "a", "b", "c"), ID: id()}
			record.Delay = time.Duration(step%2*r.IntN(60)) * time.Second
			record.Replace = record.ID != "" && record.Delay != 0 && r.IntN(4) == 0
			c.Records = append(c.Records, record)
		}
	case n > 96:
		c = protocol.Call{Op: oneOf(r, "cancel", "cancel", "delayed"), Topic: "t", ID: id(), Count: 1 + r.IntN(40)}
		c.ID = oneOf(r, c.ID, fmt.Sprint(step-r.IntN(100)))
		c.Now = time.UnixMilli(1e12 + int64(step)*150 + r.Int64N(60_000))
	case n == 96 && step%10 == 0:
		c = protocol.Call{Op: "set_id_window", Topic: "t", Window: oneOf(r, 0, 5*time.Second, time.Minute, time.Hour)}
	case n == 95:
		c.Op = oneOf(r, "pause", "resume", "resume", "resume", "retry_now", "retry_record_now", "history", "peek")
		c.Count = 100
		c.Offset = g.Places[c.Partition].Committed
	case n == 94 && step%4 == 0: // a larger history would have other segments if it is in blocks
		c = protocol.Call{Op: "retain", Topic: "t", Retention: &base.Retention{}}
		if r.IntN(3) > 0 {
			c.Retention.Duration = oneOf(r, 0, 9*time.Second, time.Hour)
			c.Retention.MaxBytes = r.Int64N(15_000) + 1
		}
	case n == 94 && step%4 == 1:
		c.Op = "seek_to"
		c.Offset = oneOf(r, 0, 1e12+int64(step)*150-r.Int64N(20_000), base.End)
	case n < 18 || n > 70:
		c = protocol.Call{Op: oneOf(r, "send", "start_send"), Topic: "t", Payload: payload, Timeout: timeout}
		c.Send = &base.SendOptions{Key: oneOf(r, "", "a", "a", "a", "b", "c")}
		c.Send.Delay = time.Duration(r.IntN(2)*r.IntN(60)) * time.Second
		c.Send.ID = id()
		c.Send.Replace = c.Send.ID != "" && c.Send.Delay != 0 && r.IntN(2) == 0
	case n < 20:
		c.Op = oneOf(r, "redeliver", "redeliver", "discard")
		for i := 0; i < len(g.Dead) && step%500 > 350; i += 1 + r.IntN(3) {
			c.Deliveries = append(c.Deliveries, g.Dead[i].Delivery)
		}
	case n < 22:
		c.Op = oneOf(r, "seek", "repair_seek")
		c.Offset = max(g.Places[c.Partition].Committed+r.Int64N(20)-10, 0)
		c.Seek = &remote.Seek{Partition: new(c.Partition), Offset: c.Offset}
	case n < 35:
		c.Op = oneOf(r, "poll", "poll", "ack", "retry", "describe", "inspect", "failures", "leave")
		c.Count = 2
		c.Room = oneOf(r, base.AnyRoom, 3*base.RecordOverhead)
		c.Offset = g.Places[c.Partition].Committed
	case n == 35 && step%100 < 5:
		c.Op = "delete_group"
	default:
		c.Op = "next"
		c.Count = r.IntN(4)
		c.Room = oneOf(r, 0, 0, 260, 10000)
		c.Reason = "why"
		c.Settlements = drawSettlements(r, &g)
	}
	return c
}

// drawSettlements returns settlements for most of the group's records in flight.
func drawSettlements(r *rand.Rand, g *stored.Group) []base.Settlement {
	var settlements []base.Settlement
	add := func(partition int, delivery int64, rare base.Outcome) {
		outcome := oneOf(r, base.Ack, base.Reject, base.Reject, base.Fail, rare)
		settlements = append(settlements, base.Settlement{Partition: partition, Delivery: delivery, Outcome: outcome})
	}
	for _, i := range base.Partitions(g.InFlight) {
		add(i, max(g.Places[i].Delivery, 1), base.Release)
	}
	for i, w := range g.Windows {
		for _, e := range w.Slots {
			if e.Holder != 0 && r.IntN(3) > 0 {
				add(i, e.State.Delivery, base.Retry)
			}
		}
	}
	return settlements
}

func oneOf[T any](r *rand.Rand, values ...T) T { return values[r.IntN(len(values))] }

// These may need a checkpoint: a poll whose buffer is too small, and the seeks that ask whether a block is damaged.
var mayLackReadCache = []string{"poll", "seek_to", "repair_seek"}

// Three machines make the calls in turn, replay each other's calls, and often begin anew from saved blocks. The
// fourth keeps everything in memory. The kit's traces are too short for queues over many blocks. No replay
// may read a block (FI-10).
func TestFileMachine_AgreesWithOneThatNeverSaves(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for seed := range uint64(12) {
		r := rand.New(rand.NewPCG(seed, 0))
		now := time.UnixMilli(1e12)
		capacity := oneOf(r, 60, 400)
		options := broker.Options{MaxPayload: 200, MaxBytes: oneOf[int64](r, 0, 30_000, 900_000)}
		blocks := &mapBlocks{complete: oneOf[int64](r, 100, 512, 4000)}
		load := func(state []byte) remote.FileMachine {
			return block.Must(machine.NewFile(capacity, options, blocks, codec.Latest, state))
		}
		whole := load(nil)
		machines := []remote.FileMachine{load(nil), load(nil), load(nil)}
		snapshot := machine.CoreOf(whole).SnapshotFile()
		for step := range 3000 {
			now = now.Add(time.Duration(r.IntN(300)) * time.Millisecond)
			caller := r.IntN(len(machines))
			e := remote.Entry{Session: remote.Session(caller + 1), Time: now, Level: codec.Latest}
			e.NoRoom = r.IntN(15) == 0
			c := drawCall(r, snapshot.Image, e.Session, step)
			drawRejection(r, snapshot.Image, &c)
			varyIDCall(r, &c)
			if c.Rules != nil { // not in drawCall, because that also makes calls of lower levels
				c.Rules.RetryFor = time.Duration(step%3) * 5 * time.Second
				c.Rules.Backoff = time.Duration(step%2) * time.Second
			}
			e.Call = codec.Latest.Append(nil, &c)
			got := machines[caller].Try(e)
			require.Equal(t, whole.Try(e).Result, got.Result, "seed %d, step %d: %+v", seed, step, c)
			others := slices.Delete(slices.Clone(machines), caller, caller+1)
			replay := func(out remote.Outcome, do func(remote.FileMachine, remote.Entry)) {
				frame := e
				frame.LeavesOut = out.LeavesOut
				frame.ReadCache = out.ReadCache
				if out.Effect == remote.Counted {
					frame.Call = out.CountCall
				}
				blocks.reads = 0
				for i := 0; i < len(others) && out.Effect != remote.Nothing; i++ {
					do(others[i], frame)
				}
				require.True(t, blocks.reads == 0 || out.NeedsCheckpoint, "seed %d, step %d: %+v", seed, step, c)
			}
			replay(got, remote.FileMachine.Replay)
			if ends, lost := r.IntN(60) == 0, r.IntN(4) > 0; ends {
				whole.End(e, lost)
				replay(machines[caller].End(e, lost), func(m remote.FileMachine, e remote.Entry) { m.End(e, lost) })
			}
			if got.NeedsCheckpoint && got.Effect != remote.Nothing {
				require.Contains(t, mayLackReadCache, c.Op, "seed %d, step %d", seed, step)
			}
			requireSameFinds(t, whole, others[0], e, &c, step)
			require.NoError(t, machine.CheckInvariants(whole), "seed %d, step %d: %+v", seed, step, c)
			snapshot = machine.CoreOf(whole).SnapshotFile() // only one in a step, because they take most of the time
			if options.MaxBytes != 0 {
				require.Equal(t, usageIn(snapshot), usageOf(machines[0]), "seed %d, step %d: %+v", seed, step, c)
			}
			if r.IntN(20) == 0 {
				for _, m := range machines {
					requireExactCounts(t, m, blocks, "after a call or a replay")
				}
				blocks.next = map[int64]string{}
				blocks.small = oneOf(r, 0, 128, blocks.complete)
				state := block.Must(machines[caller].Save(blocks))
				blocks.blocks = blocks.next
				machines = []remote.FileMachine{load(state), load(state), load(state)}
			}
		}
	}
}

// usageOf returns the bytes that the budget counts for the topic t, and for its dead letters.
func usageOf(m remote.FileMachine) [2]int64 { return usageIn(machine.CoreOf(m).SnapshotFile()) }

func usageIn(snapshot *stored.File) [2]int64 {
	blocks := snapshot.Shelved["t"]
	return [2]int64{blocks.Bytes, blocks.OfLetters}
}

// After a full disk, a due record may have room and still wait. Any call that publishes it must be written.
func TestFileMachine_ACallThatFindsNothingMayPublish(t *testing.T) {
	m := block.Must(machine.NewFile(2, broker.Options{}, &mapBlocks{}, codec.Latest, nil))
	try := func(ms int64, noRoom bool, c protocol.Call) remote.Effect {
		c.Topic = "t"
		c.Group = "g"
		c.Member = "m"
		call := codec.Latest.Append(nil, &c)
		out := m.Try(remote.Entry{Time: time.UnixMilli(ms), Level: codec.Latest, NoRoom: noRoom, Call: call})
		require.Nil(t, out.Result.Error)
		return out.Effect
	}
	try(1, false, protocol.Call{Op: "create", Count: 1})
	try(1, false, protocol.Call{Op: "join_with"})
	try(1, false, protocol.Call{Op: "publish"})
	try(1, false, protocol.Call{Op: "publish"})
	try(1, false, protocol.Call{Op: "send", Send: &base.SendOptions{Delay: time.Millisecond}})
	try(10, false, protocol.Call{Op: "next", Count: 1})
	try(20, true, protocol.Call{Op: "next", Settlements: []base.Settlement{{Delivery: 1, Outcome: base.Ack}}})
	require.Len(t, stateOf(m).Topics["t"].Delays.Partitions[0].Records, 1)
	require.NotEqual(t, remote.Nothing, try(2000, false, protocol.Call{Op: "discard"}))
	require.Nil(t, stateOf(m).Topics["t"].Delays)
}
