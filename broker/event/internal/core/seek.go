package core

import (
	"cmp"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// Seek makes the group continue at the offset, and reports whether the group exists (EX-09).
func (b *Broker) Seek(topic, group string, partition int, offset int64) (base.Found, error) {
	t, g, err := b.lockGroup(topic, group)
	if err != nil {
		return base.Found{}, err
	}
	defer t.mu.Unlock()
	if err := t.checkPosition(partition, offset); err != nil {
		return base.Found{}, err
	}
	t.history.dropExpired()
	p := &t.partitions[partition]
	// The offset is validated first, so a wrong offset is an error also if the group does not exist.
	err = broker.CheckRange("offset", int(offset), int(p.firstReadable()), int(p.end()))
	if err != nil || g == nil {
		return base.Found{}, err
	}
	to := base.Position{Partition: partition, Offset: offset}
	skipped := t.countSkipped(g, to)
	t.seek(g, to)
	t.finish(g)
	return base.Found{Exists: true, GivenUp: skipped}, nil
}

// CreateGroupAt is [Broker.CreateGroup] for a group that begins at the start (EX-47).
func (b *Broker) CreateGroupAt(topic, group string, start int64, order base.Order) (base.AddedGroup, error) {
	if err := cmp.Or(b.CheckOpen(), base.CheckStart(start), base.CheckOrder(order)); err != nil {
		return base.AddedGroup{}, err
	}
	t, existing, err := b.lockGroup(topic, group)
	if err != nil {
		return base.AddedGroup{}, err
	}
	defer t.mu.Unlock()
	t.history.dropExpired()
	g, err := t.ensureGroup(group, order)
	if err != nil || existing != nil { // a group that exists stays where it is, but its order must match
		return base.AddedGroup{}, err
	}
	// The new group is where EB-07 puts it, and may have begun a replay there. But only the start decides that (EX-50).
	g.replaying = 0
	to := t.findStart(start)
	// Both counts precede the seek, because it removes the records that every group has then passed.
	added := base.AddedGroup{IsNew: true, Missed: t.missedBy(t.asksForAll(start, to), g)}
	isOnlyGroup := len(t.groupList) == 1 // then this start throws the retained records before it away
	if isOnlyGroup {
		added.GivenUp = t.countPassed(to)
	}
	t.seek(g, to...)
	// The records before the start were meant for the earlier groups. Without such groups, the records were retained
	// for this group, so it is not late for them, but has dropped them (EX-55).
	if !isOnlyGroup {
		for i := range t.partitions {
			t.ids.trackLateness(g, i)
		}
	}
	t.finish(g) // the seek may have made room for senders
	return added, nil
}

// SeekTo makes the group continue at the start in all partitions, and returns its lag (EX-47).
func (b *Broker) SeekTo(topic, group string, start int64) (base.Moved, error) {
	if err := cmp.Or(b.CheckOpen(), base.CheckStart(start)); err != nil {
		return base.Moved{}, err
	}
	t, g, err := b.lockKnownGroup(topic, group)
	if err != nil {
		return base.Moved{}, err
	}
	defer t.mu.Unlock()
	t.history.dropExpired()
	var to []base.Position
	var staying []int
	for i, p := range t.describePartitions(g) {
		offset, stays, err := t.seekTarget(g, &t.partitions[i], p.Committed, start)
		if err != nil {
			return base.Moved{}, err
		}
		if stays {
			staying = append(staying, i)
		} else {
			to = append(to, base.Position{Partition: i, Offset: offset})
		}
	}
	for _, i := range staying { // only now, because another partition may refuse the seek
		g.keys.restartWindow(i)
	}
	skipped := t.countSkipped(g, to...)
	t.seek(g, to...)
	lag := int64(t.lag(g) - t.delays.len()) // before finish, which publishes waiting records (EX-47)
	t.finish(g)
	return base.Moved{Lag: lag, GivenUp: skipped}, nil
}

// seek moves the group to the positions, which are in different partitions. It removes records only after all moves,
// because a history must not drop a later position to make room. The caller must call finish.
func (t *topicState) seek(g *group, to ...base.Position) {
	for _, p := range to {
		t.ids.trackSeek(g, p.Partition, p.Offset)
		t.move(g, &t.partitions[p.Partition], p.Offset)
	}
	t.history.markAllSettled()
	for _, p := range to {
		t.partitions[p.Partition].trim()
		g.quarantined &^= base.Bit(p.Partition) // only now, so that trim reads no damaged block
	}
}
