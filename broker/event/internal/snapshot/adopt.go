package snapshot

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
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
func Adopt(state *stored.State) error { return damaged(adoptState(state, nil, nil)) }

// AdoptFile is [Adopt] for a result of [Scan], or a state without blocks, whose broker has this capacity.
func AdoptFile(s *Streamed, capacity int) (err error) {
	defer remote.CatchBlockError(&err)
	if err := adoptState(s.File.Image, s.File.Shelved, s.BlockReader); err != nil {
		return damaged(err)
	}
	return damaged(checkCapacity(readersOf(s.File, nil), capacity))
}

// damaged wraps the error in [broker.ErrDamaged]. It returns nil if err is nil.
func damaged(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%w: the event broker is malformed: %s", broker.ErrDamaged, err.Error())
}

func malformed(part string) error { return fmt.Errorf("it has a wrong %s", part) }

func adoptState(state *stored.State, blocks map[string]stored.TopicBlocks, from remote.BlockReader) error {
	state.Stamp = 0
	state.Senders = nil
	state.Sessions = nil
	for _, name := range slices.Sorted(maps.Keys(state.Topics)) {
		if err := anyName.CheckName("topic", name); err != nil {
			return err
		}
		t := state.Topics[name]
		a := &adopter{topicReader{name, t, blocks[name], from}, len(t.Partitions), state.Deliveries}
		if err := a.adoptTopic(); err != nil {
			return fmt.Errorf("topic %q: %w", name, err)
		}
		state.Topics[name] = a.topic
	}
	if !areCounts(state.Deliveries) {
		return malformed("number of deliveries")
	}
	return nil
}

// An adopter adopts a topic. The topic may refer to blocks only if the adopter has a reader for them.
type adopter struct {
	topicReader
	partitions   int
	lastDelivery int64
}

func (a *adopter) adoptTopic() error {
	t := &a.topic
	if a.partitions < 1 || a.partitions > base.MaxPartitions || t.Turn < 0 || t.Turn > a.partitions {
		return malformed("number of partitions")
	}
	if len(t.Arrivals) != 0 && len(t.Arrivals) != a.partitions {
		return malformed("list of arrivals")
	}
	if t.History != nil && !validHistory(t.History, a.partitions) {
		return malformed("history")
	}
	t.CrampedUntil = 0
	for _, name := range slices.Sorted(maps.Keys(t.Groups)) {
		if err := anyName.CheckName("group", name); err != nil {
			return err
		}
		g := t.Groups[name]
		if err := a.adoptGroup(name, &g); err != nil {
			return fmt.Errorf("group %q: %w", name, err)
		}
		t.Groups[name] = g
		if !a.isLinked() {
			a.recountRedelivered(name)
		}
	}
	for i := range t.Partitions {
		if err := checkPartition(&a.topicReader, i); err != nil {
			return fmt.Errorf("partition %d: %w", i, err)
		}
	}
	if t.IDs != nil && !a.validIDs(t.IDs) {
		return malformed("id")
	}
	if t.Delays == nil {
		return nil
	}
	t.Delays.Quarantined = 0
	t.Delays.Series = 0
	if !a.validDelays(t.Delays) {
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
	case !t.validSegments(partition):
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

func (a *adopter) validIDs(ids *stored.IDs) bool {
	const maxIDs = 1 << 40 // so that their bytes cannot overflow
	var count int64
	for _, p := range ids.Periods {
		count += p.Count
		if !areCounts(p.First, p.Last, p.Count) || count > maxIDs {
			return false
		}
	}
	for _, id := range ids.Recent {
		if !validID(id, a.partitions) {
			return false
		}
	}
	isReadable := a.from != nil || !hasRuns(ids)
	return isReadable && slices.IsSortedFunc(ids.Recent, stored.CompareIDs) &&
		areCounts(ids.Ended, max(ids.Moved, -ids.Moved), ids.Window, ids.Duplicates) &&
		ids.Window <= base.MaxDelay.Milliseconds()
}

func hasRuns(ids *stored.IDs) bool { return len(ids.Runs) > 0 || ids.Depth != 0 }

func validID(id stored.ID, partitions int) bool {
	p := id.Place
	if p.Gone { // the topic may have had more partitions
		partitions = base.MaxPartitions
	}
	return !p.Delayed && !p.Hides && 0 <= p.Partition && int(p.Partition) < partitions && areCounts(p.Offset, p.Number)
}

func (a *adopter) validDelays(d *stored.Delays) bool {
	var filled uint64
	for i, q := range d.Partitions {
		if (a.from == nil && len(q.Runs) > 0) || !slices.IsSortedFunc(q.Records, stored.CompareDelayed) {
			return false
		}
		if a.isLinked() && len(q.Runs) > 0 {
			filled |= base.Bit(i)
			continue
		}
		for r := range a.delayed(i) {
			filled |= base.Bit(i)
			if !validDelayed(r) || r.Time.Number > d.Last {
				return false
			}
		}
	}
	return len(d.Partitions) == a.partitions && areCounts(d.Last) && filled != 0 && d.Blocked&^filled == 0
}

func validDelayed(d stored.Delayed) bool {
	return d.Record.CanBeDelayed() && areCounts(d.Time.Due, d.Time.Number)
}

func (a *adopter) adoptGroup(name string, g *stored.Group) error {
	if len(g.Places) != a.partitions || (len(g.Windows) != 0 && len(g.Windows) != a.partitions) {
		return malformed("number of partitions")
	}
	g.Members = nil
	g.Kept = nil
	g.Unlogged = base.Unlogged{}
	g.Claims = stored.NewClaims(a.partitions)
	g.InFlight = 0
	g.Redelivered = 0
	g.Offered = 0
	g.Quarantined = 0
	for i := range g.Places {
		if err := a.adoptProgress(name, g, i); err != nil {
			return fmt.Errorf("partition %d: %w", i, err)
		}
	}
	if err := a.adoptDeadLetters(name, g); err != nil {
		return err
	}
	if sets := g.Numbered | g.Resting | g.Suspects | g.SuspectLetters; sets>>a.partitions != 0 {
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
	if !validDropped(g.Dropped, a.partitions) {
		return malformed("range of dropped records")
	}
	return nil
}

func (a *adopter) adoptDeadLetters(name string, g *stored.Group) error {
	if a.isLinked() {
		return nil
	}
	deliveries := make([]int64, 0, len(g.Dead)+a.blocks.Letters[name].Len())
	for f := range a.deadLetters(name) {
		r := f.Record
		if !a.allows(r) || !validCause(g.Causes[r.Delivery]) { // Scan has validated the causes in blocks
			return malformed("dead letter")
		}
		deliveries = append(deliveries, r.Delivery)
		g.Places[r.Partition].Letters++
	}
	slices.Sort(deliveries)
	if len(slices.Compact(deliveries)) < len(deliveries) {
		return malformed("dead letter")
	}
	return nil
}

func (a *adopter) adoptRedeliveries(name string, p *stored.Progress, partition int) error {
	if a.isLinked() {
		return nil
	}
	p.Letters = 0
	for r := range a.redeliveries(name, partition) {
		p.Letters++
		if !a.allows(r) || r.Partition != partition || !isFailureCount(r.Attempt) {
			return malformed("dead letter")
		}
	}
	return nil
}

func (a *adopter) adoptProgress(name string, g *stored.Group, partition int) error {
	p := &g.Places[partition]
	if len(p.Offered) > 0 {
		g.Offered |= base.Bit(partition)
	}
	if err := a.adoptRedeliveries(name, p, partition); err != nil {
		return err
	}
	inRange := areCounts(p.Committed, p.Delivery, p.Since, p.Rests) && p.Delivery <= a.lastDelivery
	if !inRange || !isFailureCount(p.Failures) || !validRetries(p.Retries) || !validRetries(p.LetterRetries) {
		return malformed("delivery")
	}
	if len(g.Windows) == 0 {
		return nil
	}
	if !g.Widened && len(g.Windows[partition].Slots) > base.MaxEntries {
		return malformed("number of records in its window")
	}
	return a.adoptWindow(&g.Windows[partition], p)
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
func (a *adopter) allows(r base.ConsumerRecord) bool {
	return r.Topic == a.name &&
		0 <= r.Partition && r.Partition < a.partitions &&
		areCounts(r.Offset) &&
		base.ValidAttributes(r.Attributes) &&
		0 <= r.Attempt && r.Attempt <= math.MaxInt32 &&
		1 <= r.Delivery && r.Delivery <= a.lastDelivery
}

// adoptWindow also adds the window's redeliveries to the dead letters that p counts.
func (a *adopter) adoptWindow(w *stored.Window, p *stored.Progress) error {
	if !a.isLinked() {
		w.Records = 0
		w.Bytes = 0
	}
	hasHead := map[uint64]bool{}   // by the hash of a key
	hasRecord := map[uint64]bool{} // likewise: an entry that is no redelivery
	var last int64                 // number of the last entry
	for i := range w.Slots {
		e := &w.Slots[i]
		s := &e.State
		if !a.validEntry(e) || s.Number <= last {
			return malformed("record in its window")
		}
		last = s.Number
		a.resetEntry(e)
		backsOffBehindHead := hasHead[s.Key] && s.Rests != 0
		isMisplaced := hasRecord[s.Key] || backsOffBehindHead || s.Offset >= p.Committed
		holdsBackBehindHead := hasHead[s.Key] && (len(e.Backlog) > 0 || e.Shelved != nil)
		if holdsBackBehindHead || (!s.Letter && isMisplaced) {
			return malformed("order in its window")
		}
		hasHead[s.Key] = s.Key != 0
		if !s.Letter {
			hasRecord[s.Key] = s.Key != 0
		}
		if !a.isLinked() && !a.countEntry(e, w, p) {
			return malformed("record in its window")
		}
	}
	if last > w.Last || !areCounts(w.Last, w.Replays) {
		return malformed("number of records in its window")
	}
	return nil
}

// countEntry counts an entry and its held-back records, and reports whether these are valid.
func (a *adopter) countEntry(e *stored.Entry, w *stored.Window, p *stored.Progress) bool {
	s := &e.State
	if s.Letter {
		p.Letters++
	} else {
		w.Records++
		w.Bytes += s.Size
	}
	for h := range a.heldBack(e) {
		inRange := 0 <= h.Number && h.Number < p.Committed
		if isMalformed(h.Record) || s.Key == 0 || h.Record.KeyHash() != s.Key || !inRange {
			return false
		}
		w.Records++
		w.Bytes += h.Record.Size()
	}
	return true
}

func hasBlocks(e *stored.Entry) bool { return e.State.Stored != nil || e.Shelved != nil }

func (a *adopter) validEntry(e *stored.Entry) bool {
	s := &e.State
	inRange := areCounts(s.Offset, s.Rests) && isFailureCount(s.Failures) && validRetries(s.Retries)
	isReadable := a.from != nil || !hasBlocks(e)
	return !isMalformed(e.Record) && isReadable && inRange
}

// resetEntry ends the delivery of the entry, and derives its key and size anew.
func (a *adopter) resetEntry(e *stored.Entry) {
	e.Holder = 0
	e.State.Delivery = 0
	e.State.Since = 0
	e.State.Claim = stored.DeliveryClaim{}
	if !a.isLinked() {
		record := a.entryRecord(e)
		e.State.Key = record.KeyHash()
		e.State.Size = record.Size()
	}
}

func isMalformed(r stored.Record) bool { return !r.IsValid() }

func validCause(c stored.Cause) bool {
	isMemberValid := c.Member == "" || anyName.CheckName("member", c.Member) == nil
	return isReason(c.Reason) && areCounts(c.Time) && isMemberValid
}

func isReason(text string) bool {
	return len(text) <= base.MaxReason && broker.CheckUTF8("reason", text) == nil
}

func areCounts(numbers ...int64) bool {
	return !slices.ContainsFunc(numbers, func(n int64) bool { return n < 0 || n > maxCount })
}

func isFailureCount(n int) bool { return 0 <= n && n < math.MaxInt32 }
