package service

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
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
