package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func (r *replica) takeUnlogged(m base.Member, logged int) (list base.Unlogged) {
	r.call(r.sessions[m.Name], func() { list = block.Must(r.TakeUnlogged(m, logged)) })
	return list
}

func TestLoss_InAStopIsAReturnForTheWholeProcess(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "long")
		s.send(1, "long, too")
		for range freeReturns {
			assert.Equal(t, 1, s.take(s.m, 2)[1].Attempt)
			s.takeOther()
			s.call(1, func() {
				require.NoError(t, s.Crashes.SetOverdue(s.m, []base.Position{{}}))
				s.Crashes.SetStopping(s.n)
				s.Crashes.SetStopping(base.Member{Topic: "t", Group: "g", Name: "gone"})
			})
			s.restart()
			s.lose()
		}
		assert.Zero(t, s.failedAttempts("t", "g")+s.failedAttempts("u", "h"))
		assert.Empty(t, s.deadLetters(), "the overdue handler has met no crash")

		elsewhere := s.join(2, "other", "elsewhere", *s.m.Rules)
		s.call(2, func() { s.Crashes.SetStopping(elsewhere) })
		s.take(s.m, 2)
		s.lose()
		assert.Equal(t, reasonLost, s.retries("g").Reason, "the stop has ended with the member")
	})
}

func TestLoss_IsToldWithTheNextDeliveryOnly(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		next := func(want ...base.Loss) []base.ConsumerRecord {
			result := s.next(s.m, 9, base.NextOptions{}, base.Batch{})
			assert.Equal(t, want, result.Losses)
			return result.Records
		}
		s.send(0, "a")
		next()
		s.call(1, func() { s.Crashes.SetStopping(s.m) })
		s.lose()
		next(base.LostInStop)
		s.lose()
		next(base.LostAlone)
		s.takeOther()
		s.lose()
		s.settle(s.m, next(base.LostWithOthers)[0], base.Release)
		assert.Len(t, next(), 1)
	})
}

func TestUnlogged_StaysUntilOneMemberConfirmsIt(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "killer")
		s.loseBesideOthers(3)
		want := base.Unlogged{Deliveries: []int64{s.take(s.m, 1)[0].Delivery}}
		assert.False(t, block.Must(s.Ownership(s.m, 0)).HasUnlogged)
		s.lose()
		assert.True(t, block.Must(s.Ownership(s.m, 0)).HasUnlogged)

		other := s.join(2, "g", "other", *s.m.Rules)
		assert.Equal(t, want, s.takeUnlogged(other, 0))
		s.restart()
		assert.Zero(t, s.takeUnlogged(s.m, 1))
		s.setPresence(2, remote.Absent)
		assert.Equal(t, want, s.takeUnlogged(s.m, 0))
		assert.Equal(t, want, s.takeUnlogged(s.m, 0), "the first answer was lost")
		_, err := s.TakeUnlogged(s.m, -1)
		assert.ErrorIs(t, err, broker.ErrInvalidArgument)
		assert.Zero(t, s.takeUnlogged(s.m, 1))
		assert.False(t, block.Must(s.Ownership(s.m, 0)).HasUnlogged)
	})
}

func TestUnlogged_CountsWhatHasNoRoom(t *testing.T) {
	r := newReplica(t, 1000, 2)
	m := r.join(1, "g", "m", base.Rules{})
	addDeadLetter := func(partition int) {
		r.send(partition, "a")
		record := r.take(m, 1)[0]
		r.call(1, func() { block.Must(r.Broker.Reject("t", "g", record.Partition, record.Offset)) })
	}
	for i := range maxUnlogged + 3 {
		addDeadLetter(i % 2)
	}
	var listed, leftOut int
	for list := r.takeUnlogged(m, 0); len(list.Deliveries) > 0; list = r.takeUnlogged(m, len(list.Deliveries)) {
		listed += len(list.Deliveries)
		leftOut += list.LeftOut
	}
	assert.Equal(t, []int{maxUnlogged, 3}, []int{listed, leftOut})

	addDeadLetter(0)
	assert.Zero(t, r.takeUnlogged(m, 0).LeftOut, "the count begins again")
}

func TestUnlogged_WakesTheServices(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "a")
		s.fail(s.m)
		before := s.Number()
		s.call(2, func() { require.True(t, block.Must(s.Broker.Reject("t", "g", 0, 0))) })
		assert.Zero(t, s.OwnershipDue(s.m, before))
	})
}
