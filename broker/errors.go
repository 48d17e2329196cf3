package broker

import "errors"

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

	// ErrTimedOut means that the call waited until its timeout, or was not allowed
	// to wait. The text says what it was waiting for. A publish has published
	// nothing.
	ErrTimedOut = errors.New("timed out")

	// ErrInUse means that the file is already open, in this process or another.
	ErrInUse = errors.New("in use")

	// ErrDamaged means that the file is damaged or belongs to another program.
	// It was not changed.
	ErrDamaged = errors.New("damaged")

	// ErrStorage means that writing or syncing the file failed for another
	// reason than a full disk. The text has the system's error.
	ErrStorage = errors.New("storage failed")

	// ErrDiskFull means that the disk is full. The call changed nothing.
	ErrDiskFull = errors.New("disk full")

	// ErrUnreachable means that no server or no replica of the cluster could be reached. The call
	// changed nothing.
	ErrUnreachable = errors.New("unreachable")

	// ErrUnknownOutcome means that the cluster did not answer in time. The call takes effect
	// before all later calls of this connection, or never.
	ErrUnknownOutcome = errors.New("unknown outcome")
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
