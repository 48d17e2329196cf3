package core

import "slices"

// maxComparedEntries bounds the time for which Queued holds the lock of a topic.
const maxComparedEntries = 10_000

// Queued returns topic => the number of records that some group has not settled, without redeliveries. It covers one
// topic, or all if only is empty. It reads no block and few entries, so the number may be too low if several groups
// have large windows.
func (b *Broker) Queued(only string) (map[string]int, error) {
	queued := map[string]int{}
	err := b.EachView(func(topic string, v View) {
		if only != "" && topic != only {
			return
		}
		for i := range v.topic.partitions {
			queued[topic] += v.topic.countQueued(i)
		}
	})
	return queued, err
}

func (t *topicState) countQueued(partition int) int {
	p := &t.partitions[partition]
	unread := min(p.earliest(), p.firstCommitted()) // some group needs every record from here on
	longest := 0
	entries := 0
	for _, g := range t.groups {
		longest = max(longest, GroupView{t, g}.Records(partition))
		entries += len(g.window(partition).entries)
	}
	count := int(p.end() - unread)
	if entries*len(t.partitions) <= maxComparedEntries {
		count += t.groupList.countInWindows(partition, unread)
	}
	return max(count, longest)
}

// countInWindows counts the different records in windows below an offset that all groups have reached. Groups settle a
// key's records in order, so the group with the most records of a key also has those of the other groups.
func (l groupList) countInWindows(partition int, below int64) (count int) {
	keyless := map[int64]bool{} // set of offsets
	most := map[uint64]int{}    // hash of a key => records
	for _, g := range l {
		own := map[uint64]int{}
		w := g.window(partition)
		for _, e := range w.entries {
			heldBack := max(w.countHeldBack(e, below), e.backlog.len()-int(g.committed[partition]-below))
			own[e.Key] += heldBack
			switch {
			case e.Letter || e.Offset >= below:
			case e.Key == 0:
				keyless[e.Offset] = true
			default:
				own[e.Key]++
			}
			most[e.Key] = max(most[e.Key], own[e.Key])
		}
	}
	for _, records := range most {
		count += records
	}
	return count + len(keyless)
}

// HoldsUp reports whether other records wait for the pending record at this position. With order by key, it sees only
// the records that the group has read.
func (b *Broker) HoldsUp(topic, group string, partition int, offset int64) (bool, error) {
	t, g, err := b.lockKnownGroup(topic, group)
	if err != nil {
		return false, err
	}
	defer t.mu.Unlock()
	if err := t.checkPosition(partition, offset); err != nil {
		return false, err
	}
	if g.keys == nil {
		return t.describePartitions(g)[partition].Lag > 1, nil
	}
	return slices.ContainsFunc(g.window(partition).entriesAt(offset), func(e *entry) bool {
		hasBacklog := e.backlog != nil && (e.backlog.len() > 0 || e.backlog.displaced != nil)
		return e.next != nil || hasBacklog
	}), nil
}
