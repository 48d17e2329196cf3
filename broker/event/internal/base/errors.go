package base

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/eventbroker/eventbroker/broker"
)

// Invalid returns a [*broker.ArgumentError] with a formatted reason.
//
// The compiler moves a string that you pass to the heap. If it comes from the caller of a frequent
// call, pass [strconv.Quote] of it with %s, and not the string with %q.
func Invalid(argument, format string, args ...any) error {
	return &broker.ArgumentError{Argument: argument, Reason: fmt.Sprintf(format, args...)}
}

// InvalidItem converts the error about an item of a list into an error about the list, which names the item's index.
func InvalidItem(err error, argument, item string, index int) error {
	invalid, _ := errors.AsType[*broker.ArgumentError](err) // validations return no other type
	return Invalid(argument, "%s of %s %d: %s", invalid.Argument, item, index, invalid.Reason)
}

// HowToRaise returns the advice for a higher "capacity" or "max_bytes". home is "memory", "file" or "cluster".
func HowToRaise(option, home string) string {
	switch {
	case home == "memory":
		return "create the broker with a higher " + option
	case home == "cluster" && option == "max_bytes":
		return "raise the limit with `eventbroker replica --max-bytes`"
	}
	return "move to a larger broker with `eventbroker copy --" + strings.ReplaceAll(option, "_", "-") + "`"
}

// Blockers are the conditions that can keep a group from becoming idle for a long time, even with healthy workers.
type Blockers struct {
	Delayed bool // the topic has a delayed record
	Paused  bool // the group is paused
	Backoff bool // a record is in a back-off
}

// ErrBlocker ends a wait for an idle group that must end at a blocker. Clients of a release compare its text.
var ErrBlocker = errors.New("the topic has delayed records")

// NotIdle returns the error of a wait for an idle group. cause is the error of its context, and backlog
// describes the records that are left.
func NotIdle(cause error, backlog string) error {
	if errors.Is(cause, context.DeadlineExceeded) {
		cause = broker.ErrTimedOut
	}
	return fmt.Errorf("%w: %s", cause, backlog)
}
