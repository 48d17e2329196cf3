package event

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
)

// A machine trusts its images, but a backup comes from outside. So the methods named adopt validate every number
// that the broker uses as an index or relies on, remove what clients hold, and derive the counts anew. Their
// errors do not depend on the order of maps, because replicas store them.

// maxCount is the highest offset, number or time in an image. Sums of two stay far from an overflow.
const maxCount = 1 << 60

// anyName allows the names of every broker.
var anyName = broker.Limits{KafkaLimits: true}

func (m *machine) HasTopics() bool { return len(m.broker.topics.all()) > 0 }

func (m *machine) Export() any { return m.Snapshot() }

func (m *machine) Import(from any) error {
	saved := from.(*image)
	if err := saved.adopt(); err != nil {
		return fmt.Errorf("%w: the event broker is malformed: %s", broker.ErrDamaged, err.Error())
	}
	// Clients of this machine may still know its stamps, and the deliveries of deleted topics.
	m.Restore(&image{Stamp: m.stamp, Deliveries: max(saved.Deliveries, m.broker.deliveries.Load()), Topics: saved.Topics})
	return nil
}

// malformed returns an error about this part unless it is valid.
func malformed(part string, valid bool) error {
	if valid {
		return nil
	}
	return fmt.Errorf("it has a wrong %s", part)
}

func areCounts(numbers ...int64) bool {
	return !slices.ContainsFunc(numbers, func(n int64) bool { return n < 0 || n > maxCount })
}

func isFailureCount(n int) bool { return 0 <= n && n < math.MaxInt32 }

func (saved *image) adopt() error {
	saved.Stamp, saved.Senders = 0, nil
	for _, name := range slices.Sorted(maps.Keys(saved.Topics)) {
		t := saved.Topics[name]
		if err := anyName.CheckName("topic", name); err != nil {
			return err
		} else if err := t.adopt(name, saved.Deliveries); err != nil {
			return fmt.Errorf("topic %q: %w", name, err)
		}
		saved.Topics[name] = t
	}
	return malformed("number of deliveries", areCounts(saved.Deliveries))
}

func (t *topicImage) adopt(topic string, deliveries int64) error {
	n := len(t.Partitions)
	if n < 1 || n > MaxPartitions || t.Turn < 0 || t.Turn > n {
		return malformed("number of partitions", false)
	}
	t.CrampedUntil = 0
	for _, name := range slices.Sorted(maps.Keys(t.Groups)) {
		g := t.Groups[name]
		if err := anyName.CheckName("group", name); err != nil {
			return err
		} else if err := g.adopt(topic, n, deliveries); err != nil {
			return fmt.Errorf("group %q: %w", name, err)
		}
		t.Groups[name] = g
	}
	for i, p := range t.Partitions {
		earliest, latest := int64(maxCount), int64(0)
		for _, g := range t.Groups {
			earliest, latest = min(earliest, g.Places[i].Committed), max(latest, g.Places[i].Committed)
		}
		err := cmp.Or(malformed("record", !slices.ContainsFunc(p.Records, recordImage.isMalformed)),
			malformed("offset", areCounts(p.Base) && (len(t.Groups) == 0 || earliest == p.Base && latest <= p.Base+int64(len(p.Records)))))
		if err != nil {
			return fmt.Errorf("partition %d: %w", i, err)
		}
	}
	return malformed("delayed record", t.Delays == nil || t.Delays.isValid(n))
}

func (r recordImage) isMalformed() bool {
	return r.Attributes < 0 || int(r.Attributes) > len(r.Text) || !new(r.restore()).frame().isValid()
}

// isValid reports whether the methods of the attributes can read them.
func (a Attributes) isValid() bool {
	skipText := func() bool {
		if len(a) < word {
			return false
		}
		length, rest := readNumber(a)
		if length < 0 || length > int64(len(rest)) || padded(string(rest[:length])) > len(rest) {
			return false
		}
		_, a = readText(a)
		return true
	}
	if len(a) < minAttributes {
		return a == ""
	}
	at, a := readNumber(a)
	if at < 0 || at/1000 > latest || !skipText() || len(a) < word {
		return false
	}
	headers, a := readNumber(a)
	for headers > 0 && skipText() && skipText() {
		headers--
	}
	return headers == 0 && a == ""
}

func (d *delaysImage) isValid(partitions int) bool {
	var filled uint64
	for i, q := range d.Partitions {
		for _, r := range q.Records {
			if filled |= bit(i); r.Record.isMalformed() || !areCounts(r.Time.Due, r.Time.Number) || r.Time.Number > d.Last {
				return false
			}
		}
		if len(q.Runs) > 0 || !slices.IsSortedFunc(q.Records, compareDelayed) {
			return false
		}
	}
	return len(d.Partitions) == partitions && areCounts(d.Last) && filled != 0 && d.Blocked&^filled == 0
}

func (g *groupImage) adopt(topic string, partitions int, deliveries int64) error {
	if len(g.Places) != partitions || len(g.Windows) != 0 && len(g.Windows) != partitions {
		return malformed("number of partitions", false)
	}
	g.Members, g.Kept, g.Claims = nil, nil, claims{Members: map[string]memberClaim{}, Partitions: make([]partitionClaim, partitions)}
	g.InFlight, g.Redelivered, g.Offered = 0, 0, 0
	isWrong := func(r ConsumerRecord) bool {
		return r.Topic != topic || r.Partition < 0 || r.Partition >= partitions || !areCounts(r.Offset) || !r.isValid() ||
			r.Attempt < 0 || r.Attempt > math.MaxInt32 || r.Delivery < 1 || r.Delivery > deliveries
	}
	for i := range g.Places {
		p := &g.Places[i]
		if p.Letters = len(p.Offered); p.Letters > 0 {
			g.Offered |= bit(i)
		}
		isMisplaced := func(r ConsumerRecord) bool { return isWrong(r) || r.Partition != i || !isFailureCount(r.Attempt) }
		err := cmp.Or(malformed("dead letter", !slices.ContainsFunc(p.Offered, isMisplaced)),
			malformed("delivery", areCounts(p.Committed, p.Delivery, p.Since, p.Rests) && p.Delivery <= deliveries && isFailureCount(p.Failures)))
		if err == nil && len(g.Windows) > 0 {
			err = g.Windows[i].adopt(p)
		}
		if err != nil {
			return fmt.Errorf("partition %d: %w", i, err)
		}
	}
	listed := make(map[int64]bool, len(g.Dead))
	for _, r := range g.Dead {
		why := g.Causes[r.Delivery]
		if isWrong(r) || listed[r.Delivery] || !why.isValid() {
			return malformed("dead letter", false)
		}
		listed[r.Delivery] = true
		g.Places[r.Partition].Letters++
	}
	sets := g.Numbered | g.Resting | g.Suspects | g.SuspectLetters
	c := cmp.Or(g.Tally, &tally{})
	return cmp.Or(malformed("set of partitions", sets>>partitions == 0),
		malformed("counter", areCounts(c.Acknowledged, c.Failed, c.FailedAt) && isReason(c.Reason)))
}

func (c *causeImage) isValid() bool {
	return isReason(c.Reason) && areCounts(c.Time) && (c.Member == "" || anyName.CheckName("member", c.Member) == nil)
}

func isReason(text string) bool {
	return len(text) <= MaxReason && broker.CheckUTF8("reason", text) == nil
}

// adopt adds the window's dead letters to those of its place.
func (w *windowImage) adopt(p *placeImage) error {
	w.Records, w.Bytes = 0, 0
	hasFront, last := map[uint64]bool{}, int64(0)
	for i := range w.Slots {
		saved := &w.Slots[i]
		s := &saved.State
		if saved.Record.isMalformed() || s.Stored != nil || saved.Shelved != nil || s.Number <= last || !areCounts(s.Offset, s.Rests) || !isFailureCount(s.Failures) {
			return malformed("record in its window", false)
		}
		record := saved.Record.restore()
		saved.Holder, s.Delivery, s.Since, s.Claim = 0, 0, 0, deliveryClaim{}
		s.Key, s.Size, last = hashKey(&record), record.size(), s.Number
		if s.Letter {
			p.Letters++
		} else {
			w.Records, w.Bytes = w.Records+1, w.Bytes+s.Size
		}
		if hasFront[s.Key] && (!s.Letter || len(saved.Backlog) > 0) || !s.Letter && s.Offset >= p.Committed {
			return malformed("order in its window", false)
		}
		hasFront[s.Key] = s.Key != 0
		for _, h := range saved.Backlog {
			record = h.Record.restore()
			if h.Record.isMalformed() || s.Key == 0 || hashKey(&record) != s.Key || h.Number < 0 || h.Number >= p.Committed {
				return malformed("record in its window", false)
			}
			w.Records, w.Bytes = w.Records+1, w.Bytes+record.size()
		}
	}
	return malformed("number of records in its window", len(w.Slots) <= maxFronts && last <= w.Last && areCounts(w.Last))
}
