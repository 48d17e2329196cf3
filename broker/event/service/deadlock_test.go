package service

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// Cases cannot show that a call does wait, and Go's Stop never waits in a handler.
func TestWaits_AreRefusedOnlyInACycle(t *testing.T) {
	a := New(nil, Group{Name: "a"}, Options{})
	b := New(nil, Group{Name: "b"}, Options{})
	c := New(nil, Group{Name: "c"}, Options{})
	set := waitSet{all: map[*wait]bool{}}
	first := b.newStop(Caller{Service: a, Delivery: 1})
	assert.True(t, set.begin(first))
	assert.True(t, set.begin(c.newStop(Caller{Service: b, Delivery: 1})), "a chain")
	assert.False(t, set.begin(a.newStop(Caller{Service: c, Delivery: 1})), "a cycle of three")
	assert.False(t, set.begin(c.newStop(Caller{Service: c, Delivery: 0})), "a callback that waits for itself")
	assert.True(t, set.begin(c.newStop(Caller{Service: c, Delivery: CallbackThread})),
		"a callback that waits for the handlers")
	set.end(first)
	assert.True(t, set.begin(a.newStop(Caller{Service: c, Delivery: 1})))
}
