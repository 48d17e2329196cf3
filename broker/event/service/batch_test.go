package service

import (
	"testing"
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
		assert.EqualValues(t, 4, s.Batch(4)[3].BatchNumber())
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
