package core

import (
	"math"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// Runnable returns the member's records in flight and, for each partition, those that it could take next, which have no
// delivery (SV-41). If there are none, but a back-off ends within the horizon, one record without an attempt stands for
// that. It also returns, for each partition, an offset above all records that were sent without a delay. The broker
// must be in memory.
func (c *Consumer) Runnable(horizon time.Duration) (records []base.ConsumerRecord, ends []int64) {
	t, m, err := c.lockMember(nil)
	if err != nil {
		return nil, nil
	}
	defer t.mu.Unlock()
	now := t.broker.now()
	for i := range t.partitions {
		end := t.partitions[i].end()
		if t.hasDue(i, now) { // sends that have returned may queue among the delayed records
			end += int64(t.delays.partitions[i].count)
		}
		ends = append(ends, end)
	}
	m.group.ensureDeliveries()
	if m.group.keys != nil {
		records = m.group.keys.runnable(m)
	} else {
		records = t.runnableByPartition(m, now)
	}
	// A delayed record counts only when it is due, because periodic jobs would never end.
	if len(records) == 0 && (t.readyAt(m, now) <= now || t.retriesAt(m, now) <= now+horizon.Milliseconds()) {
		records = append(records, base.ConsumerRecord{Offset: math.MaxInt64})
	}
	return records, ends
}

// retriesAt returns when the first back-off of the member's records ends, or [base.Never].
func (t *topicState) retriesAt(m *member, now int64) int64 {
	switch {
	case m.group.isPaused():
	case m.group.keys != nil:
		return m.group.keys.readyAt()
	default:
		if _, left := t.available(m, now); left > 0 {
			return now + left
		}
	}
	return base.Never
}

func (k *keyState) runnable(m *member) (records []base.ConsumerRecord) {
	add := func(partition int, offset int64, failures int, delivery int64) {
		r := base.ConsumerRecord{Partition: partition, Offset: offset, Attempt: failures + 1, Delivery: delivery}
		records = append(records, r)
	}
	for _, e := range k.inFlight {
		if e.holder == m {
			add(e.partition, e.Offset, e.Failures, e.Delivery)
		}
	}
	if k.group.isPaused() {
		return records
	}
	for _, i := range base.Partitions(k.busyWindows()) {
		if ready := k.windows[i].ready; len(ready) > 0 {
			add(i, ready[0].Offset, ready[0].Failures, 0)
		}
		if k.opensAt(i) == 0 {
			var next entry
			k.readNext(&next, i)
			add(i, next.Offset, 0, 0)
		}
	}
	return records
}

func (t *topicState) runnableByPartition(m *member, now int64) (records []base.ConsumerRecord) {
	g := m.group
	d := g.deliveries
	var available uint64
	if !g.isPaused() {
		available, _ = t.available(m, now)
	}
	for _, i := range base.Partitions(available | g.inFlight) {
		var r base.ConsumerRecord
		switch mask := base.Bit(i); {
		case g.inFlight&mask == 0:
			t.partitions[i].readNext(&r, g, d.toRedeliver&mask != 0)
		case g.holder(i) == m:
			t.partitions[i].readNext(&r, g, d.redelivering&mask != 0)
			r.Delivery = d.progress[i].delivery
		default:
			continue
		}
		records = append(records, r)
	}
	return records
}
