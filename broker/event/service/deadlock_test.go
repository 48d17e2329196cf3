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
	set.end(first)
	assert.True(t, set.begin(a.newStop(Caller{Service: c, Delivery: 1})))
}

// SV-05, CL-01.
func TestWait_WaitsOnlyForACallerThatItNeeds(t *testing.T) {
	target := New(nil, Group{Broker: 1, HomeID: 1}, Options{})
	neighbor := New(nil, target.group, Options{})
	distant := New(nil, Group{Broker: 2, HomeID: 1}, Options{})
	stranger := New(nil, Group{Broker: 1, HomeID: 1, Name: "other"}, Options{})
	forEnd := wait{target: target, forEnd: true}
	forGroup := wait{target: target, forGroup: true}
	in := func(s *Service, delivery int64, holds, inFlight bool) wait {
		return wait{caller: Caller{Service: s, Delivery: delivery}, holds: holds, inFlight: inFlight}
	}
	for name, test := range map[string]struct {
		w, other wait
		want     bool
	}{
		"an end for its handler":             {forEnd, in(target, 1, true, true), true},
		"an end for another service":         {forEnd, in(neighbor, 1, true, true), false},
		"an end for its callback":            {forEnd, in(target, 0, false, false), true},
		"a group for a callback":             {forGroup, in(target, 0, false, false), false},
		"a group for a settled record":       {forGroup, in(neighbor, 1, true, false), true},
		"the same in another connection":     {forGroup, in(distant, 1, true, false), false},
		"its record in another connection":   {forGroup, in(distant, 1, true, true), true},
		"a group for another group's record": {forGroup, in(stranger, 1, true, true), false},
	} {
		assert.Equal(t, test.want, test.w.waitsFor(&test.other), name)
	}
}

func TestWaits_AChainThatEndsElsewhereIsNoCycle(t *testing.T) {
	a := New(nil, Group{Name: "a"}, Options{})
	b := New(nil, Group{Name: "b"}, Options{})
	c := New(nil, Group{Name: "c"}, Options{})
	set := waitSet{all: map[*wait]bool{}}
	assert.True(t, set.begin(c.newStop(Caller{Service: b, Delivery: 1})))
	assert.True(t, set.begin(b.newStop(Caller{Service: a, Delivery: 1})))
}

func TestCaller_HoldsARecordUntilItIsLate(t *testing.T) {
	withRig(t, Options{Workers: 3}, func(t *testing.T, r rig) {
		holding := func(d *Delivery) [2]bool {
			holds, inFlight := Caller{Service: r.Service, Delivery: d.Delivery}.holding()
			return [2]bool{holds, inFlight}
		}
		open, acked, revoked := r.begin(), r.begin(), r.begin()
		r.Settle(acked.Delivery, Ack, 0, "")
		r.settler.giveBack(revoked.records())
		assert.Equal(t, [2]bool{true, true}, holding(open))
		assert.Equal(t, [2]bool{true, false}, holding(acked))
		assert.Equal(t, [2]bool{true, false}, holding(revoked))
		r.Close()
		assert.Zero(t, holding(open))
		_, result := r.settler.revoke(open.records(), Settlement{Outcome: Release}, nil)
		assert.Equal(t, late, result)
	})
}
