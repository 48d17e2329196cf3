package core

import (
	"iter"
	"maps"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A View reads a topic at one instant, and changes no result of a later call. It holds the topic's lock, so use
// it briefly, and do not use it or its iterators after [View.Close].
type View struct{ topic *topicState }

// View locks the topic and returns its view. It fails if the topic does not exist.
func (b *Broker) View(topic string) (View, error) {
	t, err := b.topics.find(topic)
	if err != nil {
		return View{}, err
	}
	t.mu.Lock()
	return View{t}, nil
}

// EachView calls read with the name and the view of each topic, one after the other, and closes the views.
func (b *Broker) EachView(read func(topic string, v View)) error {
	for _, t := range b.topics.all() {
		func() {
			t.mu.Lock()
			defer t.mu.Unlock()
			read(t.name, View{t})
		}()
	}
	return b.CheckOpen()
}

// Close releases the topic's lock.
func (v View) Close() { v.topic.mu.Unlock() }

// Capacity returns the number of records that a partition can hold.
func (v View) Capacity() int { return v.topic.capacity }

// Full counts the partitions that have reached their capacity.
func (v View) Full() (n int) {
	for i := range v.topic.partitions {
		if v.topic.partitions[i].isAtCapacity() {
			n++
		}
	}
	return n
}

// Blocked counts the partitions that refuse records for another cause than their capacity.
func (v View) Blocked() (b base.Blocked) {
	t := v.topic
	free := t.freeRoom()
	unreserved := t.roomFor(nil)
	for i := range t.partitions {
		switch {
		case t.partitions[i].isAtCapacity():
		case !free.fitsOne(i):
			b.ByBytes++
		case !unreserved.fitsOne(i):
			b.ByBatch++
		}
		if t.delays != nil && t.delays.partitions[i].count >= t.capacity {
			b.ForDelays++
		}
	}
	return b
}

// CheckPosition returns an error if the topic has no such partition, or if the offset is negative.
func (v View) CheckPosition(partition int, offset int64) error {
	return v.topic.checkPosition(partition, offset)
}

// Group returns the view of a group, and whether the group exists.
func (v View) Group(name string) (GroupView, bool) {
	g := v.topic.groups[name]
	return GroupView{v.topic, g}, g != nil
}

// Records yields the partition's records from the offset on, with its history.
func (v View) Records(partition int, from int64) iter.Seq[base.ConsumerRecord] {
	p := &v.topic.partitions[partition]
	return func(yield func(base.ConsumerRecord) bool) {
		for offset := max(from, v.oldest(p)); offset < p.end(); offset++ {
			if !yield(p.consumerRecord(offset, p.record(offset))) {
				return
			}
		}
	}
}

// consumerRecord returns a record without an attempt and a delivery.
func (p *partition) consumerRecord(offset int64, r stored.Record) base.ConsumerRecord {
	return base.ConsumerRecord{
		Topic: p.topic.name, Partition: p.index, Offset: offset, Payload: r.Payload(), Attributes: r.Frame(),
	}
}

// Describe returns the state of the partitions and the groups.
func (v View) Describe() base.TopicDescription {
	t := v.topic
	d := base.TopicDescription{Partitions: make([]base.PartitionDescription, len(t.partitions))}
	for i := range t.partitions {
		d.Partitions[i] = base.PartitionDescription{
			Earliest: t.partitions[i].earliest(), Next: t.partitions[i].end(), Retained: t.partitions[i].retained(),
		}
	}
	for _, g := range t.groupList.sorted() {
		d.Groups = append(d.Groups, t.describeGroup(g))
	}
	return d
}

func (t *topicState) describeGroup(g *group) base.GroupDescription {
	members := slices.Sorted(maps.Keys(g.byName))
	partitions := t.describePartitions(g)
	for i := 0; len(members) > 0 && g.keys == nil && i < len(partitions); i++ {
		partitions[i].Owner = &members[i%len(members)]
	}
	if g.keys != nil {
		for _, e := range g.keys.inFlight {
			if p := &partitions[e.partition]; !p.InFlight || e.Since < p.Since.UnixMilli() {
				p.InFlight = true
				p.Since = time.UnixMilli(e.Since)
			}
		}
	}
	return base.GroupDescription{Name: g.name, Members: members, Partitions: partitions}
}

// describePartitions returns the group's offsets and counts. It leaves out the owners, and the deliveries of a group
// ordered by key.
func (t *topicState) describePartitions(g *group) []base.GroupPartition {
	partitions := make([]base.GroupPartition, len(t.partitions))
	for i := range partitions {
		p := &partitions[i]
		p.Committed = g.committed[i]
		p.Lag = int(t.partitions[i].end() - p.Committed)
		p.InFlight = g.inFlight&base.Bit(i) != 0
		if g.deliveries != nil {
			g.deliveries.describe(p, i)
		}
		g.window(i).describe(p)
	}
	return partitions
}

// describe sets the fields that only workers change.
func (d *deliveryState) describe(p *base.GroupPartition, partition int) {
	progress := &d.progress[partition]
	redeliveries := len(progress.redeliveries)
	if onDisk := d.deadOnDisk.Redeliveries(partition); onDisk > 0 {
		redeliveries += onDisk - 1 // the first has a placeholder in memory
	}
	p.Lag += redeliveries
	p.Attempts = progress.failures
	p.DeadLetters = progress.deadLetters - redeliveries
	if p.InFlight && d.numbered&base.Bit(partition) != 0 {
		p.Since = time.UnixMilli(progress.since)
	}
}

// describe corrects the description of a partition for a group ordered by key (EX-25).
func (w *window) describe(p *base.GroupPartition) {
	p.Lag += w.records + w.redeliveries
	p.DeadLetters -= w.redeliveries
	candidates := w.entries
	if w.redeliveries == 0 { // the heap then has the lowest record first
		candidates = candidates[:min(len(candidates), 1)]
	}
	for _, e := range candidates {
		switch {
		case !e.Letter && e.Offset < p.Committed:
			p.Committed = e.Offset
			p.Attempts = e.Failures
		case e.Letter && e.backlog.len() > 0 && !w.replicated.isFirstDamaged(&e.backlog.onDisk):
			if offset := w.heldBackAt(e, 0).Number; offset < p.Committed {
				p.Committed = offset
				p.Attempts = 0
			}
		}
	}
}

// Progress returns what a service needs to know about its group. It fails if the group does not exist.
func (b *Broker) Progress(topic, group string) (base.Progress, error) {
	t, g, err := b.lockKnownGroup(topic, group)
	if err != nil {
		return base.Progress{}, err
	}
	defer t.mu.Unlock()
	p := base.Progress{
		Group:    t.describeGroup(g),
		InFlight: make([]int, len(t.partitions)),
		Delayed:  t.delays.len(),
		NextDue:  t.delays.firstDue(),
		Paused:   g.isPaused(),
		BacksOff: g.backsOff(),
	}
	for _, i := range base.Partitions(g.inFlight) {
		p.InFlight[i] = 1
	}
	for i, w := range g.keys.allWindows() {
		p.InFlight[i] = w.inFlight
		mayGoOn := func(e *entry) bool { return !e.Refused && w.isHead(e) }
		if g.keys.opensAt(i) == base.Never && !slices.ContainsFunc(w.entries, mayGoOn) {
			p.Refused |= base.Bit(i)
		}
	}
	return p, nil
}

// FindStart returns the offset of the partition's first record that the start selects (EX-47), or its end. With a
// group, only the records that the group has not settled count.
func (v View) FindStart(group string, partition int, start int64) int64 {
	p := &v.topic.partitions[partition]
	g := v.topic.groups[group]
	if g == nil {
		return p.offsetAt(start, 0)
	}
	read := g.committed[partition]
	if offset := g.window(partition).findStart(&v.topic.broker.clock, start, read); offset < read {
		return offset
	}
	return p.offsetAt(start, read)
}

// WaitingSends returns the number of the calls that wait for room in all topics but one.
func (b *Broker) WaitingSends(except string) (count int, err error) {
	err = b.EachView(func(topic string, v View) {
		if topic == except {
			return
		}
		for _, queue := range v.topic.senders.byPartition {
			count += queue.Len()
		}
	})
	return count, err
}
