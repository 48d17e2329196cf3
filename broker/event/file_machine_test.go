package event

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A mapShelf forgets the blocks that a Save does not keep.
type mapShelf struct {
	blocks, next    map[int64]string
	count           int64
	complete, small int64
}

func (s *mapShelf) Get(b remote.Block) (string, error) { return s.blocks[b.Offset], nil }

func (s *mapShelf) Put(data []byte) (remote.Block, error) {
	s.count++
	s.next[s.count] = string(data)
	return remote.Block{Offset: s.count, Size: int64(len(data))}, nil
}

func (s *mapShelf) Keep(b remote.Block) (remote.Block, error) {
	s.next[b.Offset] = s.blocks[b.Offset]
	return b, nil
}

func (s *mapShelf) Sizes() (complete, small int64) { return s.complete, s.small }

// drawCall returns a call that mostly has an effect on this machine, so that long queues of dead letters arise.
func drawCall(r *rand.Rand, m fileMachine, session remote.Session, step int) call {
	c := call{Topic: "t", Group: oneOf(r, "g", "g", "h", "k", "k", "k", "l"), Member: fmt.Sprint("m", session), Partition: r.IntN(3)}
	g, payload := m.group(&c), fmt.Sprint(step, strings.Repeat("x", r.IntN(120)))
	switch n := r.IntN(100); {
	case step == 0:
		return call{Op: "create", Topic: "t", Count: 3}
	case n < 8 || g == nil:
		c.Op, c.Rules = "join_with", &Rules{MaxAttempts: r.IntN(4), HandOver: time.Duration(r.IntN(3)) * time.Second}
		if c.Group >= "k" {
			c.Rules.Order = ByKey
		}
	case n < 10:
		c = call{Op: "publish_many", Topic: "t"}
		for range r.IntN(30) {
			c.Messages = append(c.Messages, Message{r.IntN(3), payload})
		}
	case n < 12:
		c = call{Op: oneOf(r, "send_many", "start_send_many"), Topic: "t"}
		for range r.IntN(12) {
			c.Records = append(c.Records, ProducerRecord{Payload: payload, Key: oneOf(r, "", "a", "b", "c")})
		}
	case n < 18 || n > 70:
		return call{Op: oneOf(r, "send", "start_send"), Topic: "t", Payload: payload,
			Send: &SendOptions{Key: oneOf(r, "", "a", "a", "a", "b", "c"), Delay: time.Duration(r.IntN(2)*r.IntN(60)) * time.Second}}
	case n < 20:
		c.Op = oneOf(r, "redeliver", "redeliver", "discard")
		letters, _ := m.broker.DeadLetters("t", c.Group)
		for i := 0; i < len(letters) && step%500 > 350; i += 1 + r.IntN(3) {
			c.Deliveries = append(c.Deliveries, letters[i].Delivery)
		}
	case n < 22:
		c.Op, c.Offset = "seek", max(g.committed[c.Partition]+r.Int64N(20)-10, 0)
	case n < 35:
		c.Op, c.Count, c.Room, c.Offset = oneOf(r, "poll", "ack", "retry", "describe", "details", "failures", "leave"), 2, anyRoom, g.committed[c.Partition]
	case n == 35 && step%100 < 5:
		c.Op = "delete_group"
	default:
		c.Op, c.Count, c.Room, c.Reason = "next", r.IntN(4), oneOf(r, 0, 0, 260, 10000), "why"
		for _, i := range indices(g.inFlight) {
			c.Settlements = append(c.Settlements, Settlement{i, max(g.work.places[i].delivery, 1), oneOf(r, Ack, Reject, Reject, Fail, Release), 0})
		}
		for _, s := range g.keyed.flightsWhere(func(*slot) bool { return r.IntN(3) > 0 }) {
			c.Settlements = append(c.Settlements, Settlement{s.partition, s.Delivery, oneOf(r, Ack, Reject, Reject, Fail, Retry), 0})
		}
	}
	return c
}

func oneOf[T any](r *rand.Rand, values ...T) T { return values[r.IntN(len(values))] }

// Three machines make the calls in turn, replay those of the others, and often begin anew from saved blocks. The
// fourth keeps everything in memory. The kit's traces are too short for queues over many blocks.
func TestFileMachine_AgreesWithOneThatNeverSaves(t *testing.T) {
	for seed := range uint64(12) {
		r, now := rand.New(rand.NewPCG(seed, 0)), time.UnixMilli(1e12)
		capacity, options := oneOf(r, 60, 400), Options{MaxPayload: 200, MaxBytes: oneOf[int64](r, 0, 30_000, 900_000)}
		shelf := &mapShelf{complete: oneOf[int64](r, 100, 512, 4000)}
		load := func(state []byte) fileMachine {
			return must(NewFileMachine(capacity, options, shelf, codec.Latest, state)).(fileMachine)
		}
		whole, machines := load(nil), []fileMachine{load(nil), load(nil), load(nil)}
		for step := range 3000 {
			now = now.Add(time.Duration(r.IntN(300)) * time.Millisecond)
			caller := r.IntN(len(machines))
			e := remote.Entry{Session: remote.Session(caller + 1), Time: now, Level: codec.Latest, NoRoom: r.IntN(15) == 0}
			c := drawCall(r, whole, e.Session, step)
			e.Call = codec.Latest.Append(nil, &c)
			want, _ := whole.Try(e)
			got, effect := machines[caller].Try(e)
			require.Equal(t, want, got, "seed %d, step %d: %+v", seed, step, c)
			ends, lost := r.IntN(60) == 0, r.IntN(4) > 0
			for i, m := range append(machines, whole) {
				if i != caller && m != whole && effect != remote.Nothing {
					m.Replay(e)
				}
				if ends {
					m.End(e, lost)
				}
			}
			require.NoError(t, whole.broker.check(), "seed %d, step %d: %+v", seed, step, c)
			if options.MaxBytes != 0 {
				require.Equal(t, whole.broker.budget.stored, machines[0].broker.budget.stored, "seed %d, step %d: %+v", seed, step, c)
			}
			if r.IntN(20) == 0 {
				shelf.next, shelf.small = map[int64]string{}, oneOf(r, 0, 128, shelf.complete)
				state := must(machines[caller].Save(codec.Latest, shelf))
				shelf.blocks, machines = shelf.next, []fileMachine{load(state), load(state), load(state)}
			}
		}
	}
}

// After a full disk, a due record may have room and still wait. Any call that publishes it must be written.
func TestFileMachine_ACallThatFindsNothingMayPublish(t *testing.T) {
	m := must(NewFileMachine(2, Options{}, &mapShelf{}, codec.Latest, nil)).(fileMachine)
	try := func(ms int64, noRoom bool, c call) remote.Effect {
		c.Topic, c.Group, c.Member = "t", "g", "m"
		result, effect := m.Try(remote.Entry{Session: 1, Time: time.UnixMilli(ms), Level: codec.Latest, NoRoom: noRoom, Call: codec.Latest.Append(nil, &c)})
		require.Nil(t, result.Error)
		return effect
	}
	for _, c := range []call{{Op: "create", Count: 1}, {Op: "join_with"}, {Op: "publish"}, {Op: "publish"}, {Op: "send", Send: &SendOptions{Delay: time.Millisecond}}} {
		try(1, false, c)
	}
	try(10, false, call{Op: "next", Count: 1})
	try(20, true, call{Op: "next", Settlements: []Settlement{{0, 1, Ack, 0}}})
	require.Equal(t, 1, must(m.broker.Details("t")).Delayed)
	require.NotEqual(t, remote.Nothing, try(2000, false, call{Op: "discard"}))
	require.Zero(t, must(m.broker.Details("t")).Delayed)
}
