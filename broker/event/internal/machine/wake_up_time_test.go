package machine_test

import (
	"errors"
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

// A sleeper is a watch. Like a home, it learns a new status only if one of its subjects has changed.
type sleeper struct {
	protocol.Call
	condition remote.Condition
	known     remote.Status // from before the current call
}

// A watchedFile has sleepers of all kinds, and checks the changes and the wake-up times of each call.
type watchedFile struct {
	machine  remote.FileMachine
	state    *stored.State
	sleepers []*sleeper
	seen     map[string]int // how often each kind of wake-up time was needed
}

const watchingSessions = 3

func statusOfNext(m remote.FileMachine, topic, member string) remote.Status {
	c := protocol.Call{Op: "next", Topic: topic, Group: "g", Member: member}
	return m.Watch(codec.Latest, codec.Latest.Append(nil, &c))()
}

// watch begins all watches anew.
func (f *watchedFile) watch() {
	f.machine.TakeChanges()
	f.sleepers = nil
	add := func(c protocol.Call) {
		condition := f.machine.Watch(codec.Latest, codec.Latest.Append(nil, &c))
		f.sleepers = append(f.sleepers, &sleeper{c, condition, condition()})
	}
	for number := range f.state.Senders {
		add(protocol.Call{Op: "stop_send", Stamp: number})
	}
	add(protocol.Call{Op: "expire_sends"})
	for topic, t := range f.state.Topics {
		for group, g := range t.Groups {
			add(protocol.Call{Op: "backlog", Topic: topic, Group: group})
			add(protocol.Call{Op: "backlog", Topic: topic, Group: group, UntilDelayed: true, UntilBackoff: true})
			for name := range g.Members {
				add(protocol.Call{Op: "next", Topic: topic, Group: group, Member: name})
				add(protocol.Call{Op: "next", Topic: topic, Group: group, Member: name, Count: 1})
				add(protocol.Call{Op: "ownership", Topic: topic, Group: group, Member: name, Stamp: f.state.Stamp})
			}
		}
	}
}

// follow checks the outcome of a call.
func (f *watchedFile) follow(out remote.Outcome, c *protocol.Call, now int64) error {
	f.state = stateOf(f.machine)
	changes := f.machine.TakeChanges()
	isControl := slices.Contains(out.WakeUpTimes, remote.WakeUpTime{WakeUp: remote.ControlChange})
	for _, s := range f.sleepers {
		status := s.condition()
		isEarlier := max(status.Due, now) < max(s.known.Due, now)
		isChanged := func(subject remote.Subject) bool { return slices.Contains(changes.Subjects, subject) }
		if isEarlier && !changes.All && !slices.ContainsFunc(s.known.Subjects[:], isChanged) {
			return fmt.Errorf("%+v is due earlier, at %d, without a change of its subjects", s.Call, status.Due)
		}
		if s.Op == "next" && !isControl {
			if err := f.checkWakeUpTime(s, &status, &out, c, now); err != nil {
				return fmt.Errorf("%+v %w", s.Call, err)
			}
		}
	}
	f.watch()
	return f.checkLoad()
}

// checkWakeUpTime checks what a call that is no control change tells the process of a member.
func (f *watchedFile) checkWakeUpTime(
	s *sleeper, status *remote.Status, out *remote.Outcome, c *protocol.Call, now int64,
) error {
	if status.WakeUp != s.known.WakeUp || status.Claimant != s.known.Claimant {
		return errors.New("has another wake-up without a control change")
	}
	due := max(status.Due, now)
	isEarlier := due < max(s.known.Due, now)
	// Each change repeats the wake-up time of its group, because the call of one woken process must wake the next.
	isOwn := s.Topic == c.Topic && s.Group == c.Group && out.Effect > remote.Counted
	i := slices.IndexFunc(out.WakeUpTimes, func(a remote.WakeUpTime) bool { return a.WakeUp == status.WakeUp })
	if i < 0 {
		if isEarlier || (isOwn && due != remote.Never) {
			return fmt.Errorf("is due at %d without a wake-up time", due)
		}
		return nil
	}
	if t := out.WakeUpTimes[i]; max(t.Due, now) != due || t.Claimants&remote.SetOf(status.Claimant) == 0 {
		return fmt.Errorf("is due at %d, but has the wake-up time %+v", due, t)
	}
	if isEarlier {
		f.seen[fmt.Sprintf("by %v, later %t", orderOf(f.state.Topics[s.Topic].Groups[s.Group]), due > now)]++
	}
	return nil
}

func orderOf(g stored.Group) base.Order {
	if len(g.Windows) > 0 {
		return base.ByKey
	}
	return base.ByPartition
}

// checkLoad counts the deliveries in the stored form of the state. The session 1 has only members with the name m1.
func (f *watchedFile) checkLoad() error {
	held := map[string]int{}
	for _, t := range f.state.Topics {
		for _, g := range t.Groups {
			countDeliveries(held, &g)
		}
	}
	if load := f.machine.Load(1); load != held["m1"] {
		return fmt.Errorf("the session holds %d records, but has the load %d", held["m1"], load)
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
			err := f.follow(f.machine.Try(e), &c, now.UnixMilli())
			require.NoError(t, err, "seed %d, step %d: %+v", seed, step, c)
			if r.IntN(80) == 0 {
				err := f.follow(f.machine.End(e, r.IntN(4) > 0), &protocol.Call{}, now.UnixMilli())
				require.NoError(t, err, "seed %d, step %d: the session ends", seed, step)
			}
			if r.IntN(100) == 0 {
				blocks.next = map[int64]string{}
				state := block.Must(f.machine.Save(blocks))
				blocks.blocks = blocks.next
				f.machine = load(state)
				f.watch()
				require.NoError(t, f.checkLoad(), "seed %d, step %d: after a checkpoint", seed, step)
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
			require.NoError(t, f.follow(out, &c, 1000), "%+v", c)
		}
		for life := range 3 {
			for maxAttempts, topic := range []string{"other", "suspect"} {
				call(topic, protocol.Call{Op: "create", Count: 1})
				call(topic, protocol.Call{Op: "publish"})
				call(topic, protocol.Call{Op: "join_with", Rules: &base.Rules{Order: order, MaxAttempts: maxAttempts}})
				call(topic, protocol.Call{Op: "next", Count: 1})
			}
			if life < 2 {
				require.NoError(t, f.follow(f.machine.End(e, true), &protocol.Call{}, 1000))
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
		require.NoError(t, f.follow(out, &c, 1), c.Op)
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
	due := func() int64 { return statusOfNext(f.machine, "u", "m1").Due }
	require.EqualValues(t, remote.Never, due())
	next := protocol.Call{Op: "next", Topic: "t", Group: "g", Member: "m1", Count: 1}
	require.True(t, succeeds(next))
	next.Settlements = []base.Settlement{{Delivery: 1, Outcome: base.Ack}}
	require.True(t, succeeds(next))
	assert.Zero(t, due())
}

// Processes of several versions share a file, and find each other's wait slots by these numbers.
func TestFileFormat_WakeUps(t *testing.T) {
	for order, want := range map[base.Order]remote.WakeUp{
		base.ByPartition: 0x7f463b92782d313e,
		base.ByKey:       0x6582e2f73701dea9,
	} {
		f := newSavedFile(t, 1, order)
		assert.Equal(t, want, statusOfNext(f.saved, "t", "m").WakeUp, "by %v", order)
	}
	assert.Equal(t, []remote.WakeUp{0, 1}, []remote.WakeUp{remote.AnyChange, remote.ControlChange})
}
