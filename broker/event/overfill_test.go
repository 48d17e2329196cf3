package event

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestIsStalled_SV35(t *testing.T) {
	b := newBroker(t, 1)
	isStalled := overfillable{b}.IsStalled
	check := func(_ any, err error) { require.NoError(t, err) }
	assert.False(t, isStalled("t"), "no topic")
	check(b.Create("t", 1))
	check(b.Join("t", "g", "m"))
	assert.True(t, isStalled("t"), "no records, so other topics have the room")
	check(b.Publish("t", 0, ""))
	assert.False(t, isStalled("t"))
	check(b.Pause("t", "g"))
	assert.True(t, isStalled("t"), "paused")
	check(b.Resume("t", "g"))
	check(b.Leave("t", "g", "m"))
	assert.True(t, isStalled("t"), "no member")
}
