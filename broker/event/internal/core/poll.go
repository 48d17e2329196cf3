package core

import (
	"math/bits"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// Poll puts the member's next records in flight, and appends them to dst. need is their size in bytes. If need is
// greater than room, and room is not [base.AnyRoom], Poll takes no record.
func (c *Consumer) Poll(dst []base.Record, maxRecords, room int) (records []base.Record, need int, err error) {
	if c.topic.isStale() {
		var err error
		if c, err = c.lookUp(); err != nil {
			return dst, 0, err
		}
	}
	if err := broker.CheckRange("max_records", maxRecords, 1, base.MaxRecords); err != nil {
		return dst, 0, err
	}
	t := c.topic.state
	t.mu.Lock()
	m := c.find()
	if m != nil && !m.group.isPaused() {
		if t.delays != nil {
			t.publishDue(c.topic.broker.callTime())
		}
		dst, need = t.poll(dst, m, maxRecords, room)
	}
	t.mu.Unlock()
	return dst, need, c.checkMissing(m)
}

// poll puts at most limit records in flight: one from each of the member's lowest available partitions (EB-12).
//
// It takes only the record at the committed offset, and only an ack moves that offset. So no record overtakes another.
func (t *topicState) poll(dst []base.Record, m *member, limit, room int) (records []base.Record, need int) {
	g := m.group
	withRecord := m.owned & g.ready // a partition has one owner, so no other member of the group gets its record
	// A second record must wait until the first is acknowledged. Only a file or a cluster has quarantined partitions.
	blocked := g.inFlight | g.quarantined
	chosen := lowest(withRecord&^blocked, limit)
	if room != base.AnyRoom {
		need = t.pollSize(g, chosen)
		if need > room {
			return dst, need
		}
	}
	g.inFlight |= chosen
	if g.deliveries != nil {
		g.deliveries.numbered &^= chosen // a polled record has no delivery number, unlike a record from Next
	}
	return t.appendRecords(dst, g, chosen), need
}

// lowest returns the subset of the lowest partitions, at most limit of them.
func lowest(set uint64, limit int) uint64 {
	rest := set
	for ; rest != 0 && limit > 0; limit-- {
		rest &= rest - 1
	}
	return set &^ rest
}

// pollSize returns how many bytes the next records of the chosen partitions take in the caller's buffer.
func (t *topicState) pollSize(g *group, chosen uint64) int {
	need := 0
	for ; chosen != 0; chosen &= chosen - 1 {
		i := bits.TrailingZeros64(chosen)
		need += base.RecordOverhead + len(t.partitions[i].record(g.committed[i]).Payload())
	}
	return need
}

// appendRecords appends the record at the committed offset of each chosen partition, in ascending order.
func (t *topicState) appendRecords(dst []base.Record, g *group, chosen uint64) []base.Record {
	n := len(dst)
	if need := n + bits.OnesCount64(chosen); need <= cap(dst) {
		dst = dst[:need]
	} else {
		dst = append(make([]base.Record, 0, need), dst...)[:need]
	}
	for ; chosen != 0; chosen &= chosen - 1 {
		i := bits.TrailingZeros64(chosen)
		r := &dst[n] // set field by field, because a composite literal would be copied
		r.Topic = t.name
		r.Partition = i
		r.Offset = g.committed[i]
		if log := &t.partitions[i].log; log.Has(r.Offset) { // saves the call of record, which is not inlined
			r.Payload = log.At(r.Offset).content().Payload()
		} else {
			r.Payload = t.partitions[i].record(r.Offset).Payload()
		}
		n++
	}
	return dst
}

// Settle acknowledges a polled record, or retries it if commit is false. It reports whether the record was in flight.
func (c *Consumer) Settle(partition int, offset int64, commit bool) (bool, error) {
	if c.topic.isStale() {
		var err error
		if c, err = c.lookUp(); err != nil {
			return false, err
		}
	}
	t := c.topic.state
	if err := t.checkPosition(partition, offset); err != nil {
		return false, err
	}
	t.mu.Lock()
	m := c.find()
	ended := m != nil && t.settleOffset(m, partition, offset, commit)
	if ended {
		t.finish(m.group)
	}
	t.mu.Unlock()
	return ended, c.checkMissing(m)
}

// AckMany acknowledges polled records in one step, and appends the results to dst.
func (c *Consumer) AckMany(dst []bool, positions []base.Position) ([]bool, error) {
	if c.topic.isStale() {
		var err error
		if c, err = c.lookUp(); err != nil {
			return dst, err
		}
	}
	if err := broker.CheckCount("positions", len(positions), base.MaxBatch); err != nil {
		return dst, err
	}
	t := c.topic.state
	for i, p := range positions {
		if err := t.checkPosition(p.Partition, p.Offset); err != nil {
			return dst, base.InvalidItem(err, "positions", "position", i)
		}
	}
	acked := slices.Grow(dst, len(positions))
	t.mu.Lock()
	m := c.find()
	for _, p := range positions {
		acked = append(acked, m != nil && t.settleOffset(m, p.Partition, p.Offset, true))
	}
	if m != nil {
		t.finish(m.group)
	}
	t.mu.Unlock()
	if err := c.checkMissing(m); err != nil {
		return dst, err
	}
	return acked, nil
}

// settleOffset is the rule of ack and retry (EB-13). If the member holds the partition and exactly this offset is in
// flight, it ends the delivery and returns true. Otherwise it changes nothing. With commit, the group moves on to the
// next record. Without it, the attempt has failed (EX-05), and the next poll returns the same record.
func (t *topicState) settleOffset(m *member, partition int, offset int64, commit bool) bool {
	g := m.group
	held := m.owned
	if d := g.deliveries; d != nil { // the holder differs from the owner only in a hand-over (EX-20)
		held = d.heldBy(m) &^ d.redelivering
	}
	mask := base.Bit(partition)
	if held&g.inFlight&mask == 0 || g.committed[partition] != offset {
		return false
	}
	g.inFlight &^= mask
	if m.handingOver != 0 {
		g.deliveries.endHandOvers(mask)
	}
	if commit {
		g.counters.Acknowledged++
		t.partitions[partition].commit(g)
	} else {
		g.counters.Failed++
		p := &g.ensureDeliveries().progress[partition]
		failAttempt(&p.failures)
		p.retries.Reason = ""
	}
	g.wake(partition)
	return true
}
