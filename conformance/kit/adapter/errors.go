package adapter

import (
	"errors"
	"fmt"
	"time"

	"github.com/eventbroker/eventbroker/broker/textfile"
)

var (
	errNotUTF8 = errors.New("not UTF-8")
	errNotJSON = errors.New("not a JSON object")
)

// A Crash says that the adapter ended, or closed its output, instead of answering.
type Crash struct {
	How string // for example "killed by signal 11 (segmentation fault)"
}

func (e *Crash) Error() string { return e.How }

// A Timeout says that the adapter did not answer in time. It has been killed.
type Timeout struct {
	After time.Duration
}

func (e *Timeout) Error() string { return fmt.Sprintf("no answer within %v", e.After) }

// A Break says that the adapter could not be started, or does not follow the protocol.
type Break struct {
	Reason string
	Line   string // the beginning of what it wrote; may be ""
	Stderr string // the end of its standard error, if it could not be started
	cause  error
}

func (e *Break) Error() string {
	if e.Line == "" {
		return textfile.Printable(e.Reason)
	}
	return fmt.Sprintf("%s: %q", textfile.Printable(e.Reason), e.Line)
}

func (e *Break) Unwrap() error { return e.cause }

// broken returns a Break about a line. With %w in the format it wraps an error.
func broken(line []byte, format string, args ...any) *Break {
	err := fmt.Errorf(format, args...)
	return &Break{Reason: err.Error(), Line: excerpt(line), cause: errors.Unwrap(err)}
}

func excerpt(line []byte) string {
	const most = 200
	if len(line) <= most {
		return string(line)
	}
	return string(line[:most]) + "…"
}
