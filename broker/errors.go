package broker

import (
	"errors"
	"fmt"
)

// Errors of all brokers. Test for them with [errors.Is].
var (
	// ErrInvalidArgument means that an argument is malformed or out of range, or
	// that the topic does not exist. The call changed nothing. The error is an
	// [*ArgumentError], which names the argument.
	ErrInvalidArgument = errors.New("invalid argument")

	// ErrClosed means that the broker was closed.
	ErrClosed = errors.New("broker is closed")

	// ErrFull means that the record was not published, because the partition is full. The text
	// says which group is behind.
	ErrFull = errors.New("full")

	// ErrTimedOut means that the call waited until its timeout, or was not allowed to wait. The text says what it was
	// waiting for. A publish has published nothing. If the deadline of the call's context has ended the wait, the error
	// also matches [context.DeadlineExceeded].
	ErrTimedOut = errors.New("timed out")

	// ErrInUse means that the file is already open, in this process or another.
	ErrInUse = errors.New("in use")

	// ErrDamaged means that the file is damaged or belongs to another program, or that the log of a
	// cluster is damaged, replaced or has lost its end. The call changed nothing.
	ErrDamaged = errors.New("damaged")

	// ErrStorage means that writing or syncing the file failed for another
	// reason than a full disk. The text has the system's error.
	ErrStorage = errors.New("storage failed")

	// ErrDiskFull means that the disk is full. The call changed nothing.
	ErrDiskFull = errors.New("disk full")

	// ErrUnreachable means that no server or no replica of the cluster could be reached. The call
	// changed nothing. An [*UnreachableError] has the cause.
	ErrUnreachable = errors.New("unreachable")

	// ErrUnknownOutcome means that a cluster or a locked file did not answer in time. The call takes effect
	// before all later calls of this connection, or never.
	ErrUnknownOutcome = errors.New("unknown outcome")

	// ErrWouldWait means that a call of C with EB_NO_WAIT would have had to wait. The call changed nothing.
	ErrWouldWait = errors.New("the call would wait")
)

// An ArgumentError names an invalid argument. Get it with [errors.As]. It
// matches [ErrInvalidArgument] in [errors.Is].
type ArgumentError struct {
	Argument string // name in snake case, the same in every language: "max_records"
	Reason   string // what is wrong with the value: "65 is outside 1 through 64"
}

func (e *ArgumentError) Error() string {
	return "invalid argument: " + e.Argument + ": " + e.Reason
}

// Unwrap returns [ErrInvalidArgument].
func (e *ArgumentError) Unwrap() error { return ErrInvalidArgument }

// An UnreachableError says why a cluster is unreachable. Get it with [errors.As]. It matches
// [ErrUnreachable] in [errors.Is].
type UnreachableError struct {
	Cause Cause
	Err   error // the details
}

func (e *UnreachableError) Error() string { return fmt.Sprintf("%v: %v", ErrUnreachable, e.Err) }

// Unwrap returns [ErrUnreachable] and the details.
func (e *UnreachableError) Unwrap() []error { return []error{ErrUnreachable, e.Err} }

// A Cause is why a cluster is unreachable. Later versions may add causes.
type Cause string

// The causes of an [UnreachableError].
const (
	NoServer   Cause = "no_server"   // no server can be reached
	Denied     Cause = "denied"      // a password, a certificate or a permission is wrong
	NoReplica  Cause = "no_replica"  // a server answers, but no replica is ready
	OldReplica Cause = "old_replica" // the replica needs an upgrade to serve this client
	NoStorage  Cause = "no_storage"  // the servers refuse to store the log, for example because of a quota
)
