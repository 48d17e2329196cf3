package core

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const never = int64(base.Never)

var bothOrders = []base.Order{base.ByPartition, base.ByKey}

// A replica makes calls on the topic t of a replicated broker, and checks the invariants after each call.
type replica struct {
	*Replicated
	t        *testing.T
	now      int64
	level    codec.Level
	diskFull bool
	sessions map[string]remote.Session // by the name of a member
}

func newEmptyReplica(t *testing.T, capacity int, options broker.Options) *replica {
	r := &replica{t: t, now: 1000, level: codec.Latest, sessions: map[string]remote.Session{}}
	r.Replicated = block.Must(NewReplicated(capacity, options, nil))
	return r
}

func newReplica(t *testing.T, capacity, partitions int) *replica {
	r := newMixedReplica(t, capacity, partitions)
	r.level = codec.Latest
	return r
}

// newMixedReplica returns a replica with an old log, in which each call has the rules of its own level.
func newMixedReplica(t *testing.T, capacity, partitions int) *replica {
	r := newEmptyReplica(t, capacity, broker.Options{})
	r.level = codec.LogRules - 1
	r.call(1, func() { block.Must(r.Broker.Create("t", partitions)) })
	return r
}

func (r *replica) call(session remote.Session, change func()) {
	r.Begin(Call{Session: session, Time: time.UnixMilli(r.now), Level: r.level, Topic: "t", DiskFull: r.diskFull})
	change()
	r.End()
	require.NoError(r.t, r.Broker.CheckInvariants())
}

// restart replaces the broker by a broker that is restored from its snapshot.
func (r *replica) restart() {
	saved := codec.Latest.Append(nil, r.Snapshot())
	var state stored.State
	require.NoError(r.t, codec.Latest.Decode(saved, &state))
	r.Replicated = block.Must(NewReplicated(r.Broker.capacity, broker.Options(r.Broker.limits), r.blocks))
	r.Restore(&state)
	require.Equal(r.t, saved, codec.Latest.Append(nil, r.Snapshot()))
	require.NoError(r.t, r.Broker.CheckInvariants())
}

func (r *replica) setPresence(session remote.Session, presence remote.Presence) {
	r.SetPresence(Call{Session: session, Time: time.UnixMilli(r.now), Level: r.level}, presence)
	require.NoError(r.t, r.Broker.CheckInvariants())
}

func (r *replica) join(session remote.Session, group, name string, rules base.Rules) base.Member {
	m := base.Member{Topic: "t", Group: group, Name: name, Rules: &rules}
	r.sessions[name] = session
	r.call(session, func() { m.Joined = block.Must(r.JoinNew(m, &rules)).Joined })
	return m
}

func (r *replica) leave(m base.Member) (left bool) {
	r.call(r.sessions[m.Name], func() { left = block.Must(r.Leave(m, "")) })
	return left
}

// send sends a record for each key to the partition. The payload is the key.
func (r *replica) send(partition int, keys ...string) {
	for _, key := range keys {
		r.call(1, func() { block.Must(r.Send("t", key, base.SendOptions{Key: key, Partition: &partition}, false)) })
	}
}

func (r *replica) sendLater(due int64) {
	o := base.SendOptions{Partition: new(0), NotBefore: time.UnixMilli(due)}
	r.call(1, func() { block.Must(r.Send("t", "later", o, false)) })
}

func (r *replica) next(m base.Member, limit int, o base.NextOptions, batch base.Batch) (result base.NextResult) {
	r.call(r.sessions[m.Name], func() { result = block.Must(r.Next(base.Taken{}, m, nil, limit, o, batch)) })
	return result
}

// take takes records, and requires that there are this many.
func (r *replica) take(m base.Member, want int) []base.ConsumerRecord {
	r.t.Helper()
	records := r.next(m, base.MaxRecords, base.NextOptions{}, base.Batch{}).Records
	require.Len(r.t, records, want)
	return records
}

func (r *replica) settle(m base.Member, record base.ConsumerRecord, outcome base.Outcome) (result int) {
	settlements := []base.Settlement{record.Settle(outcome)}
	r.call(r.sessions[m.Name], func() {
		result = block.Must(r.Next(base.Taken{}, m, settlements, 0, base.NextOptions{}, base.Batch{})).Settled[0]
	})
	return result
}

func TestReplicated_GivesBackOnlyTheRecordsOfOneCall(t *testing.T) {
	for _, order := range bothOrders {
		r := newReplica(t, 4, 2)
		m := r.join(1, "g", "m", base.Rules{Order: order})
		r.send(0, "a")
		r.take(m, 1)
		r.send(1, "b")
		r.take(m, 1)
		second := r.Number()
		r.restart()

		r.call(2, func() { r.GiveBack("t", "g", second) })
		r.take(m, 0)
		r.call(1, func() { r.GiveBack("t", "g", second) })
		again := r.take(m, 1)[0]
		assert.Equal(t, "b", again.Payload)
		assert.Equal(t, 1, again.Attempt)
	}
}

func TestReplicated_GivesBackPolledRecords(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{})
	r.send(0, "a")
	r.call(1, func() { _, _, _ = r.Poll(nil, m, 1, base.AnyRoom) })
	polled := r.Number()
	r.take(m, 0)
	r.call(1, func() { r.GiveBack("t", "g", polled) })
	r.take(m, 1)
}

func TestReplicated_TellsMembersOfOneNameApart(t *testing.T) {
	r := newReplica(t, 4, 1)
	r.send(0, "a")
	earlier := r.join(1, "g", "m", base.Rules{})
	r.call(2, func() {
		_, err := r.JoinNew(earlier, nil)
		assert.ErrorContains(t, err, "wait until its lease ends")
	})
	r.call(1, func() { _, _ = r.Join(earlier, 1) })
	require.True(t, r.leave(earlier), "a second join keeps the member")
	assert.Empty(t, r.Snapshot().Topics["t"].Groups["g"].Claims.Members)
	r.call(1, func() {
		failed := []base.Settlement{{Delivery: 1, Outcome: base.Fail}}
		_, err := r.Next(base.Taken{}, earlier, failed, 0, base.NextOptions{}, base.Batch{})
		assert.ErrorContains(t, err, "is not in the group")
	})

	later := r.join(2, "g", "m", base.Rules{})
	assert.False(t, r.leave(earlier))
	r.call(1, func() {
		_, err := r.Next(base.Taken{}, earlier, nil, 1, base.NextOptions{}, base.Batch{})
		assert.ErrorContains(t, err, "a new member has the name")
		_, err = r.Ownership(earlier, 0)
		assert.ErrorContains(t, err, "is not in the group")
	})
	assert.Zero(t, r.RecordDue(earlier))
	r.take(later, 1)
}

func TestReplicated_TellsWhichPartitionsHaveMoved(t *testing.T) {
	r := newReplica(t, 4, 3)
	a := r.join(1, "g", "a", base.Rules{})
	assert.Equal(t, never, r.OwnershipDue(a, a.Joined))
	b := r.join(2, "g", "b", base.Rules{})
	assert.Zero(t, r.OwnershipDue(a, a.Joined))
	assert.Equal(t, base.Ownership{Owned: 0b101, Moved: 0b010, Stamp: b.Joined}, block.Must(r.Ownership(a, a.Joined)))
	assert.Equal(t, base.Ownership{Owned: 0b010, Stamp: b.Joined}, block.Must(r.Ownership(b, b.Joined)))

	ownerOf := func(partition int) int64 {
		return r.Snapshot().Topics["t"].Groups["g"].Claims.Partitions[partition].Owner
	}
	assert.Equal(t, b.Joined, ownerOf(1))
	r.leave(a)
	r.leave(b)
	assert.Zero(t, ownerOf(1))
	assert.Zero(t, r.OwnershipDue(b, r.Number()), "the member has left")
}

func TestReplicated_TellsWhenAGroupIsIdle(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{})
	assert.Zero(t, r.BacklogDue(m, base.Blockers{}))
	assert.Empty(t, block.Must(r.Backlog("t", "g", base.Blockers{Delayed: true})))
	assert.Zero(t, r.BacklogDue(base.Member{Topic: "t", Group: "unknown"}, base.Blockers{}))

	r.send(0, "a")
	for _, unless := range []base.Blockers{{}, {Delayed: true, Paused: true}} {
		assert.Equal(t, never, r.BacklogDue(m, unless))
		assert.Contains(t, block.Must(r.Backlog("t", "g", unless)), "1 left")
	}
	r.sendLater(5000)
	assert.Equal(t, never, r.BacklogDue(m, base.Blockers{}))
	assert.Contains(t, block.Must(r.Backlog("t", "g", base.Blockers{})), "2 left, 1 of them delayed")
	assert.Zero(t, r.BacklogDue(m, base.Blockers{Delayed: true}))
	assert.Equal(t, base.ErrBlocker.Error(), block.Must(r.Backlog("t", "g", base.Blockers{Delayed: true})))
}

func TestReplicated_TellsWhenARecordIsAvailable(t *testing.T) {
	for _, order := range bothOrders {
		r := newReplica(t, 4, 1)
		m := r.join(1, "g", "m", base.Rules{Order: order, Backoff: time.Millisecond})
		assert.Equal(t, never, r.RecordDue(m))
		assert.Zero(t, r.RecordDue(base.Member{Topic: "t", Group: "g", Name: "unknown"}))
		r.sendLater(5000)
		assert.EqualValues(t, 5000, r.RecordDue(m))
		r.send(0, "a")
		assert.Zero(t, r.RecordDue(m))
		r.settle(m, r.take(m, 1)[0], base.Fail)
		assert.Equal(t, r.now+1, r.RecordDue(m))
		r.now++
		r.call(1, func() {})
		assert.Zero(t, r.RecordDue(m))
	}
}

func TestReplicated_TellsACallWithoutRecordsWhatToDo(t *testing.T) {
	r := newReplica(t, 2*maxMovedRecords, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	small := base.NextOptions{Room: 1}
	assert.Zero(t, r.next(m, 1, small, base.Batch{}), "no record is available")
	r.send(0, "a")
	assert.Equal(t, base.NextResult{Repeat: true}, r.next(m, 1, small, base.Batch{}), "it has entered the window")
	assert.Equal(t, base.NextResult{Return: true}, r.next(m, 1, small, base.Batch{}))
	r.settle(m, r.take(m, 1)[0], base.Retry)
	assert.Equal(t, base.NextResult{Return: true}, r.next(m, 1, base.NextOptions{}, base.Batch{State: base.BegunBatch}))
}

// Otherwise each idle member would add a call to the log of a cluster.
func TestReplicated_GivesOneIdleMemberTheTurn(t *testing.T) {
	r := newReplica(t, 8, 1)
	a := r.join(1, "g", "a", base.Rules{Order: base.ByKey})
	b := r.join(2, "g", "b", base.Rules{Order: base.ByKey})
	c := r.join(3, "g", "c", base.Rules{Order: base.ByKey})
	dues := func() []int64 { return []int64{r.RecordDue(a), r.RecordDue(b), r.RecordDue(c)} }
	r.take(a, 0)
	r.take(b, 0)
	r.take(c, 0)
	assert.Equal(t, []int64{never, never, never}, dues())

	r.now = 2000
	r.send(0, "1")
	assert.Equal(t, []int64{2000 + turnTimeout, 2000 + turnTimeout, 0}, dues())
	r.now += turnTimeout - 1
	r.send(0, "2")
	assert.Equal(t, []int64{2000 + turnTimeout, 2000 + turnTimeout, 0}, dues(), "a second record postpones nothing")
	r.next(c, 1, base.NextOptions{}, base.Batch{})
	assert.Equal(t, []int64{r.now + turnTimeout, 0, r.now + turnTimeout}, dues(), "the turn passes on")

	r.now += turnTimeout
	r.next(c, 0, base.NextOptions{}, base.Batch{})
	r.take(a, 1)
	r.send(0, "3")
	assert.Equal(t, []int64{0, 0, 0}, dues(), "b has missed its turn")

	r.take(a, 1)
	r.take(b, 0)
	r.take(c, 0)
	r.leave(c)
	assert.Equal(t, []int64{r.now + turnTimeout, 0, 0}, dues(), "c has left, and its record is available")

	r.take(b, 1)
	r.take(b, 0)
	r.sendLater(9000)
	assert.Equal(t, []int64{9000 + turnTimeout, 9000, 0}, dues())
}

func TestReplicated_KeepsSendersThatWait(t *testing.T) {
	r := newReplica(t, 2, 1)
	m := r.join(1, "g", "m", base.Rules{})
	r.send(0, "a", "b")
	var single, batch int64
	r.call(1, func() { single = block.Must(r.Send("t", "c", base.SendOptions{}, true)).Waiting })
	r.call(1, func() { batch = block.Must(r.SendMany("t", make([]base.ProducerRecord, 2), true)).Waiting })
	r.restart()
	assert.True(t, r.HasSenders())
	assert.Equal(t, never, r.SenderDue(single))

	r.settle(m, r.take(m, 1)[0], base.Ack)
	assert.Zero(t, r.SenderDue(single))
	r.settle(m, r.take(m, 1)[0], base.Ack)
	assert.Equal(t, never, r.SenderDue(batch))
	r.settle(m, r.take(m, 1)[0], base.Ack)
	assert.Zero(t, r.SenderDue(batch))
	assert.Equal(t, r.now, r.take(m, 1)[0].Time().UnixMilli(), "a record has the time of its call")
	r.restart()

	r.call(2, func() {
		_, _, err := r.StopSend(single)
		assert.ErrorIs(t, err, broker.ErrUnknownOutcome, "the sender of another session")
	})
	for number, want := range map[int64][]base.Receipt{single: {{Offset: 2}}, batch: {{Offset: 3}, {Offset: 4}}} {
		r.call(1, func() {
			positions, isBatch, err := r.StopSend(number)
			require.NoError(t, err)
			assert.Equal(t, want, positions)
			assert.Equal(t, number == batch, isBatch)
		})
		assert.Zero(t, r.SenderDue(number))
	}
	assert.False(t, r.HasSenders())
}

func TestReplicated_ASenderOfADeletedTopicFails(t *testing.T) {
	r := newReplica(t, 1, 1)
	r.send(0, "a")
	var sender int64
	r.call(1, func() { sender = block.Must(r.Send("t", "b", base.SendOptions{}, true)).Waiting })
	r.call(1, func() { block.Must(r.Broker.DeleteTopic("t")) })
	r.call(1, func() { block.Must(r.Broker.Create("t", 1)) })
	r.restart()
	r.call(1, func() {
		_, _, err := r.StopSend(sender)
		assert.ErrorContains(t, err, "was deleted")
	})
}

func TestReplicated_AnAbsentOrGoneSessionReservesNothing(t *testing.T) {
	for _, presence := range []remote.Presence{remote.Absent, remote.Gone} {
		r := newReplica(t, 2, 1)
		r.send(0, "a")
		var batch, single int64
		r.call(1, func() { batch = block.Must(r.SendMany("t", make([]base.ProducerRecord, 2), true)).Waiting })
		r.call(2, func() { single = block.Must(r.Send("t", "b", base.SendOptions{}, true)).Waiting })
		r.setPresence(3, presence)
		assert.Equal(t, never, r.SenderDue(single))

		r.setPresence(1, presence)
		r.restart()
		r.call(2, func() {
			positions, _, err := r.StopSend(single)
			require.NoError(t, err)
			assert.Equal(t, []base.Receipt{{Offset: 1}}, positions)
		})
		mayComeBack := presence == remote.Absent
		assert.Equal(t, mayComeBack, r.HasSenders())
		assert.Equal(t, mayComeBack, r.SenderDue(batch) == never)
	}
}

func TestReplicated_AGoneSessionLosesAllItsSenders(t *testing.T) {
	r := newReplica(t, 1, 1)
	r.send(0, "a")
	for range 32 { // many, because the order of a map is random
		for _, session := range []remote.Session{1, 2} {
			r.call(session, func() { block.Must(r.Send("t", "b", base.SendOptions{}, true)) })
		}
	}
	r.setPresence(1, remote.Gone)
	assert.Len(t, r.senders, 32)
	r.setPresence(2, remote.Gone)
	assert.False(t, r.HasSenders())
}

// A cluster encodes a snapshot while it applies later calls.
func TestReplicated_LaterCallsDoNotChangeASnapshot(t *testing.T) {
	r := newReplica(t, 4, 1)
	r.join(1, "g", "n", base.Rules{})
	state := r.Snapshot()
	before := codec.Latest.Append(nil, state)
	r.join(2, "g", "m", base.Rules{})
	assert.Equal(t, before, codec.Latest.Append(nil, state))
}

func TestReplicated_RestoresDelayedRecords(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{})
	for _, due := range []int64{4000, 3000, 2000} {
		r.sendLater(due)
	}
	r.restart()
	assert.True(t, slices.IsSortedFunc(r.Snapshot().Topics["t"].Delays.Partitions[0].Records, stored.CompareDelayed))
	assert.Equal(t, 3, block.Must(r.Broker.Progress("t", "g")).Delayed)
	assert.EqualValues(t, 2000, r.RecordDue(m))
}

func TestReplicated_ADelayedRecordIsNeverEarly(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{})
	o := base.SendOptions{NotBefore: time.UnixMilli(2000).Add(time.Microsecond)}
	r.call(1, func() { block.Must(r.Send("t", "later", o, false)) })
	assert.EqualValues(t, 2001, r.RecordDue(m))
}

// EX-28
func TestReplicated_ADueRecordWithoutRoomMakesNoClientRepeatItsCall(t *testing.T) {
	r := newReplica(t, 1, 2)
	m := r.join(1, "g", "m", base.Rules{})
	other := r.join(2, "g", "other", base.Rules{})
	r.send(0, "a")
	r.take(m, 1)
	r.sendLater(2000)
	assert.EqualValues(t, 2000, r.RecordDue(m))
	assert.Equal(t, never, r.RecordDue(other))
	r.now = 2000
	r.take(m, 0)
	assert.Equal(t, never, r.RecordDue(m))
}

func TestReplicated_Partitions(t *testing.T) {
	r := newReplica(t, 1, 3)
	assert.Equal(t, 3, r.Partitions("t"))
	assert.Zero(t, r.Partitions("other"))
}

func TestReplicated_CountsTopicsGroupsAndMembers(t *testing.T) {
	r := newReplica(t, 1, 1)
	r.join(1, "g", "a", base.Rules{})
	r.join(1, "g", "b", base.Rules{})
	r.join(1, "other", "c", base.Rules{})
	assert.Equal(t, 1+2+3, r.CountNames())
}

func TestReplicated_CountsTheLoadOfEachSession(t *testing.T) {
	r := newReplica(t, 4, 1)
	a := r.join(1, "g", "a", base.Rules{})
	b := r.join(2, "other", "b", base.Rules{Order: base.ByKey})
	r.send(0, "1", "2")
	r.take(a, 1)
	r.take(b, 2)
	assert.Equal(t, []int{1, 2, 1}, []int{r.Load(1), r.Load(2), r.Load(1)})
}

func TestReplicated_ACallOfOneGroupHasOnlyItsWakeUpTimes(t *testing.T) {
	r := newReplica(t, 4, 1)
	r.join(1, "g", "a", base.Rules{})
	r.join(2, "other", "b", base.Rules{})
	r.send(0, "1")
	for group, want := range map[string]int{"g": 1, "unknown": 2} {
		r.call(1, func() {
			r.Confine(ReachesGroup, "t", group, "")
			assert.Len(t, r.AppendWakeUpTimes(nil), want, group)
		})
	}
}

// FI-06. A file must store a call that has progressed, which uses up the reserve of a full disk.
func TestReplicated_AFullDiskIsProgressOnlyIfRecordsMove(t *testing.T) {
	for _, order := range bothOrders {
		r := newReplica(t, 4, 1)
		m := r.join(1, "g", "m", base.Rules{Order: order})
		r.diskFull = true
		r.take(m, 0)
		assert.Equal(t, order == base.ByKey, r.HasProgressed(), "by %v", order)
	}
}

func TestReplicated_GivesACallTheNearestValidTime(t *testing.T) {
	for now, want := range map[int64]int64{-5: 0, 1 << 50: 1000 * base.MaxSeconds} {
		r := newReplica(t, 1, 1)
		m := r.join(1, "g", "m", base.Rules{})
		r.now = now
		r.send(0, "a")
		assert.Equal(t, want, r.take(m, 1)[0].Time().UnixMilli())
	}
}

func TestReplicated_TheWatchOfAMemberThatIsGoneEnds(t *testing.T) {
	r := newReplica(t, 1, 1)
	m := r.join(1, "g", "m", base.Rules{})
	r.leave(m)
	assert.Zero(t, r.RecordStatus(m, true))
	assert.Zero(t, r.RecordStatus(base.Member{Topic: "t", Group: "unknown", Name: "m"}, true))
}

func TestReplicated_AQueryHasItsOwnTime(t *testing.T) {
	r := newReplica(t, 1, 1)
	m := r.join(1, "g", "m", base.Rules{})
	r.sendLater(5000)
	r.Query(time.UnixMilli(5000), codec.Latest, func() { assert.Zero(t, r.RecordDue(m)) })
	assert.EqualValues(t, 5000, r.RecordDue(m))
}

// The blocks of these records may be damaged.
func TestReplicated_LiftedLimitsPublishNoDueRecord(t *testing.T) {
	r := newReplica(t, 1, 1)
	m := r.join(1, "g", "m", base.Rules{})
	r.send(0, "a")
	r.sendLater(2000)
	r.now = 2000
	r.take(m, 1)
	r.LiftLimits()
	r.seekTo(0, 0)
	assert.Equal(t, 1, block.Must(r.Broker.Progress("t", "g")).Delayed)
}
