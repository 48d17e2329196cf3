package core

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A seek or a deletion counts the unhandled records that it gives up, so that its caller can log them (EX-59). Each
// function must be called before the change. The counts are only results, so no state may depend on them.

// countSkipped counts the unsettled records of the group before the positions. Redeliveries outlast a seek.
func (t *topicState) countSkipped(g *group, to ...base.Position) (skipped base.GivenUp) {
	if !t.replicated.countsGivenUp() { // an older call must not meet a lost page that it has not met before
		return skipped
	}
	for _, p := range to {
		w := g.window(p.Partition)
		if read := g.committed[p.Partition]; p.Offset >= read {
			skipped.Records += w.records + int(p.Offset-read)
		} else {
			skipped.Records += w.countBefore(p.Offset, w.heldBackOffsetDespiteDamage)
		}
	}
	return skipped
}

// heldBackOffsetDespiteDamage is heldBackOffset for a call that must not fail, because it is the way past a damaged
// block. It returns -1 for a record in such a block, which thus counts as skipped.
func (w *window) heldBackOffsetDespiteDamage(e *entry, i int) int64 {
	q := &e.backlog.onDisk
	if i >= q.Len() {
		return w.heldBackOffset(e, i)
	}
	if w.replicated.call.IsReplay { // no caller gets the result
		return -1
	}
	return stored.ReadNumber(stored.WithoutReadCache(w.replicated.blocks), q, q.First+int64(i))
}

// countPassed counts the retained records before the positions.
func (t *topicState) countPassed(to []base.Position) (passed base.GivenUp) {
	for _, p := range to {
		passed.Records += int(max(p.Offset-t.partitions[p.Partition].earliest(), 0))
	}
	return passed
}

// countUnhandled counts the lag and the dead letters of a group.
func (t *topicState) countUnhandled(g *group) (unhandled base.GivenUp) {
	for _, p := range t.describePartitions(g) {
		unhandled.Records += p.Lag
		unhandled.DeadLetters += p.DeadLetters
	}
	return unhandled
}

// countLostWithGroup counts what the deletion of the group gives up.
func (t *topicState) countLostWithGroup(g *group) base.GivenUp {
	lost := t.countUnhandled(g)
	if len(t.groups) == 1 { // a topic without groups keeps its retained records for the next group (EB-14)
		for i := range t.partitions {
			p := &t.partitions[i]
			lost.Records -= int(p.end() - max(g.committed[i], p.earliest()))
		}
	}
	return lost
}

// countLostWithTopic counts what the deletion of the topic gives up.
func (t *topicState) countLostWithTopic() base.GivenUp {
	lost := base.GivenUp{Delayed: t.delays.len()}
	for _, g := range t.groupList {
		unhandled := t.countUnhandled(g)
		lost.Records += unhandled.Records
		lost.DeadLetters += unhandled.DeadLetters
	}
	if len(t.groups) == 0 {
		for i := range t.partitions {
			lost.Records += t.partitions[i].retained()
		}
	}
	return lost
}
