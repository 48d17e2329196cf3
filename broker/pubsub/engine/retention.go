package engine

import "math"

// A topic with the option Retain has two kinds of messages: its last ones, which are for every cursor, and earlier ones
// that a cursor with the policy Keep *holds* (PS-13). No result depends on what other cursors hold, so the topic may
// remove those messages at any time after they are released.

// keepers has the cursors of a topic that hold messages, and finds the lowest of their positions. It searches only
// when no keeper is left at the last result. That happens at most once for each message, and each keeper gets that
// message anyway.
type keepers struct {
	cursors []*cursor
	floor   int64 // no keeper is before this offset
	atFloor int   // how many keepers are at floor
}

// update follows a change of the cursor's progress.
func (h *keepers) update(c *cursor, from, to Progress) {
	if from.Keeps && from.Next == h.floor {
		h.atFloor--
	}
	if to.Keeps {
		h.count(to.Next)
	}
	switch {
	case to.Keeps && !from.Keeps:
		c.keeperIndex = len(h.cursors)
		h.cursors = append(h.cursors, c)
	case from.Keeps && !to.Keeps:
		last := len(h.cursors) - 1
		h.cursors[c.keeperIndex] = h.cursors[last]
		h.cursors[last].keeperIndex = c.keeperIndex
		h.cursors[last] = nil
		h.cursors = h.cursors[:last]
	}
}

func (h *keepers) count(position int64) {
	if position < h.floor {
		h.floor, h.atFloor = position, 0
	}
	if position == h.floor {
		h.atFloor++
	}
}

// limit returns the offset, or the lowest position of a keeper if that is lower.
func (h *keepers) limit(offset int64) int64 {
	if offset > h.floor && h.atFloor == 0 {
		h.floor = math.MaxInt64
		for _, c := range h.cursors {
			h.count(c.progress.Next)
		}
	}
	return min(offset, h.floor)
}

// setProgress changes the progress of a cursor, and removes the messages that it has released.
func (t *topic) setProgress(c *cursor, p Progress) {
	from := c.progress
	c.progress = p
	if t.retain > 0 {
		t.keepers.update(c, from, p)
		t.trim()
	}
}

// leaveFloor is the rest of setProgress for a cursor that has moved forward from the floor of the keepers.
func (t *topic) leaveFloor(c *cursor) {
	if t.retain > 0 && c.progress.Keeps {
		t.keepers.atFloor--
		t.trim()
	}
}

// trim removes the messages that are neither among the last ones nor held.
func (t *topic) trim() {
	if t.retain == 0 || t.log.Len() <= t.retain {
		return
	}
	for first := t.firstNeeded(t.log.Next()); t.log.Base() < first; {
		t.log.TrimFront()
		t.log.Shrink()
	}
}

// firstNeeded returns the offset of the first message that the topic needs when its log has this end.
func (t *topic) firstNeeded(end int64) int64 {
	return max(t.log.Base(), t.keepers.limit(t.firstRetained(end)))
}

// firstRetained returns the offset of the first of the last messages when the log has this end.
func (t *topic) firstRetained(end int64) int64 {
	if t.retain == 0 {
		return t.log.Base()
	}
	return max(t.log.Base(), end-int64(t.retain))
}

// earliest returns the offset of the first message that is for every cursor, when the pending messages are in the log.
func (t *topic) earliest() int64 { return t.firstRetained(t.end()) }

func (t *topic) full() bool { return t.retain > 0 && t.log.Len()+t.pending.Len() >= t.retain }

// firstKept returns the offset of the first message of the log that the cursor can get.
func (c *cursor) firstKept() int64 {
	if c.progress.Keeps {
		return c.topic.log.Base()
	}
	return c.topic.firstRetained(c.topic.log.Next())
}

// lowestSeek returns the lowest offset that a seek of the cursor accepts.
func (c *cursor) lowestSeek() int64 {
	t := c.topic
	if c.progress.Keeps {
		return max(t.log.Base(), min(t.earliest(), c.progress.Next))
	}
	return t.earliest()
}

// setKeeps makes the cursor hold messages, or release them. A cursor that begins to hold them first skips those that
// are not for every cursor. They may be gone, and the journal may have dropped them.
func (t *topic) setKeeps(c *cursor, keeps bool) error {
	if c.progress.Keeps == keeps {
		return nil
	}
	ch := change{progress: c.progress}
	skips := keeps && c.progress.Next < t.earliest()
	lost := 0
	if skips {
		lost = c.countBefore(t.earliest())
		ch = c.changeToMove(t.earliest())
		ch.progress.Lost += int64(lost)
	}
	ch.progress.Keeps = keeps
	if err := t.save(c, ch); err != nil {
		return err
	}
	t.noteChange()
	if skips {
		c.seeks++ // the running call of a member that has left must not move the cursor back
	}
	if lost > 0 {
		t.logDrop(c, lost)
	}
	return nil
}

// applyPolicy applies the policy if the cursor's next message is no longer kept for it.
func (t *topic) applyPolicy(c *cursor) error {
	switch {
	case !c.isBehind():
		return nil
	case c.policy == Disconnect:
		return t.disconnect(c)
	}
	skipped := c.countBefore(c.firstKept())
	if err := t.save(c, c.changeToSkip(c.firstKept())); err != nil {
		return err
	}
	t.logDrop(c, skipped)
	return nil
}

// disconnect removes a cursor, even a group's cursor, with its subscriptions.
func (t *topic) disconnect(c *cursor) error {
	reason := disconnectReason(c.progress.Next, c.firstKept())
	if err := t.removeCursor(c, "disconnect"); err != nil {
		return err
	}
	for c.hasMembers() {
		s := c.firstMember()
		t.removeSubscription(s)
		t.reasons.add(s.name, reason)
	}
	return nil
}
