package event

import (
	"context"
	"math/bits"
	"time"
)

// Next settles deliveries, and then takes the next records for the member. If there are
// none, it waits for one. It returns at most one record from each partition that the member
// owns, or with [ByKey] one of each key, and at most maxRecords, from 0 through 64. Each record is then in flight until a
// call of Next settles it, or the partition changes its owner; but see [Broker.JoinWith].
//
// If ctx ends before Next has taken a record, Next returns the error of ctx. The deliveries
// are settled nevertheless. If the member leaves, the topic is deleted or the broker is
// closed while Next waits, it returns no records and no error.
//
// Several goroutines may call Next for the same member. A new record wakes one of them.
//
// It fails with [broker.ErrInvalidArgument], and settles nothing, if the member is not
// in the group or an argument is wrong, and with [broker.ErrClosed] after
// [Broker.Close].
func (c *Consumer) Next(ctx context.Context, settlements []Settlement, maxRecords int) (Taken, error) {
	taken, err := c.AppendNext(ctx, Taken{}, settlements, maxRecords, &NextOptions{Timeout: Forever})
	if err == nil && len(taken.Records) == 0 {
		err = ctx.Err()
	}
	return taken, err
}

// Wait waits like [Consumer.Next], but takes no record. Use it to wait for several consumers at
// once. When Wait has returned, another goroutine may take the record before you do.
//
// It returns the error of ctx if ctx has ended, and otherwise fails like Next.
func (c *Consumer) Wait(ctx context.Context) error {
	if r := c.remote(); r != nil {
		return r.wait(ctx)
	}
	t, m, err := c.lockMember(nil)
	if err != nil {
		return err
	}
	t.mu.Unlock()
	w := waiter{ctx: ctx, consumer: c, topic: t, member: m}
	w.take(nil, Forever)
	return ctx.Err()
}

// A waiter is a call that waits for records of its member.
type waiter struct {
	ctx      context.Context
	consumer *Consumer
	topic    *topicState
	member   *member
	want     demand // without a limit for Wait, which takes nothing
	inKernel bool   // see NextOptions.BlockThread
	refused  bool   // the call ends because it cannot take the available records

	sleeper *sleeper // nil until the call sleeps
}

// take waits for records and appends them to dst. It returns dst unchanged if the time is over
// or the member will get no more records, for example because it has left. It goes on beyond the
// timeout as long as it moves records (EX-23), and lets other calls have the lock in between.
func (w *waiter) take(dst []ConsumerRecord, timeout time.Duration) []ConsumerRecord {
	b := w.consumer.topic.broker
	age := time.Since(b.created)
	for end := age + timeout; ; age = time.Since(b.created) {
		left, ended := endless, w.ctx.Err() != nil // not under the lock, because ctx may be of any type
		if timeout != Forever {
			left = end - age
		}
		records, pause, over := w.look(dst, b.timeAt(age), left, ended)
		if over {
			return records
		}
		if pause > 0 {
			w.sleeper.sleep(w.ctx, pause)
		}
	}
}

// look takes records, and reports whether the call is over. Otherwise it returns how long the call sleeps unless it
// is woken, or 0 if it has moved records and goes on at once. left is the rest of the call's timeout.
//
// Close and DeleteTopic wake the waiters only once. To not miss that, look checks under the
// topic's lock whether the topic still exists, and adds the sleeper under the same lock.
func (w *waiter) look(dst []ConsumerRecord, now int64, left time.Duration, ended bool) (records []ConsumerRecord, pause time.Duration, over bool) {
	t, m := w.topic, w.member
	t.mu.Lock()
	t.mu.quiet = true
	defer t.mu.unlockAndRing()
	m.sleepers.remove(w.sleeper)
	if current, _ := w.consumer.topic.current(); current != t || m.group == nil {
		m.sleepers.wakeOne()
		return dst, 0, true
	}
	m.group.worker() // outlook needs it
	at := t.outlook(m, now)
	if at > now && left > 0 && !ended {
		if w.sleeper == nil {
			w.sleeper = m.sleepers.get(t.mu, w.inKernel, w.want.limit > 0)
		}
		if m.sleepers.add(w.sleeper, at) { // NextAt may have set a time that would overflow
			left = min(left, time.Duration(min(at-now, milliseconds(MaxWait)))*time.Millisecond)
		}
		m.watch()
		return dst, left, false
	}
	defer t.passOn(m, now)
	if m.rules != nil { // not for other members, whose calls may be in several bubbles of testing/synctest
		m.sleepers.put(w.sleeper)
		w.sleeper = nil
	}
	if at > now || ended {
		return dst, 0, true
	}
	moves := t.moves
	if records = t.take(dst, m, w.want, now); t.moves == moves {
		w.refused = len(records) == len(dst)
		return records, 0, true
	}
	t.finish(m.group)
	return records, 0, len(records) > len(dst)
}

// passOn is the last step of a call that has looked for the member's records. It wakes another call if that would
// find a record, or a time at which no call plans to look. So a record wakes one call, however many wait.
func (t *topicState) passOn(m *member, now int64) {
	if s := &m.sleepers; len(s.takers) == 0 || s.looking > 0 {
		return
	}
	if at := t.outlook(m, now); at <= now || at < m.sleepers.nextLook() {
		m.sleepers.wakeOne()
	} else {
		m.watch()
	}
}

// watch makes the group wake the member when it may be able to take a record.
func (m *member) watch() {
	if k := m.group.keyed; k != nil && !m.watches {
		k.watchers, m.group.watched = append(k.watchers, m), ^uint64(0)
	}
	m.watches = true
	m.group.watched |= m.owned
}

// wake makes the member's calls look for records.
func (m *member) wake() {
	if m.watches {
		m.watches = false
		m.sleepers.wake()
	}
}

// wake wakes the partition's owner if it waits and the partition has a record for it.
func (g *group) wake(partition int) {
	if g.watched&bit(partition) != 0 { // mostly false, so that only this check is inlined
		g.wakeOwner(partition)
	}
}

// wakeOwner must stay a call, because otherwise wake would be too large to be inlined.
//
//go:noinline
func (g *group) wakeOwner(partition int) {
	if g.keyed != nil {
		g.wakeWatchers()
	} else if owner := g.owner(partition); owner != nil && (g.ready|g.work.offered)&bit(partition) != 0 {
		owner.wake()
		g.watched &^= owner.owned
	}
}

// wakeWatchers wakes the members of a group ordered by key that wait for a record.
func (g *group) wakeWatchers() {
	k := g.keyed
	for _, m := range k.watchers {
		m.wake()
	}
	clear(k.watchers)
	k.watchers, g.watched = k.watchers[:0], 0
}

// wakeAll wakes all calls that wait for the member.
func (m *member) wakeAll() {
	m.wake()
	m.moves.wake()
}

// wakeHolders wakes all members that own partitions or are ordered by key, and those that hand over these partitions.
func (g *group) wakeHolders(partitions uint64) {
	if g.keyed != nil {
		g.wakeWatchers()
		for _, m := range g.byName {
			m.wakeAll()
		}
	}
	for _, m := range g.owners {
		m.wakeAll()
	}
	g.watched = 0
	if w := g.work; w != nil {
		for moving := w.moving & partitions; moving != 0; moving &= moving - 1 {
			w.places[bits.TrailingZeros64(moving)].holder.wakeAll()
		}
	}
}
