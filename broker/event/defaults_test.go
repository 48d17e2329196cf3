package event

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker"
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

func TestJoin_SaysWhatToDoWithAGroupOrderedByKey(t *testing.T) {
	const hint = "use serve or consume, or join a new group"
	b := must(New(1, Options{}))
	must(b.Create("t", 1))
	must(b.JoinWith("t", "g", "first", Rules{Order: ByKey}))
	_, err := b.Join("t", "g", "m")
	assert.ErrorIs(t, err, broker.ErrInvalidArgument)
	assert.ErrorContains(t, err, hint)
	_, err = must(b.Topic("t")).JoinNew("g", "m")
	assert.ErrorContains(t, err, hint)
	_, err = must(b.Topic("t")).JoinNew("g", "no name")
	assert.NotContains(t, err.Error(), hint)
}
