package event

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const (
	trialPartitions = 3
	trialCapacity   = 3
)

// A trial makes random calls, losses and outages, which the kit's model does not have. It predicts which
// deliveries go on, their attempts, and the dead letters that losses make (EX-20, CL-05, CL-06).
// Each session has one member in each group.
type trial struct {
	*rand.Rand
	t                  *testing.T
	straight, restored *machine    // the second is restored from its snapshot after each step
	level              codec.Level // of the newest clients
	now                int64
	seen               map[string]int // how often each rare event has happened

	absent  map[remote.Session]bool
	rules   map[trialMember]*Rules // of the members that hand over
	flights map[int64]*flight      // by delivery
	heads   map[head]standing
}

type trialMember struct {
	group   string
	session remote.Session
}

func (m trialMember) name() string { return strconv.Itoa(int(m.session)) }

// A head is the first record of a partition, or its first dead letter that is offered again.
type head struct {
	group     string
	partition int
	letter    bool
}

type standing struct {
	failures int
	suspect  bool
}

type flight struct {
	head
	holder   trialMember
	rules    *Rules // nil unless the holder hands over
	deadline int64
}

func TestMachine_RandomLossesAndOutages(t *testing.T) {
	seen := map[string]int{}
	for seed := range uint64(10) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			x := &trial{Rand: rand.New(rand.NewPCG(seed, 0)), t: t, straight: emptyMachine(), restored: emptyMachine(), level: 2, now: 1, seen: seen,
				absent: map[remote.Session]bool{}, rules: map[trialMember]*Rules{}, flights: map[int64]*flight{}, heads: map[head]standing{}}
			x.call(1, call{Op: "create", Count: trialPartitions}, nil)
			for step := range 700 {
				if step == 100 { // until now, the snapshots had to fit the older level
					x.level = codec.Latest
				}
				x.act(trialMember{[]string{"g", "h"}[x.IntN(2)], remote.Session(1 + x.IntN(4))})
				x.check()
			}
		})
	}
	for _, rare := range []string{"settled after a move", "deadline", "suspect", "suspect letter", "killer"} {
		assert.Positive(t, seen[rare], rare)
	}
}

func emptyMachine() *machine {
	m, _ := NewMachine(trialCapacity, Options{})
	return m.(*machine)
}

func (x *trial) act(m trialMember) {
	x.now += x.Int64N(20)
	c := call{Group: m.group, Member: m.name(), Partition: x.IntN(trialPartitions)}
	switch n := x.IntN(100); {
	case n < 45:
		x.next(m)
	case n < 60:
		x.call(m.session, call{Op: "publish", Partition: c.Partition}, nil)
	case n < 72:
		x.join(m, c)
	case n < 76:
		c.Op = "leave"
		x.call(m.session, c, nil)
	case n < 87:
		x.setPresence(m.session, remote.Absent)
	case n < 88:
		x.setPresence(m.session, remote.Gone)
	case n < 92:
		x.pause(x.Int64N(500))
	case n < 94:
		x.seek(m, c)
	default:
		var letters []ConsumerRecord
		x.call(m.session, call{Op: "dead_letters", Group: m.group}, &letters)
		x.call(m.session, call{Op: []string{"redeliver", "discard"}[n%2], Group: m.group, Deliveries: Deliveries(letters)}, nil)
	}
}

// step changes both machines, and compares them.
func (x *trial) step(change func(*machine) remote.Result) remote.Result {
	result := change(x.straight)
	require.Equal(x.t, result, change(x.restored))
	var want, got bytes.Buffer
	require.NoError(x.t, x.level.Write(&want, x.straight.Snapshot()))
	require.NoError(x.t, x.level.Write(&got, x.restored.Snapshot()))
	require.Equal(x.t, want.Bytes(), got.Bytes(), "snapshots")
	require.NoError(x.t, x.straight.broker.check())
	saved := new(image)
	require.NoError(x.t, x.level.Decode(got.Bytes(), saved))
	x.restored = emptyMachine()
	x.restored.Restore(saved)
	return result
}

// levelOf returns the level of a client. The last client is never upgraded.
func (x *trial) levelOf(session remote.Session) codec.Level {
	if session == 4 {
		return 2
	}
	return x.level
}

// call reports whether the call has succeeded. value may be nil.
func (x *trial) call(session remote.Session, c call, value any) bool {
	x.setPresence(session, remote.Present)
	c.Topic = "t"
	level := x.levelOf(session)
	result := x.step(func(m *machine) remote.Result {
		return m.Apply(session, time.UnixMilli(x.now), level, level.Append(nil, c))
	})
	if result.Error == nil && value != nil {
		require.NoError(x.t, level.Decode(result.Value, value))
	}
	return result.Error == nil
}

func (x *trial) group(name string) *group { return x.straight.group(&call{Topic: "t", Group: name}) }

func (x *trial) join(m trialMember, c call) {
	c.Op, c.Rules = "join_with", &Rules{MaxAttempts: x.IntN(4), Backoff: 30 * time.Millisecond}
	var rules *Rules
	if x.IntN(8) == 0 {
		c.Op, c.Rules = "join_new", nil
	} else if x.levelOf(m.session) >= handOverLevel {
		c.Rules.HandOver, rules = time.Duration(1+x.IntN(400))*time.Millisecond, c.Rules
	}
	if x.call(m.session, c, nil) {
		x.rules[m] = rules
	}
}

func (x *trial) seek(m trialMember, c call) {
	t, _ := x.straight.broker.topics.find("t")
	log := &t.partitions[c.Partition].log
	c.Op, c.Offset = "seek", log.Base()+x.Int64N(int64(log.Len())+1)
	require.True(x.t, x.call(m.session, c, nil))
	moved := head{m.group, c.Partition, false}
	delete(x.heads, moved)
	x.revoke(func(f *flight) bool { return f.head == moved })
}

func (x *trial) pause(outage int64) {
	x.step(func(m *machine) remote.Result {
		m.Pause(time.Duration(outage) * time.Millisecond)
		return remote.Result{}
	})
	x.now += outage
	for _, f := range x.flights {
		f.deadline += outage
	}
}

func (x *trial) setPresence(session remote.Session, presence remote.Presence) {
	if presence != remote.Gone && x.absent[session] == (presence == remote.Absent) {
		return
	}
	x.absent[session] = presence == remote.Absent
	want, got := []int64{}, []int64{} // the deliveries that become dead letters
	suspect := false
	for _, f := range x.flights {
		suspect = suspect || f.holder.session == session && f.rules != nil && cmp.Or(f.rules.MaxAttempts, NoLimit)-x.heads[f.head].failures <= 2
	}
	for _, delivery := range slices.Sorted(maps.Keys(x.flights)) {
		if f := x.flights[delivery]; f.holder.session == session {
			delete(x.flights, delivery)
			if presence == remote.Absent && f.rules != nil && x.lose(f, suspect) {
				want = append(want, delivery)
			}
		}
	}
	before := x.failures()
	x.step(func(m *machine) remote.Result {
		m.SetPresence(session, presence, time.UnixMilli(x.now))
		return remote.Result{}
	})
	for delivery, f := range x.failures() {
		if _, old := before[delivery]; !old {
			require.Equal(x.t, Failure{f.Record, reasonLost, trialMember{session: session}.name(), time.UnixMilli(x.now)}, f)
			got = append(got, delivery)
		}
	}
	require.ElementsMatch(x.t, want, got)
	x.check()
}

// lose counts the attempt, and reports whether the record becomes a dead letter.
func (x *trial) lose(f *flight, suspect bool) bool {
	s, limit := x.heads[f.head], cmp.Or(f.rules.MaxAttempts, NoLimit)
	s.failures++
	if s.suspect && s.failures >= limit && (f.letter || x.group(f.group).work.places[f.partition].letters < trialCapacity) {
		x.seen["killer"]++
		delete(x.heads, f.head)
		return true
	}
	x.heads[f.head] = standing{s.failures, s.suspect || suspect}
	return false
}

// failures returns the dead letters of both groups by their deliveries.
func (x *trial) failures() map[int64]Failure {
	all := map[int64]Failure{}
	for _, group := range []string{"g", "h"} {
		failures, _ := x.straight.broker.Failures("t", group)
		for _, f := range failures {
			all[f.Record.Delivery] = f
		}
	}
	return all
}

// next settles some deliveries of the group, also those of other members, and takes records.
func (x *trial) next(m trialMember) {
	x.setPresence(m.session, remote.Present)
	c := call{Op: "next", Topic: "t", Group: m.group, Member: m.name(), Count: x.IntN(3), Room: 1 << 20}
	for _, delivery := range slices.Sorted(maps.Keys(x.flights)) {
		if f := x.flights[delivery]; f.group == m.group && x.IntN(4) == 0 {
			outcome := []Outcome{Ack, Ack, Retry, Reject, Release}[x.IntN(5)]
			c.Settlements = append(c.Settlements, Settlement{Partition: f.partition, Delivery: delivery, Outcome: outcome, Rest: time.Duration(x.IntN(2)) * 50 * time.Millisecond})
		}
	}
	due := x.straight.due(&c)
	var taken nextResult
	if !x.call(m.session, c, &taken) {
		return
	}
	for i, s := range c.Settlements {
		x.settle(m, s, taken.Settled[i])
	}
	if c.Count == 0 {
		return
	}
	x.revoke(func(f *flight) bool {
		over := f.group == m.group && f.holder != m && x.owner(f) == m && f.deadline <= x.now
		if over {
			x.seen["deadline"]++
		}
		return over
	})
	for _, r := range taken.Records {
		x.take(m, r)
	}
	if len(taken.Records) == 0 {
		require.Greater(x.t, x.straight.due(&c), x.now, "a client that waits would repeat its call without a pause")
	} else if len(c.Settlements) == 0 {
		require.LessOrEqual(x.t, due, x.now, "a client that waits would have slept")
	}
}

func (x *trial) settle(m trialMember, s Settlement, result int) {
	f := x.flights[s.Delivery]
	require.Equal(x.t, f.holder != m, result == Late, "only the holder settles")
	if result == Late {
		return
	}
	if x.owner(f) != m {
		x.seen["settled after a move"]++
	}
	if letter, dead := x.failures()[s.Delivery]; dead {
		require.Equal(x.t, x.levelOf(m.session) >= handOverLevel, letter.Member == m.name(), "only a newer client leaves a cause")
	}
	delete(x.flights, s.Delivery)
	if s.Outcome == Ack || result == DeadLettered || s.Outcome == Reject && result == Settled {
		delete(x.heads, f.head)
	} else if s.Outcome != Release {
		x.heads[f.head] = standing{x.heads[f.head].failures + 1, x.heads[f.head].suspect}
	}
}

func (x *trial) take(m trialMember, r ConsumerRecord) {
	f := &flight{head: head{m.group, r.Partition, x.group(m.group).work.redelivered&bit(r.Partition) != 0}, holder: m, rules: x.rules[m]}
	s := x.heads[f.head]
	require.Equal(x.t, s.failures+1, r.Attempt)
	if f.rules != nil {
		f.deadline = x.now + f.rules.HandOver.Milliseconds()
		for _, other := range x.flights {
			if other.holder.session == m.session && other.rules != nil && x.heads[other.head].suspect && x.now < other.deadline {
				require.False(x.t, s.suspect || other.group == m.group, "%+v is taken beside the suspect %+v", f, other)
			}
		}
	}
	if s.suspect {
		x.seen[map[bool]string{false: "suspect", true: "suspect letter"}[f.letter]]++
	}
	x.flights[r.Delivery] = f
}

// owner returns the owner of the flight's partition, with the session 0 if there is none.
func (x *trial) owner(f *flight) trialMember {
	owner := trialMember{group: f.group}
	if m := x.group(f.group).owner(f.partition); m != nil {
		owner.session = remote.Session(m.name[0] - '0')
	}
	return owner
}

// revoke forgets the flights that the last step has ended for their holders, who must be able to see that.
func (x *trial) revoke(ended func(*flight) bool) {
	for delivery, f := range x.flights {
		if ended(f) {
			require.Equal(x.t, x.straight.stamp, x.group(f.group).claims.Changed, "the holder of %+v is not woken", f)
			delete(x.flights, delivery)
		}
	}
}

// check applies the last rebalance to the flights, and compares them with the machine's deliveries.
func (x *trial) check() {
	x.revoke(func(f *flight) bool {
		owner := x.owner(f)
		return x.group(f.group).byName[f.holder.name()] == nil || owner != f.holder && (f.rules == nil || x.rules[owner] == nil)
	})
	var inFlight []int64
	for _, t := range x.straight.broker.topics.all() {
		for _, g := range t.groups {
			for _, i := range indices(g.inFlight) {
				inFlight = append(inFlight, g.work.places[i].delivery)
			}
		}
	}
	slices.Sort(inFlight)
	require.Equal(x.t, slices.Sorted(maps.Keys(x.flights)), inFlight, "deliveries")
}
