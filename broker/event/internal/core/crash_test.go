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

// retries returns what the group of the topic t knows of its first record, which must be pending.
func (r *replica) retries(group string) *stored.Retries {
	topic, g := r.Broker.topics.findGroup("t", group)
	return g.retriesOf(GroupView{topic, g}.rejectableAt(base.Position{})[0])
}

func (r *replica) quarantine() {
	r.call(1, func() { r.Quarantine(BlockUse{Topic: "t", Group: "g"}) })
}

func TestCrash_CountsNothingForAPolledRecord(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{})
	r.send(0, "a")
	r.call(1, func() {
		records, _, err := r.Poll(nil, m, 1, 100)
		require.NoError(t, err)
		require.Len(t, records, 1)
	})
	r.lose()
	assert.Equal(t, 1, r.take(m, 1)[0].Attempt)
}

func TestCrash_CountsNothingForAMemberWithoutHandOvers(t *testing.T) {
	r := newReplica(t, 4, 1)
	r.level = codec.HandOvers - 1
	m := r.join(1, "g", "m", base.Rules{MaxAttempts: 1})
	r.send(0, "a")
	r.take(m, 1)
	r.lose()
	assert.Equal(t, 1, r.take(m, 1)[0].Attempt)
}

func TestCrash_CountsInSpiteOfTheStopOfAnEarlierMember(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.leave(s.m)
		later := s.join(1, "g", "m", *s.m.Rules)
		s.send(0, "a")
		s.take(later, 1)
		s.call(1, func() { s.Crashes.SetStopping(s.m) })
		s.lose()
		assert.Equal(t, 2, s.take(later, 1)[0].Attempt)
	})
}

func TestCrash_CountsForTheLimitOfLossesOnlyWithRetryFor(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "a")
		s.loseBesideOthers(1)
		s.leave(s.m)
		s.m = s.join(1, "g", "m", base.Rules{Order: s.m.Rules.Order})
		s.loseBesideOthers(maxClearedLosses)
		require.Empty(t, s.deadLetters())
		assert.Equal(t, 1, s.retries("g").Losses, "the first loss stays")
	})
}

func TestCrash_NeedsRoomInTheNextCheckpoint(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "a")
		s.loseBesideOthers(1) // so the next loss adds no new reason
		s.take(s.m, 1)
		before := s.Estimate.Growth
		s.setPresence(1, remote.Absent)
		assert.Greater(t, s.Estimate.Growth, before)
	})
}

func TestCrash_OfAnOverdueHandlerCountsNothingInAQuarantine(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "a")
		s.fail(s.m)
		s.call(1, func() { require.NoError(t, s.Crashes.SetOverdue(s.m, []base.Position{{}})) })
		s.quarantine()
		s.lose()
		assert.Zero(t, s.retries("g").OverdueLosses)
	})
}

func TestCrash_OfAnOverdueHandlerMakesItsDeadLetterWhenThereIsRoom(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "killer")
		s.fail(s.m)
		for i := range maxLosses + 1 {
			require.Empty(t, s.deadLetters())
			s.call(1, func() { require.NoError(t, s.Crashes.SetOverdue(s.m, []base.Position{{}})) })
			crash := Call{Session: 1, Time: time.UnixMilli(s.now), Level: s.level, DiskFull: i < maxLosses}
			s.SetPresence(crash, remote.Absent)
			s.setPresence(1, remote.Present)
		}
		assert.Len(t, s.deadLetters(), 1)
	})
}

func TestCrash_IsTakenBack(t *testing.T) {
	for name, test := range map[string]struct {
		isRedelivery bool
		laterCrashes int // of the healthy record alone
		wantAttempt  int
		wantReason   string
	}{
		"with its reason":             {wantAttempt: 1},
		"from a redelivery":           {isRedelivery: true, wantAttempt: 1},
		"without making a suspect":    {laterCrashes: 2, wantAttempt: 3, wantReason: reasonLost},
		"while it is remembered":      {laterCrashes: maxCrashes - 1, wantAttempt: maxCrashes, wantReason: reasonLost},
		"only while it is remembered": {laterCrashes: maxCrashes, wantAttempt: maxCrashes + 2, wantReason: reasonLost},
	} {
		for _, order := range bothOrders {
			r := newReplica(t, 4, 1)
			killer := r.join(1, "g", "killer", base.Rules{Order: order, MaxAttempts: 2})
			healthy := r.join(1, "h", "healthy", base.Rules{Order: order})
			r.send(0, "a")
			if test.isRedelivery {
				record := r.take(healthy, 1)[0]
				r.settle(healthy, record, base.Reject)
				r.call(1, func() { block.Must(r.Broker.Redeliver("t", "h", []int64{record.Delivery})) })
			}
			r.take(killer, 1)
			for range 1 + test.laterCrashes {
				r.take(healthy, 1)
				r.lose()
			}
			r.call(2, func() { require.True(t, block.Must(r.Broker.Reject("t", "g", 0, 0))) })
			assert.Nil(t, r.Crashes.explained, "otherwise each later call would visit all records")
			assert.Empty(t, r.Isolation.Suspects(), name)
			assert.Equal(t, test.wantAttempt, r.take(healthy, 1)[0].Attempt, name)
			assert.Equal(t, test.wantReason, r.retries("h").Reason, name)
		}
	}
}
