package remote

import (
	"fmt"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// startLeeway is how far a start may be ahead of this machine's clock. It allows for a time that was rounded up, and
// for the time of a record that a cluster or another machine has set. A start within it skips about as much as "now".
const startLeeway = time.Second

// CheckStartTime returns an invalid argument if a group would start in the future (EX-47). The caller decides that
// before its call is stored, because stored calls with such a start must keep their results.
func CheckStartTime(start time.Time) error {
	now := time.Now()
	if !start.After(now.Add(startLeeway)) {
		return nil
	}
	const layout = "2006-01-02 15:04:05.999 UTC"
	return &broker.ArgumentError{
		Argument: "start",
		Reason: fmt.Sprintf(`%s is in the future, because it is now %s; to skip the whole backlog, write "end"`,
			start.UTC().Format(layout), now.UTC().Format(layout)),
	}
}
