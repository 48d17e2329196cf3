package core

import (
	"fmt"
	"math/bits"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A file or a cluster keeps most records in blocks, and a block can be damaged. A worker's call takes records from many
// partitions, so one damaged block would fail every such call. Skipping the block would lose records and break their
// order. So the group stops taking records from that partition alone: the partition is in quarantine (FI-10).
//
// For example, Next reads a record of partition 2, and finds its block damaged. The home abandons the call, and asks
// [Replicated.LastBlockUse] what it was reading. It passes the answer to [Replicated.Quarantine], and repeats Next,
// which now takes records from the other partitions.
//
// Invariants:
//
//   - A quarantine deletes no record. A join lifts it, so that the group tries the block again.
//   - It applies to one group, because another group may be past the block. Only a quarantine of delayed records
//     applies to the whole topic.
//   - In a file, it is a separate call in the journal. Other processes replay calls without reading blocks, so they
//     would not notice the damage themselves.

// A BlockUse says why a call reads a block, and so what to put in quarantine if the block is damaged.
type BlockUse struct {
	Topic     string // empty if no quarantine would help the call
	Group     string // empty for the delayed records of the partition
	Partition int
	Entry     int64 // the number of an entry of the partition's window, or 0
}

// LastBlockUse returns why the current call has last read a block. It also works after a panic.
func (r *Replicated) LastBlockUse() BlockUse { return r.blockUse }

// useBlocks records that the group of the current call needs a block of this partition, and returns the reader.
func (p *partition) useBlocks(entry int64) remote.BlockReader {
	r := p.topic.replicated
	r.blockUse = BlockUse{}
	if r.call.Group != "" {
		r.blockUse = BlockUse{p.topic.name, r.call.Group, p.index, entry}
	}
	return r.blocks
}

// useBlocksForResult is useBlocks for a record that [Call.skipsPayloads] leaves out.
func (p *partition) useBlocksForResult(entry int64) remote.BlockReader {
	blocks := p.useBlocks(entry)
	if p.topic.replicated.call.ReplaySkipsPayloads {
		return stored.WithoutReadCache(blocks)
	}
	return blocks
}

// useDelayedBlocks is useBlocks for the delayed records of the partition.
func (p *partition) useDelayedBlocks() remote.BlockReader {
	p.topic.replicated.blockUse = BlockUse{Topic: p.topic.name, Partition: p.index}
	return p.topic.replicated.blocks
}

// isFirstDamaged reports whether the queue begins with an item that cannot be read. It is for calls that only describe.
func (r *Replicated) isFirstDamaged(q *block.Queue) bool {
	if q == nil || q.Len() == 0 {
		return false
	}
	_, err := q.At(r.blocks, q.First)
	return err != nil
}

// Quarantine keeps the group from taking records of the partition, or keeps the partition's delayed records from being
// published. If the partition is in quarantine already, only a settlement can need the block, so Quarantine ends that
// delivery. It reports whether it has changed something.
func (r *Replicated) Quarantine(use BlockUse) bool {
	t, g := r.Broker.topics.findGroup(use.Topic, use.Group)
	if t == nil || t.checkPartition(use.Partition) != nil {
		return false
	}
	mask := base.Bit(use.Partition)
	switch {
	case use.Group == "" && t.delays != nil:
		isNew := t.delays.quarantined&mask == 0
		t.delays.quarantined |= mask
		return isNew
	case g == nil:
		return false
	}
	needsBlock := func(e *entry) bool { return e.partition == use.Partition && e.Number == use.Entry }
	changed := g.quarantined&mask == 0
	// The group already takes nothing from the partition, so a record in flight has needed the block. Unless its
	// delivery ends, the repeated call would fail in the same way.
	if !changed && (g.inFlight&mask != 0 || len(g.keys.inFlightWhere(needsBlock)) > 0) {
		g.keys.release(needsBlock)
		g.revoke(mask, 0)
		changed = true
	}
	g.quarantined |= mask
	return g.keys.clearSuspects(use.Partition) || changed
}

// clearSuspects makes the partition's waiting suspects ordinary records. All partitions share one queue of suspects, so
// the group would otherwise take them in spite of the quarantine. It reports whether there were any. k may be nil.
func (k *keyState) clearSuspects(partition int) bool {
	if k == nil {
		return false
	}
	removed := k.removeSuspects(partition)
	for _, e := range removed {
		e.setSuspicion(cleared)
		k.enqueue(e)
	}
	return len(removed) > 0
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

// checkQuarantine fails a call that asks for records if all partitions are in quarantine. A member without rules has
// no service that would log a quarantine, so its call also fails if it has nothing else to do. m may be nil.
func (t *topicState) checkQuarantine(m *member, settles bool, now int64) error {
	if m == nil || t.quarantined(m.group) == 0 || m.group.isPaused() {
		return nil
	}
	g := m.group
	isTotal := bits.OnesCount64(g.quarantined) == len(t.partitions)
	mustBeTold := m.rules == nil && t.quarantined(g)&m.owned != 0 && !settles
	if isTotal || (mustBeTold && t.readyAt(m, now) > now) {
		return t.quarantineError(g)
	}
	return nil
}

// hasOnlyQuarantined reports whether a quarantine holds up all records of a group that is not idle.
func (t *topicState) hasOnlyQuarantined(g *group) bool {
	if t.quarantined(g) == 0 {
		return false
	}
	busy := g.ready | g.deliveries.toRedeliver
	for i := range t.partitions {
		hasDelayed := t.delays != nil && t.delays.partitions[i].count > 0 && t.delays.quarantined&base.Bit(i) == 0
		if hasDelayed || len(g.window(i).entries) > 0 {
			busy |= base.Bit(i)
		}
	}
	return busy&^g.quarantined == 0
}

func (t *topicState) quarantineError(g *group) error {
	return &remote.DamageError{Cause: fmt.Sprintf("a damaged block holds up the partitions %v of topic %q for group %q",
		base.Partitions(t.quarantined(g)), t.name, g.name), InCluster: !t.replicated.isFile()}
}
