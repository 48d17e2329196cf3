package service

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// Only bindings wait in slices, so the cases in Go leave no batch incomplete between two calls.
const batchSlice = 300 * time.Millisecond

// nextSlice makes one call for a batch that waits at most a second for its records.
func nextSlice(s *Service, last int64, size int) Step {
	return s.NextBatch(1, last, size, time.Second, Forever, batchSlice)
}

func deliveriesOf(step Step) (numbers []int64) {
	for _, d := range step.Batch {
		numbers = append(numbers, d.Delivery)
	}
	return numbers
}

// SV-20
func TestBatch_KeepsItsRecordsAndItsDeadlineAcrossSlices(t *testing.T) {
	withList(t, Options{Loop: true}, func(t *testing.T, s *Service, m *listMember) {
		began := time.Now()
		for i := range 3 {
			m.add(1)
			require.Zero(t, nextSlice(s, 0, 4))
			assert.Equal(t, time.Duration(i+1)*batchSlice, time.Since(began))
		}
		assert.Equal(t, []int64{1, 2, 3}, deliveriesOf(nextSlice(s, 0, 4)))
		assert.Equal(t, time.Second, time.Since(began))
		assert.Empty(t, m.takeSettled())

		m.add(5)
		assert.Equal(t, []int64{4, 5, 6, 7}, deliveriesOf(nextSlice(s, 1, 4)))
		assert.Equal(t, []string{"ack 1", "ack 2", "ack 3"}, m.takeSettled())
		assert.EqualValues(t, 4, s.Batch(4)[3].head().Delivery)
	})
}

// SV-20
func TestBatch_WaitsNoLongerThanTheTimeoutOfItsLoop(t *testing.T) {
	withList(t, Options{Loop: true}, func(t *testing.T, s *Service, m *listMember) {
		began := time.Now()
		time.AfterFunc(time.Second, func() { m.add(1) })
		assert.Len(t, s.NextBatch(1, 0, 2, time.Hour, time.Minute, Forever).Batch, 1)
		assert.Equal(t, time.Minute, time.Since(began))
	})
}

func TestBatch_ACallThatTakesOverAnIncompleteBatchAcknowledgesItsOwn(t *testing.T) {
	withList(t, Options{Loop: true}, func(t *testing.T, s *Service, m *listMember) {
		m.add(2)
		require.Equal(t, []int64{1}, deliveriesOf(nextSlice(s, 0, 1)))
		require.Zero(t, s.NextBatch(2, 0, 2, time.Second, Forever, batchSlice))
		m.add(2)
		assert.Equal(t, []int64{2, 3}, deliveriesOf(nextSlice(s, 1, 2)))
		assert.Equal(t, []string{"ack 1"}, m.takeSettled())
	})
}

func TestBatch_GivesBackWhatNoWorkerGets(t *testing.T) {
	withList(t, Options{Loop: true}, func(t *testing.T, s *Service, m *listMember) {
		m.add(3)
		require.Zero(t, nextSlice(s, 0, 4))
		m.revoked = 1
		assert.Equal(t, []int64{2}, deliveriesOf(s.Next(1, 0, Forever, Forever)), "the call asks for one record")
		assert.Equal(t, []string{"release 3"}, m.takeSettled())

		m.add(1)
		require.Zero(t, nextSlice(s, 2, 4))
		s.Stop()
		assert.Equal(t, Step{End: true}, nextSlice(s, 0, 4))
		assert.Equal(t, []string{"ack 2", "release 4"}, m.takeSettled())
	})
}

// An event loop waits with Ready. Without another record, it would never get the batch.
func TestReady_ReturnsAtTheDeadlineOfAnIncompleteBatch(t *testing.T) {
	withList(t, Options{Loop: true}, func(t *testing.T, s *Service, m *listMember) {
		for _, last := range []int64{0, 1} {
			began := time.Now()
			m.add(1)
			require.Zero(t, nextSlice(s, last, 2))
			s.Ready(t.Context())
			s.Ready(t.Context())
			assert.Equal(t, time.Second, time.Since(began))
			assert.Equal(t, []int64{last + 1}, deliveriesOf(nextSlice(s, 0, 2)))
		}
	})
}

func TestBatch_IsAcknowledgedAlthoughTheNextRecordIsDamaged(t *testing.T) {
	withList(t, Options{Loop: true}, func(t *testing.T, s *Service, m *listMember) {
		m.add(2)
		require.Len(t, nextSlice(s, 0, 2).Batch, 2)
		m.nextFail = broker.ErrDamaged
		assert.ErrorIs(t, nextSlice(s, 1, 2).Err, broker.ErrDamaged)
		assert.Equal(t, []string{"ack 1", "ack 2"}, m.takeSettled())
	})
}

func TestBatch_TakesNoRecordAfterAStop(t *testing.T) {
	withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
		r.m.add(1)
		r.Stop()
		assert.Equal(t, Step{End: true}, nextSlice(r.Service, 0, 1))
		assert.Empty(t, r.m.made("batch"))
	})
}

func TestBatch_FinishesASingleRecordOfAnEarlierCall(t *testing.T) {
	withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
		r.begin()
		nextSlice(r.Service, 1, 2)
		assert.Equal(t, []string{"ack 1"}, r.m.takeSettled())
	})
}

// SV-20.
func TestBatch_ThatHasWaitedIsGivenOutOnlyIfItsRecordsMayStillBeInFlight(t *testing.T) {
	for name, test := range map[string]struct {
		kind         string
		err          error
		isFull, want bool
	}{
		"an outage":                {"settle batch", errOutage, false, true},
		"the member is gone":       {"settle batch", errFirst, false, false},
		"a pause":                  {"is paused", errFirst, false, false},
		"a pause after it is full": {"is paused", errFirst, true, true},
	} {
		withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
			r.m.add(1)
			if test.isFull {
				time.AfterFunc(tick, func() { r.m.records <- Record{Delivery: 2, Attempt: 1} })
			}
			r.m.fails(test.kind, test.err)
			assert.Equal(t, test.want, r.NextBatch(1, 0, 2, time.Second, Forever, Forever).Batch != nil, name)
		})
	}
}

// SV-21.
func TestBatch_EndsItsWaitForARecordThatCannotJoin(t *testing.T) {
	withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
		r.m.add(1)
		r.m.during("batch", func() { r.m.fails("batch", ErrAlone) })
		assert.Len(t, nextSlice(r.Service, 0, 2).Batch, 1)
	})
}

func TestBatch_TheEarliestDeadlineComesFirst(t *testing.T) {
	withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
		r.state.locked(func() {
			r.batches.keepPartial(&partialBatch{
				records: []Record{{Delivery: 3}}, isEnded: true, until: time.Now().Add(time.Hour),
			})
			r.batches.keepPartial(&partialBatch{
				records: []Record{{Delivery: 4}}, isEnded: true, until: time.Now().Add(time.Minute),
			})
		})
		assert.Equal(t, []int64{4}, deliveriesOf(nextSlice(r.Service, 0, 2)))
		assert.Equal(t, time.Hour, took(func() { r.Ready(t.Context()) }), "the deadline of a batch that is gone")
	})
}

// SV-31, SV-37.
func TestBatch_LogsEachLossAndEachFailureOnce(t *testing.T) {
	withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
		for number := range int64(2) {
			r.m.records <- Record{Delivery: number + 1, Attempt: 1, LastLoss: "lost"}
		}
		assert.Equal(t, "record comes again after a lost process", nextSlice(r.Service, 0, 2).Entry.Message)
		assert.Len(t, r.logged(), 1)
		r.Finish(1, Fail, "why")
		nextSlice(r.Service, 0, 2)
		nextSlice(r.Service, 0, 2)
		assert.Equal(t, []string{"handler failed"}, r.logged())
	})
}

// The member must leave, because otherwise its records would stay in flight.
func TestBatch_EndsTheLoopIfItsSettlementFindsDamage(t *testing.T) {
	withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
		r.m.add(2)
		nextSlice(r.Service, 0, 2)
		r.m.fails("settle batch", broker.ErrDamaged)
		assert.Nil(t, r.Finish(1, Ack, ""))
		assert.False(t, r.Running())
	})
}

// SV-20.
func TestBatch_AsksOnceForABacklog(t *testing.T) {
	withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
		r.m.set(func() { r.m.backlog.Partitions = []Partition{{Lag: 3, InFlight: 1}} })
		take := func(offset int64) time.Duration {
			r.m.records <- Record{Offset: offset, Delivery: offset + 1, Attempt: 1}
			return took(func() { require.Len(t, r.NextBatch(1, offset, 2, time.Hour, Forever, Forever).Batch, 1) })
		}
		assert.Zero(t, take(0))
		r.m.set(func() { r.m.backlog.Partitions[0].Lag = 1 })
		assert.Zero(t, take(1)+take(2))
		assert.Len(t, r.m.made("backlog"), 1)
		assert.Equal(t, time.Hour, take(3), "a later record")
	})
}

// SV-20.
func TestBatch_StillWaitsIfARecordHasOnlyJustArrived(t *testing.T) {
	withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
		r.m.set(func() { r.m.backlog.Partitions = []Partition{{Lag: 2, InFlight: 1}} })
		r.m.records <- Record{Delivery: 1, Attempt: 1}
		r.m.during("backlog", func() { r.m.records <- Record{Delivery: 2, Attempt: 1} })
		began := time.Now()
		assert.Len(t, r.NextBatch(1, 0, 3, time.Hour, Forever, Forever).Batch, 2)
		assert.Equal(t, time.Hour, time.Since(began))
	})
}

// SV-40. A binding calls Finish for the batch's own ack, and its handler runs on.
func TestBatch_OfAServiceIsHeldUntilItIsReleased(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.m.add(2)
		require.Len(t, nextSlice(r.Service, 0, 2).Batch, 2)
		r.Finish(1, Ack, "")
		assert.Equal(t, []string{"ack 1", "ack 2"}, r.m.takeSettled())
		r.Stop()
		assert.Empty(t, r.m.made("leave"))
		r.Finish(1, Release, "")
		assert.NotEmpty(t, r.m.made("leave"))
		assert.Empty(t, r.m.takeSettled())
	})
}

// SV-15, SV-40.
func TestBatch_ThatIsOverdueReplacesOneWorker(t *testing.T) {
	withRig(t, Options{HandlerTimeout: time.Second, Replaces: true}, func(t *testing.T, r rig) {
		r.m.add(2)
		require.Len(t, nextSlice(r.Service, 0, 2).Batch, 2)
		pass(time.Second)
		notices := r.notices()
		require.Len(t, notices, 1)
		assert.EqualValues(t, 1, notices[0].Overdue)
		assert.Equal(t, Step{End: true}, nextSlice(r.Service, 1, 2))
		assert.Equal(t, []string{"fail 1", "fail 2"}, r.m.takeSettled())
		assert.Empty(t, r.Batch(1))
	})
}

func TestCheckBatches_RefusesPrefetchBeforeTheJoin(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		assert.ErrorContains(t, newRig(t, Options{Prefetch: 1}, Group{}).CheckBatches(1, 0), "prefetch")
	})
}

// The records are in flight, so they would otherwise hold up their keys until the member leaves.
func TestBatch_KeepsItsRecordsIfAFullDiskRefusesTheQuestion(t *testing.T) {
	withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
		r.m.add(1)
		r.m.fails("settle batch", broker.ErrDiskFull)
		assert.Len(t, r.NextBatch(1, 0, 2, time.Second, Forever, Forever).Batch, 1)
	})
}
