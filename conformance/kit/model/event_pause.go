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

// retryNow ends the rests of the group, and returns their number (EX-43).
func (e *Event) retryNow(c eventCall) any {
	group := e.Topics[c.topic].Groups[c.group]
	var ended int64
	for p := range group.Cursors {
		ended += group.Cursors[p].endRest()
		for i := range group.window(p) {
			ended += endRest(&group.Windows[p][i].Rest)
		}
	}
	return ended
}

// retryRecordNow ends the rests of one record, and reports whether it had any (EX-43). By key, the record and its
// dead letter each have a rest.
func (e *Event) retryRecordNow(c eventCall) any {
	topic := e.Topics[c.topic]
	group := topic.Groups[c.group]
	var ended int64
	for i, entry := range group.begun(topic, c.partition) {
		switch {
		case entry.Offset != c.offset:
		case group.ByKey():
			ended += endRest(&group.Windows[c.partition][i].Rest)
		default:
			ended += group.Cursors[c.partition].endRest()
		}
	}
	return ended > 0
}

// endRest leaves the rest of a partition that has a record in flight.
func (c *EventCursor) endRest() (ended int64) {
	if c.InFlight != NoDelivery {
		return 0
	}
	return endRest(&c.Rest)
}

// endRest returns 1 if there was a rest, even if its time has passed.
func endRest(until *int64) (ended int64) {
	if *until == 0 {
		return 0
	}
	*until = 0
	return 1
}
