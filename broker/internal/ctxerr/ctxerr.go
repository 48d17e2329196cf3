// Package ctxerr makes the error of a call match the error of the context that has ended the call.
package ctxerr

import (
	"context"
	"errors"

	"github.com/eventbroker/eventbroker/broker"
)

// Add makes err also match ctx.Err(), if ctx has ended and err says that a call has given up waiting. The text stays,
// because all languages show it. Pass the caller's context, and not a context with a timeout of the library.
func Add(ctx context.Context, err error) error {
	if err == nil || ctx.Err() == nil || errors.Is(err, ctx.Err()) || errors.Is(context.Cause(ctx), errExpired) {
		return err
	}
	for _, kind := range []error{broker.ErrTimedOut, broker.ErrUnreachable, broker.ErrUnknownOutcome} {
		if errors.Is(err, kind) {
			return &endedError{err, ctx.Err()}
		}
	}
	return err
}

var errExpired = errors.New("the call must not wait")

// Expired returns a context whose deadline is over, for a call that must not wait. [Add] ignores this deadline, because
// the caller has not set it.
func Expired(parent context.Context) context.Context {
	ctx, cancel := context.WithTimeoutCause(parent, 0, errExpired)
	<-ctx.Done() // if the parent's deadline is just over, only the parent's timer ends ctx
	cancel()
	return ctx
}

type endedError struct {
	error
	ofContext error
}

func (e *endedError) Unwrap() error { return e.error }

func (e *endedError) Is(target error) bool { return target == e.ofContext }
