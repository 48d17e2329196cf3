package event

// mutation: sequential cases do not wait for other calls; see waiter_test.go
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
	w.watch(nil, nil)
	return ctx.Err()
}

// A waiter is a call that waits for records of its member. If several calls of Next wait for the
// same member, only the leader watches for changes; the others wait to become the leader. So a
// record wakes only the leader. When the leader returns, the next leader looks for records
// before it watches, so that no record is missed. Calls of Wait take nothing, so they all watch.
type waiter struct {
	ctx      context.Context
	consumer *Consumer
	topic    *topicState
	member   *member
	want     demand
	refused  bool // the call ends because it cannot take the available records
}

// take waits for records and appends them to dst. It returns dst unchanged if the time is over
// or the member will get no more records, for example because it has left.
func (w *waiter) take(dst []ConsumerRecord, timeout time.Duration) []ConsumerRecord {
	over, stop := after(timeout)
	defer stop()
	select {
	case w.member.leader <- struct{}{}:
		defer func() { <-w.member.leader }()
	case <-over:
		return dst
	case <-w.ctx.Done():
		return dst
	}
	return w.watch(dst, over)
}

// again is the channel that look returns if it has moved records, and should go on at once.
var again = func() <-chan struct{} {
	closed := make(chan struct{})
	close(closed)
	return closed
}()

// persist looks as long as that moves records (EX-23), and lets other calls have the lock in between. It reports
// whether the call must return.
func (w *waiter) persist(dst []ConsumerRecord) (records []ConsumerRecord, over bool) {
	for w.ctx.Err() == nil {
		if records, changed, _ := w.look(dst); changed != again {
			return records, changed == nil
		}
	}
	return dst, true
}

// watch looks for records after each change, until it finds some or the call must end.
func (w *waiter) watch(dst []ConsumerRecord, over <-chan time.Time) []ConsumerRecord {
	for {
		records, changed, rest := w.look(dst)
		if changed == nil || !w.sleep(changed, over, rest) {
			return records
		}
	}
}

// sleep returns true when it is time to look again, and false if the call must end.
func (w *waiter) sleep(changed <-chan struct{}, over <-chan time.Time, rest time.Duration) bool {
	rested, stop := after(rest)
	defer stop()
	select {
	case <-changed:
		return true
	case <-rested:
		return true
	case <-over:
		return false
	case <-w.ctx.Done():
		return false
	}
}

// look takes records. If there are none, it returns a channel that is closed when there may be
// some, and the time after which to look again because a rest, a hand-over or a delay ends, or 0. The channel is nil if
// the call must return.
//
// Close and DeleteTopic wake the waiters only once. To not miss that, look checks under the
// topic's lock whether the topic still exists, and asks for the channel under the same lock.
func (w *waiter) look(dst []ConsumerRecord) (records []ConsumerRecord, changed <-chan struct{}, rest time.Duration) {
	now := w.consumer.topic.broker.now()
	t, m := w.topic, w.member
	t.mu.Lock()
	defer t.mu.Unlock()
	if current, _ := w.consumer.topic.current(); current != t || m.group == nil {
		return dst, nil, 0
	}
	m.group.worker() // outlook needs it
	switch at := t.outlook(m, now); {
	case at == never:
		return dst, m.watch(), 0
	case at > now: // NextAt may have set a time that would overflow
		return dst, m.watch(), time.Duration(min(at-now, milliseconds(MaxWait))) * time.Millisecond
	}
	moves := t.moves
	if records = t.take(dst, m, w.want, now); t.moves == moves {
		w.refused = len(records) == len(dst)
		return records, nil, 0
	}
	if t.finish(m.group); len(records) > len(dst) {
		return records, nil, 0
	}
	return dst, again, 0
}

// after returns a channel that receives a value after the duration, and a function that stops
// the timer. If the duration is 0 or Forever, the channel is nil, which never receives.
func after(d time.Duration) (<-chan time.Time, func() bool) {
	if d <= 0 {
		return nil, func() bool { return true }
	}
	timer := time.NewTimer(d)
	return timer.C, timer.Stop
}

// watch returns a channel that is closed when the member may be able to take a record.
func (m *member) watch() <-chan struct{} {
	if m.changed == nil {
		m.changed = make(chan struct{})
		if k := m.group.keyed; k != nil {
			k.watchers, m.group.watched = append(k.watchers, m), ^uint64(0)
		}
	}
	m.group.watched |= m.owned
	return m.changed
}

// wake wakes the member's calls that watch.
func (m *member) wake() {
	if m.changed != nil {
		close(m.changed)
		m.changed = nil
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
