package base

import (
	"cmp"
	"math"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// Rules has the fields of event.Rules, where they are explained, and the RetryFor of a service.
type Rules struct {
	MaxAttempts int
	Backoff     time.Duration
	MaxBackoff  time.Duration `level:"3"`
	Jitter      bool          `level:"3"`
	HandOver    time.Duration `level:"3"`
	Order       Order         `level:"4"`
	RetryFor    time.Duration `level:"6"`
}

// Check validates the rules.
func (r *Rules) Check() error {
	err := cmp.Or(
		broker.CheckRange("max_attempts", r.MaxAttempts, 0, math.MaxInt32),
		CheckWait("backoff", r.Backoff),
		CheckWait("max_backoff", r.MaxBackoff),
		CheckWait("hand_over", r.HandOver),
		CheckOrder(r.Order),
		CheckDelay("retry_for", r.RetryFor),
	)
	if err == nil && r.MaxBackoff != 0 && r.MaxBackoff < r.Backoff {
		return Invalid("max_backoff", "%v is less than the backoff, %v", r.MaxBackoff, r.Backoff)
	}
	return err
}
