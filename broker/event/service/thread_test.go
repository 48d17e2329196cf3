package service

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
)

// SV-14.
func TestHolding_IsHandedOverOnlyIfBothMembersSeeTheSameDelivery(t *testing.T) {
	moved := Partition{InFlight: 1}
	owned := Partition{InFlight: 1, Owned: true}
	later := Partition{InFlight: 1, Since: time.Unix(1, 0)}
	for name, test := range map[string]struct {
		theirs, mine []Partition
		fails        string // whose call fails
		toMe, toAny  bool
	}{
		"to me":               {[]Partition{moved}, []Partition{owned}, "", true, true},
		"to a third member":   {[]Partition{moved}, []Partition{moved}, "", false, true},
		"it has not moved":    {[]Partition{owned}, []Partition{moved}, "", false, false},
		"it is settled":       {[]Partition{moved}, []Partition{{Owned: true}}, "", false, false},
		"a clone":             {[]Partition{later}, []Partition{owned}, "", false, false},
		"a new topic":         {[]Partition{moved}, []Partition{owned, owned}, "", false, false},
		"a smaller new topic": {nil, nil, "", false, false},
		"their outage":        {[]Partition{moved}, []Partition{owned}, "theirs", false, false},
		"my outage":           {[]Partition{moved}, []Partition{owned}, "mine", false, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			theirs := newRig(t, Options{}, Group{})
			mine := newRig(t, Options{}, Group{})
			theirs.m.backlog.Partitions = test.theirs
			mine.m.backlog.Partitions = test.mine
			if r, fails := map[string]rig{"theirs": theirs, "mine": mine}[test.fails]; fails {
				r.m.fails("backlog", errOutage)
			}
			h := holding{theirs.Service, &Delivery{}}
			assert.Equal(t, test.toMe, h.isHandingOver(t.Context(), mine.m, true), name)
			assert.Equal(t, test.toAny, h.isHandingOver(t.Context(), mine.m, false), name)
		})
	}
}

// SV-14.
func TestSiblings_KnowWhatAThreadHoldsInOtherLoops(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		group := Group{Broker: t, Home: "file"}
		outer := newRig(t, Options{Loop: true}, group).join()
		inner := newRig(t, Options{Loop: true}, group).join()
		outer.m.add(1)
		d := outer.NextBatch(7, 0, 1, 0, Forever, Forever).Delivery
		assert.Equal(t, []holding{{outer.Service, d}}, inner.siblings.heldBy(7, inner.Service))
		assert.Empty(t, outer.siblings.heldBy(7, outer.Service))
		assert.True(t, inner.TryNext(7, 0, Forever).WouldWait, "taking the record over needs calls that wait")
		assert.False(t, inner.TryNext(8, 0, Forever).WouldWait)
	})
}

// SV-14. After the loop's call has returned, the thread may work on the outer record again.
func TestTakeOver_TakesNothingAfterItsEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		outer := newRig(t, Options{Loop: true}, Group{}).join()
		inner := newRig(t, Options{Loop: true}, Group{}).join()
		outer.m.backlog.Partitions = []Partition{{}, {InFlight: 1}}
		stop := inner.takeOver([]holding{{outer.Service, outer.begin()}})
		inner.m.during("backlog", stop)
		inner.m.change(func() { inner.m.backlog.Partitions = []Partition{{}, {InFlight: 1, Owned: true}} })
		assert.Empty(t, outer.m.made("release"))
	})
}
