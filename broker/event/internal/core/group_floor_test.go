package core

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

func TestFloor_FindsWhatAScanFinds(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	var f floor
	var groups groupList
	offsetOf := func(g *group) int64 { return g.committed[0] }
	for range 20_000 {
		switch i, step := random.IntN(len(groups)+1), random.IntN(10); {
		case i == len(groups) || (step == 0 && len(groups) < 70):
			groups = append(groups, &group{committed: []int64{random.Int64N(100)}})
			f.lower(len(groups)-1, 0)
		case step == 1:
			groups[i] = groups[len(groups)-1]
			popLast(&groups)
			f.remove(i, len(groups))
		case step == 2:
			groups[i].committed[0] /= 2
			f.lower(i, groups[i].committed[0])
		default:
			groups[i].committed[0] += random.Int64N(20)
		}
		if random.IntN(3) == 0 {
			want := int64(base.Never)
			for _, g := range groups {
				want = min(want, offsetOf(g))
			}
			require.Equal(t, want, f.lowest(groups, offsetOf))
		}
	}
}

func TestFloor_ReadsAFewGroupsForEachMove(t *testing.T) {
	for _, n := range []int{100, 1000} {
		var f floor
		groups := make(groupList, n)
		for i := range groups {
			groups[i] = &group{committed: []int64{0}}
		}
		reads := 0
		for _, g := range slices.Repeat(groups, 3) {
			g.committed[0]++
			f.lowest(groups, func(g *group) int64 { reads++; return g.committed[0] })
		}
		assert.LessOrEqual(t, reads, 2*3*n, "%d groups", n)
	}
}
