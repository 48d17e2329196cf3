package core

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A worker is a member that has just taken the only record.
type worker struct {
	*replica
	base.Member
	session remote.Session
	taken   base.NextResult
}

// work lets a new member of the session take the record, and then end.
func (r *replica) work(rules base.Rules, session remote.Session, end func(w worker)) base.NextResult {
	m := r.join(session, "g", "m", rules)
	w := worker{r, m, session, r.next(m, 1, base.NextOptions{}, base.Batch{})}
	require.Len(r.t, w.taken.Records, 1)
	end(w)
	r.leave(m)
	r.restart()
	return w.taken
}

func (w worker) end(outcome base.Outcome, backoff time.Duration, reason string) {
	s := w.taken.Records[0].Settle(outcome)
	s.Rest = backoff
	o := base.NextOptions{Reason: reason}
	w.call(w.session, func() { block.Must(w.Next(base.Taken{}, w.Member, []base.Settlement{s}, 0, o, base.Batch{})) })
	w.now += backoff.Milliseconds()
}

func breakLoop(w worker)       { w.end(base.Release, 0, remote.ReasonReturn) }
func closeConnection(w worker) { w.setPresence(w.session, remote.Gone) }

func killInStop(w worker) {
	w.call(w.session, func() { w.Crashes.SetStopping(w.Member) })
	w.setPresence(w.session, remote.Absent)
}

func leaveAtLevel8(w worker) {
	w.level = codec.Incidents
	w.call(w.session, func() { block.Must(w.Leave(w.Member, remote.ReasonReturn)) })
}

var endsOfWorkers = map[string]func(worker){
	"break": breakLoop, "close": closeConnection, "kill in a stop": killInStop, "leave of level 8": leaveAtLevel8,
}

const (
	longest     = 60_000 // the MaxBackoff of withReturns
	workerEnded = remote.ReasonReturn + remote.NoFreeReturn
)

// withReturns runs the test for both orders, on a broker whose only record has used up its free returns in this way.
func withReturns(t *testing.T, rules base.Rules, end func(worker), test func(*testing.T, *replica, base.Rules)) {
	for _, order := range bothOrders {
		t.Run(string(order), func(t *testing.T) {
			rules.Order, rules.MaxBackoff = order, longest*time.Millisecond
			r := newReplica(t, 1, 2)
			r.send(0, "bad")
			for range freeReturns {
				require.Equal(t, 1, r.work(rules, 1, end).Records[0].Attempt)
			}
			require.Empty(t, r.pending())
			test(t, r, rules)
		})
	}
}

func (r *replica) pending() (found []Pending) {
	topic, g := r.Broker.topics.findGroup("t", "g")
	if g == nil {
		return nil
	}
	for p := range (GroupView{topic, g}).Pending() {
		found = append(found, *p)
	}
	return found
}

// requireBackoff checks that the only pending record has just failed with the longest back-off, and lets that pass.
func (r *replica) requireBackoff(failures int) (reason string) {
	r.t.Helper()
	pending := r.pending()
	require.Len(r.t, pending, 1)
	require.Equal(r.t, failures, pending[0].Failures)
	r.now += longest
	require.Equal(r.t, r.now, pending[0].BackoffEnd)
	return pending[0].Reason
}

func TestReturns_FailFromTheFourthOn(t *testing.T) {
	for name, end := range endsOfWorkers {
		t.Run(name, func(t *testing.T) {
			withReturns(t, base.Rules{MaxAttempts: 3}, end, func(t *testing.T, r *replica, rules base.Rules) {
				for attempt := 1; attempt < 3; attempt++ {
					r.work(rules, 1, end)
					assert.Equal(t, workerEnded, r.requireBackoff(attempt))
				}
				last := r.work(rules, 1, end)
				letters := block.Must(r.Broker.Failures("t", "g"))
				require.Len(t, letters, 1)
				assert.Equal(t, workerEnded, letters[0].Reason)
				// A service logs what it settles itself, and the next service logs the rest.
				_, g := r.Broker.topics.findGroup("t", "g")
				assert.Equal(t, name != "break", g.hasUnlogged())
				assert.Equal(t, name != "break", slices.Contains(last.Losses, base.LostInReturn))
			})
		})
	}
}

func TestReturns_AreNoOtherEnds(t *testing.T) {
	for name, end := range map[string]func(worker){
		"low-level leave":   func(worker) {},
		"prefetched record": func(w worker) { w.end(base.Release, 0, "") },
		"delay":             func(w worker) { w.end(base.Release, time.Millisecond, remote.ReasonRelease) },
		"backup":            func(w worker) { w.setPresence(w.session, remote.Dismissed) },
		"abandoned call": func(w worker) {
			taken := w.Number()
			w.call(w.session, func() { w.GiveBack("t", "g", taken) })
		},
		"leave of another member": func(w worker) {
			w.Member = w.join(w.session, "g", "other", *w.Rules)
			leaveAtLevel8(w)
		},
	} {
		withReturns(t, base.Rules{}, breakLoop, func(t *testing.T, r *replica, rules base.Rules) {
			r.work(rules, 1, end)
			assert.Empty(t, r.pending(), name)
		})
	}
}

func TestReturns_CountOnlyTheirBackoffsForRetryFor(t *testing.T) {
	rules := base.Rules{RetryFor: 3 * longest * time.Millisecond}
	withReturns(t, rules, breakLoop, func(t *testing.T, r *replica, rules base.Rules) {
		afterHours := func(w worker) {
			w.now += 5 * time.Hour.Milliseconds()
			breakLoop(w)
		}
		for attempt := 1; attempt <= 3; attempt++ {
			r.work(rules, 1, afterHours)
			r.requireBackoff(attempt)
		}
		r.work(rules, 1, afterHours)
		assert.Len(t, block.Must(r.Broker.Failures("t", "g")), 1)
	})
}

func TestReturns_KeepTheLongestBackoffWithoutRoom(t *testing.T) {
	t.Run("disk", func(t *testing.T) {
		withReturns(t, base.Rules{MaxAttempts: 1}, breakLoop, func(t *testing.T, r *replica, rules base.Rules) {
			r.work(rules, 1, func(w worker) {
				before := w.Estimate
				w.diskFull = true
				breakLoop(w)
				w.diskFull = false
				assert.False(t, w.Estimate.Exceeds(&before))
			})
			assert.Empty(t, r.requireBackoff(1))
		})
	})
	t.Run("dead letters", func(t *testing.T) {
		withReturns(t, base.Rules{MaxAttempts: 1}, breakLoop, func(t *testing.T, r *replica, rules base.Rules) {
			r.work(rules, 1, breakLoop)
			r.send(0, "worse")
			for range freeReturns + 1 {
				r.work(rules, 1, closeConnection)
			}
			assert.Equal(t, workerEnded, r.requireBackoff(1))
			assert.Len(t, block.Must(r.Broker.Failures("t", "g")), 1)
		})
	})
}

// EX-07
func TestReturns_ReportThatADeadLetterHasNoRoom(t *testing.T) {
	withReturns(t, base.Rules{MaxAttempts: 1}, breakLoop, func(t *testing.T, r *replica, rules base.Rules) {
		m := r.join(1, "g", "m", rules)
		returned := []base.Settlement{r.take(m, 1)[0].Settle(base.Release)}
		r.diskFull = true
		r.call(1, func() {
			o := base.NextOptions{Reason: remote.ReasonReturn}
			result := block.Must(r.Next(base.Taken{}, m, returned, 0, o, base.Batch{}))
			assert.Equal(t, []int{base.NoRoom}, result.Settled)
		})
	})
}

// The job would otherwise be cut off at each retry of the bad record.
func TestReturns_IsolateRecordsThatKeepEndingTogether(t *testing.T) {
	for _, order := range bothOrders {
		r := newReplica(t, 4, 2)
		rules := base.Rules{Order: order, MaxAttempts: 1}
		r.send(0, "bad")
		r.send(1, "job")
		for range suspectReturns {
			r.take(r.join(1, "g", "m", rules), 2)
			r.setPresence(1, remote.Gone)
			r.now += longest
		}
		require.Empty(t, block.Must(r.Broker.Failures("t", "g")))
		m := r.join(1, "g", "m", rules)
		assert.Equal(t, "bad", r.take(m, 1)[0].Payload)
		r.take(m, 0)
		r.setPresence(1, remote.Gone)
		assert.Equal(t, "job", r.take(r.join(1, "g", "m", rules), 1)[0].Payload)
		assert.Len(t, block.Must(r.Broker.Failures("t", "g")), 1)
	}
}

// Each restart takes longer than the back-off, so the bad record is due whenever a worker begins.
func TestReturns_SpareANewWorker(t *testing.T) {
	for name, end := range endsOfWorkers {
		t.Run(name, func(t *testing.T) {
			withReturns(t, base.Rules{RetryFor: time.Hour}, end, func(t *testing.T, r *replica, rules base.Rules) {
				r.work(rules, 1, end)
				for range 2 { // as a retry, and as a suspect
					r.send(1, "healthy")
					r.now += 5 * longest
					m := r.join(1, "g", "m", rules)
					r.restart()
					taken := r.next(m, 1, base.NextOptions{}, base.Batch{}).Records[0]
					require.Equal(t, "healthy", taken.Payload)
					r.settle(m, taken, base.Ack)
					r.leave(m)
					assert.Equal(t, "bad", r.work(rules, 1, end).Records[0].Payload, "no other record waits")
				}

				r.send(1, "backlog")
				m := r.join(1, "g", "m", rules)
				r.now += longest
				assert.Equal(t, "bad", r.take(m, 1)[0].Payload, "a backlog does not starve it")
			})
		})
	}
}

func TestReturns_MakeNoSuspectIfTheWorkerLivesOn(t *testing.T) {
	release := func(w worker) { w.end(base.Release, 0, remote.ReasonRelease) }
	withReturns(t, base.Rules{}, release, func(t *testing.T, r *replica, rules base.Rules) {
		for attempt := 1; attempt <= 3; attempt++ {
			r.work(rules, 1, release)
			assert.Equal(t, remote.ReasonRelease+remote.NoFreeReturn, r.requireBackoff(attempt))
		}
		assert.Empty(t, r.Isolation.Suspects())
	})
}

// CL-12
func TestReturns_CoverAllConnectionsOfAStoppingProcess(t *testing.T) {
	inProcessScenes(t, func(t *testing.T, s *processScene) {
		for range freeReturns {
			s.take(s.m, 1)
			s.take(s.n, 1)
			s.call(1, func() { s.Crashes.SetStopping(s.m) })
			s.crash()
		}
		assert.Zero(t, s.failedAttempts("t", "g")+s.failedAttempts("t", "h"))
	})
}

func TestOldReturns_InAStopAreNotFreeForEver(t *testing.T) {
	r := newMixedReplica(t, 4, 1)
	m := r.join(1, "g", "m", base.Rules{RetryFor: time.Hour})
	r.send(0, "provokes a stop")
	for range maxOldStopLosses + maxLosses {
		r.take(m, 1)
		r.call(1, func() { r.Crashes.SetStopping(m) })
		r.lose()
	}
	assert.Len(t, block.Must(r.Broker.Failures("t", "g")), 1)
}

func TestOldReturns_CostNothingUntilTheLevelRises(t *testing.T) {
	for name, end := range endsOfWorkers {
		for _, order := range bothOrders {
			r := newMixedReplica(t, 4, 1)
			rules := base.Rules{Order: order, MaxBackoff: longest * time.Millisecond}
			r.send(0, "bad")
			for session := range remote.Session(9) {
				assert.Equal(t, session >= oldNamingReturns, len(r.pending()) > 0, name)
				assert.Equal(t, 1, r.work(rules, session+1, end).Records[0].Attempt, name)
			}
			r.level = codec.Latest
			r.call(1, func() {})
			assert.Empty(t, r.pending(), name)
			assert.NotContains(t, r.work(rules, 1, end).Losses, base.KeepsReturning, name)
			r.requireBackoff(1)
			assert.Empty(t, r.Isolation.Suspects(), name)
		}
	}
}

func TestOldReturns_CountOnlyInARow(t *testing.T) {
	for name, interrupt := range map[string]func(worker){
		"failure": func(w worker) { w.end(base.Retry, 0, "") },
		"delay":   func(w worker) { w.end(base.Release, time.Second, "") },
		"crash":   func(w worker) { w.setPresence(w.session, remote.Absent) },
	} {
		r := newMixedReplica(t, 4, 1)
		r.send(0, "a")
		for i, end := range []func(worker){breakLoop, breakLoop, interrupt, breakLoop, breakLoop} {
			r.work(base.Rules{}, remote.Session(i+1), end)
		}
		r.take(r.join(9, "g", "m", base.Rules{}), 1)
		assert.Len(t, r.retries("g").Incidents.Returns, 2, name)
	}
}
