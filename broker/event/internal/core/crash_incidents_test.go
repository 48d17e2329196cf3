package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// crashTwice makes suspects of three records, of which "killer" comes first.
func (s *crashScene) crashTwice() {
	s.send(0, "killer")
	s.send(1, "a")
	s.send(2, "b")
	for range 2 {
		s.take(s.m, 3)
		s.lose()
	}
}

func attemptsOf(records []base.ConsumerRecord) (attempts []int) {
	for _, r := range records {
		attempts = append(attempts, r.Attempt)
	}
	return attempts
}

func TestAcquittal_GivesTheOthersTheirAttemptsBack(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "killer")
		s.send(1, "a")
		s.send(2, "b")
		for range 2 {
			s.take(s.m, 3)
			s.takeOther()
			s.lose()
		}
		s.take(s.m, 1)
		s.lose()
		require.Len(t, s.deadLetters(), 1)
		assert.Empty(t, s.Isolation.Suspects())
		assert.Equal(t, []int{1}, attemptsOf(s.takeOther()), "also in other topics")
		for attempt := 1; attempt <= 2; attempt++ {
			assert.Equal(t, []int{attempt, attempt}, attemptsOf(s.take(s.m, 2)))
			s.lose()
		}
		assert.Len(t, s.deadLetters(), 1, "two kills make no dead letter")
	})
}

func TestAcquittal_LeavesOtherCrashes(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(1, "second killer")
		for range 2 {
			s.take(s.m, 1)
			s.lose()
		}
		s.send(0, "first killer")
		s.take(s.m, 1)
		s.take(s.m, 1)
		s.lose() // the first of the first killer, and the third of the second, which is now a prime suspect

		_, g := s.Broker.topics.findGroup("t", "g")
		first := GroupView{s.Broker.topics.lookUp("t"), g}.rejectableAt(base.Position{})[0]
		s.call(1, func() { s.Crashes.convict(g.retriesOf(first).Incidents) })
		second := s.take(s.m, 1)[0]
		assert.Equal(t, 3, second.Attempt)
		assert.Equal(t, "first killer", s.take(s.m, 1)[0].Payload, "the second is no prime suspect any more")
		assert.Equal(t, 1, g.countSuspects())
	})
}

func TestAcquittal_LeavesASuspectThatSharesNoCrash(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "a")
		for range 2 {
			s.take(s.m, 1)
			s.lose()
		}
		s.retries("g").Incidents = nil // as after crashes on a full disk
		require.Len(t, s.Isolation.Suspects(), 1)
		s.call(1, func() { s.Crashes.convict(&stored.Incidents{Crashes: []int64{-1}}) })
		assert.Len(t, s.Isolation.Suspects(), 1)
	})
}

func TestAcquittal_FollowsTheRejectionOfASuspect(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.crashTwice()
		running := s.take(s.m, 1)[0]
		s.call(2, func() { require.True(t, block.Must(s.Broker.Reject("t", "g", 2, 0))) })
		assert.Empty(t, s.Isolation.Suspects(), "not even the record in flight")
		s.restart()
		assert.Equal(t, []int{1}, attemptsOf(s.take(s.m, 1)))
		assert.Equal(t, base.Settled, s.settle(s.m, running, base.Ack))
	})
}

func TestAcquittal_DoesNotFollowOtherRejections(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.crashTwice()
		s.settle(s.m, s.take(s.m, 1)[0], base.Fail) // so it is no suspect any more
		s.call(2, func() { require.True(t, block.Must(s.Broker.Reject("t", "g", 0, 0))) })
		assert.Equal(t, []remote.Suspects{{Topic: "t", Group: "g", Records: 2}}, s.Isolation.Suspects())
	})
}

func TestAcquittal_FollowsTheLastCrashOfAnOverdueHandler(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "killer")
		s.settle(s.m, s.take(s.m, 1)[0], base.Fail)
		for range maxLosses {
			s.call(1, func() { require.NoError(t, s.Crashes.SetOverdue(s.m, []base.Position{{}})) })
			s.takeOther()
			s.lose()
		}
		require.Len(t, s.deadLetters(), 1)
		assert.Equal(t, []int{1, 1}, attemptsOf(append(s.takeOther(), s.takeOther()...)))
	})
}

func TestAcquittal_CoversTheOverdueHandlersOfOthers(t *testing.T) {
	for ownCrashes := range 2 {
		inCrashScenes(t, func(t *testing.T, s *crashScene) {
			s.send(0, "killer")
			s.send(1, "slow")
			for _, r := range s.take(s.m, 2) {
				s.settle(s.m, r, base.Fail)
			}
			loseWithOverdue := func(records ...base.Position) {
				s.call(1, func() { require.NoError(t, s.Crashes.SetOverdue(s.m, records)) })
				s.lose()
			}
			killer := base.Position{Partition: 0}
			slow := base.Position{Partition: 1}
			loseWithOverdue(killer, slow)
			for range ownCrashes {
				loseWithOverdue(slow) // this crash stays
			}
			loseWithOverdue(killer)
			loseWithOverdue(killer)
			for range maxLosses - ownCrashes {
				require.Len(t, s.deadLetters(), 1)
				loseWithOverdue(slow)
			}
			assert.Len(t, s.deadLetters(), 2)
		})
	}
}

func TestAcquittal_IsNotForOlderLevels(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.level, s.Replicated.level = codec.Incidents-1, 0
		s.crashTwice()
		s.take(s.m, 1)
		s.lose()
		require.Len(t, s.deadLetters(), 1)
		assert.Equal(t, []int{3}, attemptsOf(s.take(s.m, 1)))
	})
}

func TestAcquittal_LeavesAPrimeSuspectWithThreeOtherCrashes(t *testing.T) {
	retries := stored.Retries{Incidents: &stored.Incidents{Crashes: []int64{1, 2, 3}}}
	assert.Equal(t, primeSuspect, acquit(&retries, new(4), 1, primeSuspect))
}

func TestAcquittal_MakesNoCountNegative(t *testing.T) {
	var retries stored.Retries
	failures := 0
	acquit(&retries, &failures, 1, cleared)
	assert.Zero(t, failures)
	assert.Zero(t, retries.Losses)
}

func TestAppendLast_LeavesTheListThatASnapshotShares(t *testing.T) {
	shared := []int{1, 2}
	assert.Equal(t, []int{1, 3}, appendLast(shared[:1], 3, 2))
	assert.Equal(t, []int{1, 2}, shared)
}
