package snapshot

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Repartitioning gives topics another number of partitions; see [remote.Repartitioner].
type Repartitioning struct {
	Partitions  map[string]int // by topic
	Capacity    int            // of the new partitions
	PartitionOf func(key string, partitions int) int
	Now         int64 // in milliseconds since 1970, for the records that enter a history

	Report remote.Repartitioned
}

// Apply changes a state without members. It reads the changed topics into memory, and leaves their bytes for [Fit] to
// count.
func (r *Repartitioning) Apply(file *stored.File, from remote.BlockReader) error {
	wanted, err := r.byTopic(file.Image)
	if err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(wanted)) {
		old := &topicReader{name, file.Image.Topics[name], file.Shelved[name], from}
		if len(old.topic.Partitions) == wanted[name] {
			continue
		}
		old.readAll()
		t, err := newTopicMove(r, old, wanted[name]).run()
		if err != nil {
			return err
		}
		adopted := &adopter{topicReader{name: name, topic: t}, wanted[name], file.Image.Deliveries}
		if err := adopted.adoptTopic(); err != nil { // derives the counts
			return damaged(fmt.Errorf("topic %q: %w", name, err))
		}
		if err := checkCapacity([]*topicReader{&adopted.topicReader}, r.Capacity); err != nil {
			return fmt.Errorf("with the new number of partitions: %w", err)
		}
		file.Image.Topics[name] = adopted.topic
		delete(file.Shelved, name)
		r.Report.Topics++
	}
	return nil
}

// byTopic validates Partitions, and returns them with the name of the only topic in place of the empty name.
func (r *Repartitioning) byTopic(state *stored.State) (map[string]int, error) {
	topics := slices.Sorted(maps.Keys(state.Topics))
	wanted := map[string]int{}
	for _, name := range slices.Sorted(maps.Keys(r.Partitions)) {
		n := r.Partitions[name]
		if name == "" && len(topics) == 1 {
			name = topics[0]
		}
		switch _, exists := state.Topics[name]; {
		case name == "":
			return nil, base.Invalid("partitions", "needs the name of a topic; the source has %s", listNames(topics))
		case !exists:
			return nil, base.Invalid("partitions", "names the topic %.256q, but the source has %s", name,
				listNames(topics))
		case wanted[name] != 0:
			return nil, base.Invalid("partitions", "has two numbers for topic %q", name)
		}
		if err := broker.CheckRange("partitions", n, 1, base.MaxPartitions); err != nil {
			return nil, err
		}
		wanted[name] = n
	}
	return wanted, nil
}

func listNames(topics []string) string {
	const most = 10
	switch {
	case len(topics) == 0:
		return "no topics"
	case len(topics) > most:
		return fmt.Sprintf("%q and %d more", topics[:most], len(topics)-most)
	}
	return fmt.Sprintf("%q", topics)
}

// A topicMove moves the records of one topic, which are all in memory, to the new partitions.
//
// A group has one committed offset in each partition. So where records of several old partitions meet, those that more
// groups have read must come first. That order also keeps the order of each old partition.
type topicMove struct {
	*Repartitioning
	source *topicReader // of the old partitions

	lists  [][]movedRecord       // by new partition, in the new order
	starts []int64               // by new partition: the offset of the first element of its list
	copies map[position]position // old => new, for each record of which a group has a copy, or that keeps an id
}

// A position is the place of a record in the old topic or in the new topic.
type position struct {
	partition int
	offset    int64
}

// A movedRecord is a record of a log, or an older record of which a window or a dead letter has a copy.
type movedRecord struct {
	from         position
	time         int64 // the latest arrival of the old partition's records up to this record
	readByOwners int32 // number of groups ordered by partition that have settled it
	readByKey    int32 // number of groups ordered by key that have settled it, or have it in a window
	isFailing    bool  // a group ordered by partition counts its failed attempts
	stage        stage
}

// compareMoved gives the order of a new partition.
func compareMoved(a, b movedRecord) int {
	switch {
	case a.readByOwners != b.readByOwners:
		return cmp.Compare(b.readByOwners, a.readByOwners)
	case a.isFailing && !b.isFailing: // only the record at the committed offset has attempts
		return -1
	case b.isFailing && !a.isFailing:
		return 1
	}
	return cmp.Or(
		cmp.Compare(b.readByKey, a.readByKey),
		cmp.Compare(a.stage, b.stage),
		cmp.Compare(a.time, b.time),
		cmp.Compare(a.from.partition, b.from.partition),
		cmp.Compare(a.from.offset, b.from.offset),
	)
}

func newTopicMove(r *Repartitioning, source *topicReader, partitions int) *topicMove {
	m := &topicMove{Repartitioning: r, source: source, copies: map[position]position{}}
	m.lists = make([][]movedRecord, partitions)
	// The offsets go on, so no record gets a position that another has had, and the number of sent records never falls.
	m.starts = make([]int64, partitions)
	for i := range source.topic.Partitions {
		m.starts[i%partitions] += source.end(i)
	}
	return m
}

func (m *topicMove) run() (stored.Topic, error) {
	ids := m.source.keptIDs(isAt)
	m.listRecords(ids)
	t := stored.Topic{Groups: map[string]stored.Group{}, Delays: m.moveDelayed(), IDs: m.source.topic.IDs}
	t.Overfull = m.source.topic.Overfull
	if t.IDs != nil {
		for hash, at := range ids {
			ids[hash] = m.copies[at]
		}
		relocateIDs(t.IDs, ids, func(stored.ID) bool { return false })
	}
	for _, name := range slices.Sorted(maps.Keys(m.source.topic.Groups)) {
		g, err := m.moveGroup(name)
		if err != nil {
			return t, err
		}
		t.Groups[name] = g
	}
	t.Partitions = make([]stored.Partition, len(m.lists))
	earliest := make([]int64, len(m.lists))
	unsettled := firstUnsettled(&t)
	for i := range m.lists {
		t.Partitions[i], earliest[i] = m.newLog(i, t.Groups, unsettled[i])
		if len(m.source.topic.Arrivals) > 0 {
			t.Arrivals = append(t.Arrivals, m.newArrivals(i))
		}
	}
	t.History = m.newHistory(&t, earliest, unsettled)
	return t, nil
}

// destination returns the new partition of a record. A record follows its key, unless its sender has chosen another
// partition than the key's. Those records, and the records without a key, stay together.
func (m *topicMove) destination(from int, key string) int {
	if key == "" || m.isPinned(from, key) {
		return from % len(m.lists)
	}
	return m.PartitionOf(key, len(m.lists))
}

func (m *topicMove) isPinned(from int, key string) bool {
	return key != "" && m.PartitionOf(key, len(m.source.topic.Partitions)) != from
}

// place returns the record's destination, and counts the record for the report. Call it once for each record.
func (m *topicMove) place(from int, key string) int {
	if m.isPinned(from, key) {
		m.Report.Pinned++
	}
	return m.destination(from, key)
}

// listRecords puts each record into the list of its new partition, and finds the new positions of the copies, and
// of the records with these ids.
func (m *topicMove) listRecords(ids map[stored.IDHash]position) {
	for i, p := range m.source.topic.Partitions {
		var latest int64
		for k, record := range p.Records {
			latest = max(latest, record.Arrival())
			m.list(position{i, p.Base + int64(k)}, record.Frame().Key(), latest)
		}
	}
	for _, g := range m.source.topic.Groups {
		for at, key := range copiesOf(&g) {
			if _, isListed := m.copies[at]; !isListed && !m.isInLog(at) {
				m.list(at, key, 0)
			}
			m.copies[at] = position{}
		}
	}
	for _, at := range ids {
		m.copies[at] = position{}
	}
	for i, list := range m.lists {
		slices.SortFunc(list, compareMoved)
		for k, r := range list {
			if _, isCopied := m.copies[r.from]; isCopied {
				m.copies[r.from] = position{i, m.starts[i] + int64(k)}
			}
		}
	}
}

func (m *topicMove) list(at position, key string, time int64) {
	r := movedRecord{from: at, stage: m.stageOf(at), time: time}
	for _, g := range m.source.topic.Groups {
		switch p := &g.Places[at.partition]; {
		case !m.hasRead(&g, at):
			r.isFailing = r.isFailing || (at.offset == p.Committed && p.Failures > 0)
		case len(g.Windows) > 0:
			r.readByKey++
		default:
			r.readByOwners++
		}
	}
	to := m.place(at.partition, key)
	m.lists[to] = append(m.lists[to], r)
}

func (m *topicMove) isInLog(at position) bool {
	return m.source.first(at.partition) <= at.offset && at.offset < m.source.end(at.partition)
}

// hasRead reports whether a group of the old topic has settled the record, or has it in a window.
func (m *topicMove) hasRead(g *stored.Group, at position) bool {
	return at.offset < g.Places[at.partition].Committed || !m.isInLog(at)
}

// record returns a record that is in an old log.
func (m *topicMove) record(at position) stored.Record {
	return m.source.record(at.partition, at.offset)
}

// newLog returns the log of a new partition, and its earliest retained offset. The log has the history, and the records
// that a group has not read, or all records if the topic has no groups. unsettled is a result of firstUnsettled.
func (m *topicMove) newLog(
	partition int, groups map[string]stored.Group, unsettled int64,
) (log stored.Partition, earliest int64) {
	list := m.lists[partition]
	start := m.starts[partition]
	passed := 0
	if len(groups) > 0 {
		passed = len(list)
	}
	for _, g := range groups {
		passed = min(passed, int(g.Places[partition].Committed-start))
	}
	first, retained := m.historyBounds(partition, passed, int(min(unsettled-start, int64(passed))))
	log = stored.Partition{Base: start + int64(first), Records: make([]stored.Record, len(list)-first)}
	for i, r := range list[first:] {
		log.Records[i] = m.record(r.from)
	}
	return log, start + int64(retained)
}

// newArrivals returns the arrivals of a new partition. An arrival also holds for all later records, so it has the
// earliest of their times.
func (m *topicMove) newArrivals(partition int) (arrivals []stored.Arrival) {
	for k, r := range slices.Backward(m.lists[partition]) {
		due := stored.NotBefore(m.source.topic.Arrivals, r.from.partition, r.from.offset)
		if len(arrivals) == 0 || due < arrivals[len(arrivals)-1].Due {
			arrivals = append(arrivals, stored.Arrival{Due: due})
		}
		arrivals[len(arrivals)-1].Offset = m.starts[partition] + int64(k)
	}
	slices.Reverse(arrivals)
	return arrivals
}

// moveDelayed returns nil if no record is delayed.
func (m *topicMove) moveDelayed() *stored.Delays {
	if m.source.topic.Delays == nil {
		return nil
	}
	moved := &stored.Delays{Partitions: make([]stored.DelayQueue, len(m.lists)), Last: m.source.topic.Delays.Last}
	moved.HasQueued = m.source.topic.Delays.HasQueued
	for i, old := range m.source.topic.Delays.Partitions {
		for _, delayed := range old.Records {
			q := &moved.Partitions[m.place(i, delayed.Record.Frame().Key())]
			q.Records = append(q.Records, delayed)
		}
	}
	for _, q := range moved.Partitions {
		slices.SortFunc(q.Records, stored.CompareDelayed)
	}
	return moved
}
