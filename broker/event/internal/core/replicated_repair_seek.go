package core

import (
	"cmp"
	"fmt"
	"sort"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// RepairSeek is Seek of [remote.Repairer]. With onlyPlans, it is PlanSeek.
func (r *Replicated) RepairSeek(topic, group string, s *remote.Seek, onlyPlans bool) (remote.SeekResult, error) {
	t, g, err := r.Broker.lockKnownGroup(topic, group)
	if err != nil {
		return remote.SeekResult{}, err
	}
	defer t.mu.Unlock()
	chosen, err := t.chosenPartitions(s)
	if err != nil {
		return remote.SeekResult{}, err
	}
	var result remote.SeekResult
	if len(s.Agreed) > 0 {
		result.Steps, result.Refusal = t.recountSeek(g, s)
	} else if result.Steps, err = t.planSeek(g, s, chosen); err != nil {
		return remote.SeekResult{}, err
	}
	if !onlyPlans && len(result.Steps) > 0 {
		var to []base.Position
		for _, step := range result.Steps {
			to = append(to, base.Position{Partition: step.Partition, Offset: step.To})
		}
		t.seek(g, to...)
		t.finish(g)
	}
	result.Left = t.countBacklog(g, chosen)
	return result, nil
}

// chosenPartitions validates the partitions of the seek and of its agreed steps, and returns the former.
func (t *topicState) chosenPartitions(s *remote.Seek) ([]int, error) {
	for i, step := range s.Agreed {
		if err := t.checkPartition(step.Partition); err != nil {
			return nil, err
		}
		if i > 0 && step.Partition <= s.Agreed[i-1].Partition { // a second step would find the log trimmed
			return nil, remote.ErrMalformed
		}
	}
	if s.Partition != nil {
		return []int{*s.Partition}, t.checkPartition(*s.Partition)
	}
	return base.Partitions(base.AllPartitions)[:len(t.partitions)], nil
}

// planSeek returns a step for each of the partitions in which the seek changes something.
func (t *topicState) planSeek(g *group, s *remote.Seek, partitions []int) (steps []remote.SeekStep, err error) {
	positions := t.describePartitions(g)
	for _, i := range partitions {
		to, stays, err := t.repairTarget(g, &t.partitions[i], positions[i].Committed, s)
		if err != nil {
			return nil, err
		}
		if stays {
			continue
		}
		step := g.countStep(i, positions[i].Committed, to)
		if movesGroup(step) || (s.To == remote.ToOffset && g.isFailing(positions[i])) {
			steps = append(steps, step)
		}
	}
	return steps, nil
}

// repairTarget is seekTarget for the command.
func (t *topicState) repairTarget(g *group, p *partition, committed int64, s *remote.Seek) (int64, bool, error) {
	switch s.To {
	case remote.ToEarliest:
		if t.history == nil && !t.replicated.rewindsToWindows() {
			return p.oldest(), false, nil
		}
		return t.seekTarget(g, p, committed, 0)
	case remote.ToTime:
		if err := base.CheckStart(s.Offset); err != nil {
			return 0, false, err
		}
		return t.seekTarget(g, p, committed, s.Offset)
	case remote.ToEnd:
		return p.end(), false, nil
	case remote.ToOffset:
	}
	if fault := p.offsetFault(s.Offset); fault != "" {
		return 0, false, base.Invalid("offset", "%s", fault)
	}
	return s.Offset, false, nil
}

// recountSeek returns the agreed steps that are still needed, with their current counts, or why they are refused.
func (t *topicState) recountSeek(g *group, s *remote.Seek) (steps []remote.SeekStep, refusal string) {
	positions := t.describePartitions(g)
	for _, plan := range s.Agreed {
		i := plan.Partition
		if t.history != nil && s.To != remote.ToOffset { // it may drop records while the operator reads the plan
			plan.To = max(plan.To, t.partitions[i].firstReadable())
		}
		// Workers go on while the operator reads the plan, so its counts are out of date. If they have passed the
		// target of a skip, the same offset would now rewind the group, to which the operator has not agreed.
		step := g.countStep(i, positions[i].Committed, plan.To)
		hasPassed := plan.Repeated == 0 && step.Repeated > 0
		isNeeded := movesGroup(step) || (!movesGroup(plan) && g.isFailing(positions[i]))
		switch {
		case !isNeeded, hasPassed && step.Skipped == 0:
			continue
		case step.Skipped > plan.Skipped:
			refusal = fmt.Sprintf("the group has moved back in partition %d", i)
		case hasPassed: // only a group ordered by key can both skip and repeat
			refusal = fmt.Sprintf("the workers have settled later records of partition %d, which would come again", i)
		}
		if refusal = cmp.Or(refusal, t.partitions[i].offsetFault(plan.To)); refusal != "" {
			return nil, refusal // the group moves in all partitions or in none
		}
		steps = append(steps, step)
	}
	return steps, ""
}

func movesGroup(step remote.SeekStep) bool { return step.Skipped > 0 || step.Repeated > 0 }

// isFailing reports whether a seek to the committed offset ends a back-off, and nothing else.
func (g *group) isFailing(p base.GroupPartition) bool {
	return g.keys == nil && p.Attempts > 0 && !p.InFlight
}

// offsetFault says why a group cannot continue at the offset (EX-09), or returns "" if it can.
func (p *partition) offsetFault(offset int64) string {
	earliest := p.firstReadable()
	end := p.end()
	if earliest <= offset && offset <= end {
		return ""
	}
	return fmt.Sprintf("partition %d allows %d (earliest) through %d (end), but not %d",
		p.index, earliest, end, offset)
}

// countStep counts the records that a seek to this offset would skip and repeat. It reads blocks of a file only if
// the offset is in a window, so damaged records can be skipped.
func (g *group) countStep(partition int, from, to int64) remote.SeekStep {
	read := g.committed[partition]
	step := remote.SeekStep{
		Partition: partition, From: from, To: to, Skipped: max(to-read, 0), Repeated: max(read-to, 0),
	}
	// The window's records are below read, but are not settled. So the seek skips those before the offset, and the
	// others are no repetitions.
	w := g.window(partition)
	before := w.records
	if to < read {
		before = w.countBefore(to, w.heldBackOffset)
	}
	step.Skipped += int64(before)
	step.Repeated -= int64(w.records - before)
	return step
}

// countBefore returns the number of the window's records before the offset, without redeliveries. offsetOf reads the
// offset of a held-back record.
func (w *window) countBefore(offset int64, offsetOf func(e *entry, i int) int64) (n int) {
	for _, e := range w.entries {
		if !e.Letter {
			if e.Offset >= offset {
				continue
			}
			n++
		}
		n += sort.Search(e.backlog.len(), func(i int) bool { return offsetOf(e, i) >= offset })
	}
	return n
}

func (w *window) heldBackOffset(e *entry, i int) int64 { return w.heldBackAt(e, i).Number }

// countBacklog counts what the group will still get from these partitions.
func (t *topicState) countBacklog(g *group, partitions []int) (b remote.Backlog) {
	positions := t.describePartitions(g)
	nextDue := int64(base.Never)
	for _, i := range partitions {
		records := GroupView{t, g}.Records(i)
		b.Records += records
		b.Redeliveries += positions[i].Lag - records
		if t.delays != nil {
			b.Delayed += t.delays.partitions[i].count
			nextDue = min(nextDue, t.delays.partitions[i].due())
		}
	}
	if b.Delayed > 0 {
		b.NextDue = time.UnixMilli(nextDue)
	}
	return b
}
