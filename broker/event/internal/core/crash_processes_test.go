package core

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A processScene has one process with two sessions. Session 1 has the member m of the group g, and session 2 has the
// member n of the group h. The topic has one record.
type processScene struct {
	*replica
	m, n   base.Member
	losses []remote.Session // the order in which the sessions are found lost
}

const sceneProcess = 7

func inProcessScenes(t *testing.T, test func(*testing.T, *processScene)) {
	for _, order := range bothOrders {
		for name, losses := range map[string][]remote.Session{"1 first": {1, 2}, "2 first": {2, 1}} {
			t.Run(string(order)+", "+name, func(t *testing.T) {
				o := broker.Options{MaxBytes: sceneBytes, MaxPayload: sceneBytes}
				s := &processScene{replica: newEmptyReplica(t, 4, o), losses: losses}
				s.call(1, func() { block.Must(s.Broker.Create("t", 2)) })
				s.m = s.joinFrom(sceneProcess, 1, "g", "m", order)
				s.n = s.joinFrom(sceneProcess, 2, "h", "n", order)
				s.send(0, "a")
				test(t, s)
			})
		}
	}
}

func (s *processScene) callFrom(process int64, session remote.Session, change func()) {
	s.Begin(Call{Session: session, Process: process, Time: time.UnixMilli(s.now), Level: s.level})
	change()
	s.End()
}

func (s *processScene) joinFrom(process int64, from remote.Session, group, name string, o base.Order) base.Member {
	rules := &base.Rules{Order: o, RetryFor: time.Hour, HandOver: time.Second}
	m := base.Member{Topic: "t", Group: group, Name: name, Rules: rules}
	s.sessions[name] = from
	s.callFrom(process, from, func() { m.Joined = block.Must(s.JoinNew(m, rules)).Joined })
	return m
}

// crash loses the two sessions one after the other, and lets them come back.
func (s *processScene) crash() {
	for _, session := range s.losses {
		s.setPresence(session, remote.Absent)
		s.restart()
	}
	for _, session := range s.losses {
		s.setPresence(session, remote.Present)
	}
}

// crashWithBoth makes the record a suspect in both groups.
func (s *processScene) crashWithBoth() {
	for range 2 {
		s.take(s.m, 1)
		s.take(s.n, 1)
		s.crash()
	}
}

// crashBesideNewRecord loses the suspect of g while n runs a record that is no suspect.
func (s *processScene) crashBesideNewRecord() {
	s.crashWithBoth()
	s.settle(s.n, s.take(s.n, 1)[0], base.Ack)
	s.send(1, "b")
	require.Equal(s.t, "a", s.take(s.m, 1)[0].Payload)
	s.take(s.n, 1)
	s.crash()
}

func (s *processScene) deadLetters(group string) []base.Failure {
	return block.Must(s.Broker.Failures("t", group))
}

func TestProcess_RunsOneSuspectAtATime(t *testing.T) {
	inProcessScenes(t, func(_ *testing.T, s *processScene) {
		s.crashWithBoth()
		suspect := s.take(s.m, 1)[0]
		s.take(s.n, 0)
		s.settle(s.m, suspect, base.Ack)
		s.take(s.n, 1)
	})
}

func TestProcess_RestrictsNoOtherProcess(t *testing.T) {
	for _, other := range []int64{0, sceneProcess + 1} {
		inProcessScenes(t, func(t *testing.T, s *processScene) {
			s.crashWithBoth()
			s.take(s.m, 1)
			s.leave(s.n)
			s.take(s.joinFrom(other, 3, "h", "o", s.n.Rules.Order), 1)
			s.setPresence(1, remote.Absent)
			assert.Len(t, s.deadLetters("g"), 1, "it ran alone")
		})
	}
}

func TestProcess_ARecordIsNotAloneBesideAnotherSession(t *testing.T) {
	inProcessScenes(t, func(t *testing.T, s *processScene) {
		s.crashBesideNewRecord()
		assert.Empty(t, s.deadLetters("g"))
		assert.True(t, s.retries("g").Prime)
	})
}

func TestProcess_ItsLossesAreOneCrash(t *testing.T) {
	inProcessScenes(t, func(t *testing.T, s *processScene) {
		s.crashWithBoth()
		s.take(s.m, 1)
		s.crash()
		require.Len(t, s.deadLetters("g"), 1, "the idle session does not keep it from being alone")
		assert.Equal(t, 1, s.take(s.n, 1)[0].Attempt)
	})
}

func TestProcess_APrimeSuspectWaitsForAllSessionsAndThenStopsThem(t *testing.T) {
	inProcessScenes(t, func(t *testing.T, s *processScene) {
		s.crashBesideNewRecord()
		other := s.take(s.n, 1)[0]
		s.take(s.m, 0)
		s.settle(s.n, other, base.Ack)
		s.send(1, "c")
		s.take(s.n, 0) // because of the booking
		assert.Equal(t, "a", s.take(s.m, 1)[0].Payload)
		s.take(s.n, 0)
	})
}

func TestProcess_LendsRoomToEachSession(t *testing.T) {
	inProcessScenes(t, func(t *testing.T, s *processScene) {
		s.crashBesideNewRecord()
		s.take(s.m, 1)
		send := func(process int64, payload string) (err error) {
			s.callFrom(process, 3, func() { _, err = s.Send("t", payload, base.SendOptions{}, false) })
			return err
		}
		require.NoError(t, send(0, strings.Repeat("x", sceneBytes)))
		assert.ErrorIs(t, send(sceneProcess+1, "x"), broker.ErrFull)
		assert.NoError(t, send(sceneProcess, "x"))
	})
}

func TestProcess_KeepsTheRecordsOfASessionThatIsNotCutOff(t *testing.T) {
	inProcessScenes(t, func(t *testing.T, s *processScene) {
		s.take(s.m, 1)
		kept := s.take(s.n, 1)[0]
		s.setPresence(1, remote.Absent)
		assert.Equal(t, base.Settled, s.settle(s.n, kept, base.Ack))

		s.setPresence(1, remote.Present)
		s.send(1, "b")
		s.take(s.n, 1)
		s.crash()
		assert.Equal(t, []base.Loss{base.LostAlone}, s.next(s.n, 1, base.NextOptions{}, base.Batch{}).Losses)
	})
}

func TestProcess_CountsAnOverdueHandlerOnceForEachCrash(t *testing.T) {
	inProcessScenes(t, func(t *testing.T, s *processScene) {
		s.fail(s.m)
		for _, m := range []base.Member{s.m, s.joinFrom(sceneProcess, 2, "g", "o", s.m.Rules.Order)} {
			s.call(s.sessions[m.Name], func() { require.NoError(t, s.Crashes.SetOverdue(m, []base.Position{{}})) })
		}
		s.crash()
		assert.EqualValues(t, 1, s.retries("g").OverdueLosses)
	})
}

func TestProcess_IsStoredUntilItsSessionsAreGone(t *testing.T) {
	inProcessScenes(t, func(t *testing.T, s *processScene) {
		before := s.Estimate.Growth
		s.joinFrom(sceneProcess, 3, "g", "o", s.m.Rules.Order)
		assert.Greater(t, s.Estimate.Growth, before)
		for session := range remote.Session(3) {
			assert.Contains(t, s.Snapshot().Sessions, session+1)
			s.setPresence(session+1, remote.Gone)
		}
		assert.Empty(t, s.Snapshot().Sessions)
	})
}

// A handler that calls exit closes the connections one after another.
func TestProcess_AReturnIsNotAloneBesideAnotherSession(t *testing.T) {
	inProcessScenes(t, func(t *testing.T, s *processScene) {
		rules := &base.Rules{Order: s.m.Rules.Order, MaxAttempts: 1}
		s.leave(s.m)
		s.leave(s.n)
		for range freeReturns + 1 {
			for _, m := range []base.Member{s.m, s.n} {
				join := func() { m.Joined = block.Must(s.JoinNew(m, rules)).Joined }
				s.callFrom(sceneProcess, s.sessions[m.Name], join)
				s.take(m, 1)
			}
			for _, session := range s.losses {
				s.setPresence(session, remote.Gone)
			}
		}
		assert.Empty(t, s.deadLetters("g"))
		assert.Empty(t, s.deadLetters("h"))
	})
}
