package event

import (
	"errors"
	"slices"
)

// ErrReject makes a record a dead letter at once, if a [Handler] returns it or an error that wraps it. Use it if no
// retry can help:
//
//	return fmt.Errorf("%w: no such item: %s", event.ErrReject, item)
//
// That is the same as calling [HeldRecord.RejectBecause] with the text of the whole error, and returning nil. So the
// handler has not failed: OnError is not called, and [Service.WaitIdle] does not return the error.
//
// It does not end a loop. If a [BatchHandler] returns it for several records, that is the same as [Batch.RetryBecause]:
// they come again one by one, and only a record for which it is then returned becomes a dead letter.
var ErrReject = errors.New("rejected")

// mostWrapped is how many errors isRejection visits. It is above longestChain, because joined errors count, too.
const mostWrapped = 10_000

// isRejection is errors.Is(err, ErrReject), but survives a cycle of errors and a method that panics.
func isRejection(err error) bool {
	visited := 0
	var matches func(error) bool
	matches = func(err error) bool {
		defer func() { _ = recover() }() // for example on a nil pointer
		visited++
		if visited > mostWrapped {
			return false
		}
		//nolint:errorlint // this function unwraps
		if custom, ok := err.(interface{ Is(error) bool }); err == ErrReject || (ok && custom.Is(ErrReject)) {
			return true
		}
		if joined, ok := err.(interface{ Unwrap() []error }); ok {
			return slices.ContainsFunc(joined.Unwrap(), matches)
		}
		return err != nil && matches(errors.Unwrap(err))
	}
	return matches(err)
}
