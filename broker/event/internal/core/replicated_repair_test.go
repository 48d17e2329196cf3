package core

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func (r *replica) trySeek(s remote.Seek, onlyPlans bool) (result remote.SeekResult, err error) {
	r.call(1, func() { result, err = r.RepairSeek("t", "g", &s, onlyPlans) })
	return result, err
}

func (r *replica) plan(s remote.Seek) []remote.SeekStep { return block.Must(r.trySeek(s, true)).Steps }

func (r *replica) seekTo(partition int, offset int64) {
	r.call(1, func() { block.Must(r.Broker.Seek("t", "g", partition, offset)) })
}

// withKeeper returns a replica whose group g has a member, and whose topic keeps all records for another group.
func withKeeper(t *testing.T, order base.Order, partitions int) (*replica, base.Member) {
	r := newReplica(t, 20, partitions)
	r.call(1, func() { block.Must(r.Broker.CreateGroup("t", "keeper", base.ByPartition)) })
	return r, r.join(1, "g", "m", base.Rules{Order: order})
}

func step(partition int, from, to, skipped, repeated int64) remote.SeekStep {
	return remote.SeekStep{Partition: partition, From: from, To: to, Skipped: skipped, Repeated: repeated}
}

func TestRepairSeek_CountsAWindow(t *testing.T) {
	r, m := withKeeper(t, base.ByKey, 1)
	r.send(0, "d", "a", "a", "b", "d", "c", "e", "a")
	taken := r.take(m, 5)
	r.settle(m, taken[0], base.Reject)
	r.settle(m, taken[2], base.Ack)
	r.settle(m, taken[4], base.Ack)
	r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", []int64{taken[0].Delivery})) })
	r.take(m, 1)
	r.send(0, "f")
	isSettled := []bool{true, false, false, true, false, false, true, false, false}
	for to := range int64(len(isSettled) + 1) {
		want := step(0, 1, to, 0, 0)
		for offset, settled := range isSettled {
			switch isBefore := int64(offset) < to; {
			case isBefore && !settled:
				want.Skipped++
			case !isBefore && settled:
				want.Repeated++
			}
		}
		assert.Equal(t, []remote.SeekStep{want}, r.plan(remote.Seek{Offset: to}))
	}
	assert.Equal(t, remote.Backlog{Records: 6, Redeliveries: 1}, block.Must(r.trySeek(remote.Seek{}, true)).Left)
}

func TestRepairSeek_MovesTheChosenPartitions(t *testing.T) {
	r, _ := withKeeper(t, base.ByPartition, 3)
	r.send(0, "a", "b")
	r.send(2, "c")
	r.sendLater(5000)
	done := block.Must(r.trySeek(remote.Seek{To: remote.ToEnd, Partition: new(2)}, false))
	assert.Equal(t, remote.SeekResult{Steps: []remote.SeekStep{step(2, 0, 1, 1, 0)}}, done)
	done = block.Must(r.trySeek(remote.Seek{To: remote.ToEnd}, false))
	assert.Equal(t, []remote.SeekStep{step(0, 0, 2, 2, 0)}, done.Steps)
	assert.Equal(t, remote.Backlog{Delayed: 1, NextDue: time.UnixMilli(5000)}, done.Left)

	r.call(1, func() { block.Must(r.Broker.Seek("t", "keeper", 0, 1)) })
	done = block.Must(r.trySeek(remote.Seek{To: remote.ToEarliest}, false))
	assert.Equal(t, []remote.SeekStep{step(0, 2, 1, 0, 1), step(2, 1, 0, 0, 1)}, done.Steps)
	assert.Equal(t, 2, done.Left.Records)
}

func TestRepairSeek_RefusesWrongArguments(t *testing.T) {
	r, _ := withKeeper(t, base.ByPartition, 2)
	r.send(0, "a")
	before := r.Snapshot().Topics
	first := step(0, 0, 1, 1, 0)
	for reason, s := range map[string]remote.Seek{
		"partition 1 allows 0 (earliest) through 0 (end), but not 1":  {Offset: 1},
		"partition 0 allows 0 (earliest) through 1 (end), but not -1": {Offset: -1},
		"partition: 2 is outside":                                     {Partition: new(2)},
		"partition: 3 is outside":                                     {Agreed: []remote.SeekStep{{Partition: 3}}},
		"is malformed":                                                {Agreed: []remote.SeekStep{first, first}},
	} {
		_, err := r.trySeek(s, false)
		assert.ErrorContains(t, err, reason)
	}
	for _, names := range [][2]string{{"t", "other"}, {"other", "g"}} {
		_, err := r.RepairSeek(names[0], names[1], &remote.Seek{}, false)
		assert.ErrorContains(t, err, `"other" does not exist`)
		_, err = r.RepairDelete(names[0], names[1], nil)
		assert.ErrorContains(t, err, `"other" does not exist`)
	}
	assert.Equal(t, before, r.Snapshot().Topics)
}

func TestRepairSeek_EndsABackoffOnlyWhereThatIsMeant(t *testing.T) {
	for _, order := range bothOrders {
		r, m := withKeeper(t, order, 1)
		r.send(0, "a", "a")
		assert.Empty(t, r.plan(remote.Seek{}))
		r.settle(m, r.take(m, 1)[0], base.Retry)
		assert.Empty(t, r.plan(remote.Seek{To: remote.ToEarliest}))
		retry := r.plan(remote.Seek{})
		if order == base.ByKey {
			assert.Empty(t, retry)
			continue
		}
		require.Equal(t, []remote.SeekStep{{}}, retry)
		assert.Equal(t, retry, r.plan(remote.Seek{Agreed: retry}))
		skip := r.plan(remote.Seek{Offset: 1})

		record := r.take(m, 1)[0]
		assert.Empty(t, r.plan(remote.Seek{Agreed: retry}))
		r.settle(m, record, base.Ack)
		r.settle(m, r.take(m, 1)[0], base.Retry)
		assert.Empty(t, r.plan(remote.Seek{Agreed: retry}))
		assert.Empty(t, r.plan(remote.Seek{Agreed: skip}))
	}
}

func TestRepairSeek_DoesNoMoreThanWasAgreed(t *testing.T) {
	r, m := withKeeper(t, base.ByKey, 2)
	r.send(0, "a", "b", "c")
	r.send(1, "d", "e", "f")
	recount := func(agreed ...remote.SeekStep) remote.SeekResult {
		return block.Must(r.trySeek(remote.Seek{Agreed: agreed}, true))
	}
	r.seekTo(0, 2)
	r.seekTo(1, 1)
	assert.Equal(t, []remote.SeekStep{step(1, 1, 3, 2, 0)}, recount(step(0, 0, 1, 1, 0), step(1, 0, 3, 3, 0)).Steps)
	assert.Equal(t, []remote.SeekStep{step(0, 2, 0, 0, 2)}, recount(step(0, 1, 0, 0, 1)).Steps)

	refused := recount(step(0, 2, 3, 1, 0), step(1, 2, 3, 1, 0))
	assert.Empty(t, refused.Steps)
	assert.Equal(t, "the group has moved back in partition 1", refused.Refusal)

	r.call(1, func() { block.Must(r.Broker.Seek("t", "keeper", 0, 1)) })
	assert.Contains(t, recount(step(0, 2, 0, 0, 2)).Refusal, "allows 1 (earliest)")

	for _, record := range r.take(m, 3) {
		if record.Payload == "f" {
			r.settle(m, record, base.Ack)
		}
	}
	assert.Contains(t, recount(step(1, 1, 2, 1, 0)).Refusal, "settled later records of partition 1")
	assert.Len(t, recount(step(1, 1, 2, 1, 1)).Steps, 1)
}

func TestRepairDelete(t *testing.T) {
	for group, want := range map[string]remote.Deletion{
		"":  {Records: 4, Delayed: 1, Groups: 2, Lag: 6, DeadLetters: 2, Members: 1, Accepted: 5},
		"g": {Delayed: 1, Groups: 1, Lag: 2, DeadLetters: 2, Members: 1, Accepted: 5},
	} {
		r, m := withKeeper(t, base.ByPartition, 2)
		r.send(0, "a", "b")
		r.send(1, "c", "d")
		for _, record := range r.take(m, 2) {
			r.settle(m, record, base.Reject)
		}
		r.sendLater(2000)
		require.Equal(t, want, block.Must(r.PlanDelete("t", group)))
		r.now = 2000
		r.take(m, 2) // publishes the delayed record
		for _, less := range []func(*remote.Deletion){
			func(d *remote.Deletion) { d.Accepted-- },
			func(d *remote.Deletion) { d.Lag-- },
			func(d *remote.Deletion) { d.Groups-- },
			func(d *remote.Deletion) { d.DeadLetters-- },
			func(d *remote.Deletion) { d.Members-- },
		} {
			agreed := want
			less(&agreed)
			assert.False(t, block.Must(r.RepairDelete("t", group, &agreed)).Deleted)
		}
		r.call(1, func() {
			done := block.Must(r.RepairDelete("t", group, &want))
			assert.True(t, done.Deleted)
			assert.Equal(t, want.Lag+want.Groups, done.Loss.Lag)
		})
		_, err := r.PlanDelete("t", group)
		require.Error(t, err)
		if group != "" {
			assert.True(t, block.Must(r.RepairDelete("t", "keeper", nil)).Deleted)
		}
	}
}

func TestRepairSeek_GoesIntoTheHistory(t *testing.T) {
	r := newHistoryReplica(t, 0)
	r.retain("t", base.Retention{MaxBytes: 3 * kib})
	for _, r.now = range []int64{1000, 2000, 3000} {
		r.pass("t", 1, kib)
	}
	assert.EqualValues(t, 3, block.Must(r.PlanDelete("t", "")).History)
	assert.Equal(t, []remote.SeekStep{step(1, 3, 1, 0, 2)}, r.plan(remote.Seek{To: remote.ToTime, Offset: 1500}))
	_, err := r.trySeek(remote.Seek{To: remote.ToTime, Offset: -5000}, true)
	assert.ErrorContains(t, err, "start")

	agreed := r.plan(remote.Seek{To: remote.ToEarliest})
	r.pass("t", 1, kib) // drops the record at which the plan begins
	assert.EqualValues(t, 3, block.Must(r.PlanDelete("t", "")).History)
	assert.Equal(t, []remote.SeekStep{step(1, 4, 1, 0, 3)}, r.plan(remote.Seek{To: remote.ToEarliest, Agreed: agreed}))
	assert.Contains(t, block.Must(r.trySeek(remote.Seek{Agreed: agreed}, true)).Refusal, "but not 0")
}

// A group by key still holds a record that the topic no longer has.
func TestRepairSeek_LosesNoRecordOnTheWayBack(t *testing.T) {
	r := newMixedReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a", "b")
	r.take(m, 2)
	skip := []remote.SeekStep{step(0, 0, 2, 2, 0)}
	_, err := r.trySeek(remote.Seek{To: remote.ToEarliest}, false)
	assert.ErrorContains(t, err, "would lose offset 0")
	r.level = codec.SafeRewind - 1
	assert.Equal(t, skip, r.plan(remote.Seek{To: remote.ToEarliest}), "as in the releases")
	_, err = r.trySeek(remote.Seek{To: remote.ToTime}, true)
	assert.ErrorContains(t, err, "would lose offset 0")

	r.call(1, func() { block.Must(r.Broker.Retain("t", base.Retention{MaxBytes: 1 << 30})) })
	assert.Equal(t, skip, r.plan(remote.Seek{To: remote.ToEnd}))
	_, err = r.trySeek(remote.Seek{To: remote.ToEarliest}, true)
	assert.ErrorContains(t, err, "would lose offset 0")
}

func TestRepairSeek_MakesRoomForASender(t *testing.T) {
	r := newReplica(t, 1, 1)
	r.join(1, "g", "m", base.Rules{})
	r.send(0, "a")
	sent := r.waitWith(1, 1, base.Forever)
	block.Must(r.trySeek(remote.Seek{To: remote.ToEnd}, false))
	assert.Zero(t, r.SenderDue(sent.Waiting))
}

// EX-47
func TestRepairSeek_GoesOnAfterAPartitionThatKeepsItsWindow(t *testing.T) {
	r := newReplica(t, 4, 2)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a")
	r.take(m, 1)
	r.sendWith(base.SendOptions{Partition: new(1), Time: time.UnixMilli(5)})
	assert.Equal(t, []remote.SeekStep{step(1, 0, 1, 1, 0)}, r.plan(remote.Seek{To: remote.ToTime, Offset: 500}))
}
