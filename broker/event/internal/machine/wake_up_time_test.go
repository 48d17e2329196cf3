package machine_test

import (
	"fmt"
	"maps"
	"math/bits"
	"math/rand/v2"
	"slices"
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
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A sleeper is a member that waits for a record. Like a file, it keeps its watch until the next control change.
type sleeper struct {
	base.Member
	wakeUp remote.WakeUp
	due    func() int64
	known  int64 // the result of due before the current call
}

// A watchedFile has a sleeper for each member, and checks the wake-up times of each call.
type watchedFile struct {
	machine  remote.FileMachine
	state    *stored.State
	sleepers []*sleeper
	loads    map[remote.Session]func() int
	seen     map[string]int // how often each kind of wake-up time was needed
}

const watchingSessions = 3

func nextOf(m base.Member) []byte {
	return codec.Latest.Append(nil, &protocol.Call{Op: "next", Topic: m.Topic, Group: m.Group, Member: m.Name})
}

// watch begins all watches anew.
func (f *watchedFile) watch() {
	f.sleepers = nil
	for topic, t := range f.state.Topics {
		for group, g := range t.Groups {
			for name := range g.Members {
				s := &sleeper{Member: base.Member{Topic: topic, Group: group, Name: name}}
				s.due, s.wakeUp = f.machine.Watch(nextOf(s.Member))
				s.known = s.due()
				f.sleepers = append(f.sleepers, s)
			}
		}
	}
	f.loads = map[remote.Session]func() int{}
	for session := remote.Session(1); session <= watchingSessions; session++ {
		f.loads[session] = f.machine.Load(session)
	}
}

// follow checks the outcome of a change of a topic.
func (f *watchedFile) follow(out remote.Outcome, topic string, now int64) error {
	f.state = stateOf(f.machine)
	if slices.Contains(out.WakeUpTimes, remote.WakeUpTime{WakeUp: remote.ControlChange}) {
		f.watch()
		return f.checkLoads()
	}
	for _, s := range f.sleepers {
		due := max(s.due(), now)
		isEarlier := due < max(s.known, now)
		s.known = due
		if _, wakeUp := f.machine.Watch(nextOf(s.Member)); wakeUp != s.wakeUp {
			return fmt.Errorf("%v has another wake-up without a control change", s.Member)
		}
		wakeUpTime := remote.WakeUpTime{Due: remote.Never}
		isForSleeper := func(a remote.WakeUpTime) bool { return a.WakeUp == s.wakeUp }
		if i := slices.IndexFunc(out.WakeUpTimes, isForSleeper); i >= 0 {
			wakeUpTime = out.WakeUpTimes[i]
		}
		switch woken := max(wakeUpTime.Due, now); {
		case s.Topic != topic && woken != remote.Never:
			return fmt.Errorf("%v of another topic has the wake-up time %+v", s.Member, wakeUpTime)
		case s.Topic != topic || out.Effect <= remote.Counted: // neither changes what a member can take
			if isEarlier {
				return fmt.Errorf("%v is due earlier, at %d, without a wake-up time", s.Member, due)
			}
		// Each change repeats the wake-up times, because the call of one woken process must wake the next.
		case woken != due:
			return fmt.Errorf("%v is due at %d, but has the wake-up time %+v", s.Member, due, wakeUpTime)
		case isEarlier:
			order := orderOf(f.state.Topics[topic].Groups[s.Group])
			f.seen[fmt.Sprintf("by %v, later %t", order, due > now)]++
		}
	}
	return f.checkLoads()
}

func orderOf(g stored.Group) base.Order {
	if len(g.Windows) > 0 {
		return base.ByKey
	}
	return base.ByPartition
}

// checkLoads counts the deliveries in the stored form of the state. The session n has only members with the name mn.
func (f *watchedFile) checkLoads() error {
	held := map[string]int{}
	for _, t := range f.state.Topics {
		for _, g := range t.Groups {
			countDeliveries(held, &g)
		}
	}
	for session, load := range f.loads {
		if want := held[fmt.Sprint("m", session)]; load() != want {
			return fmt.Errorf("session %d holds %d records, but has the load %d", session, want, load())
		}
	}
	return nil
}

// countDeliveries adds the records in flight to their holders' names.
func countDeliveries(held map[string]int, g *stored.Group) {
	owned := g.InFlight
	for name, kept := range g.Kept {
		held[name] += bits.OnesCount64(kept & g.InFlight)
		owned &^= kept
	}
	for _, i := range base.Partitions(owned) {
		held[ownerOf(g, i)]++
	}
	for _, w := range g.Windows {
		for _, e := range w.Slots {
			if e.Holder != 0 {
				held[slices.Sorted(maps.Keys(g.Members))[e.Holder-1]]++
			}
		}
	}
}

// drawCallOfTopic is drawCall for any topic.
func drawCallOfTopic(r *rand.Rand, state *stored.State, topic string, session remote.Session, step int) protocol.Call {
	t, exists := state.Topics[topic]
	if !exists {
		return protocol.Call{Op: "create", Topic: topic, Count: 3}
	}
	c := drawCall(r, &stored.State{Topics: map[string]stored.Topic{"t": t}}, session, step)
	c.Topic = topic
	if c.Rules != nil {
		c.Rules.Backoff = time.Duration(r.IntN(2)) * time.Second
	}
	return c
}

// A process sleeps until a wake-up time, so a missing or late time delays a record. An early time wakes a process in
// vain.
func TestFileMachine_WakeUpTimesTellWhenMembersHaveRecords(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	seen := map[string]int{}
	for seed := range uint64(6) {
		r := rand.New(rand.NewPCG(seed, 1))
		now := time.UnixMilli(1e12)
		blocks := &mapBlocks{complete: 512}
		options := broker.Options{MaxPayload: 200, MaxBytes: []int64{0, 0, 12_000}[seed%3]}
		load := func(state []byte) remote.FileMachine {
			return block.Must(machine.NewFile([]int{4, 30}[seed%2], options, blocks, codec.Latest, state))
		}
		f := &watchedFile{machine: load(nil), state: &stored.State{}, seen: seen}
		for step := range 1000 {
			now = now.Add(time.Duration(r.IntN(300)) * time.Millisecond)
			e := remote.Entry{Session: remote.Session(1 + r.IntN(watchingSessions)), Time: now, Level: codec.Latest}
			e.NoRoom = r.IntN(30) == 0
			c := drawCallOfTopic(r, f.state, oneOf(r, "t", "u"), e.Session, step)
			e.Call = codec.Latest.Append(nil, &c)
			err := f.follow(f.machine.Try(e), c.Topic, now.UnixMilli())
			require.NoError(t, err, "seed %d, step %d: %+v", seed, step, c)
			if r.IntN(80) == 0 {
				err := f.follow(f.machine.End(e, r.IntN(4) > 0), "", now.UnixMilli())
				require.NoError(t, err, "seed %d, step %d: the session ends", seed, step)
			}
			if r.IntN(100) == 0 {
				blocks.next = map[int64]string{}
				state := block.Must(f.machine.Save(blocks))
				blocks.blocks = blocks.next
				f.machine = load(state)
				f.watch()
				require.NoError(t, f.checkLoads(), "seed %d, step %d: after a checkpoint", seed, step)
			}
		}
	}
	assert.Len(t, seen, 4, "both orders need wake-up times for now and for later")
}

// Random calls rarely reach a prime suspect, which makes the members of two topics wait for each other.
func TestFileMachine_WakeUpTimesFollowAPrimeSuspect(t *testing.T) {
	for _, order := range []base.Order{base.ByKey, base.ByPartition} {
		f := &watchedFile{state: &stored.State{}, seen: map[string]int{}}
		f.machine = block.Must(machine.NewFile(9, broker.Options{}, &mapBlocks{}, codec.Latest, nil))
		e := remote.Entry{Session: 1, Time: time.UnixMilli(1000), Level: codec.Latest}
		call := func(topic string, c protocol.Call) {
			c.Topic, c.Group, c.Member = topic, "g", "m1"
			e.Call = codec.Latest.Append(nil, &c)
			out := f.machine.Try(e)
			require.Nil(t, out.Result.Error)
			require.NoError(t, f.follow(out, topic, 1000), "%+v", c)
		}
		for life := range 3 {
			for maxAttempts, topic := range []string{"other", "suspect"} {
				call(topic, protocol.Call{Op: "create", Count: 1})
				call(topic, protocol.Call{Op: "publish"})
				call(topic, protocol.Call{Op: "join_with", Rules: &base.Rules{Order: order, MaxAttempts: maxAttempts}})
				call(topic, protocol.Call{Op: "next", Count: 1})
			}
			if life < 2 {
				require.NoError(t, f.follow(f.machine.End(e, true), "", 1000))
			}
		}
		require.NotZero(t, f.state.Topics["suspect"].Groups["g"].Claims.Members["m1"].State.BookedUntil)
		call("other", protocol.Call{Op: "next", Settlements: []base.Settlement{{Delivery: 5, Outcome: base.Ack}}})
		call("suspect", protocol.Call{Op: "next", Count: 1})
		call("suspect", protocol.Call{Op: "next", Settlements: []base.Settlement{{Delivery: 6, Outcome: base.Ack}}})
		assert.EqualValues(t, 1, f.state.Topics["suspect"].Groups["g"].Tally.Acknowledged)
	}
}

// Random calls rarely leave a member idle while the budget is used up.
func TestFileMachine_WakeUpTimesFollowRoomInAnotherTopic(t *testing.T) {
	options := broker.Options{MaxPayload: 200, MaxBytes: 4000}
	f := &watchedFile{state: &stored.State{}, seen: map[string]int{}}
	f.machine = block.Must(machine.NewFile(100, options, &mapBlocks{}, codec.Latest, nil))
	succeeds := func(c protocol.Call) bool {
		e := remote.Entry{Session: 1, Time: time.UnixMilli(1), Level: codec.Latest, Call: codec.Latest.Append(nil, &c)}
		out := f.machine.Try(e)
		require.NoError(t, f.follow(out, c.Topic, 1), c.Op)
		return out.Effect != remote.Nothing
	}
	for _, topic := range []string{"t", "u"} {
		require.True(t, succeeds(protocol.Call{Op: "create", Topic: topic, Count: 1}))
		require.True(t, succeeds(protocol.Call{Op: "join_with", Topic: topic, Group: "g", Member: "m1"}))
	}
	// An empty partition has room in spite of the budget, so a group without members keeps a record in u.
	require.True(t, succeeds(protocol.Call{Op: "create_group", Topic: "u", Group: "keeps"}))
	require.True(t, succeeds(protocol.Call{Op: "publish", Topic: "u"}))
	require.True(t, succeeds(protocol.Call{Op: "seek", Topic: "u", Group: "g", Offset: 1}))
	payload := strings.Repeat("x", 200)
	for isFull := false; !isFull; {
		isFull = !succeeds(protocol.Call{Op: "publish", Topic: "t", Payload: payload})
	}
	require.True(t, succeeds(protocol.Call{Op: "start_send", Topic: "u", Payload: payload, Send: &base.SendOptions{}}))
	due, _ := f.machine.Watch(nextOf(base.Member{Topic: "u", Group: "g", Name: "m1"}))
	require.EqualValues(t, remote.Never, due())
	next := protocol.Call{Op: "next", Topic: "t", Group: "g", Member: "m1", Count: 1}
	require.True(t, succeeds(next))
	next.Settlements = []base.Settlement{{Delivery: 1, Outcome: base.Ack}}
	require.True(t, succeeds(next))
	assert.Zero(t, due())
}

// Processes of several versions share a file, and find each other's wait slots by these numbers.
func TestFileFormat_WakeUps(t *testing.T) {
	member := base.Member{Topic: "t", Group: "g", Name: "m"}
	for order, want := range map[base.Order]remote.WakeUp{
		base.ByPartition: 0x7f463b92782d313e,
		base.ByKey:       0x6582e2f73701dea9,
	} {
		f := newSavedFile(t, 1, order)
		_, wakeUp := f.saved.Watch(nextOf(member))
		assert.Equal(t, want, wakeUp, "by %v", order)
	}
	assert.Equal(t, []remote.WakeUp{0, 1}, []remote.WakeUp{remote.AnyChange, remote.ControlChange})
}
