package event

import (
	"maps"
	"slices"
	"time"
)

// A TopicDescription is the state of a topic at one instant.
type TopicDescription struct {
	Partitions []PartitionDescription
	Groups     []GroupDescription // sorted by name
}

// A PartitionDescription is the state of a partition's log.
type PartitionDescription struct {
	Earliest int64 // offset of the earliest record, or Next if the partition is empty
	Next     int64 // offset of the next record that will be published
	Retained int   // number of records
}

// A GroupDescription is the state of a group.
type GroupDescription struct {
	Name       string
	Members    []string // sorted
	Partitions []GroupPartition
}

// A GroupPartition is the state of a group in one partition.
type GroupPartition struct {
	Owner       *string   // the member that owns the partition, or nil if the group has no members or is ordered by key
	Committed   int64     // offset of the first record that the group has not acknowledged
	Lag         int       // number of records from there on, plus dead letters that are delivered again
	Attempts    int       // how often the record at Committed has failed
	DeadLetters int       // number of records in [Broker.DeadLetters]
	InFlight    bool      // whether a record is in flight
	Since       time.Time // when [Consumer.Next] returned that record; zero if another call did
}

// Topics returns the names of all topics, sorted. It fails with [broker.ErrClosed] after
// [Broker.Close].
func (b *Broker) Topics() ([]string, error) {
	if b.remote != nil {
		return ask[[]string](b.remote, call{Op: "topics"})
	}
	b.topics.writers.Lock()
	defer b.topics.writers.Unlock()
	if err := b.topics.checkOpen(); err != nil {
		return nil, err
	}
	topics := b.topics.all()
	names := make([]string, len(topics))
	for i, t := range topics {
		names[i] = t.name
	}
	slices.Sort(names)
	return names, nil
}

// Groups returns the names of the topic's groups, sorted.
//
// It fails with [broker.ErrInvalidArgument] if the topic does not exist, and with
// [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Groups(topic string) ([]string, error) {
	if b.remote != nil {
		return ask[[]string](b.remote, call{Op: "groups", Topic: topic})
	}
	t, err := b.topics.find(topic)
	if err != nil {
		return nil, err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Sorted(maps.Keys(t.groups)), nil
}

// Describe returns the state of the topic at one instant. It fails like [Broker.Groups].
func (b *Broker) Describe(topic string) (TopicDescription, error) {
	if b.remote != nil {
		return ask[TopicDescription](b.remote, call{Op: "describe", Topic: topic})
	}
	t, err := b.topics.find(topic)
	if err != nil {
		return TopicDescription{}, err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.describe(), nil
}

func (t *topicState) describe() TopicDescription {
	d := TopicDescription{Partitions: make([]PartitionDescription, len(t.partitions))}
	for i := range t.partitions {
		d.Partitions[i] = PartitionDescription{t.earliest(i), t.partitions[i].log.Next(), t.retained(i)}
	}
	for _, name := range slices.Sorted(maps.Keys(t.groups)) {
		d.Groups = append(d.Groups, t.describeGroup(t.groups[name]))
	}
	return d
}

func (t *topicState) describeGroup(g *group) GroupDescription {
	d := GroupDescription{Name: g.name, Partitions: make([]GroupPartition, len(t.partitions))}
	d.Members = slices.Sorted(maps.Keys(g.byName))
	for i := range d.Partitions {
		p := &d.Partitions[i]
		p.Committed = g.committed[i]
		p.Lag = int(t.partitions[i].log.Next() - p.Committed)
		p.InFlight = g.inFlight&bit(i) != 0
		if n := len(d.Members); n > 0 {
			p.Owner = &d.Members[i%n]
		}
		if g.work != nil {
			g.work.describe(p, i)
		}
		if g.keyed != nil {
			t.describeWindow(p, &g.keyed.windows[i])
		}
	}
	return d
}

// describe sets the fields that only workers change.
func (w *work) describe(p *GroupPartition, partition int) {
	place := &w.places[partition]
	offered := len(place.offered) + max(w.shelved.offeredCount(partition)-1, 0)
	p.Lag += offered
	p.Attempts = place.failures
	p.DeadLetters = place.letters - offered
	if p.InFlight && w.numbered&bit(partition) != 0 {
		p.Since = time.UnixMilli(place.since)
	}
}
