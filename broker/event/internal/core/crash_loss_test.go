package core

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// lose ends the lease of session 1, which then comes back.
func (r *replica) lose() {
	r.setPresence(1, remote.Absent)
	r.restart()
	r.setPresence(1, remote.Present)
}

// newOldReplica returns a replica with the rules by which released logs are replayed.
func newOldReplica(t *testing.T, capacity, partitions int) *replica {
	r := newReplica(t, capacity, partitions)
	r.level = codec.Progress - 1
	return r
}

func (r *replica) failedAttempts(topic, group string) int64 {
	return r.Snapshot().Topics[topic].Groups[group].Tally.Failed
}

// CL-05
func TestOldLoss_OnlyTheLossOfASuspectMakesADeadLetter(t *testing.T) {
	for _, order := range bothOrders {
		r := newOldReplica(t, 4, 3)
		m := r.join(1, "g", "m", base.Rules{Order: order, MaxAttempts: 3, HandOver: time.Second})
		r.send(0, "innocent")
		r.send(1, "killer")
		r.take(m, 2)
		r.lose()
		assert.Equal(t, 2, r.take(m, 2)[0].Attempt, "two attempts are left, so there are no suspects")
		r.lose()
		assert.EqualValues(t, 4, r.failedAttempts("t", "g"))

		r.send(2, "other")
		assert.Zero(t, r.RecordDue(m))
		first := r.take(m, 1)[0]
		assert.Equal(t, "innocent", first.Payload)
		assert.Equal(t, 3, first.Attempt)
		r.restart()
		r.take(m, 0)
		assert.Equal(t, r.now+1000, r.RecordDue(m), "the suspect holds up the others until its deadline")
		r.settle(m, first, base.Ack)
		assert.Equal(t, "killer", r.take(m, 1)[0].Payload)
		r.lose()

		failures := block.Must(r.Broker.Failures("t", "g"))
		require.Len(t, failures, 1)
		assert.Equal(t, "killer", failures[0].Record.Payload)
		assert.Equal(t, reasonLost, failures[0].Reason)
		assert.EqualValues(t, 5, r.failedAttempts("t", "g"))
		assert.Equal(t, "other", r.take(m, 1)[0].Payload)
	}
}

func TestOldLoss_ASuspectHoldsUpOtherRecordsUntilItsDeadline(t *testing.T) {
	for _, order := range bothOrders {
		r := newOldReplica(t, 4, 2)
		m := r.join(1, "g", "m", base.Rules{Order: order, MaxAttempts: 2, HandOver: time.Second})
		r.send(0, "suspect")
		r.take(m, 1)
		r.lose()
		suspect := r.take(m, 1)[0]
		r.send(1, "other")
		r.Pause(200 * time.Millisecond)
		r.Pause(300 * time.Millisecond)
		r.restart()
		assert.EqualValues(t, 500, r.Paused("t", "g", 0, suspect.Delivery), "CL-06")
		assert.Zero(t, r.Paused("t", "g", 0, suspect.Delivery+1))
		assert.Zero(t, r.Paused("t", "g", 2, suspect.Delivery+1))
		assert.Zero(t, r.Paused("t", "unknown", 0, suspect.Delivery))

		r.now += 1499
		r.take(m, 0)
		assert.Equal(t, r.now+1, r.RecordDue(m))
		r.now++
		r.take(m, 1)
		r.settle(m, suspect, base.Release)
		assert.Zero(t, r.Paused("t", "g", 0, suspect.Delivery))
		assert.Zero(t, r.Paused("t", "g", 0, r.take(m, 1)[0].Delivery))
	}
}

func TestOldLoss_AConnectionHasOneSuspectInAllGroups(t *testing.T) {
	for _, order := range bothOrders {
		r := newOldReplica(t, 4, 2)
		m := r.join(1, "g", "m", base.Rules{Order: order, MaxAttempts: 2, HandOver: time.Second})
		n := r.join(1, "h", "n", base.Rules{Order: order})
		r.send(0, "suspect")
		r.take(m, 1)
		r.take(n, 1)
		r.lose()
		suspect := r.take(m, 1)[0]
		r.now += 999
		r.take(n, 0)
		assert.Equal(t, r.now+1, r.RecordDue(n))
		r.send(1, "other")
		assert.Equal(t, "other", r.take(n, 1)[0].Payload)

		r.settle(m, suspect, base.Ack)
		r.take(n, 1)
		r.lose()
		assert.Empty(t, block.Must(r.Broker.Failures("t", "h")), "its attempts have no limit")
		r.send(0, "more")
		assert.Equal(t, 3, r.take(n, 1)[0].Attempt, "it stays a suspect")
	}
}

func TestLoss_CountsNothingForOtherSessionsOrAfterAClose(t *testing.T) {
	for _, order := range bothOrders {
		r := newReplica(t, 4, 1)
		m := r.join(1, "g", "m", base.Rules{Order: order, MaxAttempts: 1})
		r.send(0, "a")
		record := r.take(m, 1)[0]
		r.setPresence(2, remote.Absent)
		assert.Equal(t, base.Settled, r.settle(m, record, base.Keep))
		r.setPresence(1, remote.Gone)
		assert.Empty(t, r.Snapshot().Topics["t"].Groups["g"].Claims.Members)
		assert.Equal(t, 1, r.take(r.join(2, "g", "m", base.Rules{Order: order}), 1)[0].Attempt)
	}
}

func TestLoss_ASeekEndsOnlyTheSuspicionOfItsPartition(t *testing.T) {
	for _, order := range bothOrders {
		r := newReplica(t, 4, 3)
		r.join(2, "keeps-the-records", "n", base.Rules{})
		m := r.join(1, "g", "m", base.Rules{Order: order, MaxAttempts: 2})
		r.send(0, "a")
		r.send(1, "b")
		r.take(m, 2)
		r.lose()
		r.seekTo(0, 0)
		suspect := r.take(m, 1)[0]
		assert.Equal(t, "b", suspect.Payload)
		r.settle(m, suspect, base.Ack)
		r.send(2, "c")
		r.take(m, 2)
	}
}

func TestOldLoss_ARecordBesideADeadLetterFailsToo(t *testing.T) {
	for _, order := range bothOrders {
		r := newOldReplica(t, 4, 2)
		m := r.join(1, "g", "m", base.Rules{Order: order, MaxAttempts: 1, HandOver: time.Second})
		r.send(0, "killer")
		r.take(m, 1)
		r.lose()
		r.take(m, 1)
		r.now += 1000 // the suspect no longer holds up other records
		r.send(1, "other")
		r.take(m, 1)
		r.lose()
		assert.Len(t, block.Must(r.Broker.Failures("t", "g")), 1)
		assert.Equal(t, 2, r.take(m, 1)[0].Attempt)
	}
}

func TestLoss_ADeadLetterMakesRoomForASender(t *testing.T) {
	r := newReplica(t, 1, 1)
	m := r.join(1, "g", "m", base.Rules{MaxAttempts: 1})
	r.send(0, "killer")
	var sender int64
	r.call(2, func() { sender = block.Must(r.Send("t", "b", base.SendOptions{}, true)).Waiting })
	r.take(m, 1)
	r.lose()
	r.take(m, 1)
	assert.Equal(t, never, r.SenderDue(sender))
	r.lose()
	assert.Zero(t, r.SenderDue(sender))
}

func TestLoss_TheRecordAfterASuspectIsNoSuspect(t *testing.T) {
	r := newReplica(t, 4, 2)
	m := r.join(1, "g", "m", base.Rules{MaxAttempts: 1})
	r.send(0, "a")
	r.take(m, 1)
	r.lose()
	suspect := r.take(m, 1)[0]
	r.settle(m, suspect, base.Reject)
	r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", []int64{suspect.Delivery})) })
	r.take(m, 1)
	r.lose()
	r.settle(m, r.take(m, 1)[0], base.Ack)
	g := r.Snapshot().Topics["t"].Groups["g"]
	assert.Zero(t, g.Suspects)
	assert.Zero(t, g.SuspectLetters)
}

func TestLoss_ARedeliveredRecordCanBeASuspect(t *testing.T) {
	r := newReplica(t, 4, 2)
	m := r.join(1, "g", "m", base.Rules{MaxAttempts: 1})
	r.send(0, "killer")
	rejected := r.take(m, 1)[0]
	r.settle(m, rejected, base.Reject)
	r.call(1, func() { block.Must(r.Broker.Redeliver("t", "g", []int64{rejected.Delivery})) })
	r.take(m, 1)
	r.lose()
	r.send(1, "other")
	assert.Equal(t, "killer", r.take(m, 1)[0].Payload, "a suspect comes alone")
	r.lose()
	assert.Len(t, block.Must(r.Broker.Failures("t", "g")), 1)
}

// CL-05
func TestOldLoss_ASuspectKeepsTheAttemptsThatItHasLeft(t *testing.T) {
	for _, order := range bothOrders {
		r := newOldReplica(t, 4, 2)
		m := r.join(1, "g", "m", base.Rules{Order: order, MaxAttempts: 3, HandOver: time.Second})
		r.send(0, "makes-suspects")
		r.take(m, 1)
		r.lose()
		r.send(1, "later")
		r.take(m, 2)
		r.lose()
		r.settle(m, r.take(m, 1)[0], base.Ack)
		assert.Equal(t, 2, r.take(m, 1)[0].Attempt)
		r.lose()
		assert.Equal(t, 3, r.take(m, 1)[0].Attempt)
		r.lose()
		assert.Len(t, block.Must(r.Broker.Failures("t", "g")), 1)
	}
}

// Otherwise the replicas of a cluster would differ.
func TestOldLoss_MakesDeadLettersInTheOrderOfTheirDeliveries(t *testing.T) {
	const records = 20 // many, because the order of a map is random
	r := newOldReplica(t, records, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey, MaxAttempts: 1, HandOver: time.Second})
	r.send(0, make([]string, records)...)
	r.take(m, records)
	r.lose()
	var want, got []int64
	for range records {
		want = append(want, r.take(m, 1)[0].Offset)
		r.now += 1000 // the suspect no longer holds up the next suspect
	}
	r.lose()
	for _, dead := range r.Snapshot().Topics["t"].Groups["g"].Dead {
		got = append(got, dead.Offset)
	}
	assert.Equal(t, want, got)
}

func TestLoss_ThePartitionsGoToTheMembersOfOtherSessions(t *testing.T) {
	r := newReplica(t, 4, 2)
	stays := r.join(2, "g", "a", base.Rules{})
	r.join(1, "g", "b", base.Rules{})
	r.send(0, "of a")
	r.send(1, "of b")
	r.setPresence(1, remote.Absent)
	r.take(stays, 2)
}

// CL-05
func TestLoss_ASuspectDoesNotHoldUpOtherSessions(t *testing.T) {
	r := newReplica(t, 4, 1)
	rules := base.Rules{Order: base.ByKey, MaxAttempts: 2, HandOver: time.Second}
	m := r.join(1, "g", "m", rules)
	other := r.join(2, "g", "other", rules)
	r.send(0, "suspect")
	r.take(m, 1)
	r.lose()
	r.take(m, 1)
	for _, key := range []string{"a", "b"} {
		r.send(0, key)
		r.take(other, 1)
	}
}

// Unlike lose, this test does not restart, because a restart would rebuild the queues.
func TestLoss_ALostRecordComesAgainOnce(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "a")
	r.take(m, 1)
	r.setPresence(1, remote.Absent)
	r.setPresence(1, remote.Present)
	assert.Equal(t, 2, r.take(m, 1)[0].Attempt)
}

// CL-05, EX-30
func TestOldLoss_AnEarlySuspectKeepsTheLossesThatItHasLeft(t *testing.T) {
	for _, order := range bothOrders {
		r := newOldReplica(t, 4, 1)
		m := r.join(1, "g", "m", base.Rules{Order: order, RetryFor: time.Hour})
		makesSuspects := r.join(1, "h", "n", base.Rules{MaxAttempts: 1})
		r.send(0, "a")
		r.take(makesSuspects, 1)
		for range maxLosses - 1 {
			r.take(m, 1)
			r.SetPresence(Call{Session: 1, Time: time.UnixMilli(r.now), Level: r.level}, remote.Absent)
			r.setPresence(1, remote.Present)
		}
		r.call(1, func() { require.True(t, block.Must(r.Broker.Reject("t", "g", 0, 0))) })
		assert.Equal(t, reasonLost, block.Must(r.Broker.Failures("t", "g"))[0].Reason)
	}
}

// A drain must not give up because of a record that it can take at once.
func TestLoss_ASuspectHoldsUpADrainOnlyInABackoff(t *testing.T) {
	for _, order := range bothOrders {
		r := newReplica(t, 4, 1)
		m := r.join(1, "g", "m", base.Rules{Order: order, MaxAttempts: 2})
		r.send(0, "a")
		r.take(m, 1)
		r.lose()
		hasBlocker := func() bool {
			topic, g := r.Broker.topics.findGroup("t", "g")
			return topic.hasBlocker(g, base.Blockers{Backoff: true})
		}
		assert.False(t, hasBlocker())
		release := []base.Settlement{r.take(m, 1)[0].Settle(base.Release)}
		release[0].Rest = time.Hour
		r.call(1, func() { block.Must(r.Next(base.Taken{}, m, release, 0, base.NextOptions{}, base.Batch{})) })
		assert.True(t, hasBlocker())
	}
}

func TestOldLoss_LeavesNothingForTheLog(t *testing.T) {
	r := newOldReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{MaxAttempts: 1})
	r.send(0, "killer")
	for range 2 {
		assert.Nil(t, r.next(m, 1, base.NextOptions{}, base.Batch{}).Losses)
		r.lose()
	}
	require.Len(t, block.Must(r.Broker.Failures("t", "g")), 1)
	assert.Zero(t, r.takeUnlogged(m, 0))
}

func TestOldLoss_NeverMakesADeadLetterOfAClearedRecord(t *testing.T) {
	r := newOldReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey, RetryFor: time.Hour})
	r.send(0, "killer")
	for range maxClearedLosses {
		r.take(m, 1)
		r.lose()
		r.quarantine() // clears the suspicion
		r.call(1, r.LiftQuarantines)
	}
	assert.Empty(t, block.Must(r.Broker.Failures("t", "g")))
}

func TestOldLoss_GivesADeadLetterItsReasonAtEveryLevel(t *testing.T) {
	r := newOldReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{MaxAttempts: 1})
	r.send(0, "killer")
	r.take(m, 1)
	r.lose()
	r.take(m, 1)
	r.level = codec.HandOvers - 1
	r.lose()
	assert.Equal(t, reasonLost, block.Must(r.Broker.Failures("t", "g"))[0].Reason)
}

// A member with more attempts may take the record after the member that has made it a prime suspect.
func TestLoss_NeverLowersASuspicion(t *testing.T) {
	lost := claimedDelivery{
		holder:    &member{rules: &base.Rules{MaxAttempts: 5}},
		attempt:   attempt{number: 4, retries: &stored.Retries{}},
		suspicion: primeSuspect,
	}
	assert.Equal(t, primeSuspect, loss{}.count(lost))
}

func TestLoss_ARedeliveryAndTheRecordBehindItKeepTheirOwnSuspicions(t *testing.T) {
	for want, isInFlight := range map[suspicion]bool{cleared: false, suspect: true} {
		r := newReplica(t, 4, 1)
		m := r.join(1, "g", "m", base.Rules{MaxAttempts: 2})
		redeliver := r.sendAndReject(m)
		r.send(0, "suspect")
		r.take(m, 1)
		r.lose()
		if isInFlight {
			r.take(m, 1)
		}
		redeliver()
		_, g := r.Broker.topics.findGroup("t", "g")
		assert.Equal(t, want, g.suspicion(0))
	}
}
