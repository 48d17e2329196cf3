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

// A worker is a member that has just taken the only record.
type worker struct {
	*replica
	base.Member
	session remote.Session
	taken   base.NextResult
}

// work lets a new member of the session take the record, and then end.
func (r *replica) work(order base.Order, session remote.Session, end func(w worker)) base.NextResult {
	m := r.join(session, "g", "m", base.Rules{Order: order, HandOver: time.Second})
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

func (r *replica) named() (found []remote.Suspects) {
	r.Query(time.UnixMilli(r.now), r.level, func() { found = r.Isolation.Suspects() })
	return found
}

func breakLoop(w worker) { w.end(base.Release, 0, remote.ReasonReturn) }

func TestReturns_NameARecordAtTheThirdConnection(t *testing.T) {
	for name, test := range map[string]struct {
		end     func(worker)
		isNamed bool
	}{
		"break": {breakLoop, true},
		"close": {func(w worker) { w.setPresence(w.session, remote.Gone) }, true},
		"leave of a service": {func(w worker) {
			w.call(w.session, func() { block.Must(w.Leave(w.Member, remote.ReasonReturn)) })
		}, true},
		"kill in a stop": {func(w worker) {
			w.call(w.session, func() { w.Crashes.SetStopping(w.Member) })
			w.setPresence(w.session, remote.Absent)
		}, true},
		"low-level leave": {func(worker) {}, false},
		"release":         {func(w worker) { w.end(base.Release, 0, "") }, false},
		"old client": {func(w worker) {
			w.level = codec.Incidents - 1
			breakLoop(w)
			w.level = codec.Incidents
		}, false},
		"full disk": {func(w worker) {
			w.diskFull = true
			breakLoop(w)
			w.diskFull = false
			w.now += noRoomBackoff
		}, false},
	} {
		for _, order := range bothOrders {
			r := newReplica(t, 4, 2)
			r.send(1, "bad")
			for _, session := range []remote.Session{1, 2, 1, 2, 3} {
				assert.Empty(t, r.named(), name)
				assert.NotContains(t, r.work(order, session, test.end).Losses, base.KeepsReturning, name)
			}
			if !test.isNamed {
				assert.Empty(t, r.named(), name)
				continue
			}
			first := []remote.RecordName{{Partition: 1}}
			assert.Equal(t, []remote.Suspects{{Topic: "t", Group: "g", Returning: 1, FirstReturning: first}}, r.named())
			next := r.work(order, 4, test.end)
			assert.Equal(t, []base.Loss{base.KeepsReturning}, next.Losses, name)
			assert.Equal(t, 1, next.Records[0].Attempt, name)

			r.call(5, func() { assert.True(t, block.Must(r.Broker.Reject("t", "g", 1, 0)), name) })
			assert.Equal(t, 1, block.Must(r.Broker.DeadLetters("t", "g"))[0].Attempt)
			assert.Empty(t, r.named(), name)
		}
	}
}

func TestReturns_CountOnlyInARow(t *testing.T) {
	for name, interrupt := range map[string]func(worker){
		"failure": func(w worker) { w.end(base.Retry, 0, "") },
		"delay":   func(w worker) { w.end(base.Release, time.Second, "") },
		"crash":   func(w worker) { w.setPresence(w.session, remote.Absent) },
	} {
		for _, order := range bothOrders {
			r := newReplica(t, 4, 1)
			r.send(0, "a")
			for i, end := range []func(worker){breakLoop, breakLoop, interrupt, breakLoop, breakLoop} {
				r.work(order, remote.Session(i+1), end)
			}
			assert.Empty(t, r.named(), name)
		}
	}
}

func TestReturns_CountOnlyForTheMemberThatLeaves(t *testing.T) {
	inCrashScenes(t, func(t *testing.T, s *crashScene) {
		s.send(0, "a")
		s.take(s.m, 1)
		other := s.join(1, "g", "other", *s.m.Rules)
		s.call(1, func() { block.Must(s.Leave(other, remote.ReasonReturn)) })
		assert.Nil(t, s.retries("g").Incidents)
	})
}

func TestReturns_AreHiddenFromOlderLevels(t *testing.T) {
	r := newMixedReplica(t, 4, 1)
	r.send(0, "bad")
	for session := range remote.Session(namingReturns) {
		r.work(base.ByKey, session+1, breakLoop)
	}
	require.NotEmpty(t, r.named())
	r.level = codec.Incidents - 1
	assert.Empty(t, r.named())
}

func TestReturns_ListOnlyTheFirstRecords(t *testing.T) {
	const records = shownReturning + 1
	r := newReplica(t, records, 1)
	r.send(0, make([]string, records)...)
	for session := range remote.Session(namingReturns) {
		r.take(r.join(session+1, "g", "m", base.Rules{Order: base.ByKey}), records)
		r.setPresence(session+1, remote.Gone)
	}
	assert.Equal(t, records, r.named()[0].Returning)
	assert.Len(t, r.named()[0].FirstReturning, shownReturning)
}
