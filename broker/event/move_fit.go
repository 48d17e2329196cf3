package event

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A fitting compares the topics of a machine with the settings of another broker, and counts them.
type fitting struct {
	target *Broker
	census remote.Counts

	stored usage // by the current topic
	err    error // about the first of its records that does not fit
}

func (m *machine) Fit(wanted remote.Settings) (remote.Counts, error) {
	target, err := New(wanted.Limit, Options(wanted.Limits))
	if err != nil {
		return remote.Counts{}, err
	}
	topics := m.broker.topics.all()
	slices.SortFunc(topics, func(a, b *topicState) int { return cmp.Compare(a.name, b.name) })
	if err := target.checkRoom(topics); err != nil { // first, because it reads no record
		return remote.Counts{}, err
	}
	f := fitting{target: target}
	m.skipsPayloads = false
	for _, t := range topics {
		if f.readTopic(t); f.err != nil {
			return remote.Counts{}, fmt.Errorf("a record of topic %q does not fit: %w", t.name, f.err)
		}
		if m.shelf != nil {
			t.recount(f.stored)
		}
	}
	return f.census, nil
}

// checkRoom returns an error unless b allows the names of the topics of another broker, and has the capacity for them.
// The error names the capacity that suffices.
func (b *Broker) checkRoom(topics []*topicState) error {
	most, reason := b.capacity, ""
	for _, t := range topics {
		need := func(n, partition int, what string) {
			if n > most {
				most, reason = n, fmt.Sprintf("is %d, but partition %d of topic %q has %d %s", b.capacity, partition, t.name, n, what)
			}
		}
		err := b.limits.CheckName("topic", t.name)
		for i := range t.partitions {
			if need(t.retained(i), i, "records"); t.delays != nil {
				need(t.delays.partitions[i].count, i, "delayed records")
			}
		}
		for _, name := range slices.Sorted(maps.Keys(t.groups)) {
			g := t.groups[name]
			err = cmp.Or(err, b.limits.CheckName("group", name))
			for i := range t.partitions {
				if need(g.work.places[i].letters, i, "dead letters of group "+name); g.keyed != nil {
					need(g.keyed.windows[i].records, i, "records in the window of group "+name)
				}
			}
		}
		if err != nil {
			return err
		}
	}
	if reason != "" {
		return &broker.ArgumentError{Argument: "capacity_per_partition", Reason: reason}
	}
	return nil
}

func (f *fitting) readTopic(t *topicState) {
	f.stored = usage{}
	for i := range t.partitions {
		for offset := t.earliest(i); offset < t.partitions[i].log.Next(); offset++ {
			f.add(t.record(i, offset), false)
		}
		if f.census.Records += int64(t.retained(i)); t.delays != nil {
			for r := range t.delays.partitions[i].all(t.machine.shelf) {
				f.add(new(r.Record.restore()), false)
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(t.groups)) {
		f.readGroup(t, t.groups[name])
	}
	c := &f.census
	c.Topics, c.Groups, c.Delayed, c.Bytes = c.Topics+1, c.Groups+len(t.groups), c.Delayed+int64(t.delays.len()), c.Bytes+f.stored.all
}

func (f *fitting) readGroup(t *topicState, g *group) {
	for letter := range g.work.failures() {
		f.add(new(entryOf(&letter.Record)), true)
	}
	for i := range t.partitions {
		f.census.DeadLetters += int64(g.work.places[i].letters)
		for letter := range g.work.offeredAgain(i) {
			f.add(new(entryOf(&letter)), true)
		}
		if g.keyed == nil {
			continue
		}
		add := func(offset int64, record entry, isLetter bool) {
			if f.add(&record, isLetter); !isLetter && offset < t.earliest(i) { // otherwise it is counted with the log
				f.census.Records++
			}
		}
		for _, s := range g.keyed.windows[i].sorted() {
			add(s.Offset, t.slotRecord(s), s.Letter)
			for n := range s.backlog.len() {
				h := t.heldBackAt(s.backlog, n)
				add(h.offset, h.record, false)
			}
		}
	}
}

func (f *fitting) add(e *entry, isLetter bool) {
	if f.stored.all += int64(e.size()); isLetter {
		f.stored.letters += int64(e.size())
	}
	o := SendOptions{Key: e.frame().Key()}
	for name, value := range e.frame().Headers() {
		o.Headers = append(o.Headers, Header{name, value})
	}
	if f.err == nil {
		f.err = f.target.checkTexts(e.payload(), &o)
	}
}

// recount prepares a topic in a file for a budget. Without a budget, it has not counted its bytes.
func (t *topicState) recount(stored usage) {
	t.stored = stored
	for i := range t.shelved {
		p := &t.shelved[i]
		if p.Freed = 0; len(p.Blocks) == 0 {
			continue
		}
		for offset := p.Blocks[0].First; offset < p.First; offset++ {
			p.Freed += t.readShelved(i, offset).size()
		}
	}
}
