package event

import (
	"cmp"
	"iter"
	"sort"
)

// Peek returns the partition's records from the offset on, without taking them. If group is empty, these are the
// retained records, and otherwise those that the group has not settled, without dead letters. Their Attempt and Delivery are 0.
//
// The list ends after maxRecords, from 1 through [MaxPage], or with the record with which it reaches 4 MiB. It fails like
// [Broker.DeadLetters], and with [broker.ErrInvalidArgument] if a number is out of range.
func (b *Broker) Peek(topic, group string, partition int, offset int64, maxRecords int) ([]ConsumerRecord, error) {
	if b.remote != nil {
		return look[[]ConsumerRecord](b.remote, call{Op: "peek", Topic: topic, Group: group, Partition: partition, Offset: offset, Count: maxRecords})
	}
	t, err := b.topics.find(topic)
	if err == nil && group != "" {
		err = b.limits.CheckName("group", group)
	}
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(t.checkPosition(partition, offset), checkPage(maxRecords)); err != nil {
		return nil, err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	records := t.retainedFrom(partition, offset)
	if g := t.groups[group]; g != nil {
		records = t.unsettled(g, partition, offset)
	} else if group != "" {
		return nil, nil
	}
	return page(func(yield func(ConsumerRecord) bool) {
		for offset, e := range records {
			if !yield(ConsumerRecord{Topic: t.name, Partition: partition, Offset: offset, Payload: e.payload(), Attributes: e.frame()}) {
				return
			}
		}
	}, maxRecords, func(r *ConsumerRecord) *ConsumerRecord { return r }), nil
}

// retainedFrom returns the offsets and records of a partition's log.
func (t *topicState) retainedFrom(partition int, from int64) iter.Seq2[int64, entry] {
	return func(yield func(int64, entry) bool) {
		for offset := max(from, t.earliest(partition)); offset < t.partitions[partition].log.Next(); offset++ {
			if !yield(offset, *t.record(partition, offset)) {
				return
			}
		}
	}
}

// unsettled returns the offsets and records that the group has not settled, without dead letters.
func (t *topicState) unsettled(g *group, partition int, from int64) iter.Seq2[int64, entry] {
	return func(yield func(int64, entry) bool) {
		if g.keyed == nil || t.walkWindow(&g.keyed.windows[partition], from, yield) {
			t.retainedFrom(partition, max(from, g.committed[partition]))(yield)
		}
	}
}

// A keyCursor is at a record of a slot: at its own if index is -1, and otherwise at one of its backlog.
type keyCursor struct {
	slot  *slot
	index int
	heldBack
}

func (c *keyCursor) Before(other *keyCursor) bool { return c.offset < other.offset }

// walkWindow merges the records of all keys by their offsets. It returns false if yield has.
func (t *topicState) walkWindow(w *window, from int64, yield func(int64, entry) bool) bool {
	var cursors queue[*keyCursor]
	add := func(s *slot, index int) {
		if index < s.backlog.len() {
			cursors.add(&keyCursor{s, index, t.heldBackAt(s.backlog, index)})
		}
	}
	for _, s := range w.slots {
		if !s.Letter && s.Offset >= from {
			cursors.add(&keyCursor{s, -1, heldBack{offset: s.Offset}})
		} else {
			add(s, sort.Search(s.backlog.len(), func(i int) bool { return t.heldBackAt(s.backlog, i).offset >= from }))
		}
	}
	for len(cursors) > 0 {
		c := cursors.removeFirst()
		if c.index < 0 {
			c.record = t.slotRecord(c.slot)
		}
		if !yield(c.offset, c.record) {
			return false
		}
		add(c.slot, c.index+1)
	}
	return true
}
