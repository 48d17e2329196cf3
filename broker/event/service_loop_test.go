package event

import (
	"cmp"
	"context"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// What happens to the record and to the loop when the handler ends.
func TestConsume_EndOfTheHandler(t *testing.T) {
	logged(t)
	for name, tc := range map[string]struct {
		handler func(*HeldRecord) error
		attempt int // with which the record is delivered again; 0 if it is gone
		end     any // the result of Consume, or its panic
	}{
		"nil":       {func(*HeldRecord) error { return nil }, 0, nil},
		"error":     {func(*HeldRecord) error { return errNo }, 2, errNo},
		"rejection": {func(*HeldRecord) error { return ErrReject }, 0, nil},
		"panic":     {func(*HeldRecord) error { panic("oh") }, 2, "oh"},
		"ack, then error": {func(r *HeldRecord) error {
			r.Ack()
			return errNo
		}, 0, errNo},
		"a negative back-off is 0": {func(r *HeldRecord) error {
			r.RetryAfter(-1, "")
			return nil
		}, 2, nil},
		"goexit": {func(*HeldRecord) error {
			runtime.Goexit()
			return nil
		}, 1, nil},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				b := newTopic(t, 1)
				end := make(chan any)
				go func() {
					var err error
					defer func() { end <- cmp.Or[any](recover(), err) }()
					ctx, cancel := context.WithCancel(t.Context())
					defer cancel()
					err = b.Consume(ctx, "t", "g", func(_ context.Context, r *HeldRecord) error {
						cancel()
						return tc.handler(r)
					}, ConsumeOptions{})
				}()
				assert.Equal(t, tc.end, <-end)
				attempt := 0
				require.NoError(t, b.Consume(t.Context(), "t", "g", func(_ context.Context, r *HeldRecord) error {
					attempt = r.Attempt
					return nil
				}, ConsumeOptions{Timeout: MaxWait}))
				assert.Equal(t, tc.attempt, attempt)
			})
		})
	}
}

// SV-33.
func TestConsume_GoesOnAfterARejection(t *testing.T) {
	logged(t)
	b := newTopic(t, 2)
	require.NoError(t, b.Consume(t.Context(), "t", "g", func(context.Context, *HeldRecord) error { return ErrReject },
		ConsumeOptions{Timeout: time.Millisecond}))
	assert.Len(t, failures(t, b), 2)
}

// SV-11. A signal must not cancel the handler's transaction.
func TestConsume_TheHandlersContextEndsOnlyAtItsTimeLimit(t *testing.T) {
	logged(t)
	synctest.Test(t, func(t *testing.T) {
		type key struct{}
		loop, cancel := context.WithCancel(context.WithValue(t.Context(), key{}, "value"))
		began := time.Now()
		err := newTopic(t, 1).Consume(loop, "t", "g", func(ctx context.Context, _ *HeldRecord) error {
			assert.Equal(t, "value", ctx.Value(key{}))
			derived, stop := context.WithCancel(ctx)
			defer stop()
			cancel()
			<-derived.Done()
			assert.ErrorIs(t, context.Cause(derived), broker.ErrTimedOut)
			return ctx.Err()
		}, ConsumeOptions{HandlerTimeout: time.Minute})
		assert.Equal(t, time.Minute, time.Since(began))
		assert.ErrorIs(t, err, broker.ErrTimedOut)
	})
}

func acknowledge(context.Context, *HeldRecord) error { return nil }

// The loop ends with an error when it can get no more records.
func TestConsume_Errors(t *testing.T) {
	for name, tc := range map[string]struct {
		event func(*Broker)
		want  error
	}{
		"close":        {func(b *Broker) { _ = b.Close() }, broker.ErrClosed},
		"delete_topic": {func(b *Broker) { _, _ = b.DeleteTopic("t") }, broker.ErrInvalidArgument},
		"delete_group": {func(b *Broker) { _, _ = b.DeleteGroup("t", "g") }, broker.ErrInvalidArgument},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				b := newTopic(t, 1)
				time.AfterFunc(time.Second, func() { tc.event(b) })
				assert.ErrorIs(t, b.Consume(t.Context(), "t", "g", acknowledge, ConsumeOptions{}), tc.want)
			})
		})
	}
	b := newTopic(t, 1)
	refused := map[string]ConsumeOptions{
		"timeout":      {Timeout: -2},
		"max_attempts": {MaxAttempts: -1},
		"member":       {Member: "ö"},
	}
	for argument, o := range refused {
		assert.Equal(t, argument, argumentOf(b.Consume(t.Context(), "t", "g", acknowledge, o)))
	}
	assert.Equal(t, "handler", argumentOf(b.Consume(t.Context(), "t", "g", nil, ConsumeOptions{})))
	_ = b.Close()
	for argument, o := range refused {
		assert.ErrorIs(t, b.Consume(t.Context(), "t", "g", acknowledge, o), broker.ErrClosed, argument)
	}
}

func TestConsume_DeliversNothingAfterItsContextHasEnded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newTopic(t, 1)
		ctx, cancel := context.WithCancel(t.Context())
		time.AfterFunc(time.Second, func() {
			cancel()
			_, _ = b.Publish("t", 0, "too late")
		})
		require.NoError(t, b.Consume(ctx, "t", "g", func(_ context.Context, r *HeldRecord) error {
			assert.Equal(t, "x", r.Payload)
			return nil
		}, ConsumeOptions{}))
	})
}
