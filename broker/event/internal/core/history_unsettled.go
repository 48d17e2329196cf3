package core

// A group ordered by key acknowledges a record as soon as the record enters its window, so that a failing record makes
// no partition full. So a record can enter the history long before it is settled, and could expire while a worker still
// retries it. Two rules protect such records (EX-49):
//
//   - A record of the history counts as unsettled until every group has settled it and all earlier records. Only then
//     does its Duration begin.
//   - The last unsettled records are exempt from MaxBytes, but only as many as the groups have yet to settle. Otherwise
//     one failing record would let the history grow without limit.
//
// For example, the history has the offsets 10 to 19, and the only group has settled all except 12 and 15. Then 12 to 19
// count as unsettled, and do not expire. Two records are left, so 18 and 19 are exempt. MaxBytes may still drop 12 from
// the history, but the window has its own copy.
//
// Invariants:
//
//   - oldest() <= unsettledStart() <= exemptStart() <= earliest(). The history begins at oldest(), and the retained
//     records begin at earliest().
//   - unsettledStart() never falls, even if a group seeks back.

// markSettled moves unsettledStart past the records that every group has settled by now, and begins their Duration.
func (p *partition) markSettled(now int64) {
	if p.unsettled == 0 {
		return
	}
	first := p.unsettledStart()
	settled := min(p.earliest(), p.firstUnsettled())
	if settled <= first { // a seek may have moved a group back
		return
	}
	for i := p.segmentAt(first); i < len(p.segments) && p.startOf(i) < settled; i++ {
		p.segments[i].Entered = max(p.segments[i].Entered, now) // otherwise firstExpiry might be too late
	}
	p.unsettled -= settled - first
}

// markAllSettled is markSettled for all partitions. Call it after a seek or the deletion of a group, and before the
// first trim. Otherwise MaxBytes could drop records of one partition while older records of another still look exempt.
// h may be nil.
func (h *history) markAllSettled() {
	for i := 0; h != nil && i < len(h.partitions); i++ {
		h.partitions[i].markSettled(h.clock.callTime())
	}
}

// exemptStart returns the offset of the first exempt record, or the earliest retained offset.
func (p *partition) exemptStart() int64 {
	earliest := p.earliest()
	if p.unsettled == 0 {
		return earliest
	}
	left := int64(p.groups().inWindows) // it may count a record twice, because comparing windows would read them
	if p.firstCommitted() < earliest {  // some group replays
		for _, g := range p.topic.groupList {
			left += max(earliest-g.committed[p.index], 0)
		}
	}
	return earliest - min(left, p.unsettled)
}

// exemptBytes returns the bytes of the segments that have only exempt records. h may be nil.
func (h *history) exemptBytes() (bytes int64) {
	if h == nil {
		return 0
	}
	for i := range h.partitions {
		p := &h.partitions[i]
		end := p.exemptStart()
		for k := len(p.segments) - 1; k >= 0 && p.startOf(k) >= end; k-- {
			bytes += p.segments[k].Bytes
		}
	}
	return bytes
}
