package inspect

import (
	"cmp"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
)

// urgentFirst has the states in the order in which they decide the state of a whole result.
var urgentFirst = []base.RecordState{
	base.StateDelayed, base.StateDeadLetter, base.StateRetrying, base.StateRunning, base.StateWaiting,
	base.StateDropped, base.StateUnknown, base.StateHandled,
}

// Find returns what has become of the record with this id (EX-55, EX-64).
func Find(b *core.Broker, topic, id string) (base.RecordStatus, error) {
	if err := cmp.Or(b.CheckOpen(), base.CheckNamedID(id)); err != nil {
		return base.RecordStatus{}, err
	}
	v, err := b.View(topic)
	if err != nil {
		return base.RecordStatus{}, err
	}
	defer v.Close()
	groups := v.Groups()
	found, isRemembered := v.FindID(id)
	status := base.RecordStatus{State: base.StateUnknown}
	switch {
	case !isRemembered:
		found.Position = lastDeadLetter(groups, id)
	case found.Due != 0:
		status.State = base.StateDelayed
		status.Due = time.UnixMilli(found.Due)
	case found.Offset == base.Delayed:
		status.State = base.StateDropped
	case len(groups) == 0 && v.IsRetained(found.Position):
		status.State = base.StateWaiting
	}
	status.Partition = found.Partition
	status.Offset = found.Offset
	var deciding []base.RecordState
	findings := make([]groupFinding, len(groups))
	for i, g := range groups {
		inGroup := groupFinding{base.GroupRecordStatus{State: status.State}, g, found}
		if found.Offset >= 0 && isRemembered {
			inGroup.GroupRecordStatus, inGroup.found = findRemembered(g, id, found)
		} else if found.Offset >= 0 {
			inGroup.GroupRecordStatus = cmp.Or(findDeadLetter(g, id, found.Position), inGroup.GroupRecordStatus)
			if inGroup.Delivery != 0 && g.IsOutdated(inGroup.Delivery) {
				inGroup.State = base.StateUnknown
			}
		}
		inGroup.Name = g.Name()
		findings[i] = inGroup
		hasMissed := inGroup.State == base.StateDropped || inGroup.State == base.StateUnknown
		if isLate := hasMissed && found.Offset >= 0 && g.IsLate(found.Position); !isLate {
			deciding = append(deciding, inGroup.State)
		}
	}
	status.Record = readContent(v, id, found, findings)
	for _, inGroup := range findings {
		inGroup.explain(status.Record)
		status.Groups = append(status.Groups, inGroup.GroupRecordStatus)
	}
	if len(deciding) > 0 {
		status.State = slices.MinFunc(deciding, func(a, b base.RecordState) int {
			return slices.Index(urgentFirst, a) - slices.Index(urgentFirst, b)
		})
	}
	return status, nil
}

// lastDeadLetter returns the position of the id's dead letter with the highest delivery number, or -1 and -1. An
// outdated dead letter counts only if all are outdated.
func lastDeadLetter(groups []core.GroupView, id string) base.Position {
	var current base.ConsumerRecord
	last := base.ConsumerRecord{Partition: -1, Offset: -1}
	for _, g := range groups {
		for f := range g.DeadLettersWithID(id) {
			if f.Record.Delivery > last.Delivery {
				last = f.Record
			}
			if f.Record.Delivery > current.Delivery && !g.IsOutdated(f.Record.Delivery) {
				current = f.Record
			}
		}
	}
	last = cmp.Or(current, last)
	return base.Position{Partition: last.Partition, Offset: last.Offset}
}

// findRemembered returns the state of a published record, and the position at which the group has it.
func findRemembered(g core.GroupView, id string, record core.Found) (base.GroupRecordStatus, core.Found) {
	status := findAt(g, id, record)
	if status.State == base.StateUnknown {
		if old, found := g.FindRenumbered(id, record); found {
			return findAt(g, id, old), old
		}
	}
	return status, record
}

// findAt returns the first state that holds at the record's position.
func findAt(g core.GroupView, id string, record core.Found) base.GroupRecordStatus {
	at := record.Position
	if copies := g.PendingAt(at); len(copies) > 0 {
		p := copies[0]
		status := base.GroupRecordStatus{State: base.StateRetrying, Attempt: p.Failures + 1, Reason: p.Reason}
		if p.Member != "" {
			status.State = base.StateRunning
		}
		return status
	}
	if g.IsUnsettled(record) {
		return base.GroupRecordStatus{State: base.StateWaiting}
	}
	return cmp.Or(findDeadLetter(g, id, at), base.GroupRecordStatus{State: g.Ending(at)})
}

// findDeadLetter returns the record's dead letter with the highest delivery number, or the zero value.
func findDeadLetter(g core.GroupView, id string, at base.Position) (last base.GroupRecordStatus) {
	for f := range g.DeadLettersWithID(id) {
		if r := &f.Record; r.Partition == at.Partition && r.Offset == at.Offset && r.Delivery > last.Delivery {
			last = base.GroupRecordStatus{
				State: base.StateDeadLetter, Attempt: r.Attempt, Reason: f.Reason, Delivery: r.Delivery,
			}
		}
	}
	return last
}
