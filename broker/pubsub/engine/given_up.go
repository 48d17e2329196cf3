package engine

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/notice"
)

// A cursor logs the unhandled messages that it gives up (EX-60). The message of a running call does not count at first,
// because its handler may still confirm it. It gets a warning of its own if the call fails.

// describeGivenUp returns the warning, or nil if both numbers are 0. by names the call or the policy.
func (c *cursor) describeGivenUp(by string, messages, deadLetters int) *notice.Entry {
	u := notice.GivenUp{By: by, Topic: c.topic.name, Records: messages, DeadLetters: deadLetters}
	if c.id.Group {
		u.Group = c.id.Name
	} else {
		u.Subscription = c.id.Name
	}
	return u.Entry()
}

// describeRemoval returns the warning for the removal of the cursor, or nil.
func (c *cursor) describeRemoval(by string) *notice.Entry {
	dead := len(c.notRedelivering())
	messages := c.countBefore(c.topic.log.Next()) + len(c.deadLetters) - dead
	if c.running != nil && c.running.deadLetterID != noDeadLetter {
		messages--
	}
	return c.describeGivenUp(by, messages, dead)
}

// countBefore counts the messages from the cursor's position up to the offset. It leaves out the message that a
// handler is running.
func (c *cursor) countBefore(offset int64) int {
	messages := int(max(offset-c.progress.Next, 0))
	d := c.running
	if d != nil && d.deadLetterID == noDeadLetter && c.progress.Next <= d.Offset && d.Offset < offset {
		messages--
	}
	return messages
}

// describeLostRetry returns the warning for a failed or omitted call whose message will not come again, or nil.
// The message has not become a dead letter.
func (c *cursor) describeLostRetry(d *Delivery) *notice.Entry {
	switch {
	case c.removed:
		return c.describeGivenUp("unsubscribe", 1, 0)
	case d.deadLetterID == noDeadLetter && d.Offset < c.progress.Next:
		return c.describeGivenUp("seek", 1, 0)
	case c.topic.closed && c.topic.engine.options.Journal == nil:
		return c.describeGivenUp("close", 1, 0)
	}
	return nil
}

// A dropLog sums up what the policy [Drop] skips, because a slow subscription skips messages before each call.
type dropLog struct {
	unlogged int
	timer    *time.Timer // ends the minute in which skips are only counted; nil outside of it
}

// logDrop logs the skipped messages at once, or after the current minute.
func (t *topic) logDrop(c *cursor, messages int) {
	c.drops.unlogged += messages
	if c.drops.timer != nil {
		return
	}
	t.flushDrops(c)
	c.drops.timer = time.AfterFunc(time.Minute, func() {
		t.mu.Lock()
		defer t.unlockAndLog()
		t.flushDrops(c)
	})
}

// flushDrops logs the counted skips, and ends their minute.
func (t *topic) flushDrops(c *cursor) {
	if c.drops.timer != nil {
		c.drops.timer.Stop()
	}
	t.warn(c.describeGivenUp("drop", c.drops.unlogged, 0))
	c.drops = dropLog{}
}

// warn keeps the warning, which may be nil, for unlockAndLog.
func (t *topic) warn(warning *notice.Entry) {
	if warning != nil {
		t.warnings = append(t.warnings, warning)
	}
}

// unlockAndLog logs the warnings after the unlock, because a logger may call the broker.
func (t *topic) unlockAndLog() {
	warnings := t.warnings
	t.warnings = nil
	t.mu.Unlock()
	for _, warning := range warnings {
		warning.Log()
	}
}
