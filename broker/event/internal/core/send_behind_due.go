package core

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// No timer publishes a delayed record, so it stays delayed while the workers are busy. A later send must not overtake
// it, because it may have the same key (EX-28). For example, a refund must not come before the charge that was due.
//
// So a send that has found room first publishes the due records of its partition. It moves only a few, because the
// others may be on a disk. If some are left, the new record swaps places with the first of them: that record takes the
// room in the log, and the new record is delayed until now.
//
// Invariants:
//
//   - Due records never make a send fail or wait, and a send that fails moves none.
//   - Neither the log nor the delays exceed their capacity by a swap.
//   - A record that has queued keeps its place before later sends, as it would in the log.

// queueBehindDue publishes due records before a record that has room in the log. If some are left, it delays that
// record, and returns true. records is as in [topicState.publishAt].
func (t *topicState) queueBehindDue(
	partition int, record stored.Record, id stored.IDHash, records int,
) (base.Receipt, bool) {
	now, p := t.broker.callTime(), &t.partitions[partition]
	for moved := (moveCount{}); t.hasDue(partition, now); {
		mayMove := t.delays.mayPublish(partition) // otherwise the disk is full, which also ends the sends
		hasSpareRoom := t.capacity-p.used(t.history.relieved()) > records
		isLast := !mayMove || !hasSpareRoom || records == 0 || moved.isEnough()
		if mayMove {
			moved.add(t.publishFirst(partition))
		}
		if isLast {
			receipt := t.delay(partition, record, id, timing{due: now, isRelative: true})
			t.delays.hasQueued = true
			return receipt, true
		}
	}
	return base.Receipt{}, false
}

// behindQueued returns a timing with which a delayed record overtakes no record that has queued. It changes only a
// not_before that has passed, so the record is due in any case.
func (t *topicState) behindQueued(when timing) timing {
	if t.delays != nil && t.delays.hasQueued {
		if now := t.broker.callTime(); when.due < now {
			when.due, when.isRelative = now, true
		}
	}
	return when
}

// hasDue reports whether the partition has a due record that a send must not overtake. A record in a damaged block
// does not count, because it may never come (FI-10).
func (t *topicState) hasDue(partition int, now int64) bool {
	d := t.delays
	return d != nil && d.partitions[partition].due() <= now && d.quarantined&base.Bit(partition) == 0 &&
		t.replicated.sendsBehindDue()
}
