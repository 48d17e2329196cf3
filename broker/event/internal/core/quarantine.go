package core

import (
	"fmt"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// If a call of a file needs a damaged block, the file puts the partition in quarantine, and repeats the call (FI-10). A
// quarantine is a call of its own, because other processes replay the calls without reading the same blocks.

// A Reading says for what a call reads a block.
type Reading struct {
	Topic     string // empty if the call has read no block that a quarantine would spare
	Group     string // empty for the delayed records of the partition
	Partition int
}

// LastReading returns for what the current call has last read a block. It also works after a panic.
func (r *Replicated) LastReading() Reading { return r.reading }

// blocksOf returns the reader for records that the group of the current call needs in this partition.
func (t *topicState) blocksOf(partition int) remote.BlockReader {
	r := t.replicated
	r.reading = Reading{}
	if r.call.Group != "" {
		r.reading = Reading{t.name, r.call.Group, partition}
	}
	return r.blocks
}

// delayedBlocksOf returns the reader for the delayed records of the partition.
func (t *topicState) delayedBlocksOf(partition int) remote.BlockReader {
	r := t.replicated
	r.reading = Reading{t.name, "", partition}
	return r.blocks
}

// Quarantine keeps the group from taking records of the partition, or keeps its delayed records from being published.
// If the group is kept already, a settlement needs the block, and so Quarantine ends the partition's deliveries. It
// reports whether it has changed something.
func (r *Replicated) Quarantine(where Reading) bool {
	t, g := r.findGroup(where.Topic, where.Group)
	if t == nil || t.checkPartition(where.Partition) != nil {
		return false
	}
	mask := base.Bit(where.Partition)
	switch {
	case where.Group == "" && t.delays != nil:
		isNew := t.delays.quarantined&mask == 0
		t.delays.quarantined |= mask
		return isNew
	case g == nil:
		return false
	}
	if hadSuspects := g.keys.acquit(where.Partition); hadSuspects || g.quarantined&mask == 0 {
		g.quarantined |= mask
		return true
	}
	isThere := func(e *entry) bool { return e.partition == where.Partition }
	if g.inFlight&mask == 0 && len(g.keys.inFlightWhere(isThere)) == 0 {
		return false
	}
	g.keys.release(isThere)
	g.revoke(mask, 0)
	return true
}

// acquit makes the partition's waiting suspects ordinary records, because all partitions share the queue of suspects.
// It reports whether there were some. k may be nil.
func (k *keyState) acquit(partition int) (found bool) {
	if k == nil {
		return false
	}
	suspects := k.suspects
	k.suspects = nil
	for _, e := range suspects {
		e.Suspect = e.partition != partition
		found = found || !e.Suspect
		k.enqueue(e)
	}
	return found
}

// liftQuarantine lets the group try the blocks again, because the cause may be gone.
func (t *topicState) liftQuarantine(g *group) {
	g.quarantined = 0
	if t.delays != nil {
		t.delays.quarantined = 0
	}
}

// quarantined returns the partitions in which damage holds up records of the group.
func (t *topicState) quarantined(g *group) uint64 {
	if t.delays == nil {
		return g.quarantined
	}
	return g.quarantined | t.delays.quarantined
}

// isShutOut reports whether all partitions from which the member takes records are in quarantine.
func (t *topicState) isShutOut(m *member) bool {
	partitions := m.owned
	if m.group.keys != nil {
		partitions = base.AllPartitions >> (base.MaxPartitions - len(t.partitions))
	}
	return partitions != 0 && partitions&^m.group.quarantined == 0
}

// checkQuarantine fails a call that asks for records, before it has any effect. It does so if the member is shut out.
// A member without rules has no service that would log the quarantine, so its call also fails if it has nothing else
// to do.
func (t *topicState) checkQuarantine(m *member, settles bool, now int64) error {
	if m == nil || t.quarantined(m.group) == 0 {
		return nil
	}
	held := t.quarantined(m.group)
	if m.group.keys == nil {
		held &= m.owned
	}
	if t.isShutOut(m) || held != 0 && m.rules == nil && !settles && t.readyAt(m, now) > now {
		return t.quarantineError(m.group)
	}
	return nil
}

// isStranded reports whether the group is not idle only because of a quarantine.
func (t *topicState) isStranded(g *group) bool {
	if t.quarantined(g) == 0 || t.isIdle(g) {
		return false
	}
	busy := g.ready | g.deliveries.toRedeliver
	for i, w := range g.keys.allWindows() {
		if len(w.entries) > 0 {
			busy |= base.Bit(i)
		}
	}
	return busy&^g.quarantined == 0 && t.nextDue(^g.quarantined) == base.Never
}

func (t *topicState) quarantineError(g *group) error {
	return &remote.DamageError{Cause: fmt.Sprintf("a damaged block holds up the partitions %v of topic %q for group %q",
		base.Partitions(t.quarantined(g)), t.name, g.name)}
}
