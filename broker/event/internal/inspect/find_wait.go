package inspect

import (
	"errors"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A groupFinding is the state of a record in a group, with the position at which the group has the record. After a
// salvage, that may differ from its position in the log.
type groupFinding struct {
	base.GroupRecordStatus
	group core.GroupView
	found core.Found
}

// readContent returns the first sound copy of the record with the id, or nil.
func readContent(v core.View, id string, found core.Found, groups []groupFinding) (record *base.ConsumerRecord) {
	// After a salvage or a copy to other partitions, the position of a dead letter may belong to another record.
	keep := func(r base.ConsumerRecord, exists bool) {
		if exists && r.ID() == id {
			r.Attempt, r.Delivery = 0, 0
			record = &r
		}
	}
	unlessDamaged(func() { keep(v.Content(found)) })
	for _, g := range groups {
		if record == nil && g.found.Offset >= 0 && (isUnsettled(g.State) || g.Delivery != 0) {
			unlessDamaged(func() { keep(g.group.Content(id, g.found)) })
		}
	}
	return record
}

func isUnsettled(s base.RecordState) bool {
	return s == base.StateDelayed || s == base.StateWaiting || s == base.StateRunning || s == base.StateRetrying
}

// explain sets WaitsFor and Head. record is nil if no copy is sound.
func (g *groupFinding) explain(record *base.ConsumerRecord) {
	if !isUnsettled(g.State) {
		return
	}
	var head *core.Pending
	if record != nil && g.State != base.StateDelayed {
		inGroup := *record
		inGroup.Offset = g.found.Offset
		unlessDamaged(func() { head = g.group.Head(&inGroup) })
	}
	if head != nil {
		g.Head = describeHead(g.group, head)
	}
	switch {
	case g.State == base.StateRunning:
		g.WaitsFor = base.WaitHandler
	case record == nil: // no quarantine shows the damage until a member has tried to read the record
		g.WaitsFor = base.WaitSalvage
	default:
		g.WaitsFor = g.group.WaitsFor(g.found, head)
	}
}

func describeHead(g core.GroupView, head *core.Pending) *base.HeadStatus {
	var record base.ConsumerRecord
	unlessDamaged(func() { record = g.Read(head) })
	p := newPendingRecord(head, record)
	return &base.HeadStatus{
		Offset: head.Offset, ID: record.ID(), Attempt: head.Failures + 1,
		Reason: p.Reason, Member: p.Member, Since: p.Since, RestsUntil: p.RestsUntil,
	}
}

// unlessDamaged calls read, which ends early at a damaged block. An operator needs the state of a record most when its
// content is lost. Any other failure of a block still fails the call.
func unlessDamaged(read func()) {
	var err error
	func() {
		defer remote.CatchBlockError(&err)
		read()
	}()
	if err != nil && !errors.Is(err, broker.ErrDamaged) {
		panic(remote.BlockError{Err: err})
	}
}
