package event

import (
	"maps"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// An image is the whole state of a machine, except what can be derived from the rest.
type image struct {
	Stamp, Deliveries int64
	Topics            map[string]topicImage
	Senders           map[int64]senderImage
}

type topicImage struct {
	Partitions []partitionImage
	Groups     map[string]groupImage
	Turn       int

	Delays       *delaysImage `level:"4"`
	CrampedUntil int64        `level:"4"`
}

type partitionImage struct {
	Base    int64
	Records []recordImage
}

type recordImage struct {
	Text       string
	Attributes int32
}

type groupImage struct {
	Members map[string]int // name => member.next
	Places  []placeImage
	Dead    []ConsumerRecord
	Claims  claims

	InFlight, Numbered, Redelivered, Offered, Resting uint64

	Kept                     map[string]uint64    `level:"3"` // name => member.kept, unless that is 0
	Causes                   map[int64]causeImage `level:"3"` // by delivery, of the dead letters that have one
	Suspects, SuspectLetters uint64               `level:"3"`

	Windows []windowImage `level:"4"` // by partition; empty unless the group is ordered by key
	Tally   *tally        `level:"4"`
}

type causeImage struct {
	Reason, Member string
	Time           int64
}

type placeImage struct {
	Committed, Delivery, Since, Rests int64
	Failures, Letters                 int
	Offered                           []ConsumerRecord
}

type senderImage struct {
	Session            remote.Session
	Topic              string
	Partition          int
	Record             recordImage
	Position           Position
	Waiting, Published bool // neither, if the topic was deleted

	Batch *batchImage `level:"4"`
}

type batchImage struct {
	Records    []recordImage
	Partitions []int
	Positions  []Position
}

func (m *machine) Snapshot() any {
	copied := &image{m.stamp, m.broker.deliveries.Load(), map[string]topicImage{}, map[int64]senderImage{}}
	for _, t := range m.broker.topics.all() {
		copied.Topics[t.name] = t.image()
	}
	for stamp, s := range m.senders {
		copied.Senders[stamp] = senderImage{s.session, s.state.name, s.partition, s.record.image(), s.position, s.place != nil, s.published, s.batch.image()}
	}
	return copied
}

func (m *machine) Restore(from any) {
	saved, b := from.(*image), m.broker
	m.stamp = saved.Stamp
	b.deliveries.Store(saved.Deliveries)
	for name, topic := range saved.Topics {
		t := b.newTopicState(name, len(topic.Partitions))
		t.restore(topic)
		_, _ = b.topics.add(t) // the broker is open, and the name is new
	}
	for _, stamp := range slices.Sorted(maps.Keys(saved.Senders)) { // the order of the queues
		s := saved.Senders[stamp]
		m.senders[stamp] = ownedSender{s.restore(b), s.Session}
	}
}

func (saved senderImage) restore(b *Broker) *Sender {
	s := &Sender{state: standIn(saved.Topic), record: saved.Record.restore(), partition: saved.Partition,
		position: saved.Position, published: saved.Published, batch: saved.Batch.restore(), done: make(chan struct{})}
	if saved.Waiting {
		s.state, _ = b.topics.find(saved.Topic)
		s.state.enqueue(s)
	}
	s.topic = Topic{b, s.state}
	return s
}

// image shares the lists of numbers with the batch, because they never change. b may be nil.
func (b *sendBatch) image() *batchImage {
	if b == nil {
		return nil
	}
	copied := &batchImage{Partitions: b.partitions, Positions: b.positions}
	for i := range b.records {
		copied.Records = append(copied.Records, b.records[i].image())
	}
	return copied
}

func (saved *batchImage) restore() *sendBatch {
	if saved == nil {
		return nil
	}
	b := &sendBatch{partitions: saved.Partitions, positions: saved.Positions}
	for _, r := range saved.Records {
		b.records = append(b.records, r.restore())
	}
	b.countShares()
	return b
}

func (e *entry) image() recordImage { return recordImage{e.text, e.attributes} }

func (r recordImage) restore() entry { return entry{text: r.Text, attributes: r.Attributes} }

func (t *topicState) image() topicImage {
	copied := topicImage{Groups: map[string]groupImage{}, Turn: t.turn, Delays: t.delays.image(), CrampedUntil: t.crampedUntil}
	for i := range t.partitions {
		log := &t.partitions[i].log
		records := make([]recordImage, log.Len())
		for k := range records {
			records[k] = log.At(log.Base() + int64(k)).image()
		}
		copied.Partitions = append(copied.Partitions, partitionImage{log.Base(), records})
	}
	for name, g := range t.groups {
		copied.Groups[name] = g.image()
	}
	return copied
}

func (t *topicState) restore(saved topicImage) {
	t.turn, t.crampedUntil = saved.Turn, saved.CrampedUntil
	t.restoreDelays(saved.Delays)
	for i, p := range saved.Partitions {
		t.partitions[i].log.StartAt(p.Base)
		for _, r := range p.Records {
			e := r.restore()
			t.partitions[i].log.Append(e)
			t.count(e.size())
		}
	}
	for name, group := range saved.Groups {
		g := group.restore(name)
		g.changes = t.machine.changes // only now, because the joins of restore are no changes
		for i := range t.partitions {
			t.partitions[i].addGroup(g, g.committed[i], bit(i))
		}
		t.groups[name] = g
		records, letters := g.keyed.bytes()
		t.count(records)
		t.countLetters(letters + g.work.letterBytes())
	}
}

func (g *group) image() groupImage {
	w := g.work
	letters := inOrder(w.dead.all())
	copied := groupImage{Members: map[string]int{}, Dead: recordsOf(letters),
		Claims:   claims{maps.Clone(g.claims.Members), slices.Clone(g.claims.Partitions), g.claims.Changed},
		InFlight: g.inFlight, Numbered: w.numbered, Redelivered: w.redelivered, Offered: w.offered, Resting: w.resting,
		Kept: map[string]uint64{}, Causes: map[int64]causeImage{}, Suspects: w.suspects, SuspectLetters: w.suspectLetters,
		Windows: g.keyed.image(slices.Sorted(maps.Keys(g.byName))), Tally: g.counted()}
	for _, m := range g.byName {
		if copied.Members[m.name] = m.next; m.kept != 0 {
			copied.Kept[m.name] = m.kept
		}
	}
	for _, f := range letters {
		copied.keepCause(f.Failure)
	}
	for i, p := range w.places {
		copied.Places = append(copied.Places, placeImage{g.committed[i], p.delivery, p.since, p.rests, p.failures, p.letters, slices.Clone(p.offered)})
	}
	return copied
}

// restore sets the fields of work and place without their names, so that it stops compiling when
// they get a field that the image lacks.
func (saved groupImage) restore(name string) *group {
	g := &group{name: name, byName: map[string]*member{}, claims: &saved.Claims}
	if g.hasTally = saved.Tally != nil; g.hasTally {
		g.tally = *saved.Tally
	}
	var places []place
	for _, p := range saved.Places {
		g.committed = append(g.committed, p.Committed)
		places = append(places, place{p.Failures, p.Delivery, p.Since, p.Rests, p.Letters, p.Offered, nil})
	}
	if len(saved.Windows) > 0 {
		g.addWindows()
	}
	for member, next := range saved.Members { // before the deliveries, which a rebalance would end
		g.join(member, saved.Claims.Members[member].Rules).next = next
	}
	g.inFlight = saved.InFlight
	g.work = &work{places, saved.failures(), nil, saved.Numbered, saved.Redelivered, saved.Offered, saved.Resting, 0,
		saved.Suspects, saved.SuspectLetters, false}
	g.restoreWindows(saved.Windows, slices.Sorted(maps.Keys(saved.Members)))
	for member, kept := range saved.Kept {
		for _, i := range indices(kept) {
			g.work.beginHandOver(i, g.byName[member])
		}
	}
	return g
}

func (saved groupImage) failures() (list letterList) {
	for _, letter := range saved.Dead {
		list.add(new(saved.Causes[letter.Delivery]).failure(letter))
	}
	return list
}

// keepCause stores the cause of a dead letter. A letter that a client of version 0.1.0 has rejected has no member, and no cause.
func (saved groupImage) keepCause(f Failure) {
	if f.Member != "" {
		saved.Causes[f.Record.Delivery] = causeImage{f.Reason, f.Member, f.Time.UnixMilli()}
	}
}

// failure returns the dead letter with this cause, which may be empty.
func (c *causeImage) failure(letter ConsumerRecord) Failure {
	if c.Member == "" {
		return Failure{Record: letter}
	}
	return Failure{letter, c.Reason, c.Member, time.UnixMilli(c.Time)}
}
