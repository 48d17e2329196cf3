package snapshot

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// maxCount is the highest offset, number or time in a state. Sums of two stay far from an overflow.
const maxCount = 1 << 60

// anyName allows the names of every broker.
var anyName = broker.Limits{KafkaLimits: true}

// Adopt prepares a state that comes from outside, such as a backup, for the core, which trusts what it restores.
// It validates every number that the core uses as an index or relies on, removes what clients hold, and derives the
// counts anew. It fails with [broker.ErrDamaged] if the state is malformed.
//
// The error does not depend on the order of maps, because replicas store it.
func Adopt(state *stored.State) error { return damaged(adoptState(state, nil)) }

// AdoptFile is [Adopt] for the file of a [Streamed], whose broker has this capacity.
func AdoptFile(file *stored.File, capacity int) error {
	if err := adoptState(file.Image, file.Shelved); err != nil {
		return damaged(err)
	}
	return damaged(checkCapacity(readersOf(file, nil), capacity))
}

// damaged wraps the error in [broker.ErrDamaged]. It returns nil if err is nil.
func damaged(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%w: the event broker is malformed: %s", broker.ErrDamaged, err.Error())
}

func malformed(part string) error { return fmt.Errorf("it has a wrong %s", part) }

func adoptState(state *stored.State, blocks map[string]stored.TopicBlocks) error {
	state.Stamp = 0
	state.Senders = nil
	for _, name := range slices.Sorted(maps.Keys(state.Topics)) {
		if err := anyName.CheckName("topic", name); err != nil {
			return err
		}
		t := state.Topics[name]
		if err := adoptTopic(&t, blocks[name], scope{name, len(t.Partitions), state.Deliveries}); err != nil {
			return fmt.Errorf("topic %q: %w", name, err)
		}
		state.Topics[name] = t
	}
	if !areCounts(state.Deliveries) {
		return malformed("number of deliveries")
	}
	return nil
}

// A scope has the facts that the groups of a topic must agree with.
type scope struct {
	topic        string
	partitions   int
	lastDelivery int64
}

func adoptTopic(t *stored.Topic, blocks stored.TopicBlocks, s scope) error {
	if s.partitions < 1 || s.partitions > base.MaxPartitions || t.Turn < 0 || t.Turn > s.partitions {
		return malformed("number of partitions")
	}
	if len(t.Arrivals) != 0 && len(t.Arrivals) != s.partitions {
		return malformed("list of arrivals")
	}
	if t.History != nil && !validHistory(t.History, s.partitions) {
		return malformed("history")
	}
	t.CrampedUntil = 0
	for _, name := range slices.Sorted(maps.Keys(t.Groups)) {
		if err := anyName.CheckName("group", name); err != nil {
			return err
		}
		g := t.Groups[name]
		if err := adoptGroup(&g, s); err != nil {
			return fmt.Errorf("group %q: %w", name, err)
		}
		t.Groups[name] = g
		(&topicReader{topic: *t}).recountRedelivered(name)
	}
	for i := range t.Partitions {
		if err := checkPartition(&topicReader{topic: *t, blocks: blocks}, i); err != nil {
			return fmt.Errorf("partition %d: %w", i, err)
		}
	}
	if t.IDs != nil && !validIDs(t.IDs, s.partitions) {
		return malformed("id")
	}
	if t.Delays == nil {
		return nil
	}
	t.Delays.Quarantined = 0
	t.Delays.Series = 0
	if !validDelays(t.Delays, s.partitions) {
		return malformed("delayed record")
	}
	return nil
}

func checkPartition(t *topicReader, partition int) error {
	first := t.first(partition)
	switch {
	case slices.ContainsFunc(t.topic.Partitions[partition].Records, isMalformed):
		return malformed("record")
	case !areCounts(first):
		return malformed("offset")
	case !t.validPieces(partition):
		return malformed("history")
	}
	earliest := t.earliest(partition)
	isNeeded := len(t.topic.Groups) == 0 // the earliest retained record
	for _, g := range t.topic.Groups {
		committed := g.Places[partition].Committed
		hasLateReplays := len(g.Windows) > 0 && g.Windows[partition].Replays > earliest
		if committed < first || committed > t.end(partition) || hasLateReplays {
			return malformed("offset")
		}
		isNeeded = isNeeded || committed <= earliest
	}
	if !isNeeded {
		return malformed("offset")
	}
	return nil
}

func validIDs(ids *stored.IDs, partitions int) bool {
	const maxIDs = 1 << 40 // so that their bytes cannot overflow
	var count int64
	for _, p := range ids.Periods {
		count += p.Count
		if !areCounts(p.First, p.Last, p.Count) || count > maxIDs {
			return false
		}
	}
	for _, id := range ids.Recent {
		p := id.Place
		limit := partitions
		if p.Gone { // the topic may have had more partitions
			limit = base.MaxPartitions
		}
		if p.Delayed || p.Hides || p.Partition < 0 || int(p.Partition) >= limit || !areCounts(p.Offset, p.Number) {
			return false
		}
	}
	return len(ids.Runs) == 0 && ids.Depth == 0 && slices.IsSortedFunc(ids.Recent, stored.CompareIDs) &&
		areCounts(ids.Ended, max(ids.Moved, -ids.Moved), ids.Window) && ids.Window <= base.MaxDelay.Milliseconds()
}

func validDelays(d *stored.Delays, partitions int) bool {
	var filled uint64
	for i, q := range d.Partitions {
		for _, r := range q.Records {
			filled |= base.Bit(i)
			if !r.Record.CanBeDelayed() || !areCounts(r.Time.Due, r.Time.Number) || r.Time.Number > d.Last {
				return false
			}
		}
		if len(q.Runs) > 0 || !slices.IsSortedFunc(q.Records, stored.CompareDelayed) {
			return false
		}
	}
	return len(d.Partitions) == partitions && areCounts(d.Last) && filled != 0 && d.Blocked&^filled == 0
}

func adoptGroup(g *stored.Group, s scope) error {
	if len(g.Places) != s.partitions || len(g.Windows) != 0 && len(g.Windows) != s.partitions {
		return malformed("number of partitions")
	}
	g.Members = nil
	g.Kept = nil
	g.Unlogged = base.Unlogged{}
	g.Claims = stored.NewClaims(s.partitions)
	g.InFlight = 0
	g.Redelivered = 0
	g.Offered = 0
	g.Quarantined = 0
	for i := range g.Places {
		if err := adoptProgress(g, i, s); err != nil {
			return fmt.Errorf("partition %d: %w", i, err)
		}
	}
	listed := make(map[int64]bool, len(g.Dead))
	for _, r := range g.Dead {
		if !s.allows(r) || listed[r.Delivery] || !validCause(g.Causes[r.Delivery]) {
			return malformed("dead letter")
		}
		listed[r.Delivery] = true
		g.Places[r.Partition].Letters++
	}
	if sets := g.Numbered | g.Resting | g.Suspects | g.SuspectLetters; sets>>s.partitions != 0 {
		return malformed("set of partitions")
	}
	if c := g.Tally; c != nil && (!areCounts(c.Acknowledged, c.Failed, c.FailedAt) || !isReason(c.Reason)) {
		return malformed("counter")
	}
	if !validReasons(g) {
		return malformed("reason")
	}
	if !areCounts(g.PausedSince) {
		return malformed("pause")
	}
	if !validDropped(g.Dropped, s.partitions) {
		return malformed("range of dropped records")
	}
	return nil
}

func adoptProgress(g *stored.Group, partition int, s scope) error {
	p := &g.Places[partition]
	p.Letters = len(p.Offered)
	for _, r := range p.Offered {
		g.Offered |= base.Bit(partition)
		if !s.allows(r) || r.Partition != partition || !isFailureCount(r.Attempt) {
			return malformed("dead letter")
		}
	}
	inRange := areCounts(p.Committed, p.Delivery, p.Since, p.Rests) && p.Delivery <= s.lastDelivery
	if !inRange || !isFailureCount(p.Failures) || !validRetries(p.Retries) || !validRetries(p.LetterRetries) {
		return malformed("delivery")
	}
	if len(g.Windows) == 0 {
		return nil
	}
	if !g.Widened && len(g.Windows[partition].Slots) > base.MaxEntries {
		return malformed("number of records in its window")
	}
	return adoptWindow(&g.Windows[partition], p)
}

func validRetries(r stored.Retries) bool {
	validLosses := isFailureCount(r.Losses) && isFailureCount(int(r.OverdueLosses)) && isFailureCount(int(r.StopLosses))
	return areCounts(r.Time) && validLosses && isReason(r.Reason)
}

// validReasons reports whether each entry of the group's windows has a valid reason, or none.
func validReasons(g *stored.Group) bool {
	isUnknown := func(e stored.Entry) bool { return e.Reason < 0 || e.Reason > len(g.Reasons) }
	hasUnknown := func(w stored.Window) bool { return slices.ContainsFunc(w.Slots, isUnknown) }
	return !slices.ContainsFunc(g.Windows, hasUnknown) &&
		!slices.ContainsFunc(g.Reasons, func(reason string) bool { return !isReason(reason) })
}

// allows reports whether the record can be a dead letter of the topic.
func (s scope) allows(r base.ConsumerRecord) bool {
	return r.Topic == s.topic &&
		0 <= r.Partition && r.Partition < s.partitions &&
		areCounts(r.Offset) &&
		base.ValidAttributes(r.Attributes) &&
		0 <= r.Attempt && r.Attempt <= math.MaxInt32 &&
		1 <= r.Delivery && r.Delivery <= s.lastDelivery
}

// adoptWindow also adds the window's redeliveries to the dead letters that p counts.
func adoptWindow(w *stored.Window, p *stored.Progress) error {
	w.Records = 0
	w.Bytes = 0
	hasHead := map[uint64]bool{}   // by the hash of a key
	hasRecord := map[uint64]bool{} // likewise: an entry that is no redelivery
	var last int64                 // number of the last entry
	for i := range w.Slots {
		e := &w.Slots[i]
		s := &e.State
		if !validEntry(e) || s.Number <= last {
			return malformed("record in its window")
		}
		last = s.Number
		resetEntry(e)
		if s.Letter {
			p.Letters++
		} else {
			w.Records++
			w.Bytes += s.Size
		}
		isMisplaced := hasRecord[s.Key] || hasHead[s.Key] && s.Rests != 0 || s.Offset >= p.Committed
		if hasHead[s.Key] && len(e.Backlog) > 0 || !s.Letter && isMisplaced {
			return malformed("order in its window")
		}
		hasHead[s.Key] = s.Key != 0
		if !s.Letter {
			hasRecord[s.Key] = s.Key != 0
		}
		for _, h := range e.Backlog {
			inRange := 0 <= h.Number && h.Number < p.Committed
			if isMalformed(h.Record) || s.Key == 0 || h.Record.KeyHash() != s.Key || !inRange {
				return malformed("record in its window")
			}
			w.Records++
			w.Bytes += h.Record.Size()
		}
	}
	if last > w.Last || !areCounts(w.Last, w.Replays) {
		return malformed("number of records in its window")
	}
	return nil
}

func validEntry(e *stored.Entry) bool {
	s := &e.State
	inBlocks := s.Stored != nil || e.Shelved != nil
	inRange := areCounts(s.Offset, s.Rests) && isFailureCount(s.Failures) && validRetries(s.Retries)
	return !isMalformed(e.Record) && !inBlocks && inRange
}

// resetEntry ends the delivery of the entry, and derives its key and size anew.
func resetEntry(e *stored.Entry) {
	e.Holder = 0
	e.State.Delivery = 0
	e.State.Since = 0
	e.State.Claim = stored.DeliveryClaim{}
	e.State.Key = e.Record.KeyHash()
	e.State.Size = e.Record.Size()
}

func isMalformed(r stored.Record) bool { return !r.IsValid() }

func validCause(c stored.Cause) bool {
	return isReason(c.Reason) && areCounts(c.Time) && (c.Member == "" || anyName.CheckName("member", c.Member) == nil)
}

func isReason(text string) bool {
	return len(text) <= base.MaxReason && broker.CheckUTF8("reason", text) == nil
}

func areCounts(numbers ...int64) bool {
	return !slices.ContainsFunc(numbers, func(n int64) bool { return n < 0 || n > maxCount })
}

func isFailureCount(n int) bool { return 0 <= n && n < math.MaxInt32 }
