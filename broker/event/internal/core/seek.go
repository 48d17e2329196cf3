package core

import (
	"cmp"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// Seek makes the group continue at the offset, and reports whether the group exists (EX-09).
func (b *Broker) Seek(topic, group string, partition int, offset int64) (bool, error) {
	t, g, err := b.lockGroup(topic, group)
	if err != nil {
		return false, err
	}
	defer t.mu.Unlock()
	if err := t.checkPosition(partition, offset); err != nil {
		return false, err
	}
	t.dropExpired()
	end := t.partitions[partition].end()
	if err := broker.CheckRange("offset", int(offset), int(t.partitions[partition].oldest()), int(end)); err != nil || g == nil {
		return false, err
	}
	t.seek(g, base.Position{Partition: partition, Offset: offset})
	t.finish(g)
	return true, nil
}

// CreateGroupAt is [Broker.CreateGroup] for a group that begins at the start (EX-47).
func (b *Broker) CreateGroupAt(topic, group string, start int64, order base.Order) (bool, error) {
	if err := cmp.Or(b.CheckOpen(), base.CheckStart(start), base.CheckOrder(order)); err != nil {
		return false, err
	}
	t, existing, err := b.lockGroup(topic, group)
	if err != nil {
		return false, err
	}
	defer t.mu.Unlock()
	t.dropExpired()
	g, err := t.ensureGroup(group, order)
	if existing != nil {
		return false, err
	}
	g.replaying = 0 // only the start decides
	t.seek(g, t.findStart(start)...)
	t.finish(g)
	return true, nil
}

// SeekTo makes the group continue at the start in all partitions, and returns its lag (EX-47).
func (b *Broker) SeekTo(topic, group string, start int64) (lag int64, err error) {
	if err := cmp.Or(b.CheckOpen(), base.CheckStart(start)); err != nil {
		return 0, err
	}
	t, g, err := b.lockKnownGroup(topic, group)
	if err != nil {
		return 0, err
	}
	defer t.mu.Unlock()
	t.dropExpired()
	to := t.findStart(start)
	for i, p := range t.describeGroup(g).Partitions {
		if err := t.checkRewind(g, p.Committed, to[i]); err != nil && start != base.End {
			return 0, err
		}
	}
	t.seek(g, to...)
	lag = int64(t.lag(g) - t.delays.len())
	t.finish(g)
	return lag, nil
}

// checkRewind fails if a seek to the partition's oldest record would skip a record that only the group's window has.
// committed is the offset that describeGroup returns.
func (t *topicState) checkRewind(g *group, committed int64, to base.Position) error {
	if to.Offset != t.partitions[to.Partition].oldest() || committed >= to.Offset {
		return nil
	}
	const format = "would lose offset %d of partition %d, which group %q has not settled, and the topic no longer " +
		"has; settle it first, or skip it with a seek to offset %d"
	return base.Invalid("start", format, committed, to.Partition, g.name, to.Offset)
}

// findStart returns the position that the start stands for in each partition.
func (t *topicState) findStart(start int64) []base.Position {
	positions := make([]base.Position, len(t.partitions))
	for i := range positions {
		positions[i] = base.Position{Partition: i, Offset: t.partitions[i].offsetAt(start)}
	}
	return positions
}

// seek moves the group to the positions, which are in different partitions. It removes records only after all moves,
// because a history must not drop a later position to make room. The caller must call finish.
func (t *topicState) seek(g *group, to ...base.Position) {
	for _, p := range to {
		t.move(g, &t.partitions[p.Partition], p.Offset)
	}
	t.closeAllSettled()
	for _, p := range to {
		t.partitions[p.Partition].trim()
		g.quarantined &^= base.Bit(p.Partition) // only now, so that trim reads no damaged block
	}
}
