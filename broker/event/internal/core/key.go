package core

import (
	"math/bits"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A group ordered by key reads records from the log into its windows, and delivers the heads from there; see [window].
// Any member takes any head, so a delivery belongs to an entry, not to a partition. Keys have no owners, because owners
// would need a second kind of hand-over.

// take puts heads in flight for the member, and appends their records to dst. It chooses in this order:
//
//  1. A prime suspect that is due, or otherwise a suspect that is due. The call then takes no other record (CL-10).
//  2. No record at all, while a suspect keeps the member's connection from taking others.
//  3. While the member yields after a failed retry (SV-27): records that are in no back-off, as in step 4. The call
//     goes on to step 4 only if the group has no such record.
//  4. One record from each partition in turn, so that a backlog in one starves no other (EX-23). A partition gives a
//     retry that is due, or otherwise its ready head with the lowest offset, or otherwise the next record that enters
//     its window as a head. See [keyState.nextQueue].
//
// A member that is spared (SV-39) yields, too, and takes a suspect only if step 4 finds no record.
// In each step, a redelivery with the same key goes instead of the chosen head (EX-24).
// at is nil unless the broker may have suspects.
func (k *keyState) take(
	dst []base.ConsumerRecord, m *member, want demand, at *takeTimes, now int64,
) []base.ConsumerRecord {
	busy := k.busyWindows()
	if busy == 0 && at == nil { // only saves time
		return dst
	}
	first := len(dst)
	var few [4]*entry // so that most calls allocate nothing
	taken := few[:0]
	var call keyTake // set field by field, because a composite literal would be copied
	call.keys, call.member, call.want = k, m, want
	suspects := k.dueSuspects(at, now)
	defersSuspect := suspects == &k.suspects && now < m.SparedUntil
	switch {
	case suspects != nil && !defersSuspect:
		dst, taken, _ = call.takeFirst(dst, taken, suspects)
	case at != nil && at.others > now: // step 2
	case m.yields(now):
		dst, taken = call.goRound(dst, taken, busy, 0) // by the time 0, no back-off has ended
		// A partition that has reached its limit of moves may have other records, which the repeated call finds.
		if len(taken) > 0 || slices.ContainsFunc(call.moved[:], moveCount.isEnough) {
			break
		}
		fallthrough
	default:
		dst, taken = call.goRound(dst, taken, busy, now)
		if defersSuspect && len(taken) == 0 && !slices.ContainsFunc(call.moved[:], moveCount.isEnough) {
			dst, taken, _ = call.takeFirst(dst, taken, suspects)
		}
	}
	call.want.giveTurn(m, len(taken) > 0)
	// All topics share the counter, so the numbers are taken in one step (EX-03).
	last := k.lastDelivery.Add(int64(len(taken)))
	for i, e := range taken {
		e.Delivery = last - int64(len(taken)-1-i)
		e.Since = now
		e.Rests = 0 // a back-off ends when its record is taken (EX-24)
		dst[first+i].Delivery = e.Delivery
		k.beginDelivery(e, m)
	}
	return dst
}

// A keyTake is one call of [keyState.take]. Its methods append each record to dst, and the record's entry to taken.
// These two slices are no fields, because the compiler would then move their arrays to the heap.
type keyTake struct {
	keys   *keyState
	member *member
	want   demand // what the call may still take

	// One key may have the whole log. So a call moves only a few records of each partition, and is then repeated.
	moved [base.MaxPartitions]moveCount
}

// goRound visits the partitions of the set in turn, and takes one record at each visit, until the call has enough or no
// partition gives a record. It takes only the retries whose back-off has ended by dueBy.
func (c *keyTake) goRound(
	dst []base.ConsumerRecord, taken []*entry, set uint64, dueBy int64,
) ([]base.ConsumerRecord, []*entry) {
	k, m := c.keys, c.member
	from := int(m.next) // behind the partition of its last record, so that short calls reach all partitions, too
	for set != 0 && c.want.limit > 0 {
		i := firstFrom(set, from)
		w := &k.windows[i]
		q := k.nextQueue(m, i, &c.want, &c.moved[i], dueBy)
		took := false
		if q != nil {
			dst, taken, took = c.takeFirst(dst, taken, q)
		}
		if !took {
			set &^= base.Bit(i)
		} else if m.retriesByTime() { // nextQueue lets retries and other records take turns
			w.retriedLast = q == &w.backingOff
		}
		if len(w.ready) == 0 && len(w.backingOff) == 0 { // later calls can skip this window
			k.queued &^= base.Bit(i)
		}
		from = i + 1
	}
	return dst, taken
}

// takeFirst takes the first head of the queue, or the redelivery to which that head gives way. It returns false if the
// call cannot take that record; the head then stays in its queue.
func (c *keyTake) takeFirst(
	dst []base.ConsumerRecord, taken []*entry, from *entryQueue,
) ([]base.ConsumerRecord, []*entry, bool) {
	k := c.keys
	head := (*from)[0]
	if k.group.deliveries.toRedeliver != 0 && !k.admitRedeliveries(head, &c.moved[head.partition]) {
		return dst, taken, false
	}
	e := head
	if head.next != nil && k.givesWay(head) {
		e = head.next
	}
	w := &k.windows[e.partition]
	r := w.readEntry(e)
	c.want.room -= r.Size()
	if c.want.room < 0 { // shorter records must not overtake it, because it might then wait for ever
		c.want.limit = 0
		return dst, taken, false
	}
	if !c.want.accept(&r) {
		return dst, taken, false
	}
	if len(taken) == 1 { // more will probably follow
		dst = slices.Grow(dst, c.want.limit+1)
	}
	from.remove(head) // also if it gives way, because only heads are in a queue
	if e != head {
		w.displace(head)
	}
	w.inFlight++ // now, because the window may be crowded at its next turn
	c.member.next = int32(r.Partition + 1)
	return append(dst, r), append(taken, e), true
}

// dueSuspects returns the queue of suspects whose first entry a member with these times takes now, or nil.
// at may be nil.
func (k *keyState) dueSuspects(at *takeTimes, now int64) *entryQueue {
	switch {
	case at == nil:
		return nil
	case at.prime <= now:
		return &k.primes
	case max(at.suspect, k.suspects.due()) <= now:
		return &k.suspects
	}
	return nil
}

// givesWay reports whether a redelivery of the same key would take the turn of this head (EX-24).
func (k *keyState) givesWay(head *entry) bool {
	return !head.Letter && head.Key != 0 && k.replicated.hasProgressRules()
}

// admitRedeliveries precedes the turn of a head, because any redelivery of the partition may have its key. It returns
// false if the call has reached its limit of moves first.
func (k *keyState) admitRedeliveries(head *entry, moved *moveCount) bool {
	for k.group.deliveries.toRedeliver&base.Bit(head.partition) != 0 && k.givesWay(head) {
		switch {
		case k.limits.diskFullUntil > k.replicated.time(): // only settlements make room
			return true
		case moved.isEnough():
			return false
		}
		size, _ := k.admit(head.partition)
		moved.add(size)
	}
	return true
}

// busyWindows returns the partitions that may have a record to take, now or after a back-off. Calls read no other
// window, because most are empty if the group keeps up. A take asks only once, so admit must never make another
// partition ready; otherwise stored calls would replay differently.
func (k *keyState) busyWindows() uint64 {
	return (k.queued | k.group.ready | k.group.deliveries.toRedeliver) &^ k.group.quarantined
}

// nextQueue returns the queue whose first entry the partition delivers next, or nil. It may move records into the
// window, and counts those that it holds back.
//
// A retry that is due comes first. But long retries of many records can keep all workers busy, so a member with the
// rule RetryFor takes turns between them and the other records. A whole batch is one turn.
func (k *keyState) nextQueue(m *member, partition int, want *demand, heldBack *moveCount, now int64) *entryQueue {
	w := &k.windows[partition]
	var due *entryQueue
	if len(w.backingOff) > 0 && w.backingOff[0].Rests <= now {
		due = &w.backingOff
		switch {
		case m.retriesByTime() && want.batch == base.BegunBatch:
			want.passed |= base.Bit(partition)
		case !m.retriesByTime() || !w.retriedLast:
			return due
		}
	}
	for len(w.ready) == 0 {
		if heldBack.isEnough() || k.opensAt(partition) > k.replicated.time() {
			return due
		}
		if size, isHeldBack := k.admit(partition); isHeldBack {
			heldBack.add(size)
		}
	}
	return &w.ready
}

func (t *topicState) readyAtByKey(m *member) int64 {
	at := m.group.keys.readyAt()
	if t.replicated.mayHaveSuspects() {
		from := t.replicated.Isolation.takeTimes(t, m)
		at = min(max(at, from.others), max(m.group.keys.suspects.due(), from.suspect), from.prime, from.booking)
	}
	return min(at, t.delays.nextDue(base.AllPartitions))
}

// readyAt is [topicState.readyAt] without suspects and delayed records.
func (k *keyState) readyAt() int64 {
	at := int64(base.Never)
	for set := k.busyWindows(); set != 0; set &= set - 1 {
		i := bits.TrailingZeros64(set)
		w := &k.windows[i]
		if len(w.ready) > 0 {
			return 0
		}
		at = min(at, k.opensAt(i), w.backingOff.due())
	}
	return at
}

// settleByKey removes the record from its window, or leaves it there as the head of its key (EX-24).
func (t *topicState) settleByKey(m *member, s *base.Settlement, why cause, now int64) int {
	g := m.group
	e := g.keys.inFlight[s.Delivery]
	// A seek, a leave or an operator may have ended the delivery. Numbers are never reused, so a late settlement cannot
	// hit the next attempt of the record.
	if e == nil || e.holder != m || e.partition != s.Partition {
		return base.Late
	}
	if s.Outcome == base.Keep {
		return base.Settled
	}
	w := &g.keys.windows[e.partition]
	ended := e.attempt()
	outcome, backoff, result := t.decideOutcome(m, s, &why, &ended, now)
	g.countOutcome(outcome, why.reason, now)
	if outcome == base.Reject {
		t.addDeadLetter(g, m.name, w.readEntry(e), why.reason, now)
	}
	g.keys.endDelivery(e)
	if outcome == base.Ack || outcome == base.Reject {
		// Most acks give a waiting call nothing new, and waking it would cost a context switch.
		wasClosed := g.keys.opensAt(s.Partition) != 0
		wasSuspect := e.Suspect
		hasNewHead := g.keys.removeHead(e)
		w.source.trimAfterHead(w)
		offersRecord := hasNewHead || (wasClosed && g.keys.opensAt(s.Partition) != base.Never)
		if offersRecord || wasSuspect { // a suspect may have kept its connection from taking records
			g.wake(s.Partition)
		}
		return result
	}
	// The entry stays the head, so the later records of its key cannot overtake it during the back-off.
	if outcome == base.Retry {
		w.failAttempt(e)
		g.keepReason(t.replicated, &e.Retries, why.reason)
	}
	if t.clears(why) {
		e.setSuspicion(cleared)
	}
	if why.makesSuspect && !e.Suspect {
		e.setSuspicion(suspect)
		t.replicated.Isolation.addSuspect(t, g)
	}
	e.Refused = result == base.NoRoom
	if backoff > 0 {
		e.Rests = now + backoff
		g.announceBackoff()
	}
	g.keys.enqueue(e)
	g.wake(s.Partition)
	return result
}

// leave ends the deliveries of a member that leaves.
func (k *keyState) leave(m *member) {
	if m.held > 0 { // only saves time
		k.release(func(e *entry) bool { return e.holder == m })
	}
	k.turns.forget(m)
	m.remove()
	if k.group.hasUnlogged() { // another service must log what this one has taken from the list
		k.group.revoke(0, 0)
		return
	}
	k.group.wakeWatcher() // for the member's records, and because it may have had the timer
	k.group.trackRevocation(0)
}

// seek removes all records except the redeliveries from the window, and ends their deliveries (EX-24).
func (k *keyState) seek(partition int, offset int64) {
	w := &k.windows[partition]
	entries := w.sorted()
	k.countRecords(w, -w.records, -w.bytes)
	*w = window{
		source:       w.source,
		group:        w.group,
		replicated:   w.replicated,
		inFlight:     w.inFlight,
		redeliveries: w.redeliveries,
		last:         w.last,
	}
	w.beginAt(offset)
	k.removeSuspects(partition)
	for _, e := range entries { // a redelivery may become a head, so all are inserted anew
		e.next = nil
		e.backlog = nil
		e.links = nil
		if !e.Letter {
			k.endDelivery(e)
			k.replicated.estimateFreeEntry()
			continue
		}
		if isHead := w.insert(e); isHead && e.holder == nil {
			k.enqueue(e)
		}
	}
}

// restartWindow is a seek that keeps the window's records. It ends their deliveries, and forgets their attempts and
// back-offs. Redeliveries stay as they are.
func (k *keyState) restartWindow(partition int) {
	w := &k.windows[partition]
	w.ready = nil
	w.backingOff = nil
	k.removeSuspects(partition)
	for _, e := range w.sorted() {
		if !e.Letter {
			k.endDelivery(e)
			w.setFailures(e, 0)
			e.Retries = stored.Retries{}
			e.Rests = 0
			e.Suspect = false
			e.Refused = false
		}
		if w.isHead(e) && e.holder == nil {
			k.enqueue(e)
		}
	}
	k.group.revoke(base.Bit(partition), 0)
}

func (k *keyState) endBackoffs(only *base.Position) (ended int) {
	end := func(w *window, entries []*entry) {
		for _, e := range entries {
			if e.Rests != 0 && w.isHead(e) {
				k.dequeue(e)
				e.Rests = 0
				k.enqueue(e)
				ended++
			}
		}
	}
	if only != nil {
		w := &k.windows[only.Partition]
		end(w, w.entriesAt(only.Offset))
		return ended
	}
	for i := range k.windows {
		end(&k.windows[i], k.windows[i].entries)
	}
	return ended
}

func (k *keyState) removePending(e *entry) {
	w := &k.windows[e.partition]
	switch {
	case !w.isHead(e):
		k.removeDisplaced(w, e)
	case e.holder == nil:
		k.dequeue(e)
		k.removeHead(e)
	default:
		k.endDelivery(e)
		k.group.revoke(base.Bit(e.partition), 0)
		k.removeHead(e)
	}
	w.source.trimAfterHead(w)
}

// trimAfterHead trims the history if it may have waited for a record that has just left the window.
func (p *partition) trimAfterHead(w *window) {
	switch h := p.topic.history; {
	case h.keepsOnlyUnsettled():
		h.dropUnneeded(p)
	case p.unsettled > 0 || (h != nil && w.holdsHistory):
		p.trim()
	}
}
