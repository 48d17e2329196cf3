package core

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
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

// The model has too few groups for a floor. Each call of the replica checks the bounds.
func TestFloors_FollowTheGroupsOfATopic(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	r := newReplica(t, 999, 2)
	r.call(1, func() { block.Must(r.Broker.Retain("t", base.Retention{MaxBytes: 4000})) })
	members := map[string]base.Member{}
	for range 3000 {
		name, partition := fmt.Sprint("g", random.IntN(3*fewGroups)), random.IntN(2)
		m, hasJoined := members[name]
		p := &r.Broker.topics.lookUp("t").partitions[partition]
		switch step := random.IntN(40); {
		case !hasJoined:
			order := []base.Order{base.ByKey, base.ByPartition}[random.IntN(2)]
			members[name] = r.join(1, name, "m", base.Rules{Order: order})
		case step == 0:
			r.call(1, func() { block.Must(r.Broker.DeleteGroup("t", name)) })
			delete(members, name)
		case step == 1:
			r.call(1, func() { block.Must(r.Broker.Seek("t", name, partition, p.oldest())) })
		case step == 2:
			r.restart()
			continue
		case step < 6:
			r.send(partition, fmt.Sprint(random.IntN(5)))
		default:
			for _, record := range r.next(m, 5, base.NextOptions{}, base.Batch{}).Records {
				r.settle(m, record, []base.Outcome{base.Ack, base.Ack, base.Retry}[random.IntN(3)])
			}
		}
		committed, unsettled := p.end(), p.end()
		for _, g := range p.topic.groupList {
			committed = min(committed, g.committed[partition])
			unsettled = min(unsettled, g.firstUnsettled(partition))
		}
		require.Equal(t, []int64{committed, unsettled}, []int64{p.firstCommitted(), p.firstUnsettled()})
	}
}
