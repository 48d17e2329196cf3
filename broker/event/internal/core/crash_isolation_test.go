package core

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A crashScene has one session with the member m of the group g, and the member n of a group of another topic.
type crashScene struct {
	*replica
	m, n base.Member
}

const sceneBytes = 10_000

func inCrashScenes(t *testing.T, test func(*testing.T, *crashScene)) {
	for _, order := range bothOrders {
		t.Run(string(order), func(t *testing.T) {
			o := broker.Options{MaxBytes: sceneBytes, MaxPayload: sceneBytes}
			s := &crashScene{replica: newEmptyReplica(t, 4, o)}
			s.call(1, func() { block.Must(s.Broker.Create("t", 3)) })
			s.m = s.join(1, "g", "m", base.Rules{Order: order, RetryFor: time.Hour, HandOver: time.Second})
			rules := &base.Rules{Order: order, HandOver: time.Second}
			s.n = base.Member{Topic: "u", Group: "h", Name: "n", Rules: rules}
			s.sessions["n"] = 1
			s.call(1, func() {
				block.Must(s.Broker.Create("u", 3))
				block.Must(s.JoinNew(s.n, s.n.Rules))
				for range 6 {
					block.Must(s.Send("u", "other", base.SendOptions{}, false))
				}
			})
			test(t, s)
		})
	}
}

// takeOther takes one record of the other topic, if it can.
func (s *crashScene) takeOther() []base.ConsumerRecord {
	return s.next(s.n, 1, base.NextOptions{}, base.Batch{}).Records
}

// loseBesideOthers loses the only record of g this many times.
func (s *crashScene) loseBesideOthers(times int) {
	for range times {
		s.take(s.m, 1)
		require.NotEmpty(s.t, s.takeOther())
		s.lose()
	}
}

func (s *crashScene) deadLetters() []base.Failure { return block.Must(s.Broker.Failures("t", "g")) }

func TestIsolation_SuspectsRunInTurnBesideOtherRecords(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "a")
		s.send(1, "b")
		for range 2 {
			s.take(s.m, 2)
			s.lose()
		}
		s.send(2, "healthy")
		a := s.take(s.m, 1)[0]
		assert.Equal(t, "healthy", s.take(s.m, 1)[0].Payload)
		assert.Equal(t, s.now+3000, s.RecordDue(s.m))
		s.settle(s.m, a, base.Fail)
		s.now++
		assert.Equal(t, "b", s.take(s.m, 1)[0].Payload)
		assert.Equal(t, "a", s.take(s.m, 1)[0].Payload, "its attempt has ended without a crash")
	})
}

func TestIsolation_ARedeliveryIsASuspectUntilItIsSettled(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.sendAndReject(s.m)()
		s.loseBesideOthers(2)
		assert.Contains(t, s.Isolation.Suspects(), remote.Suspects{Topic: "t", Group: "g", Records: 1})
		s.settle(s.m, s.take(s.m, 1)[0], base.Ack)
		_, g := s.Broker.topics.findGroup("t", "g")
		assert.Zero(t, g.countSuspects())
	})
}

func TestIsolation_APrimeSuspectRunsAlone(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "killer")
		s.loseBesideOthers(3)
		require.Empty(t, s.deadLetters())
		assert.False(t, s.Isolation.ConcernsAllMembers())

		other := s.takeOther()[0]
		assert.Zero(t, s.RecordDue(s.m), "to book it")
		s.take(s.m, 0)
		assert.True(t, s.HasProgressed(), "a file must store the booking")
		s.restart()
		assert.Equal(t, []remote.Suspects{
			{Topic: "t", Group: "g", Records: 1, Member: "m", PrimeTopic: "t", PrimeGroup: "g"},
			{Topic: "u", Group: "h", Member: "n", PrimeTopic: "t", PrimeGroup: "g"},
		}, s.Isolation.Suspects())
		assert.Empty(t, s.takeOther())
		assert.Equal(t, s.now+1000, s.RecordDue(s.m))
		assert.Equal(t, s.now+1000+bookingMargin, s.RecordDue(s.n))

		s.settle(s.n, other, base.Ack)
		s.take(s.m, 1)
		s.now += 2999
		assert.Empty(t, s.takeOther())
		s.now++
		assert.NotEmpty(t, s.takeOther(), "it is taken to hang")
		s.lose()
		require.Len(t, s.deadLetters(), 1)
		assert.Equal(t, 4, s.deadLetters()[0].Record.Attempt)
	})
}

// addPrimes makes prime suspects of records in the partitions 0 and 1.
func (s *crashScene) addPrimes() {
	s.send(0, "a")
	s.send(1, "b")
	for range 2 {
		s.take(s.m, 2)
		s.lose()
	}
	s.take(s.m, 1)
	s.now += 3000
	s.take(s.m, 1)
	s.lose()
}

func (s *crashScene) bookedUntil(member string) int64 {
	return s.Snapshot().Topics["t"].Groups["g"].Claims.Members[member].State.BookedUntil
}

func TestIsolation_APrimeSuspectWaitsForAnother(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.addPrimes()
		other := s.takeOther()[0]
		s.take(s.m, 0)
		s.settle(s.n, other, base.Ack)
		s.take(s.m, 1)
		assert.Zero(t, s.bookedUntil("m"))
		assert.Equal(t, s.now+3000, s.RecordDue(s.m))
	})
}

func TestIsolation_ARecordHasOneBooking(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.addPrimes()
		second := s.join(1, "g", "second", *s.m.Rules)
		s.takeOther()
		s.take(s.m, 0)
		s.take(second, 0)
		ownsAnother := s.m.Rules.Order == base.ByPartition
		assert.Equal(t, ownsAnother, s.bookedUntil("second") != 0)
	})
}

func TestIsolation_APrimeSuspectWithoutRoomStaysOne(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "killer")
		s.loseBesideOthers(3)
		s.take(s.m, 1)
		s.SetPresence(Call{Session: 1, Time: time.UnixMilli(s.now), DiskFull: true}, remote.Absent)
		s.setPresence(1, remote.Present)
		s.takeOther()
		s.take(s.m, 0)
		assert.Zero(t, s.bookedUntil("m"), "it backs off")
		topic, g := s.Broker.topics.findGroup("t", "g")
		assert.Contains(t, topic.describeBacklog(g), "retry_now ends their back-offs")
		s.now += noRoomBackoff
		s.take(s.m, 1)
		assert.Empty(t, s.takeOther())
	})
}

func TestIsolation_ASuspectWaitsForAnotherTopicUnlessThatNeedsItsRoom(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.leave(s.n)
		s.n.Rules = s.m.Rules
		s.call(1, func() { block.Must(s.JoinNew(s.n, s.n.Rules)) })
		s.send(0, "suspect")
		s.loseBesideOthers(2)
		s.take(s.m, 1)
		assert.Equal(t, 1, s.takeOther()[0].Attempt)
		for range 5 {
			s.call(1, func() { block.Must(s.Send("u", "", base.SendOptions{Partition: new(2)}, true)) })
		}
		assert.Equal(t, 3, s.takeOther()[0].Attempt)
	})
}

func TestIsolation_ABookingHoldsOnlyWhileItHelps(t *testing.T) {
	for name, change := range map[string]func(s *crashScene){
		"pause":        func(s *crashScene) { block.Must(s.Broker.SetPaused("t", "g", true)) },
		"reject":       func(s *crashScene) { block.Must(s.Broker.Reject("t", "g", 0, 0)) },
		"seek":         func(s *crashScene) { block.Must(s.Broker.Seek("t", "g", 0, 1)) },
		"leave":        func(s *crashScene) { block.Must(s.Leave(s.m, "")) },
		"delete group": func(s *crashScene) { block.Must(s.Broker.DeleteGroup("t", "g")) },
		"delete topic": func(s *crashScene) { block.Must(s.Broker.DeleteTopic("t")) },
		"time":         func(s *crashScene) { s.MoveWaits(-2 * time.Second) },
		"a send waits": func(s *crashScene) {
			for range 5 {
				block.Must(s.Send("u", "", base.SendOptions{Partition: new(1)}, true))
			}
		},
	} {
		inCrashScenes(t, func(t *testing.T, s *crashScene) {
			s.send(0, "killer")
			s.loseBesideOthers(3)
			s.takeOther()
			s.take(s.m, 0)
			require.Empty(t, s.takeOther())
			s.call(1, func() { change(s) })
			assert.NotEmpty(t, s.takeOther(), name)
		})
	}
}

func TestIsolation_AWaitingSendDoesNotStarveAPrimeSuspect(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "killer")
		s.loseBesideOthers(3)
		for range 9 {
			s.call(1, func() { block.Must(s.Send("u", "", base.SendOptions{Partition: new(1)}, true)) })
		}
		for range 2 {
			require.NotEmpty(t, s.takeOther())
			s.take(s.m, 0)
			s.now += 500
		}
		s.take(s.m, 1)
	})
}

func TestIsolation_APrimeSuspectCanWaitForAServiceOfItsProcess(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "healthy")
		s.loseBesideOthers(3)
		send := func() { block.Must(s.Send("u", "", base.SendOptions{Partition: new(1)}, true)) }
		for range 5 {
			s.call(1, send)
		}
		s.take(s.m, 1)
		s.call(2, send)
		assert.Empty(t, s.takeOther(), "no waiting send is that of its handler")
		s.call(1, send)
		assert.NotEmpty(t, s.takeOther())
	})
}

func TestIsolation_APrimeSuspectCanSendToAFullBroker(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		send := func(session remote.Session, bytes int) (isSent bool) {
			s.call(session, func() {
				isSent = block.Must(s.Send("u", strings.Repeat("x", bytes), base.SendOptions{}, true)).Waiting == 0
			})
			return isSent
		}
		s.send(0, "healthy")
		s.loseBesideOthers(3)
		require.True(t, send(2, sceneBytes))
		s.take(s.m, 1)
		assert.False(t, send(2, 1), "another connection")
		assert.True(t, send(1, sceneBytes/3))
		assert.False(t, send(2, 1), "the loan ends with its call")
		assert.True(t, send(1, sceneBytes/6))
		assert.False(t, send(1, 1))
	})
}

func TestIsolation_LendsRoomOnlyToARunningPrimeSuspect(t *testing.T) {
	for name, test := range map[string]struct {
		losses        int
		hasRun        int64 // milliseconds
		waits, isSent bool
	}{
		"before its deadline":   {losses: 3, hasRun: 2999, isSent: true},
		"at its deadline":       {losses: 3, hasRun: 3000},
		"only a suspect":        {losses: 2},
		"behind a waiting send": {losses: 3, waits: true},
	} {
		inCrashScenes(t, func(t *testing.T, s *crashScene) {
			send := func(payload string) (isSent bool) {
				s.call(1, func() { isSent = block.Must(s.Send("u", payload, base.SendOptions{}, true)).Waiting == 0 })
				return isSent
			}
			s.send(0, "healthy")
			s.loseBesideOthers(test.losses)
			require.True(t, send(strings.Repeat("x", sceneBytes)))
			if test.waits {
				require.False(t, send("first"))
			}
			s.take(s.m, 1)
			s.now += test.hasRun
			assert.Equal(t, test.isSent, send("x"), name)
		})
	}
}

func TestIsolation_RestrictsOnlyMembersWithRulesOfTheSameConnection(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "killer")
		s.loseBesideOthers(3)
		s.join(2, "elsewhere", "x", base.Rules{})
		s.call(1, func() { block.Must(s.Join(base.Member{Topic: "t", Group: "plain", Name: "y"}, 3)) })
		restricted := func() (members []string) {
			for _, group := range s.named() {
				members = append(members, group.Member)
			}
			return members
		}
		other := s.takeOther()[0]
		s.take(s.m, 0)
		assert.Equal(t, []string{"m", "n"}, restricted(), "by the booking")
		assert.True(t, s.Isolation.ConcernsAllMembers())
		s.settle(s.n, other, base.Ack)
		s.take(s.m, 1)
		assert.Equal(t, []string{"m", "n"}, restricted(), "by the running record")
		s.now += 3000
		assert.Equal(t, []string{""}, restricted(), "only until its deadline")
	})
}

func TestIsolation_NoSuspectRunsBesideAPrimeSuspectThatWaitsForRoom(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "prime")
		s.loseBesideOthers(2)
		s.leave(s.n)
		s.n.Rules.MaxAttempts = 4
		s.call(1, func() { block.Must(s.JoinNew(s.n, s.n.Rules)) })
		s.loseBesideOthers(1)
		require.Contains(t, s.Isolation.Suspects(), remote.Suspects{Topic: "u", Group: "h", Records: 1})
		s.take(s.m, 1)
		for range 5 {
			s.call(1, func() { block.Must(s.Send("u", "", base.SendOptions{Partition: new(2)}, true)) })
		}
		assert.Equal(t, []int{1}, attemptsOf(s.takeOther()))
	})
}

func TestIsolation_HoldsAgainWhenTheWaitingSendHasRoom(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "prime")
		s.loseBesideOthers(3)
		s.take(s.m, 1)
		var sent base.Sent
		for sent.Waiting == 0 {
			s.call(1, func() { sent = block.Must(s.Send("u", "", base.SendOptions{Partition: new(0)}, true)) })
		}
		for s.SenderDue(sent.Waiting) != 0 {
			s.settle(s.n, s.takeOther()[0], base.Ack)
		}
		assert.Empty(t, s.takeOther(), "although the client has not stopped its sender")
	})
}

// waitForRoom fills the partition 0 of the topic t, until a send of session 1 waits.
func (s *crashScene) waitForRoom() {
	for sent := (base.Sent{}); sent.Waiting == 0; {
		s.call(1, func() { sent = block.Must(s.Send("t", "", base.SendOptions{Partition: new(0)}, true)) })
	}
}

func TestIsolation_ASendThatWaitsLetsNoSecondSuspectOfItsTopicRun(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.crashTwice()
		s.take(s.m, 1)
		s.waitForRoom()
		assert.NotContains(t, attemptsOf(s.next(s.m, 1, base.NextOptions{}, base.Batch{}).Records), 3)
	})
}

func TestIsolation_ASendThatWaitsFreesNoOtherTopic(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "prime")
		s.loseBesideOthers(3)
		s.take(s.m, 1)
		s.waitForRoom()
		assert.Empty(t, s.takeOther())
	})
}

func TestIsolation_EachGroupHasItsOwnBookings(t *testing.T) {
	r := newReplica(t, 4, 1)
	rules := base.Rules{Order: base.ByKey, MaxAttempts: 1, HandOver: time.Second}
	m, n := r.join(1, "g", "m", rules), r.join(1, "h", "n", rules)
	busy := r.join(1, "busy", "b", base.Rules{HandOver: time.Second})
	r.send(0, "prime")
	for range 2 {
		r.take(m, 1)
		r.now += 3000 // the suspect no longer holds up the next suspect
		r.take(n, 1)
		r.lose()
	}
	running := r.take(busy, 1)[0]
	r.take(m, 0)
	r.take(n, 0)
	r.settle(busy, running, base.Ack)
	r.take(m, 1)
	assert.NotZero(t, r.Snapshot().Topics["t"].Groups["h"].Claims.Members["n"].State.BookedUntil)
}

func TestIsolation_BooksNothingInAQuarantine(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "prime")
		s.loseBesideOthers(3)
		s.quarantine()
		s.takeOther()
		s.take(s.m, 0)
		assert.Zero(t, s.bookedUntil("m"))
	})
}

func TestIsolation_EndsWithTheDeletionOfTheGroup(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.addPrimes()
		s.take(s.m, 1)
		s.call(2, func() { block.Must(s.Broker.DeleteGroup("t", "g")) })
		assert.False(t, s.mayHaveSuspects())
		assert.NotEmpty(t, s.takeOther())
	})
}

func TestIsolation_SuspendsTheTurnsOfIdleMembers(t *testing.T) {
	r := newReplica(t, 4, 1)
	rules := base.Rules{Order: base.ByKey, MaxAttempts: 1}
	m := r.join(1, "g", "m", rules)
	r.send(0, "suspect")
	r.take(m, 1)
	r.lose()
	r.take(m, 1)
	other := r.join(2, "g", "other", rules)
	r.take(other, 0)
	r.take(m, 0) // so it has the turn
	r.send(0, "healthy")
	assert.Zero(t, r.RecordDue(other))
}

func TestIsolation_ARecordThatCrashesInEveryOtherAttemptEnds(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "killer")
		for range maxClearedLosses {
			s.fail(s.m)
			s.loseBesideOthers(1)
		}
		assert.Len(t, s.deadLetters(), 1)
	})
}

func TestOverdue_ThreeLossesMakeADeadLetter(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		setOverdue := func(records ...base.Position) {
			s.call(1, func() { require.NoError(t, s.Crashes.SetOverdue(s.m, records)) })
			s.restart()
		}
		s.send(0, "killer")
		s.fail(s.m)
		assert.ErrorIs(t, s.Crashes.SetOverdue(s.m, []base.Position{{Partition: 3}}), broker.ErrInvalidArgument)
		setOverdue(base.Position{})
		setOverdue() // the handler has ended
		s.lose()
		for range maxLosses {
			require.Empty(t, s.deadLetters())
			setOverdue(base.Position{}, base.Position{Offset: 7}, base.Position{})
			s.setPresence(2, remote.Absent)
			s.lose()
			s.lose() // the handlers have ended with their process
		}
		require.Len(t, s.deadLetters(), 1)
		assert.Equal(t, reasonLost, s.deadLetters()[0].Reason)
	})
}

func TestOverdue_ValidatesAndCopiesTheList(t *testing.T) {
	r := newReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{})
	r.call(1, func() {
		gone := base.Member{Topic: "t", Group: "g", Name: "gone"}
		assert.ErrorIs(t, r.Crashes.SetOverdue(gone, nil), broker.ErrInvalidArgument)
		assert.ErrorIs(t, r.Crashes.SetOverdue(m, make([]base.Position, base.MaxBatch+1)), broker.ErrInvalidArgument)
		list := []base.Position{{}}
		require.NoError(t, r.Crashes.SetOverdue(m, list))
		list[0].Offset++
	})
	assert.Equal(t, []base.Position{{}}, r.Snapshot().Topics["t"].Groups["g"].Claims.Members["m"].State.Overdue)
}

func TestOverdue_NeedsDiskOnlyForALongerList(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		growth := func(records int) int64 {
			before := s.Estimate.Growth
			s.call(1, func() { require.NoError(t, s.Crashes.SetOverdue(s.m, make([]base.Position, records))) })
			return s.Estimate.Growth - before
		}
		assert.Positive(t, growth(1))
		assert.Zero(t, growth(1))
		s.diskFull = true
		assert.Zero(t, growth(2))
		assert.Len(t, s.Snapshot().Topics["t"].Groups["g"].Claims.Members["m"].State.Overdue, 1)
	})
}

// CL-04
func TestProgressRules_BeginInAllGroupsWithOneJoin(t *testing.T) {
	r := newEmptyReplica(t, 9, broker.Options{MaxBytes: 1000, MaxPayload: 1000})
	r.level = codec.Retries - 1
	r.call(1, func() { block.Must(r.Broker.Create("t", 2)) })
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey})
	r.send(0, "hangs")
	r.take(m, 1)
	r.send(1, strings.Repeat("x", 480))
	var sender int64
	r.call(1, func() { sender = block.Must(r.Send("t", "", base.SendOptions{Partition: new(0)}, true)).Waiting })
	require.Equal(t, never, r.SenderDue(sender))

	r.level = codec.Latest
	r.join(2, "h", "new", base.Rules{})
	assert.Zero(t, r.SenderDue(sender))
	assert.True(t, r.Snapshot().Topics["t"].Groups["g"].Widened)
}

func TestOverdue_AHandlerIsAnotherCauseOfALoss(t *testing.T) {
	for _, isStopping := range []bool{false, true} {
		inCrashScenes(t, func(t *testing.T, s *crashScene) {
			s.send(0, "healthy")
			for range maxLosses {
				s.call(1, func() { require.NoError(t, s.Crashes.SetOverdue(s.n, []base.Position{{}})) })
				if isStopping {
					s.call(1, func() { s.Crashes.SetStopping(s.n) }) // its handler runs all the same
				}
				s.take(s.m, 1)
				s.lose()
			}
			assert.Empty(t, s.deadLetters())
		})
	}
}

// A worker would otherwise sleep beside a record, or spin. A restart must change no result either.
func TestIsolation_WatchesAndRestartsAgreeWithCalls(t *testing.T) {
	bookings, seeds := 0, uint64(12)
	if testing.Short() {
		seeds = 2
	}
	for seed := range seeds {
		var states [2][]byte
		for restarts := range states {
			r := newReplica(t, 6, 3)
			bookings += r.crashAtRandom(rand.New(rand.NewPCG(seed, 0)), restarts == 1)
			states[restarts] = codec.Latest.Append(nil, r.Snapshot())
		}
		require.Equal(t, states[0], states[1], "seed %d", seed)
	}
	assert.Positive(t, bookings)
}

func (r *replica) crashAtRandom(random *rand.Rand, restarts bool) (bookings int) {
	var members []base.Member
	for i := range 6 {
		rules := base.Rules{
			Order: bothOrders[i%3%2], MaxAttempts: random.IntN(3), RetryFor: time.Second,
			Backoff: 20 * time.Millisecond, HandOver: 200 * time.Millisecond,
		}
		members = append(members, r.join(remote.Session(1+i%2), fmt.Sprint("g", i%3), fmt.Sprint(i), rules))
	}
	held := map[string][]base.ConsumerRecord{}
	for range 600 {
		r.now += random.Int64N(10)
		m := members[random.IntN(len(members))]
		topic, g := r.Broker.topics.findGroup("t", m.Group)
		isReady := func() bool { return topic.readyAt(g.byName[m.Name], r.now) <= r.now }
		switch n := random.IntN(100); {
		case n < 50:
			wasReady := isReady()
			taken := r.next(m, 1+random.IntN(2), base.NextOptions{}, base.Batch{}).Records
			require.True(r.t, wasReady || (len(taken) == 0 && !r.HasProgressed()), "a worker would have slept")
			require.True(r.t, len(taken) > 0 || r.HasProgressed() || !isReady(), "a worker would spin")
			held[m.Name] = append(held[m.Name], taken...)
			bookings += int(min(g.byName[m.Name].BookedUntil, 1))
		case n < 70:
			for _, record := range held[m.Name] {
				r.settle(m, record, []base.Outcome{base.Ack, base.Fail, base.Release}[random.IntN(3)])
			}
			delete(held, m.Name)
		case n < 85:
			r.call(1, func() { _, _ = r.Send("t", "", base.SendOptions{Key: fmt.Sprint(random.IntN(6))}, false) })
		case n < 95:
			if n < 89 { // returns make suspects with back-offs
				r.call(1, func() { r.Crashes.SetStopping(m) })
			}
			r.setPresence(r.sessions[m.Name], remote.Absent)
			r.setPresence(r.sessions[m.Name], remote.Present)
		default:
			for _, f := range block.Must(r.Broker.Failures("t", m.Group)) {
				r.call(1, func() { block.Must(r.Broker.Redeliver("t", m.Group, []int64{f.Record.Delivery})) })
			}
		}
		if restarts {
			r.restart()
		}
	}
	return bookings
}

func (r *replica) named() (found []remote.Suspects) {
	r.Query(time.UnixMilli(r.now), r.level, func() { found = r.Isolation.Suspects() })
	return found
}
