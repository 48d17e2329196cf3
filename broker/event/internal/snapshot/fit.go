package snapshot

import (
	"fmt"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Fit reads all records, and counts them. It fails unless a broker with these settings can hold them; see
// [remote.Copyable]. from is nil for a cluster. With keepsCapacity, a partition may exceed the capacity, as after a
// salvage.
//
// A broker without the option MaxBytes has not counted its bytes, so Fit also sets these counts in file.Shelved.
func Fit(
	file *stored.File, from remote.BlockReader, wanted remote.Settings, keepsCapacity bool,
) (remote.Counts, error) {
	limits, err := base.CheckSettings(wanted.Limit, broker.Options(wanted.Limits))
	if err != nil {
		return remote.Counts{}, err
	}
	topics := readersOf(file, from)
	// First come the checks that read no record.
	if err = checkNames(topics, &limits); err == nil && !keepsCapacity {
		err = checkCapacity(topics, wanted.Limit)
	}
	if err != nil {
		return remote.Counts{}, err
	}
	var counts remote.Counts
	for _, t := range topics {
		c := counter{limits: &limits, counts: &counts}
		c.addTopic(t)
		if c.err != nil {
			return remote.Counts{}, fmt.Errorf("a record of topic %q does not fit: %w", t.name, c.err)
		}
		if err := c.addHistory(t); err != nil {
			return remote.Counts{}, err
		}
		t.countFreed()
		t.blocks.Bytes = c.bytes
		t.blocks.OfLetters = c.deadLetterBytes
		file.Shelved[t.name] = t.blocks
	}
	return counts, nil
}

// FitCluster fails if nothing would bound a history of the state on a cluster with these settings (EX-46). It reads no
// record.
func FitCluster(state *stored.State, wanted remote.Settings) error {
	if wanted.Limits.MaxBytes != 0 {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(state.Topics)) {
		if h := state.Topics[name].History; h != nil && h.Duration != 0 && h.MaxBytes == 0 {
			return base.Invalid("target", "is a cluster, whose servers a history could fill, and the history of "+
				"topic %q is limited only by time; give the copy max_bytes, or give the history a size with retain, "+
				"in the source or in a file that you restore from it", name)
		}
	}
	return nil
}

func checkNames(topics []*topicReader, limits *broker.Limits) error {
	for _, t := range topics {
		if err := limits.CheckName("topic", t.name); err != nil {
			return err
		}
		for _, group := range slices.Sorted(maps.Keys(t.topic.Groups)) {
			if err := limits.CheckName("group", group); err != nil {
				return err
			}
		}
	}
	return nil
}

// checkCapacity returns an error if a list of the topics exceeds the capacity. The error is about the longest list,
// so it names a capacity that suffices.
func checkCapacity(topics []*topicReader, capacity int) error {
	var err error
	longest := capacity
	for _, t := range topics {
		check := func(n, partition int, what string) {
			if n > longest {
				longest = n
				err = base.Invalid("capacity_per_partition", "is %d, but partition %d of topic %q has %d %s",
					capacity, partition, t.name, n, what)
			}
		}
		for i := range t.topic.Partitions {
			if !t.topic.Overfull {
				check(int(t.end(i)-t.earliest(i)), i, "records")
			}
			check(t.delayedCount(i), i, "delayed records")
		}
		for _, name := range slices.Sorted(maps.Keys(t.topic.Groups)) {
			g := t.topic.Groups[name]
			for i := range g.Places {
				check(g.Places[i].Letters, i, "dead letters of group "+name)
				if len(g.Windows) > 0 {
					check(g.Windows[i].Records, i, "records in the window of group "+name)
				}
			}
		}
	}
	return err
}

// A counter counts and validates the records of one topic.
type counter struct {
	limits *broker.Limits
	counts *remote.Counts // of all topics

	bytes           int64 // that the budget counts for the topic
	deadLetterBytes int64 // the part of bytes that is for dead letters
	err             error // about the first record that does not fit
}

func (c *counter) addTopic(t *topicReader) {
	for i := range t.topic.Partitions {
		for record := range t.records(i, t.earliest(i), t.end(i)) {
			c.counts.Records++
			c.add(record, false)
		}
		for delayed := range t.delayed(i) {
			c.counts.Delayed++
			c.add(delayed.Record, false)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(t.topic.Groups)) {
		c.addGroup(t, name)
	}
	c.bytes += t.topic.IDs.Count() * stored.IDBudget
	c.counts.Topics++
	c.counts.Groups += len(t.topic.Groups)
	c.counts.Bytes += c.bytes
}

// addHistory fails if a segment contradicts its records, or if a record does not fit.
func (c *counter) addHistory(t *topicReader) error {
	for i := range t.topic.Partitions {
		first := t.first(i)
		for _, p := range t.segments(i) {
			var found stored.Segment
			for record := range t.records(i, first, p.End) {
				addToSegment(&found, record)
				c.check(record)
			}
			if found.Bytes != p.Bytes || found.Latest > p.Latest {
				return damaged(fmt.Errorf("topic %q: partition %d: %w", t.name, i, malformed("history")))
			}
			// The windows count the unsettled records that a topic keeps only for new groups (EX-62).
			if t.topic.History.HasLimit() || p.End <= t.earliest(i)-t.unsettled(i) {
				c.counts.History += p.End - first
				c.counts.HistoryBytes += p.Bytes
			}
			first = p.End
		}
	}
	if c.err != nil {
		return fmt.Errorf("a record in the history of topic %q does not fit: %w", t.name, c.err)
	}
	return nil
}

func (c *counter) addGroup(t *topicReader, name string) {
	for f := range t.deadLetters(name) {
		c.add(stored.RecordOf(&f.Record), true)
	}
	g := t.topic.Groups[name]
	if g.PausedSince != 0 {
		c.counts.Paused++
	}
	for i := range g.Places {
		c.counts.DeadLetters += int64(g.Places[i].Letters)
		for record := range t.redeliveries(name, i) {
			c.add(stored.RecordOf(&record), true)
		}
		if len(g.Windows) > 0 {
			c.addWindow(t, &g.Windows[i], t.earliest(i))
		}
	}
}

// addWindow counts a window. The records from the offset earliest on are also retained, so they are counted already.
func (c *counter) addWindow(t *topicReader, w *stored.Window, earliest int64) {
	for i := range w.Slots {
		e := &w.Slots[i]
		c.add(t.entryRecord(e), e.State.Letter)
		if !e.State.Letter && e.State.Offset < earliest {
			c.counts.Records++
		}
		for held := range t.heldBack(e) {
			c.add(held.Record, false)
			if held.Number < earliest {
				c.counts.Records++
			}
		}
	}
}

// add validates a record, and counts its bytes.
func (c *counter) add(record stored.Record, isDeadLetter bool) {
	c.bytes += int64(record.Size())
	if isDeadLetter {
		c.deadLetterBytes += int64(record.Size())
	}
	c.check(record)
}

func (c *counter) check(record stored.Record) {
	if c.err != nil {
		return
	}
	var headers []base.Header
	for name, value := range record.Frame().Headers() {
		headers = append(headers, base.Header{Name: name, Value: value})
	}
	c.err = base.CheckTexts(c.limits, record.Payload(), record.Frame().Key(), headers, record.Frame().ID())
}

// countFreed sets [block.Queue.Freed] of each log.
func (r *topicReader) countFreed() {
	r.blocks.Records = slices.Clone(r.blocks.Records) // a running broker shares the list
	for i := range r.blocks.Records {
		log := &r.blocks.Records[i]
		log.Freed = stored.BytesBefore(r.from, log, r.name, i)
	}
}
