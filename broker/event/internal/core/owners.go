package core

import (
	"container/heap"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// In a group ordered by partition, each partition has an owner among the members (EB-08).

// addOwner gives a new member its partitions. It keeps the owners sorted by the bytes of their names (EB-08).
func (g *group) addOwner(m *member) {
	before := slices.Clone(g.owners)
	i, _ := slices.BinarySearchFunc(g.owners, m.name, compareName)
	g.owners = slices.Insert(g.owners, i, m)
	if partitions := len(g.committed); len(g.owners) > partitions { // p mod n never reaches the last one
		heap.Push(&g.standbys, g.owners[partitions])
		g.owners = slices.Delete(g.owners, partitions, len(g.owners))
	}
	g.rebalance(before, 0)
}

// removeOwner gives the partitions of a member that leaves to the other members.
func (g *group) removeOwner(m *member) {
	before := slices.Clone(g.owners)
	if i, owns := slices.BinarySearchFunc(g.owners, m.name, compareName); owns {
		g.owners = slices.Delete(g.owners, i, i+1)
		if len(g.standbys) > 0 { // every standby sorts after every owner, so the owners stay sorted
			g.owners = append(g.owners, heap.Pop(&g.standbys).(*member))
		}
	} else {
		heap.Remove(&g.standbys, int(m.standbyIndex))
	}
	m.remove()
	g.rebalance(before, m.handingOver)
}

func compareName(m *member, name string) int { return strings.Compare(m.name, name) }

// rebalance gives all partitions their new owners in one step (EB-10). A partition that moves loses its delivery,
// unless an extension hands it over (EX-20). No committed offset changes, even when the last member leaves (EB-11).
//
// before has the former owners. The deliveries in the set ended end in any case. The time does not depend on the number
// of members.
func (g *group) rebalance(before []*member, ended uint64) {
	var moved uint64
	for i := range g.committed {
		from := ownerAmong(before, i)
		to := g.owner(i)
		if from == to { // its delivery goes on
			continue
		}
		moved |= base.Bit(i)
		if !g.handOver(i, from, to) {
			ended |= base.Bit(i)
		}
		if from != nil {
			from.setOwned(from.owned &^ base.Bit(i))
			from.wakeAll()
		}
		if to != nil {
			to.owned |= base.Bit(i)
		}
	}
	g.revoke(ended, moved)
}

// owner returns the member that owns the partition, or nil if the group has no members.
func (g *group) owner(partition int) *member { return ownerAmong(g.owners, partition) }

// ownerAmong returns member number p mod n for partition p (EB-08), or nil without members. The owners are sorted by
// name. They lack the standbys, which changes no result, because p mod n is p whenever n is above p.
func ownerAmong(owners []*member, partition int) *member {
	if len(owners) == 0 {
		return nil
	}
	return owners[partition%len(owners)]
}

// standbys are the members of a group that own no partition, because the group has more members than
// partitions. They are a [container/heap.Interface] with the first name on top.
type standbys []*member

func (s standbys) Len() int { return len(s) }

func (s standbys) Less(i, j int) bool { return s[i].name < s[j].name }

func (s standbys) Swap(i, j int) {
	s[i], s[j] = s[j], s[i]
	s[i].standbyIndex = int32(i)
	s[j].standbyIndex = int32(j)
}

func (s *standbys) Push(m any) {
	m.(*member).standbyIndex = int32(len(*s))
	*s = append(*s, m.(*member))
}

func (s *standbys) Pop() any { return popLast(s) }
