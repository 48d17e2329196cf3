package stored

import "github.com/eventbroker/eventbroker/broker/event/internal/base"

// An Estimate is an upper bound of the disk that the next checkpoint of a file needs. The file reserves that room
// before it accepts a call, so a full disk never stops a checkpoint.
type Estimate struct {
	Unsaved int64 // bytes that the checkpoint adds to the blocks
	Growth  int64 // bytes by which the rest of the state can exceed the state that was loaded

	freeEntries int // entries that Growth has counted, and that no window has now
}

// The most bytes that each of these takes beside its texts.
const (
	nameBytes       = 64                  // a topic, group, member or sender
	partitionBytes  = 64                  // each partition of a topic or group
	entryBytes      = 160                 // an entry of a window, its backlog, or a run of delayed records
	arrivalBytes    = 24                  // an arrival
	segmentBytes    = 50                  // a segment of a history, or its other numbers
	countersBytes   = base.MaxReason + 40 // the counters of a group, with their reason
	deadLetterBytes = 128                 // a dead letter in a block
	idsBytes        = 1024                // the periods of a topic's ids, and a new run of them
	rangeBytes      = 32                  // a range of dropped records
	filterBytes     = lineBytes + 32      // the shortest filter of a block of dead letters, and its place
	positionBytes   = 12                  // a position or a delivery in a [MemberState]
	memberBytes     = 36                  // the rest of a [MemberState]
	redeliveryBytes = 48                  // the id of a redelivery
	sessionBytes    = 32                  // a [Session] with its key
	freedBytes      = 5                   // a result of [block.AddFreed], or the number of its block
	incidentBytes   = 16                  // an element of [Incidents], and the lengths of its lists

	// IDOverhead is the most bytes that an [ID] takes in a run, with its part of the filter.
	IDOverhead = IDItemBytes + 6
)

// AddLoaded counts by how much a loaded state can grow without a call that needs disk: numbers and times get
// longer, each window gets an entry and each partition a segment, groups pause, and delayed records are removed.
func (e *Estimate) AddLoaded(state *State) {
	e.Growth += int64(numberBytes * len(state.Sessions))
	for _, t := range state.Topics {
		if t.IDs != nil {
			e.Growth += numberBytes // for the count of duplicates
		}
		e.addRemovedDelays(&t)
		if t.History != nil {
			e.AddSegments(len(t.Partitions) + 1)
		}
		for _, g := range t.Groups {
			e.Growth += int64(numberBytes + partitionBytes*len(t.Partitions))
			for _, m := range g.Claims.Members {
				e.Growth += memberBytes
				e.AddPositions(len(m.State.Overdue) + len(m.State.Rejected))
			}
			if len(g.Windows) > 0 && t.History == nil { // its next record begins a history
				e.AddSegments(len(t.Partitions) + 1)
			}
			for _, w := range g.Windows {
				e.Growth += int64(entryBytes + entryBytes/2*len(w.Slots))
			}
			if g.Tally != nil {
				e.Growth += countersBytes
			}
		}
	}
}

// addRemovedDelays counts [Run.Freed], and the bits of [Run.Cancelled] for the runs with ids.
func (e *Estimate) addRemovedDelays(t *Topic) {
	if t.Delays == nil {
		return
	}
	for _, q := range t.Delays.Partitions {
		for _, run := range q.Runs {
			e.Growth += int64(2 * freedBytes * len(run.Records.Blocks))
			if run.High != 0 && len(run.Cancelled) == 0 {
				e.Growth += run.cancelledBytes()
			}
		}
	}
}

// AddLoadedDeadLetters is AddLoaded for the blocks of a group, which grow when dead letters are removed. d may be nil.
func (e *Estimate) AddLoadedDeadLetters(d *DeadLetterBlocks) {
	if d == nil {
		return
	}
	for i := range d.Dead {
		e.Growth += freedBytes
		if len(d.Dead[i].Removed) == 0 {
			e.Growth += int64(d.Dead[i].Count/8 + numberBytes)
		}
	}
}

// AddIDs counts the [IDs] of a topic.
func (e *Estimate) AddIDs() { e.Growth += idsBytes }

// AddSegments counts segments of a history.
func (e *Estimate) AddSegments(n int) { e.Growth += int64(segmentBytes * n) }

// AddMovedID counts an id that must be written again, because its delayed record has moved to the log.
func (e *Estimate) AddMovedID() { e.Unsaved += IDOverhead }

// AddNames counts a new topic, group or member. Names that are not new may be empty.
func (e *Estimate) AddNames(topic, group, member string, partitions int) {
	e.Growth += int64(nameBytes + memberBytes + 2*(len(topic)+len(group)+len(member)) + partitionBytes*partitions)
}

// AddSession counts a [Session].
func (e *Estimate) AddSession() { e.Growth += sessionBytes }

// AddCounters counts the counters of a group.
func (e *Estimate) AddCounters() { e.Growth += countersBytes }

// AddReason counts the reason of a record that is retried.
func (e *Estimate) AddReason(reason string) { e.Growth += int64(numberBytes + len(reason)) }

// AddPositions counts elements of the lists of a [MemberState].
func (e *Estimate) AddPositions(n int) { e.Growth += int64(positionBytes * n) }

// AddIncident counts a crash or a return of a record.
func (e *Estimate) AddIncident() { e.Growth += incidentBytes }

// AddRanges counts ranges of dropped records.
func (e *Estimate) AddRanges(n int) { e.Growth += int64(rangeBytes * n) }

// AddRedeliveredID counts a [RedeliveredID].
func (e *Estimate) AddRedeliveredID() { e.Growth += redeliveryBytes }

// AddOutdated counts an element of [Group.Outdated].
func (e *Estimate) AddOutdated() { e.Growth += 2 * numberBytes }

// AddWindows counts a first entry for each window of a group, and the history that its first record begins.
func (e *Estimate) AddWindows(partitions int) {
	e.Growth += int64(entryBytes * partitions)
	e.AddSegments(partitions + 1)
}

// AddEntry records a new entry of a window. It counts only if the windows have more entries than ever since the state
// was loaded.
func (e *Estimate) AddEntry() {
	if e.freeEntries > 0 {
		e.freeEntries--
	} else {
		e.Growth += entryBytes
	}
}

// FreeEntry records that a window has lost an entry.
func (e *Estimate) FreeEntry() { e.freeEntries++ }

// AddSender counts a sender that waits with records of this many bytes.
func (e *Estimate) AddSender(topic string, bytes int) {
	e.Growth += int64(nameBytes + len(topic) + bytes)
}

// AddRun counts the new runs of a partition's delayed records, one of each kind, in a topic with this many partitions.
func (e *Estimate) AddRun(partitions int) { e.Growth += int64(2*entryBytes + partitions) }

// AddArrival counts an [Arrival] in a topic with this many partitions.
func (e *Estimate) AddArrival(partitions int) { e.Growth += int64(arrivalBytes + partitions) }

// AddMoved counts a record that must be written again, because it has moved to a backlog or to the log.
func (e *Estimate) AddMoved(r Record, beginsBacklog bool) {
	e.Unsaved += int64(MovedItemOverhead + len(r.Text))
	if beginsBacklog {
		e.Growth += entryBytes
	}
}

// AddDeadLetter counts a new dead letter, or a new redelivery, which has no cause.
func (e *Estimate) AddDeadLetter(f *base.Failure) {
	r := &f.Record
	texts := len(r.Topic) + len(r.Payload) + len(r.Attributes) + len(f.Reason) + len(f.Member)
	e.Unsaved += int64(deadLetterBytes + texts)
	if r.ID() != "" { // a long record has a block of its own
		e.Unsaved += filterBytes
	}
}

// Exceeds reports whether e needs more disk than an earlier estimate.
func (e *Estimate) Exceeds(earlier *Estimate) bool {
	return e.Unsaved > earlier.Unsaved || e.Growth > earlier.Growth
}
