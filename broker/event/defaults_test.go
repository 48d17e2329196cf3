package event

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/service"
)

// A released binding may begin with the defaults, and then set the options that its user has given.
func TestFillRetries_KeepsMaxAttemptsThatFollowSetDefaults(t *testing.T) {
	for _, attempts := range []int{0, 3, 5} {
		var o service.Options
		o.SetDefaults()
		o.MaxAttempts = attempts
		must(New(1, Options{})).fillRetries(&o)
		assert.Equal(t, attempts, o.MaxAttempts)
	}
}
