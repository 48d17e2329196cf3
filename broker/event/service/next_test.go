package service

import (
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func TestNext_AcknowledgesAlthoughTheNextRecordIsDamaged(t *testing.T) {
	withList(t, Options{Loop: true}, func(t *testing.T, s *Service, m *listMember) {
		m.add(1)
		require.NotNil(t, s.Next(1, 0, Forever, Forever).Delivery)
		m.nextFail = broker.ErrDamaged
		assert.ErrorIs(t, s.Next(1, 1, Forever, Forever).Err, broker.ErrDamaged)
		assert.Equal(t, []string{"ack 1"}, m.takeSettled())
	})
}

func TestTryNext_LeavesTheAcknowledgementToTheCallThatWaits(t *testing.T) {
	for _, refusal := range []error{broker.ErrWouldWait, broker.ErrDamaged} {
		withList(t, Options{}, func(t *testing.T, s *Service, m *listMember) {
			m.add(2)
			require.NotNil(t, s.TryNext(1, 0, Forever).Delivery)
			m.nextFail = refusal
			assert.Equal(t, Step{WouldWait: true}, s.TryNext(1, 1, Forever))
			assert.Empty(t, m.takeSettled())
			require.NotNil(t, s.Next(1, 1, Forever, Forever).Delivery)
			assert.Equal(t, []string{"ack 1"}, m.takeSettled())
		})
	}
}

func TestTryAck_KeepsTheRecordIfItWouldWait(t *testing.T) {
	withList(t, Options{HandlerTimeout: time.Second}, func(t *testing.T, s *Service, m *listMember) {
		m.add(1)
		require.NotNil(t, s.Next(1, 0, Forever, Forever).Delivery)
		m.fail = broker.ErrWouldWait
		assert.False(t, s.TryAck(1))
		m.fail = nil
		time.Sleep(time.Minute) // the handler has finished, so it cannot time out
		assert.True(t, s.TryAck(1))
		assert.True(t, s.TryAck(1), "the call can be repeated")
		assert.Equal(t, []string{"ack 1"}, m.takeSettled())
	})
}

// The member must leave, because otherwise its record would stay in flight.
func TestSettle_EndsTheServiceIfTheFileIsDamaged(t *testing.T) {
	withList(t, Options{}, func(t *testing.T, s *Service, m *listMember) {
		m.add(1)
		require.NotNil(t, s.Next(1, 0, Forever, Forever).Delivery)
		m.fail = broker.ErrDamaged
		s.Finish(1, Ack, "")
		require.False(t, s.Running())
		assert.ErrorIs(t, s.WaitEnd(t.Context(), Caller{}), broker.ErrDamaged)
	})
}

// Only event loops wait with NoticeReady.
func TestNoticeReady_ReturnsWithTheFirstNotice(t *testing.T) {
	withList(t, Options{}, func(t *testing.T, s *Service, m *listMember) {
		began := time.Now()
		m.add(1)
		require.NotNil(t, s.Next(1, 0, Forever, Forever).Delivery)
		s.NoticeReady(t.Context())
		assert.Equal(t, slowAfter, time.Since(began))
		assert.NotNil(t, s.Supervise(0).Entry)
	})
}

// With on_error, the failure is not settled yet. An acknowledgement would lose the record.
func TestOnError_NoCallAcknowledgesAFailedRecord(t *testing.T) {
	for name, finish := range map[string]func(*Service){
		"Next":   func(s *Service) { s.Next(1, 1, Forever, 0) },
		"Finish": func(s *Service) { s.Finish(1, Ack, "") },
	} {
		withList(t, Options{OnError: true}, func(t *testing.T, s *Service, m *listMember) {
			m.add(1)
			require.NotNil(t, s.Next(1, 0, Forever, Forever).Delivery)
			s.FailHandler(1, errors.New("failed"), "")
			assert.False(t, s.TryAck(1))
			assert.True(t, s.TryNext(1, 1, Forever).WouldWait)
			assert.Empty(t, m.takeSettled())
			finish(s)
			assert.Equal(t, []string{"fail 1"}, m.takeSettled(), name)
		})
	}
}

// There are more acknowledgements than fit into a call, and the first call that has them settles nothing.
func TestPrefetch_LosesNoGatheredAcknowledgement(t *testing.T) {
	const records = maxSettlements + 1
	for _, refusal := range []error{broker.ErrWouldWait, broker.ErrDamaged} {
		withList(t, Options{Prefetch: 1}, func(t *testing.T, s *Service, m *listMember) {
			m.add(records)
			var want []string
			for range records {
				want = append(want, fmt.Sprint("ack ", s.Next(1, 0, Forever, Forever).Delivery.Delivery))
			}
			for i := range int64(records) {
				require.True(t, s.TryAck(i+1))
			}
			m.nextFail = refusal
			require.True(t, s.TryNext(1, 0, Forever).WouldWait)
			require.Empty(t, m.takeSettled())
			s.TryNext(1, 0, Forever)
			got := m.takeSettled()
			assert.Len(t, got, maxSettlements-1, "the call leaves room for the acknowledgement of its caller")
			time.Sleep(maxFlushTimeout)
			assert.ElementsMatch(t, want, append(got, m.takeSettled()...))
		})
	}
}

func TestNext_AfterAnError(t *testing.T) {
	for name, test := range map[string]struct {
		loop    bool
		timeout time.Duration
		err     error
		message string // of the entry
		ends    bool   // with the error
		stops   bool
	}{
		"an outage":                 {false, Forever, errOutage, "waiting for the cluster", false, false},
		"an outage with a timeout":  {false, time.Second, errOutage, "", true, false},
		"a new quarantine":          {false, Forever, remote.Quarantine{1}, "a damaged block", false, false},
		"a known quarantine":        {false, Forever, remote.Quarantine{}, "", false, false},
		"a service loses its topic": {false, Forever, errFirst, "service ended", false, true},
		"a loop loses its topic":    {true, Forever, errFirst, "", true, false},
		"a loop's broker is closed": {true, Forever, broker.ErrClosed, "", true, true},
	} {
		withRig(t, Options{Loop: test.loop}, func(t *testing.T, r rig) {
			r.m.fails("next", test.err)
			step := r.Next(1, 0, test.timeout, Forever)
			assert.Equal(t, test.ends, step.End && step.Err != nil, name)
			assert.Equal(t, test.stops, !r.Running(), name)
			if assert.Equal(t, test.message != "", step.Entry != nil, name) && step.Entry != nil {
				assert.Contains(t, step.Entry.Message, test.message)
			}
		})
	}
}

func TestNext_EndsALoopOnlyAtItsTimeoutOrAStop(t *testing.T) {
	withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
		assert.Zero(t, r.Next(1, 0, time.Minute, time.Second), "the slice is over")
		r.m.fails("idle", broker.ErrDamaged)
		require.ErrorIs(t, r.Next(1, 0, time.Second, Forever).Err, broker.ErrDamaged, "damage holds up the rest")
		r.m.fails("check", errFirst)
		assert.Equal(t, errFirst, r.Next(1, 0, time.Second, Forever).Err, "the member is gone")
		r.m.on("check", func() error {
			r.Stop()
			return errFirst
		})
		assert.Equal(t, Step{End: true}, r.Next(1, 0, time.Second, Forever))
	})
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.m.during("next", r.Stop)
		assert.Equal(t, Step{End: true}, r.Next(1, 0, Forever, Forever))
	})
}

// The watch checks only the records that are held, and the new record is not held yet.
func TestNext_ChecksARecordThatAScanHasMissed(t *testing.T) {
	for _, isOverdue := range []bool{false, true} {
		withRig(t, Options{NewDelivery: withHandler, HandlerTimeout: tick}, func(t *testing.T, r rig) {
			r.m.add(1)
			r.m.during("next", func() { r.m.change(func() { r.m.revoked = 1 }) })
			if isOverdue { // then its attempt has counted, and must take place
				r.m.delays("keep", time.Second)
			}
			assert.Equal(t, isOverdue, r.Next(1, 0, Forever, Forever).Delivery != nil)
			assert.False(t, r.StopAndWait(expired(), true, Caller{}).GaveUp)
		})
	}
}

func TestWatch_RepeatsAScanThatAClusterHasNotAnswered(t *testing.T) {
	withRig(t, Options{NewDelivery: withHandler}, func(t *testing.T, r rig) {
		d := r.begin()
		r.m.on("keep", func() error {
			time.Sleep(time.Second)
			return errOutage
		})
		r.m.change(func() { r.m.revoked = 1 })
		pass(time.Second)
		assert.False(t, isCanceled(d))
		r.m.on("keep", nil)
		pass(time.Second)
		assert.True(t, isCanceled(d))
	})
}

// FI-13.
func TestTryNext_LeavesAllButAPlainAcknowledgementToAThread(t *testing.T) {
	withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
		assert.True(t, r.TryNext(1, 0, 0).WouldWait, "the end of the loop needs more calls")
		r.m.fails("next", errFirst)
		assert.Equal(t, errFirst, r.TryNext(1, 0, Forever).Err)
		r.NextBatch(1, 0, 1, 0, Forever, 0)
		assert.True(t, r.TryNext(1, 0, Forever).WouldWait)
	})
	synctest.Test(t, func(t *testing.T) {
		assert.True(t, newRig(t, Options{Loop: true}, Group{}).join().TryNext(1, 0, 0).End, "memory never waits")
	})
}

func TestNext_AcknowledgesNothingAtDamageWithoutALastRecord(t *testing.T) {
	withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
		r.m.fails("next", broker.ErrDamaged)
		assert.ErrorIs(t, r.Next(1, 0, Forever, Forever).Err, broker.ErrDamaged)
	})
}

func TestTryAck_AcceptsADeliveryThatNoWorkerHolds(t *testing.T) {
	withRig(t, Options{Prefetch: 1}, func(t *testing.T, r rig) { assert.True(t, r.TryAck(1)) })
}

func TestWatch_EndsItsScanWhenTheMemberHasLeft(t *testing.T) {
	withRig(t, Options{NewDelivery: withHandler}, func(t *testing.T, r rig) {
		r.Close()
		r.state.locked(func() { r.state.holdings.add(withHandler()) })
		r.settler.cancelRevoked()
		assert.Empty(t, r.m.made("keep"))
	})
}

// The worker still holds its record, so it must hear WouldWait, and not the end or its entry.
func TestTryNext_KeepsTheAcknowledgementOfAServiceThatHasFailed(t *testing.T) {
	withRig(t, Options{Prefetch: 1}, func(t *testing.T, r rig) {
		r.begin()
		r.state.stopAsGone(errFirst)
		r.m.nextFail = broker.ErrWouldWait
		assert.Equal(t, Step{WouldWait: true}, r.TryNext(1, 1, Forever))
	})
}

// A wait also ends without a record if the member is gone, and only the next call says so.
func TestNext_WithoutATimeoutNeverTimesOut(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) { assert.Zero(t, r.stepWithoutRecord(nil, Forever, false)) })
}
