package core

import (
	"context"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Join is [Consumer.Join], and claims the member for the session.
func (r *Replicated) Join(m base.Member, room int) (base.Assignment, error) {
	isNew := !r.isNameTaken(m)
	c, err := r.Broker.Consumer(m.Topic, m.Group, m.Name)
	if err != nil {
		return base.Assignment{}, err
	}
	joined, err := c.Join(room)
	if err == nil && joined.Need <= room {
		r.claimMember(m, isNew)
	}
	return joined, err
}

// JoinNew is [Consumer.JoinNew], and claims the member for the session.
func (r *Replicated) JoinNew(m base.Member, rules *base.Rules) (base.AddedMember, error) {
	c, err := r.Broker.Consumer(m.Topic, m.Group, m.Name)
	if err != nil {
		return base.AddedMember{}, err
	}
	if r.isNameTaken(m) && !r.isFile() {
		const format = "%s is already in the group %s; if its process has crashed, wait until its lease ends"
		return base.AddedMember{}, c.memberError(format)
	}
	added, err := c.JoinNew(rules)
	if err != nil {
		return base.AddedMember{}, err
	}
	r.claimMember(m, true)
	added.Joined = r.number
	return added, nil
}

// isNameTaken reports whether the group has a member with this name.
func (r *Replicated) isNameTaken(m base.Member) bool {
	_, g := r.Broker.topics.findGroup(m.Topic, m.Group)
	return g != nil && g.byName[m.Name] != nil
}

func (r *Replicated) claimMember(m base.Member, isNew bool) {
	t, g := r.Broker.topics.findGroup(m.Topic, m.Group)
	t.liftQuarantine(g)
	claim := stored.MemberClaim{Session: r.call.Session, Joined: r.number, Rules: g.byName[m.Name].rules}
	if !isNew {
		claim.Joined = g.claims.Members[m.Name].Joined
	}
	g.claims.Members[m.Name] = claim
	if k := g.keys; k != nil && k.claimants != 0 {
		k.claimants |= remote.SetOf(claim.Session)
	}
	r.holders.add(g.byName[m.Name])
	r.processes.add(&r.call, &r.Estimate)
	g.claims.Changed = r.number
	g.beginCounters(r)
	r.beginProgressRules()
}

func (r *Replicated) dropClaim(g *group, member string) {
	delete(g.claims.Members, member)
	g.claims.Changed = r.number
}

// Leave is [Consumer.Leave], and drops the claim, also that of a member whose client is absent.
func (r *Replicated) Leave(m base.Member, reason string) (bool, error) {
	c, err := r.Broker.topics.findConsumer(&r.caller, &m)
	if err != nil {
		return false, err
	}
	if leaver := c.cached; leaver != nil && reason == remote.ReasonReturn {
		r.returnAtLeave(c.topic.state, leaver)
	}
	left, err := c.Leave()
	if _, g := r.Broker.topics.findCurrent(m); g != nil {
		r.dropClaim(g, m.Name)
	}
	return left, err
}

// Settle is [Consumer.Settle].
func (r *Replicated) Settle(m base.Member, partition int, offset int64, commit bool) (bool, error) {
	c, err := r.Broker.topics.findConsumer(&r.caller, &m)
	if err != nil {
		return false, err
	}
	return c.Settle(partition, offset, commit)
}

// Poll is [Consumer.Poll], and claims the records for the session. dst must be empty.
func (r *Replicated) Poll(
	dst []base.Record, m base.Member, maxRecords, room int,
) (records []base.Record, need int, err error) {
	c, err := r.Broker.topics.findConsumer(&r.caller, &m)
	if err != nil {
		return nil, 0, err
	}
	t := c.topic.state
	if err := t.checkQuarantine(c.find(), false, r.time()); err != nil {
		return nil, 0, err
	}
	records, need, err = c.Poll(dst, maxRecords, room)
	if len(records) > 0 {
		r.holders.add(c.cached)
	}
	for i := range records {
		r.claimDelivery(c.cached.group, records[i].Partition, 0)
	}
	return records, need, err
}

// Next is [Consumer.Next] without a timeout, and claims the records for the session. The lists of dst must be empty.
func (r *Replicated) Next(
	dst base.Taken, m base.Member, settlements []base.Settlement, maxRecords int, o base.NextOptions, batch base.Batch,
) (base.NextResult, error) {
	c, err := r.Broker.topics.findConsumer(&r.caller, &m)
	if err != nil {
		return base.NextResult{}, err
	}
	// The plain error "is not in the group" would mislead here, because the group does list a member of this name.
	if c.pinned && r.isNameTaken(m) {
		const format = "%s was removed from the group %s or lost its lease, and a new member has the name"
		return base.NextResult{}, c.memberError(format)
	}
	if m.Rules != nil && c.cached == nil { // the error must not blame the outcome Fail
		return base.NextResult{}, c.notMemberError()
	}
	t := c.topic.state
	progress := t.progressCount
	o.Now = r.orCallTime(o.Now)
	// A quarantine must not refuse a call that only settles, because its records were handled already.
	if err := t.checkQuarantine(c.find(), len(settlements) > 0, o.Now.UnixMilli()); err != nil && maxRecords > 0 {
		return base.NextResult{}, err
	}
	taken, err := c.Next(context.Background(), dst, settlements, maxRecords, &o, &batch)
	result := base.NextResult{Settled: taken.Settled, Records: taken.Records}
	if err != nil || maxRecords == 0 {
		return result, err
	}
	taker := c.cached
	r.holders.add(taker)
	result.Quarantined = t.quarantined(taker.group)
	for i := range taken.Records {
		last := r.claimDelivery(taker.group, taken.Records[i].Partition, taken.Records[i].Delivery)
		if last == base.NotLost {
			continue
		}
		if result.Losses == nil { // losses are rare, so most results allocate and encode no list
			result.Losses = make([]base.Loss, len(taken.Records))
		}
		result.Losses[i] = last
	}
	if r.Isolation.isActive() && len(taken.Records) > 0 {
		// A suspect comes in a call of its own, so only the first record can be one.
		r.Isolation.trackTaken(taker, &taken.Records[0])
	}
	if k := taker.group.keys; k != nil && !r.isFile() {
		k.turns.track(taker, len(taken.Records) > 0, r.time())
	}
	// The member is ready, but has got no record. Its client would now wait, wake at once, and get nothing again. So
	// the result says whether another call helps, because this call has moved records, or whether the client must
	// return, because the record does not fit its batch or buffer.
	if now := o.Now.UnixMilli(); len(taken.Records) == 0 && !r.call.IsReplay && t.readyAt(taker, now) <= now {
		hasSmallBuffer := o.Room != 0 && o.Room < c.MaxRecord()
		result.Repeat = t.progressCount != progress
		result.Return = !result.Repeat && (batch.State == base.BegunBatch || hasSmallBuffer)
	}
	return result, nil
}

// claimDelivery also returns and clears the mark of the record's last loss.
func (r *Replicated) claimDelivery(g *group, partition int, delivery int64) base.Loss {
	var retries *stored.Retries
	if g.keys != nil {
		e := g.keys.inFlight[delivery]
		e.Claim = stored.DeliveryClaim{Session: r.call.Session, Taken: r.number}
		retries = &e.Retries
	} else {
		p := &g.claims.Partitions[partition]
		p.Session = r.call.Session
		p.Taken = r.number
		p.Paused = 0
		retries = g.deliveries.progress[partition].retriesOf(g.deliveries.redelivering&base.Bit(partition) != 0)
	}
	last := retries.LastLoss
	retries.LastLoss = base.NotLost
	return last
}

// GiveBack ends the deliveries that the session has taken in the call with this number, because its caller is gone.
func (r *Replicated) GiveBack(topic, group string, number int64) {
	if _, g := r.Broker.topics.findGroup(topic, group); g != nil {
		g.giveBack(func(session remote.Session, taken int64) bool {
			return session == r.call.Session && taken == number
		})
	}
}

// giveBack ends the chosen deliveries without counting an attempt. It is only for deliveries that
// no worker handles, because their call was abandoned or their client is away.
func (g *group) giveBack(chosen func(session remote.Session, taken int64) bool) {
	g.keys.release(func(e *entry) bool { return chosen(e.Claim.Session, e.Claim.Taken) })
	for i, p := range g.claims.Partitions {
		if chosen(p.Session, p.Taken) {
			g.endDeliveries(base.Bit(i))
		}
	}
}

// Ownership returns the member's partitions, and the partitions that have moved after the call with this number.
func (r *Replicated) Ownership(m base.Member, after int64) (base.Ownership, error) {
	c, err := r.Broker.topics.findConsumer(&r.caller, &m)
	if err != nil {
		return base.Ownership{}, err
	}
	found := c.find()
	if found == nil {
		return base.Ownership{}, c.notMemberError()
	}
	o := base.Ownership{Owned: found.owned, Stamp: r.number, Rejected: found.Rejected}
	o.HasUnlogged = found.group.hasUnlogged()
	for i, p := range found.group.claims.Partitions {
		if p.Moved > after {
			o.Moved |= base.Bit(i)
		}
	}
	return o, nil
}

// Backlog describes the records that the group has not settled, or returns "" if it is idle. It returns the
// text of [base.ErrBlocker] if the group has one of these blockers.
func (r *Replicated) Backlog(topic, group string, unless base.Blockers) (string, error) {
	t, g, err := r.Broker.lockKnownGroup(topic, group)
	if err != nil {
		return "", err
	}
	defer t.mu.Unlock()
	switch {
	case t.isIdle(g):
		return "", nil
	case t.hasOnlyQuarantined(g):
		return "", t.quarantineError(g)
	case t.hasBlocker(g, unless):
		return base.ErrBlocker.Error(), nil
	}
	return t.describeBacklog(g), nil
}
