package core

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// CL-04
func TestRules_FollowTheLogOnceItIsRaised(t *testing.T) {
	r := newMixedReplica(t, 4, 1)
	r.atLevel(codec.Counters-1, func() { r.join(1, "g", "m", base.Rules{}) })
	r.send(0, "a")
	g := r.topic.groups["g"]
	assert.Equal(t, [4]bool{}, [4]bool{r.hasLevel(codec.Latest), r.hasProgressRules(), g.hasCounters, g.dropped != nil})

	r.atLevel(codec.Latest, func() { r.send(0, "b") })
	r.restart()
	r.send(0, "c") // by a client of the last release
	g = r.topic.groups["g"]
	assert.Equal(t, [4]bool{true, true, true, true},
		[4]bool{r.hasLevel(codec.Latest), r.hasProgressRules(), g.hasCounters, g.dropped != nil})
}
