package core

import "slices"

// A groupIndex answers frequent questions about all groups of a topic, so that a call reads only the groups that it
// concerns. It changes no result, and is not stored.
type groupIndex struct {
	partitions     []partitionGroups
	hadDeadLetters groupList // the groups that may have a dead letter or a redelivery
	wereAttended   groupList // the groups for which [group.isAttended] may be true
	byKey          int       // the number of groups ordered by key
	_              [48]byte  // fills the cache lines of the topic
}

// partitionGroups sums up the groups in one partition.
type partitionGroups struct {
	committed floor   // of their committed offsets
	unsettled floor   // of the results of [group.firstUnsettled]
	inWindows int     // the sum of window.records
	_         [8]byte // fills the cache line
}

// lower follows a move of the group, which may have gone back to this offset.
func (s *partitionGroups) lower(g *group, offset int64) {
	s.committed.lower(int(g.index), offset)
	s.unsettled.lower(int(g.index), offset)
}

// listGroup makes the topic know the group.
func (t *topicState) listGroup(g *group) {
	t.groups[g.name] = g
	g.index = int32(len(t.groupList))
	t.groupList = append(t.groupList, g)
	for i := range t.groupIndex.partitions {
		t.groupIndex.partitions[i].lower(g, 0)
		t.groupIndex.partitions[i].inWindows += g.window(i).records
	}
	if g.keys != nil {
		t.groupIndex.byKey++
	}
}

// unlistGroup undoes listGroup.
func (t *topicState) unlistGroup(g *group) {
	delete(t.groups, g.name)
	moved := popLast(&t.groupList)
	if moved != g {
		moved.index = g.index
		t.groupList[g.index] = moved
	}
	x := &t.groupIndex
	for i := range x.partitions {
		x.partitions[i].committed.remove(int(g.index), len(t.groupList))
		x.partitions[i].unsettled.remove(int(g.index), len(t.groupList))
		x.partitions[i].inWindows -= g.window(i).records
	}
	if g.keys != nil {
		x.byKey--
	}
	isGroup := func(other *group) bool { return other == g }
	if g.hadDeadLetters {
		x.hadDeadLetters = slices.DeleteFunc(x.hadDeadLetters, isGroup)
	}
	if g.wasAttended {
		x.wereAttended = slices.DeleteFunc(x.wereAttended, isGroup)
	}
}

// isAttended reports whether the group has a member or a call of WaitIdle. Otherwise a record wakes nothing in it.
func (g *group) isAttended() bool { return len(g.byName) > 0 || g.idle != nil }

// trackAttended must follow each change that makes the group attended.
func (x *groupIndex) trackAttended(g *group) {
	if !g.wasAttended {
		g.wasAttended = true
		x.wereAttended = append(x.wereAttended, g)
	}
}

// attended returns the attended groups. The list is valid until the next call.
func (x *groupIndex) attended() groupList {
	x.wereAttended = slices.DeleteFunc(x.wereAttended, func(g *group) bool {
		g.wasAttended = g.isAttended()
		return !g.wasAttended
	})
	return x.wereAttended
}

// trackDeadLetters must precede the first dead letter or redelivery of a group.
func (x *groupIndex) trackDeadLetters(g *group) {
	if !g.hadDeadLetters {
		g.hadDeadLetters = true
		x.hadDeadLetters = append(x.hadDeadLetters, g)
	}
}

func (p *partition) groups() *partitionGroups { return &p.topic.groupIndex.partitions[p.index] }

// fewGroups is the number of groups up to which reading them all is quicker than a [floor].
const fewGroups = 4

// firstCommitted returns the lowest committed offset, or the end if the topic has no groups.
func (p *partition) firstCommitted() int64 {
	groups, first := p.topic.groupList, p.end()
	if len(groups) > fewGroups {
		return p.groups().committed.lowest(groups, func(g *group) int64 { return g.committed[p.index] })
	}
	for _, g := range groups {
		first = min(first, g.committed[p.index])
	}
	return first
}

// firstUnsettled returns an offset below which all groups have settled all records, apart from redeliveries.
func (p *partition) firstUnsettled() int64 {
	groups, first := p.topic.groupList, p.end()
	if len(groups) > fewGroups {
		return p.groups().unsettled.lowest(groups, func(g *group) int64 { return g.firstUnsettled(p.index) })
	}
	for _, g := range groups {
		first = min(first, g.firstUnsettled(p.index))
	}
	return first
}

// firstUnsettled returns the lowest offset in the group's window, or its committed offset.
func (g *group) firstUnsettled(partition int) int64 {
	return min(g.committed[partition], g.window(partition).firstOffset())
}
