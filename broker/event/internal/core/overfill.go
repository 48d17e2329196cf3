package core

import (
	"cmp"
	"math"
	"slices"
)

// Overfill publishes the records of all waiting senders, although they have no room (SV-35). It reports whether there
// may have been any, and whether some still wait, because the broker stores one and a half times its max_bytes.
func (b *Broker) Overfill() (hadSenders, someWait bool) {
	if !b.mayHaveSenders.Swap(false) {
		return false, false
	}
	for _, t := range b.topics.sorted() {
		t.mu.Lock()
		someWait = t.overfill(t.senders.sorted()) || someWait
		t.mu.Unlock()
	}
	if someWait {
		b.mayHaveSenders.Store(true)
	}
	return true, someWait
}

// Overfill is [Broker.Overfill] for the senders of the call's session.
func (r *Replicated) Overfill() (someWait bool) {
	own := map[*topicState][]*Sender{}
	for _, s := range r.senders {
		if s.session == r.call.Session && s.isWaiting() {
			own[s.state] = append(own[s.state], s.Sender)
		}
	}
	for _, t := range r.Broker.topics.sorted() {
		slices.SortFunc(own[t], compareSenders)
		someWait = t.overfill(own[t]) || someWait
	}
	return someWait
}

// overfill publishes these senders of the topic in their order, and reports whether it had to stop.
func (t *topicState) overfill(senders []*Sender) (someWait bool) {
	if len(senders) == 0 {
		return false
	}
	defer t.sendWaiting() // a published batch reserves no room any more
	for _, s := range senders {
		if !s.isWaiting() { // an earlier sender has had its id
			continue
		}
		if b := t.account.budget; b != nil && b.usage.all-b.max/2 >= b.max {
			return true
		}
		var unlimited room
		for i := range t.partitions {
			unlimited.free[i] = math.MaxInt32
		}
		t.mayBeOverfull = true
		s.publishIn(&unlimited)
	}
	return false
}

func compareSenders(a, b *Sender) int { return cmp.Compare(a.number, b.number) }
