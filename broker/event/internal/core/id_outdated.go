package core

import (
	"math"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A dead letter is outdated if a later record has taken its id (EX-55). The group must record that when it happens,
// because the dead letter outlives all that the topic knows about the later record.

// How many of a group's last dead letters in blocks a new record is compared with. Each block costs a search of its
// filter, so without a limit an outage would slow down every send with an id.
const (
	searchRecent = 1024
	searchAll    = math.MaxInt
)

// outdateDeadLetters marks the dead letters that have the id of a new record. ids may be nil.
func (ids *idState) outdateDeadLetters(record stored.Record, depth int) {
	if !ids.tracksOutdated() {
		return
	}
	for _, g := range ids.groupIndex.hadDeadLetters {
		d := g.deliveries
		if d.dead.byID == nil && d.deadOnDisk == nil {
			continue
		}
		id := record.Frame().ID()
		ids.markOutdated(d, d.dead.byID[id]...)
		ids.markOutdated(d, d.deadOnDisk.DeliveriesWithID(ids.replicated.blockReader(), id, depth)...)
	}
}

// tracksOutdated is false on a full disk, where a call that needs more disk would fail. ids may be nil.
func (ids *idState) tracksOutdated() bool {
	return ids != nil && ids.replicated.tracksOutdatedLetters() && !ids.replicated.isDiskFull()
}

func (ids *idState) markOutdated(d *deliveryState, deliveries ...int64) {
	for _, delivery := range deliveries {
		if d.outdated == nil {
			d.outdated = map[int64]bool{}
		}
		if ids.replicated != nil && !d.outdated[delivery] {
			ids.replicated.Estimate.AddOutdated()
		}
		d.outdated[delivery] = true
	}
}

// hasSuccessor reports whether the topic remembers the id of the group's record for a later published record. It
// returns false if a block is damaged, because that must not stop the settlement.
func (ids *idState) hasSuccessor(g *group, r *base.ConsumerRecord) bool {
	if r.ID() == "" {
		return false
	}
	var damage error
	defer func() {
		if damage != nil { // another process may have that block in its cache
			stored.MarkUncached(ids.replicated.blockReader())
		}
	}()
	defer remote.CatchBlockError(&damage)
	place, found := ids.findPlace(stored.HashID(r.ID()))
	at := base.Position{Partition: int(place.Partition), Offset: place.Offset}
	if !found || place.Delayed || place.Gone || at == (base.Position{Partition: r.Partition, Offset: r.Offset}) {
		return false
	}
	return !g.mayBeRenumbered(at) && ids.isRemembered(place)
}

// IsOutdated reports whether a later record has taken the id of the dead letter with this number.
func (v GroupView) IsOutdated(delivery int64) bool { return v.group.deliveries.outdated[delivery] }
