package machine_test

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

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const (
	trialPartitions = 3
	trialCapacity   = 3
)

// A trial makes random calls, losses and outages, which the kit's model does not have. It predicts which
// deliveries go on, their attempts, and the dead letters that losses make (EX-20, CL-05, CL-06, CL-10).
// Each session has one member in each group.
type trial struct {
	*rand.Rand
	t                  *testing.T
	straight, restored remote.Machine // the second is restored from its snapshot after each step
	state              *stored.State  // of both, after the last step
	level              codec.Level    // of the newest clients
	now                int64
	seen               map[string]int // how often each rare event has happened

	absent  map[remote.Session]bool
	rules   map[trialMember]*base.Rules // of the members that hand over
	flights map[int64]*flight           // by delivery
	heads   map[head]headState

	crash     int   // counts the changes of presence
	explained []int // the crashes of guilty records
}

type trialMember struct {
	group   string
	session remote.Session
}

func (m trialMember) name() string { return strconv.Itoa(int(m.session)) }

// A head is the first record of a partition, or its first redelivery.
type head struct {
	group      string
	partition  int
	redelivery bool
}

type headState struct {
	failures       int
	suspect, prime bool
	crashes        []int // the last eight
}

type flight struct {
	head
	holder   trialMember
	rules    *base.Rules // nil unless the holder hands over
	deadline int64
}

func TestMachine_RandomLossesAndOutages(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	seen := map[string]int{}
	for seed := range uint64(10) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			x := newTrial(t, seed, seen)
			x.call(1, protocol.Call{Op: "create", Count: trialPartitions}, nil)
			for step := range 1000 {
				switch step {
				case 100: // until now, the snapshots had to fit the older level
					x.level = codec.Progress - 1
				case 400:
					x.level = codec.LogRules - 1
				case 700:
					x.level = codec.Latest
					x.call(1, protocol.Call{Op: "topics"}, nil)
				}
				x.act(trialMember{[]string{"g", "h"}[x.IntN(2)], remote.Session(1 + x.IntN(4))})
				x.check()
			}
		})
	}
	for _, rare := range []string{
		"settled after a move", "deadline", "suspect", "suspect redelivery", "prime suspect", "killer", "acquittal",
	} {
		assert.Positive(t, seen[rare], rare)
	}
}

func newTrial(t *testing.T, seed uint64, seen map[string]int) *trial {
	return &trial{
		Rand:     rand.New(rand.NewPCG(seed, 0)),
		t:        t,
		straight: emptyMachine(),
		restored: emptyMachine(),
		state:    &stored.State{},
		level:    2,
		now:      1,
		seen:     seen,
		absent:   map[remote.Session]bool{},
		rules:    map[trialMember]*base.Rules{},
		flights:  map[int64]*flight{},
		heads:    map[head]headState{},
	}
}

func emptyMachine() remote.Machine { return block.Must(machine.New(trialCapacity, broker.Options{})) }

func (x *trial) act(m trialMember) {
	x.now += x.Int64N(20)
	c := protocol.Call{Group: m.group, Member: m.name(), Partition: x.IntN(trialPartitions)}
	switch n := x.IntN(100); {
	case n < 45:
		x.next(m)
	case n < 60:
		x.call(m.session, protocol.Call{Op: "publish", Partition: c.Partition}, nil)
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
		var deadLetters []base.Failure
		x.call(m.session, protocol.Call{Op: "failures", Group: m.group}, &deadLetters)
		op := []string{"redeliver", "discard"}[n%2]
		x.call(m.session, protocol.Call{Op: op, Group: m.group, Deliveries: event.Deliveries(deadLetters)}, nil)
	}
}

// step changes both machines, and compares them.
func (x *trial) step(change func(remote.Machine) remote.Result) remote.Result {
	result := change(x.straight)
	require.Equal(x.t, result, change(x.restored))
	var want, got bytes.Buffer
	require.NoError(x.t, x.level.Write(&want, x.straight.Snapshot()))
	require.NoError(x.t, x.level.Write(&got, x.restored.Snapshot()))
	require.Equal(x.t, want.Bytes(), got.Bytes(), "snapshots")
	require.NoError(x.t, machine.CheckInvariants(x.straight))
	x.state = stateOf(x.straight)
	saved := new(stored.State)
	require.NoError(x.t, x.level.Decode(got.Bytes(), saved))
	x.restored = emptyMachine()
	x.restored.Restore(saved)
	return result
}

// levelOf returns the level of a client. The last client stays as old as the log allows.
func (x *trial) levelOf(session remote.Session) codec.Level {
	switch {
	case session != 4:
		return x.level
	case x.state.Level == 0:
		return 2
	}
	return codec.OldestClient
}

// call reports whether the call has succeeded. value may be nil.
func (x *trial) call(session remote.Session, c protocol.Call, value any) bool {
	x.setPresence(session, remote.Present)
	c.Topic = "t"
	level := x.levelOf(session)
	result := x.step(func(m remote.Machine) remote.Result {
		return m.Apply(session, time.UnixMilli(x.now), level, level.Append(nil, c))
	})
	if result.Error == nil && value != nil {
		require.NoError(x.t, level.Decode(result.Value, value))
	}
	return result.Error == nil
}

func (x *trial) group(name string) *stored.Group { return new(x.state.Topics["t"].Groups[name]) }

// due returns when a client that waits would repeat the call.
func (x *trial) due(c protocol.Call) int64 {
	return x.straight.Watch(codec.Latest, codec.Latest.Append(nil, c))().Due
}

func (x *trial) join(m trialMember, c protocol.Call) {
	c.Op = "join_with"
	c.Rules = &base.Rules{MaxAttempts: x.IntN(4), Backoff: 30 * time.Millisecond}
	var rules *base.Rules
	if x.IntN(8) == 0 {
		c.Op = "join"
		c.Room = base.MaxPartitions
		c.Rules = nil
	} else if x.levelOf(m.session) >= codec.HandOvers {
		c.Rules.HandOver = time.Duration(1+x.IntN(400)) * time.Millisecond
		rules = c.Rules
	}
	x.setPresence(m.session, remote.Present)
	_, wasMember := x.group(m.group).Members[m.name()] // then a join changes nothing
	if x.call(m.session, c, nil) && !wasMember {
		x.rules[m] = rules
	}
}

func (x *trial) seek(m trialMember, c protocol.Call) {
	p := x.state.Topics["t"].Partitions[c.Partition]
	c.Op = "seek"
	c.Offset = p.Base + x.Int64N(int64(len(p.Records))+1)
	require.True(x.t, x.call(m.session, c, nil))
	moved := head{m.group, c.Partition, false}
	delete(x.heads, moved)
	x.revoke(func(f *flight) bool { return f.head == moved })
}

func (x *trial) pause(outage int64) {
	x.step(func(m remote.Machine) remote.Result {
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
	x.crash++
	var want, got []int64 // the deliveries that become dead letters
	suspect := false
	running := 0
	for _, f := range x.flights {
		if f.holder.session == session && f.rules != nil {
			running++
			suspect = suspect || cmp.Or(f.rules.MaxAttempts, event.NoLimit)-x.heads[f.head].failures <= 2
		}
	}
	for _, delivery := range slices.Sorted(maps.Keys(x.flights)) {
		if f := x.flights[delivery]; f.holder.session == session {
			delete(x.flights, delivery)
			if presence == remote.Absent && f.rules != nil && x.lose(f, suspect, running == 1) {
				want = append(want, delivery)
			}
		}
	}
	x.acquit()
	before := x.failures()
	x.step(func(m remote.Machine) remote.Result {
		m.SetPresence(session, presence, time.UnixMilli(x.now), x.level)
		return remote.Result{}
	})
	for delivery, f := range x.failures() {
		if _, old := before[delivery]; !old {
			cause := stored.Cause{Reason: "the process was lost", Member: fmt.Sprint(session), Time: x.now}
			require.Equal(x.t, cause.Failure(f.Record), f)
			got = append(got, delivery)
		}
	}
	require.ElementsMatch(x.t, want, got)
	x.check()
}

// lose counts the attempt, and reports whether the record becomes a dead letter.
func (x *trial) lose(f *flight, suspect, isAlone bool) bool {
	s := x.heads[f.head]
	limit := cmp.Or(f.rules.MaxAttempts, event.NoLimit)
	s.failures++
	if x.level >= codec.Incidents {
		s.crashes = append(s.crashes, x.crash)[max(len(s.crashes)-7, 0):]
	}
	hasRoom := f.redelivery || x.group(f.group).Places[f.partition].Letters < trialCapacity
	isLast := s.suspect && s.failures >= limit
	isGuilty := isLast
	if x.state.ProgressRules {
		suspect = s.failures >= limit-1
		isGuilty = isLast && (isAlone || s.prime)
	}
	if isGuilty && hasRoom {
		x.seen["killer"]++
		x.explained = append(x.explained, s.crashes...)
		delete(x.heads, f.head)
		return true
	}
	x.heads[f.head] = headState{s.failures, s.suspect || suspect, s.prime || (isLast && !isGuilty), s.crashes}
	return false
}

// acquit takes the crashes of guilty records from all others.
func (x *trial) acquit() {
	for h, s := range x.heads {
		left := slices.DeleteFunc(slices.Clone(s.crashes), func(c int) bool { return slices.Contains(x.explained, c) })
		if n := len(s.crashes) - len(left); n > 0 {
			x.seen["acquittal"]++
			x.heads[h] = headState{s.failures - n, s.suspect && len(left) >= 2, s.prime && len(left) >= 3, left}
		}
	}
}

// failures returns the dead letters of both groups by their deliveries.
func (x *trial) failures() map[int64]base.Failure {
	all := map[int64]base.Failure{}
	for _, group := range []string{"g", "h"} {
		failures, _ := machine.CoreOf(x.straight).Broker.Failures("t", group)
		for _, f := range failures {
			all[f.Record.Delivery] = f
		}
	}
	return all
}

// next settles some deliveries of the group, even if other members hold them, and takes records.
func (x *trial) next(m trialMember) {
	x.setPresence(m.session, remote.Present)
	c := protocol.Call{Op: "next", Topic: "t", Group: m.group, Member: m.name(), Count: x.IntN(3), Room: 1 << 20}
	for _, delivery := range slices.Sorted(maps.Keys(x.flights)) {
		if f := x.flights[delivery]; f.group == m.group && x.IntN(4) == 0 {
			outcome := []base.Outcome{base.Ack, base.Ack, base.Retry, base.Reject, base.Release}[x.IntN(5)]
			s := base.Settlement{Partition: f.partition, Delivery: delivery, Outcome: outcome}
			s.Rest = time.Duration(x.IntN(2)) * 50 * time.Millisecond
			c.Settlements = append(c.Settlements, s)
		}
	}
	due := x.due(c)
	var taken base.NextResult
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
		require.Greater(x.t, x.due(c), x.now, "a client that waits would repeat its call without a pause")
	} else if len(c.Settlements) == 0 {
		require.LessOrEqual(x.t, due, x.now, "a client that waits would have slept")
	}
}

func (x *trial) settle(m trialMember, s base.Settlement, result int) {
	f := x.flights[s.Delivery]
	require.Equal(x.t, f.holder != m, result == base.Late, "only the holder settles")
	if result == base.Late {
		return
	}
	if x.owner(f) != m {
		x.seen["settled after a move"]++
	}
	if deadLetter, dead := x.failures()[s.Delivery]; dead {
		hasCause := deadLetter.Member == m.name()
		require.Equal(x.t, x.levelOf(m.session) >= codec.HandOvers, hasCause, "only a newer client leaves a cause")
	}
	delete(x.flights, s.Delivery)
	if s.Outcome == base.Ack || result == base.DeadLettered || (s.Outcome == base.Reject && result == base.Settled) {
		delete(x.heads, f.head)
		return
	}
	next := headState{failures: x.heads[f.head].failures, suspect: x.heads[f.head].suspect && !x.state.ProgressRules}
	next.crashes = x.heads[f.head].crashes
	if s.Outcome != base.Release {
		next.failures++
	}
	x.heads[f.head] = next
}

func (x *trial) take(m trialMember, r base.ConsumerRecord) {
	isRedelivery := x.group(m.group).Redelivered&base.Bit(r.Partition) != 0
	f := &flight{head: head{m.group, r.Partition, isRedelivery}, holder: m, rules: x.rules[m]}
	s := x.heads[f.head]
	require.Equal(x.t, s.failures+1, r.Attempt)
	if f.rules != nil {
		f.deadline = x.now + f.rules.HandOver.Milliseconds()
		for _, other := range x.flights {
			if other.holder.session == m.session && other.rules != nil {
				require.False(x.t, x.excludes(other, f), "%+v is taken beside %+v", f, other)
			}
		}
	}
	if s.suspect {
		x.seen[map[bool]string{false: "suspect", true: "suspect redelivery"}[f.redelivery]]++
	}
	if s.prime {
		x.seen["prime suspect"]++
	}
	x.flights[r.Delivery] = f
}

// excludes reports whether a running delivery keeps its session from beginning the next one.
func (x *trial) excludes(running, next *flight) bool {
	a, b := x.heads[running.head], x.heads[next.head]
	if !x.state.ProgressRules {
		return a.suspect && x.now < running.deadline && (b.suspect || running.group == next.group)
	}
	isOnTrial := a.suspect && x.now < running.deadline+2*running.rules.HandOver.Milliseconds()
	keepsApart := a.prime || (b.suspect && !b.prime)
	return (isOnTrial && keepsApart) || (b.prime && x.now < running.deadline)
}

// owner returns the owner of the flight's partition, with the session 0 if there is none.
func (x *trial) owner(f *flight) trialMember {
	owner := trialMember{group: f.group}
	if name := ownerOf(x.group(f.group), f.partition); name != "" {
		owner.session = remote.Session(name[0] - '0')
	}
	return owner
}

// revoke forgets the flights that the last step has ended for their holders, who must be able to see that.
func (x *trial) revoke(ended func(*flight) bool) {
	for delivery, f := range x.flights {
		if ended(f) {
			require.Equal(x.t, x.state.Stamp, x.group(f.group).Claims.Changed, "the holder of %+v is not woken", f)
			delete(x.flights, delivery)
		}
	}
}

// check applies the last rebalance to the flights, and compares them with the machine's deliveries.
func (x *trial) check() {
	x.revoke(func(f *flight) bool {
		owner := x.owner(f)
		_, isMember := x.group(f.group).Members[f.holder.name()]
		return !isMember || (owner != f.holder && (f.rules == nil || x.rules[owner] == nil))
	})
	var inFlight []int64
	for _, g := range x.state.Topics["t"].Groups {
		for _, i := range base.Partitions(g.InFlight) {
			inFlight = append(inFlight, g.Places[i].Delivery)
		}
	}
	slices.Sort(inFlight)
	require.Equal(x.t, slices.Sorted(maps.Keys(x.flights)), inFlight, "deliveries")
}
