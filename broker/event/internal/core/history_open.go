package core

// A group ordered by key acknowledges a record when the record enters its window, so that a failing record makes no
// partition full. So a record can enter the history long before it is settled. It is then open (EX-49), and the
// history treats it as it would treat a retained record, as far as its memory stays bounded:
//
//   - The time of an open record has not begun.
//   - The size leaves out as many open records as the groups have left. It counts the other open records, because one
//     failing record keeps all later records open.

// firstOpen returns the offset of the first open record, or the earliest retained offset.
func (p *partition) firstOpen() int64 { return p.earliest() - p.open }

// closeSettled begins the time of the open records that every group has settled by now.
func (p *partition) closeSettled(now int64) {
	if p.open == 0 {
		return
	}
	first := p.firstOpen()
	settled := min(p.earliest(), p.firstInWindows())
	for _, g := range p.topic.groupList {
		settled = min(settled, g.committed[p.index])
	}
	if settled <= first { // a seek may have moved a group back
		return
	}
	for i := p.pieceAt(first); i < len(p.pieces) && p.startOf(i) < settled; i++ {
		p.pieces[i].Entered = max(p.pieces[i].Entered, now) // otherwise firstEnd might be too late
	}
	p.open -= settled - first
}

// closeAllSettled follows a seek or the deletion of a group. It must precede the first trim, because the size of the
// history would otherwise drop settled records of one partition before older ones of another.
func (t *topicState) closeAllSettled() {
	for i := 0; t.history != nil && i < len(t.partitions); i++ {
		t.partitions[i].closeSettled(t.broker.callTime())
	}
}

// settledEnd returns the offset from which the records of the history count as unsettled.
func (p *partition) settledEnd() int64 {
	earliest := p.earliest()
	if p.open == 0 {
		return earliest
	}
	var left int64 // it may count a record twice, because comparing the windows would have to read them
	for _, g := range p.topic.groupList {
		left += int64(g.window(p.index).records) + max(earliest-g.committed[p.index], 0)
	}
	return earliest - min(left, p.open)
}

// unsettledBytes returns the bytes of the pieces that have only unsettled records.
func (t *topicState) unsettledBytes() (bytes int64) {
	for i := range t.partitions {
		p := &t.partitions[i]
		end := p.settledEnd()
		for k := len(p.pieces) - 1; k >= 0 && p.startOf(k) >= end; k-- {
			bytes += p.pieces[k].Bytes
		}
	}
	return bytes
}
