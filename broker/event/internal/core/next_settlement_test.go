package core

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// SV-25
func TestRetryFor_AnInstantAttemptAddsOnlyItsBackoff(t *testing.T) {
	r := newReplica(t, 1, 1)
	m := r.join(1, "g", "m", base.Rules{RetryFor: 2 * time.Millisecond})
	r.send(0, "a")
	for _, want := range []int{base.Settled, base.Settled, base.DeadLettered} {
		assert.Equal(t, want, r.settle(m, r.take(m, 1)[0], base.Retry))
		r.now++
	}
}
