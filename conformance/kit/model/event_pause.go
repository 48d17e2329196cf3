package model

// pause and resume report whether they have changed the group (EX-42).
func (e *Event) pause(c eventCall) any { return e.setPaused(c, true) }

func (e *Event) resume(c eventCall) any { return e.setPaused(c, false) }

func (e *Event) setPaused(c eventCall, paused bool) bool {
	group := e.Topics[c.topic].Groups[c.group]
	changed := group.Paused != paused
	group.Paused = paused
	return changed
}

func (e *Event) isPaused(c eventCall) any { return e.Topics[c.topic].Groups[c.group].Paused }

// retryNow ends the back-offs of the group, and returns their number (EX-43).
func (e *Event) retryNow(c eventCall) any {
	group := e.Topics[c.topic].Groups[c.group]
	var ended int64
	for p := range group.Cursors {
		ended += group.Cursors[p].endBackoff()
		for i := range group.window(p) {
			ended += endBackoff(&group.Windows[p][i].BackoffEnd)
		}
	}
	return ended
}

// retryRecordNow ends the back-offs of one record, and reports whether it had any (EX-43). By key, the record and its
// dead letter each have a back-off.
func (e *Event) retryRecordNow(c eventCall) any {
	topic := e.Topics[c.topic]
	group := topic.Groups[c.group]
	var ended int64
	for i, entry := range group.begun(topic, c.partition) {
		switch {
		case entry.Offset != c.offset:
		case group.ByKey():
			ended += endBackoff(&group.Windows[c.partition][i].BackoffEnd)
		default:
			ended += group.Cursors[c.partition].endBackoff()
		}
	}
	return ended > 0
}

// endBackoff leaves the back-off of a partition that has a record in flight.
func (c *EventCursor) endBackoff() (ended int64) {
	if c.InFlight != NoDelivery {
		return 0
	}
	return endBackoff(&c.BackoffEnd)
}

// endBackoff returns 1 if there was a back-off, even if its time has passed.
func endBackoff(until *int64) (ended int64) {
	if *until == 0 {
		return 0
	}
	*until = 0
	return 1
}
