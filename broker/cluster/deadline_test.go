package cluster

import (
	"context"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// sendWithDeadline sends a record with this deadline for the answer, and returns how long that has taken.
func sendWithDeadline(ctx context.Context, b *event.Broker, until time.Time) (time.Duration, error) {
	began := time.Now()
	_, err := b.Send(remote.WithAnswerDeadline(ctx, until), "t", "", event.SendOptions{})
	return time.Since(began), err
}

// published counts the records that have entered the topic t, after all earlier calls of the connection.
func published(b *event.Broker) (n int64) {
	for _, p := range must(b.Describe("t")).Partitions {
		n += p.Next
	}
	return n
}

func TestAnswerDeadline_GetsALateAnswer(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, c := w.connect(Options{})
		for i, until := range []time.Time{time.Now().Add(time.Hour), {}} {
			c.dropsAnswers.Store(true)
			time.AfterFunc(10*time.Minute, func() { c.dropsAnswers.Store(false) })
			took, err := sendWithDeadline(t.Context(), b, until)
			require.NoError(t, err)
			assert.InDelta(t, 10*time.Minute, took, float64(2*attemptTime))
			assert.EqualValues(t, i+1, published(b))
		}
	})
}

func TestAnswerDeadline_Ends(t *testing.T) {
	const never = 24 * time.Hour
	for name, c := range map[string]struct{ timeout, cancel, close, want time.Duration }{
		"at its time":               {time.Minute, never, never, time.Minute},
		"not before the timeout":    {time.Second, never, never, defaultTimeout},
		"with its context":          {time.Hour, time.Minute, never, time.Minute},
		"with its context, earlier": {time.Hour, time.Second, never, time.Second + remote.Grace},
		"with the connection":       {time.Hour, never, time.Minute, time.Minute + remote.Grace},
	} {
		inWorld(t, func(t *testing.T, w *world) {
			b, _ := w.connect(Options{})
			ctx, cancel := context.WithTimeout(t.Context(), c.cancel)
			defer cancel()
			defer time.AfterFunc(c.close, func() { _ = b.Close() }).Stop()
			w.down.Store(true)
			took, err := sendWithDeadline(ctx, b, time.Now().Add(c.timeout))
			assert.ErrorIs(t, err, broker.ErrUnknownOutcome, name)
			assert.InDelta(t, c.want, took, float64(retryPause), name)
		})
	}
}

func TestAnswerDeadline_DoesNotDelayACertainFailure(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, c := w.connect(Options{})
		c.cut.Store(true)
		took, err := sendWithDeadline(t.Context(), b, time.Time{})
		assert.ErrorIs(t, err, broker.ErrUnreachable)
		assert.Equal(t, defaultTimeout, took)
		c.cut.Store(false)
		must(b.Topics())

		w.down.Store(true)
		later(func() error { return errorOf(b.Topics()) }) // the send stays in the queue behind this call
		took, err = sendWithDeadline(t.Context(), b, time.Time{})
		assert.ErrorIs(t, err, broker.ErrTimedOut)
		assert.Equal(t, defaultTimeout, took)
		w.down.Store(false)
		assert.Zero(t, published(b))
	})
}

// The timeout ends during the first attempt, which then turns out to have reached no replica.
func TestAnswerDeadline_EndsWhenTheFailureBecomesCertain(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, c := w.connect(Options{Timeout: attemptTime / 4})
		c.refusalTime.Store(int64(attemptTime / 2))
		c.cut.Store(true)
		took, err := sendWithDeadline(t.Context(), b, time.Now().Add(time.Hour))
		assert.ErrorIs(t, err, broker.ErrUnreachable)
		assert.Equal(t, attemptTime/2, took)
		c.cut.Store(false)
		time.Sleep(time.Minute)
		assert.Zero(t, published(b))
	})
}

// The record is published, so the outcome would be unknown although the stop reaches no replica.
func TestAnswerDeadline_HoldsForAStopThatCannotLeave(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, c := w.connect(Options{})
		must(b.CreateGroup("t", "g"))
		must(b.PublishMany("t", make([]event.Message, 2)))
		s := must(b.StartSend("t", "", event.SendOptions{ID: "a", Partition: new(0)}, event.Forever))
		must(b.Seek("t", "g", 0, 1))
		require.NoError(t, s.Wait(t.Context()))
		c.cut.Store(true)
		time.AfterFunc(10*time.Minute, func() { c.cut.Store(false) })
		position, err := s.Stop()
		require.NoError(t, err)
		assert.EqualValues(t, 2, position[0].Offset)
	})
}

// A delayed record never waits for room, so its timeout is only for the answer.
func TestAnswerDeadline_HoldsForADelayedRecord(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, c := w.connect(Options{})
		c.dropsAnswers.Store(true)
		time.AfterFunc(10*time.Minute, func() { c.dropsAnswers.Store(false) })
		o := event.SendOptions{ID: "a", Delay: time.Hour, Timeout: time.Hour}
		receipt, err := b.Send(t.Context(), "t", "", o)
		require.NoError(t, err)
		assert.False(t, receipt.Duplicate)
		assert.Equal(t, 1, must(b.Inspect("t")).Delayed)
	})
}
