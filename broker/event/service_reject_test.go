package event

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
)

// A permanentError matches ErrReject without wrapping it.
type permanentError struct{ error }

func (permanentError) Is(target error) bool { return target == ErrReject }

func TestErrReject_IsFoundInWrappedErrors(t *testing.T) {
	logged(t)
	for reason, err := range map[string]error{
		"rejected":                 ErrReject,
		"bill: no: rejected":       fmt.Errorf("bill: %w", fmt.Errorf("%w: %w", errNo, ErrReject)),
		"billing failed":           &billingError{ErrReject},
		"billing failed\nrejected": errors.Join((*billingError)(nil), ErrReject),
		"no":                       permanentError{errNo},
	} {
		b := newTopic(t, 1)
		s := serve(t, b, func(context.Context, *HeldRecord) error { return err }, ServeOptions{})
		if assert.NoError(t, s.WaitIdle(t.Context())) {
			assert.Equal(t, reason, failures(t, b)[0].Reason)
		}
		s.Stop(t.Context())
	}
}

func TestErrReject_IsRejectBecause(t *testing.T) {
	rejection := fmt.Errorf("%w: no such item", ErrReject)
	for name, c := range map[string]struct {
		options ServeOptions
		before  func(context.Context, *HeldRecord) // runs in the handler
		more    int                                // further records
		logs    string
	}{
		"plain":             {logs: `reason="rejected: no such item"`},
		"last attempt":      {options: ServeOptions{MaxAttempts: 1}, logs: "new dead letter"},
		"OnError":           {options: ServeOptions{OnError: func(r *HeldRecord, _ error) { r.Ack() }}, logs: "dead"},
		"settled before":    {before: func(_ context.Context, r *HeldRecord) { r.Ack() }},
		"panic":             {before: func(context.Context, *HeldRecord) { panic(ErrReject) }, logs: "then=retry"},
		"full dead letters": {more: 10, logs: "dead letters are full"},
		"overdue": {
			options: ServeOptions{HandlerTimeout: time.Second},
			before:  func(ctx context.Context, _ *HeldRecord) { <-ctx.Done() },
			logs:    "attempt=3",
		},
	} {
		var effects []string
		for _, returnsError := range []bool{false, true} {
			synctest.Test(t, func(t *testing.T) {
				log := logged(t)
				b := newTopic(t, 1)
				c.options.Member = "m"
				s := serve(t, b, func(ctx context.Context, r *HeldRecord) error {
					if c.before != nil {
						c.before(ctx, r)
					}
					if returnsError {
						return rejection
					}
					r.RejectBecause(rejection.Error())
					return nil
				}, c.options)
				for range c.more {
					synctest.Wait()
					must(b.Publish("t", 0, "x"))
				}
				time.Sleep(10*time.Second + time.Millisecond)
				idle := s.WaitIdle(ended)
				s.Stop(t.Context())
				synctest.Wait()
				effects = append(effects, fmt.Sprintln(idle, failures(t, b), log))
			})
		}
		assert.Equal(t, effects[0], effects[1], name)
		assert.Contains(t, effects[1], c.logs, name)
	}
}
