package event

import (
	"fmt"

	"github.com/eventbroker/eventbroker/broker"
)

// A budget is the limit of bytes of a broker (OP-03). All topics of such a broker share its lock, because a
// call on one topic can make room in another.
type budget struct {
	max int64 // never changes

	mu         topicLock // guards everything below, and all topics
	stored     usage
	waiting    map[*topicState]bool // topics that may have senders
	lastSender int                  // in place of that of each topic
}

// A usage is a number of bytes.
type usage struct {
	all, letters int64 // of records and dead letters, and of dead letters alone
}

func (e *entry) size() int { return broker.RecordBytes + len(e.text) }

func letterSize(r *ConsumerRecord) int {
	return broker.RecordBytes + len(r.Payload) + len(r.Attributes)
}

// isExempt reports whether a full budget has room for a record in this partition. An empty partition
// has room; otherwise a handler that sends to it would wait for its own acknowledgement.
func (t *topicState) isExempt(partition int) bool {
	if t.retained(partition) > 0 || t.budget.stored.letters >= t.budget.max {
		return false
	}
	for _, g := range t.groups {
		if g.keyed != nil && len(g.keyed.windows[partition].slots) > 0 {
			return false
		}
	}
	return true
}

// count adds to the bytes that the topic stores.
func (t *topicState) count(bytes int) {
	if t.budget != nil {
		t.stored.all += int64(bytes)
		t.budget.stored.all += int64(bytes)
	}
}

// countLetters is count for dead letters.
func (t *topicState) countLetters(bytes int) {
	if t.count(bytes); t.budget != nil {
		t.stored.letters += int64(bytes)
		t.budget.stored.letters += int64(bytes)
	}
}

// leaveBudget frees the bytes of a deleted topic. Calls that have found the topic before go on as if
// they came before the deletion, so they get a copy of the budget.
func (t *topicState) leaveBudget() {
	if b := t.budget; b != nil {
		t.budget = &budget{max: b.max, stored: b.stored, waiting: map[*topicState]bool{}}
		b.stored = usage{b.stored.all - t.stored.all, b.stored.letters - t.stored.letters}
		delete(b.waiting, t)
		b.sendWaiting()
	}
}

// sendWaiting publishes the records of the senders of all topics for which there is room now.
func (b *budget) sendWaiting() {
	for {
		var next *Sender
		for t := range b.waiting {
			if len(t.senders) == 0 {
				delete(b.waiting, t)
			}
			next = earlier(next, t.nextSender())
		}
		if next == nil {
			return
		}
		next.publish()
	}
}

func (b *budget) fullError() error {
	return fmt.Errorf("%w: the broker stores %d bytes, %d of them in dead letters, and the option max_bytes is %d",
		broker.ErrFull, b.stored.all, b.stored.letters, b.max)
}
