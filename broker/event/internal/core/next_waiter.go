package core

import (
	"context"
	"math/bits"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/sleep"
)

// Wait waits until the member has a record, and takes nothing.
func (c *Consumer) Wait(ctx context.Context) error {
	t, m, err := c.lockMember(nil)
	if err != nil {
		return err
	}
	t.mu.Unlock()
	w := waiter{ctx: ctx, consumer: c, topic: t, member: m}
	w.take(nil, base.Forever)
	return ctx.Err()
}

// A waiter is a call that waits for records of its member. Its methods take the lock themselves.
type waiter struct {
	ctx      context.Context
	consumer *Consumer
	topic    *topicState
	member   *member
	want     demand // has the limit 0 for Wait, which takes nothing
	inKernel bool   // the thread sleeps in the kernel, and not in Go's scheduler
	refused  bool   // the call ends because it cannot take the available records

	sleeper *sleep.Sleeper // nil until the call sleeps
}

// take waits for records and appends them to dst. It returns dst unchanged if the time is over
// or the member will get no more records, for example because it has left. It goes on beyond the
// timeout as long as it moves records (EX-23), and lets other calls have the lock in between.
func (w *waiter) take(dst []base.ConsumerRecord, timeout time.Duration) []base.ConsumerRecord {
	b := w.consumer.topic.broker
	age := time.Since(b.created)
	end := age + timeout
	for {
		left := sleep.Endless
		if timeout != base.Forever {
			left = end - age
		}
		ended := w.ctx.Err() != nil // not under the lock, because ctx may be of any type
		records, pause, over := w.tryToTake(dst, b.timeAt(age), left, ended)
		if over {
			return records
		}
		if pause > 0 {
			w.sleeper.Sleep(w.ctx, pause)
		}
		age = time.Since(b.created)
	}
}

// tryToTake takes records, and reports whether the call is over. Otherwise it returns how long the call sleeps unless
// it is woken, or 0 if it has moved records and goes on at once. left is what remains of the call's timeout.
//
// Close and DeleteTopic wake the waiters only once. So that it cannot miss them, tryToTake checks under the
// topic's lock whether the topic still exists, and adds the sleeper under the same lock.
func (w *waiter) tryToTake(
	dst []base.ConsumerRecord, now int64, left time.Duration, ended bool,
) (records []base.ConsumerRecord, pause time.Duration, over bool) {
	t := w.topic
	m := w.member
	t.mu.Lock()
	t.mu.DeferWake()
	defer t.mu.UnlockAndWake()
	m.sleepers.Remove(w.sleeper)
	if current, _ := w.consumer.topic.current(); current != t || m.group == nil {
		m.sleepers.WakeOne()
		return dst, 0, true
	}
	m.group.ensureDeliveries() // readyAt needs them
	at := t.readyAt(m, now)
	if at > now && left > 0 && !ended {
		if w.sleeper == nil {
			w.sleeper = m.sleepers.Get(t.mu, w.inKernel, w.want.limit > 0)
		}
		if needsTimer := m.sleepers.Add(w.sleeper, at); needsTimer {
			wait := min(at-now, base.Milliseconds(base.MaxWait)) // NextAt may have set a time that would overflow
			left = min(left, time.Duration(wait)*time.Millisecond)
		}
		m.watch()
		if k := m.group.keys; k != nil {
			k.watchers.trackSleep(m, w.want.limit > 0)
		}
		return dst, left, false
	}
	defer t.wakeNext(m, now)
	if m.rules != nil { // not for other members, whose calls may be in several bubbles of testing/synctest
		m.sleepers.Put(w.sleeper)
		w.sleeper = nil
	}
	if at > now || ended {
		return dst, 0, true
	}
	// readyAt has promised a record. If take neither takes nor moves one, the call has refused that record, so it
	// ends. Moves may have made room for senders, and the record may come only after further moves (EX-23).
	progress := t.progressCount
	records = t.take(dst, m, w.want, now)
	if t.progressCount == progress {
		w.refused = len(records) == len(dst)
		return records, 0, true
	}
	t.finish(m.group)
	return records, 0, len(records) > len(dst)
}

// wakeNext is the last step of a call that has tried to take the member's records. It wakes another call if that
// call would find a record, or a time for which no call has a timer. So a record wakes one call, however many wait.
func (t *topicState) wakeNext(m *member, now int64) {
	if !m.sleepers.CanWakeOne() {
		if k := m.group.keys; k != nil && k.watchers.mayHaveTakers() && !m.sleepers.IsTrying() {
			if at := t.readyAt(m, now); at <= now || at < k.watchers.nextTimer() {
				m.group.wakeWatcher()
			}
		}
		return
	}
	if at := t.readyAt(m, now); at <= now || at < m.sleepers.NextTimer() {
		m.sleepers.WakeOne()
	} else {
		m.watch()
	}
}

// watch makes the group wake the member when it may be able to take a record.
func (m *member) watch() {
	g := m.group
	if g.keys != nil && !m.watches {
		g.keys.watchers.add(m)
		g.watched = base.AllPartitions
	}
	m.watches = true
	g.watched |= m.owned
}

// wake makes the member's calls try to take records.
func (m *member) wake() {
	if m.watches {
		m.watches = false
		m.sleepers.Wake()
	}
}

// wakeAll wakes the calls that wait for the member's records or for its changes.
func (m *member) wakeAll() {
	m.wake()
	m.changes.wake()
}

// wake wakes the partition's owner if it waits and the partition has a record for it.
func (g *group) wake(partition int) {
	if g.watched&base.Bit(partition) != 0 { // mostly false, so only this check is inlined
		g.wakeOwner(partition)
	}
}

// wakeOwner must stay a call, because otherwise wake would be too large to be inlined.
//
//go:noinline
func (g *group) wakeOwner(partition int) {
	if g.keys != nil {
		g.wakeWatcher()
		return
	}
	if owner := g.owner(partition); owner != nil && (g.ready|g.deliveries.toRedeliver)&base.Bit(partition) != 0 {
		owner.wake()
		g.watched &^= owner.owned
	}
}

// wakeHolders wakes all members that own partitions or are ordered by key, and the members that hand over these
// partitions.
func (g *group) wakeHolders(partitions uint64) {
	if g.keys != nil {
		g.keys.watchers.wakeAll()
		for _, m := range g.byName {
			m.wakeAll()
		}
	}
	for _, m := range g.owners {
		m.wakeAll()
	}
	g.watched = 0
	if d := g.deliveries; d != nil {
		for set := d.inHandOver & partitions; set != 0; set &= set - 1 {
			d.progress[bits.TrailingZeros64(set)].holder.wakeAll()
		}
	}
}
