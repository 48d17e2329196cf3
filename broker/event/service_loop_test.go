package event

import (
	"context"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/conformance/kit/bubble"
)

// What happens to the record when the body of the loop ends.
func TestConsume_EndOfTheBody(t *testing.T) {
	for name, tc := range map[string]struct {
		body    func(*HeldRecord, context.CancelFunc) (leaves bool)
		attempt int // with which the record is delivered again; 0 if it was acknowledged
	}{
		"end":                      {func(*HeldRecord, context.CancelFunc) bool { return false }, 0},
		"break":                    {func(*HeldRecord, context.CancelFunc) bool { return true }, 1},
		"ack, then break":          {func(r *HeldRecord, _ context.CancelFunc) bool { return r.Ack() }, 0},
		"panic":                    {func(*HeldRecord, context.CancelFunc) bool { panic("oh") }, 2},
		"retry, then end":          {func(r *HeldRecord, _ context.CancelFunc) bool { return !r.Retry() }, 2},
		"release, then break":      {func(r *HeldRecord, _ context.CancelFunc) bool { return r.Release(time.Hour) }, 1},
		"a negative back-off is 0": {func(r *HeldRecord, _ context.CancelFunc) bool { return r.RetryAfter(-1) }, 2},
		"end, but cancelled": {func(_ *HeldRecord, cancel context.CancelFunc) bool {
			cancel()
			return false
		}, 0},
		"goexit": {func(*HeldRecord, context.CancelFunc) bool {
			runtime.Goexit()
			return false
		}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				b := newTopic(t, 1)
				cause := make(chan any)
				go func() {
					defer func() { cause <- recover() }()
					ctx, cancel := context.WithCancel(t.Context())
					defer cancel()
					for r, err := range b.Consume(ctx, "t", "g", ConsumeOptions{Timeout: time.Millisecond}) {
						assert.NoError(t, err)
						if tc.body(r, cancel) {
							break
						}
					}
				}()
				if name == "panic" {
					assert.Equal(t, "oh", <-cause, "the panic continues")
				} else {
					assert.Nil(t, <-cause)
				}
				attempt := 0
				for r, err := range b.Consume(t.Context(), "t", "g", ConsumeOptions{Timeout: MaxWait}) {
					assert.NoError(t, err)
					attempt = r.Attempt
				}
				assert.Equal(t, tc.attempt, attempt)
			})
		})
	}
}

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
			bubble.Test(t, func(t *testing.T) {
				b := newTopic(t, 1)
				time.AfterFunc(time.Second, func() { tc.event(b) })
				var errs []error
				for _, err := range b.Consume(t.Context(), "t", "g", ConsumeOptions{}) {
					errs = append(errs, err)
				}
				require.Len(t, errs, 2)
				assert.NoError(t, errs[0])
				assert.ErrorIs(t, errs[1], tc.want)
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
		for _, err := range b.Consume(t.Context(), "t", "g", o) {
			assert.Equal(t, argument, argumentOf(err))
		}
	}
	_ = b.Close()
	for argument, o := range refused {
		for _, err := range b.Consume(t.Context(), "t", "g", o) {
			assert.ErrorIs(t, err, broker.ErrClosed, argument)
		}
	}
}

func TestConsume_DeliversNothingAfterItsContextHasEnded(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		b := newTopic(t, 1)
		ctx, cancel := context.WithCancel(t.Context())
		time.AfterFunc(time.Second, func() {
			cancel()
			_, _ = b.Publish("t", 0, "too late")
		})
		for r, err := range b.Consume(ctx, "t", "g", ConsumeOptions{}) {
			require.NoError(t, err)
			assert.Equal(t, "x", r.Payload)
		}
	})
}
