package core

// A group ordered by key acknowledges a record when the record enters its window, so that a failing record makes no
// partition full. So a record can enter the history long before it is settled. The history treats such an unsettled
// record (EX-49) as it would treat a retained record, as far as its memory stays bounded:
//
//   - The time of an unsettled record has not begun.
//   - The size leaves out as many unsettled records as the groups have left. It counts the other unsettled records,
//     because one failing record keeps all later records unsettled.

// unsettledStart returns the offset of the first unsettled record, or the earliest retained offset.
func (p *partition) unsettledStart() int64 { return p.earliest() - p.unsettled }

// markSettled begins the time of the unsettled records that every group has settled by now.
func (p *partition) markSettled(now int64) {
	if p.unsettled == 0 {
		return
	}
	first := p.unsettledStart()
	settled := min(p.earliest(), p.firstInWindows())
	for _, g := range p.topic.groupList {
		settled = min(settled, g.committed[p.index])
	}
	if settled <= first { // a seek may have moved a group back
		return
	}
	for i := p.segmentAt(first); i < len(p.segments) && p.startOf(i) < settled; i++ {
		p.segments[i].Entered = max(p.segments[i].Entered, now) // otherwise firstExpiry might be too late
	}
	p.unsettled -= settled - first
}

// markAllSettled follows a seek or the deletion of a group. It must precede the first trim, because the size of the
// history would otherwise drop settled records of one partition before older ones of another.
func (h *history) markAllSettled() {
	for i := 0; h != nil && i < len(h.partitions); i++ {
		h.partitions[i].markSettled(h.clock.callTime())
	}
}

// exemptStart returns the offset from which the size of the history leaves out the unsettled records.
func (p *partition) exemptStart() int64 {
	earliest := p.earliest()
	if p.unsettled == 0 {
		return earliest
	}
	var left int64 // it may count a record twice, because comparing the windows would have to read them
	for _, g := range p.topic.groupList {
		left += int64(g.window(p.index).records) + max(earliest-g.committed[p.index], 0)
	}
	return earliest - min(left, p.unsettled)
}

// exemptBytes returns the bytes of the segments that begin at exemptStart or later. h may be nil.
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
