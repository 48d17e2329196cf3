package event

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A machine is a [remote.Machine]: an ordinary broker, and a note of what each client holds in it.
// Only one goroutine uses the broker, so the machine reads its state without locks.
type machine struct {
	broker  *Broker
	stamp   int64                 // counts calls and changes of presence; identifies members, polls and senders
	senders map[int64]ownedSender // by stamp: senders that had to wait and are not stopped yet
	changes changes

	shelf           remote.BlockReader // nil unless this is a [fileMachine]
	unsaved, growth int64              // see [remote.FileMachine]
	rung            []remote.WakeUp    // see [remote.FileMachine]
	freeSlots       int                // slots that growth has counted, and that no window has now

	// Of the current call.
	level         codec.Level
	session       remote.Session
	now           time.Time
	undo          *call
	noRoom        bool // see [remote.Entry]
	skipsPayloads bool // shelved records are taken as empty ones; see [fileMachine.needsNoPayloads]
}

type ownedSender struct {
	*Sender
	session remote.Session
}

// operations are the values of [call.Op].
var operations = codec.Operations{
	1: {"create", "topic", "topics", "groups", "describe", "delete_topic", "delete_group", "publish", "publish_many",
		"ack_many", "dead_letters", "redeliver", "discard", "seek", "join", "join_new", "give_back", "backlog",
		"send", "start_send", "stop_send", "ack", "retry", "leave", "poll", "next", "ownership"},
	2: {"join_with"},
	3: {"create_group", "failures", "paused"},
	4: {"details", "progress", "inspect", "inspect_all", "pending", "peek", "failures_after", "send_many", "start_send_many"},
}

// handOverLevel is the level from which members with rules hand over, and dead letters have causes.
const handOverLevel codec.Level = 3

// has reports whether the current call has the behaviour of this level. Without a machine, every call has.
func (m *machine) has(level codec.Level) bool { return m == nil || m.level >= level }

// time returns the time of the current or last call in milliseconds since 1970, or 0 if m is nil.
func (m *machine) time() int64 {
	if m == nil {
		return 0
	}
	return max(m.now.UnixMilli(), 0)
}

// NewMachine is for package cluster. It returns the broker of a replica, and fails like [New].
func NewMachine(capacityPerPartition int, options Options) (remote.Machine, error) {
	b, err := New(capacityPerPartition, options)
	if err != nil {
		return nil, err
	}
	b.machine = &machine{broker: b, senders: map[int64]ownedSender{}, changes: changes{}}
	return b.machine, nil
}

func (m *machine) Apply(from remote.Session, now time.Time, level codec.Level, data []byte) remote.Result {
	var c call
	if level.Decode(data, &c) != nil {
		return remote.NewResult(level, nil, remote.ErrMalformed)
	}
	if !level.Has(operations, c.Op) {
		c.Op = "" // is refused, but takes a stamp like every call
	}
	m.begin(from, now, level)
	value, err := m.apply(&c)
	m.changes.stamp(m.stamp)
	result := remote.NewResult(level, value, err)
	if m.undo != nil {
		result.Undo = level.Append(nil, m.undo)
	}
	return result
}

// begin begins a call or a change of presence.
func (m *machine) begin(session remote.Session, now time.Time, level codec.Level) {
	m.stamp++
	m.session, m.level, m.undo = session, level, nil
	m.now = time.UnixMilli(min(max(now.UnixMilli(), 0), 1000*latest))
}

func (m *machine) apply(c *call) (any, error) {
	switch b := m.broker; c.Op {
	case "create":
		return b.Create(c.Topic, c.Count)
	case "topic":
		_, err := b.Topic(c.Topic)
		return true, err
	case "topics":
		return b.Topics()
	case "groups":
		return b.Groups(c.Topic)
	case "describe":
		return b.Describe(c.Topic)
	case "details":
		return b.Details(c.Topic)
	case "progress":
		return b.progress(c.Topic, c.Group)
	case "delete_topic":
		return b.DeleteTopic(c.Topic)
	case "create_group":
		return b.CreateGroup(c.Topic, c.Group, c.Order)
	case "delete_group":
		return b.DeleteGroup(c.Topic, c.Group)
	case "publish":
		return b.Publish(c.Topic, c.Partition, c.Payload)
	case "publish_many":
		return b.PublishMany(c.Topic, c.Messages)
	case "ack_many":
		return b.AckMany(c.Topic, c.Group, c.Member, c.Positions)
	case "dead_letters":
		return b.DeadLetters(c.Topic, c.Group)
	case "failures":
		return b.Failures(c.Topic, c.Group)
	case "redeliver":
		return b.Redeliver(c.Topic, c.Group, c.Deliveries)
	case "discard":
		return b.Discard(c.Topic, c.Group, c.Deliveries)
	case "seek":
		return b.Seek(c.Topic, c.Group, c.Partition, c.Offset)
	case "join":
		return m.join(c)
	case "join_new":
		result, err := m.addMember(c, nil)
		return result.Joined, err
	case "join_with":
		return m.addMember(c, cmp.Or(c.Rules, &Rules{}))
	case "give_back":
		if g := m.group(c); g != nil {
			g.giveBack(func(session remote.Session, taken int64) bool { return session == m.session && taken == c.Stamp })
		}
		return true, nil
	case "paused":
		return m.paused(c), nil
	case "backlog":
		return m.backlog(c)
	case "send", "start_send":
		return m.send(c)
	case "send_many", "start_send_many":
		return m.sendMany(c)
	case "stop_send":
		return m.stopSend(c.Stamp)
	}
	if look := looks[c.Op]; look != nil {
		return look(m.broker, c)
	}
	return m.applyAsMember(c)
}

func (m *machine) applyAsMember(c *call) (any, error) {
	consumer, err := m.broker.consumer(c.Topic, c.Group, c.Member)
	if err != nil {
		return nil, err
	}
	consumer.fixed = !c.matchesMember(m.group(c)) // so that it finds no member
	switch c.Op {
	case "ack":
		return consumer.Ack(c.Partition, c.Offset)
	case "retry":
		return consumer.Retry(c.Partition, c.Offset)
	case "leave":
		return m.leave(&consumer, c)
	case "poll":
		return m.poll(&consumer, c)
	case "next":
		return m.next(&consumer, c)
	case "ownership":
		return m.ownership(&consumer, c)
	}
	return nil, remote.ErrMalformed
}

// group returns the group of the call, or nil.
func (m *machine) group(c *call) *group {
	t, err := m.broker.topics.find(c.Topic)
	if err != nil {
		return nil
	}
	return t.groups[c.Group]
}

// isNameTaken reports whether the group of the call has a member with the call's member name.
func (m *machine) isNameTaken(c *call) bool {
	g := m.group(c)
	return g != nil && g.byName[c.Member] != nil
}

// matchesMember reports whether the call is for the member that has the name now, not for an earlier one.
func (c *call) matchesMember(g *group) bool {
	return g != nil && (c.Joined == 0 || c.Joined == g.claims.Members[c.Member].Joined)
}

func (m *machine) join(c *call) (sized[int], error) {
	isNew := !m.isNameTaken(c)
	partitions, need, err := m.broker.JoinWithin(c.Topic, c.Group, c.Member, c.Room)
	if err == nil && need <= c.Room {
		m.claimMember(c, isNew)
	}
	return sized[int]{partitions, need}, err
}

func (m *machine) addMember(c *call, rules *Rules) (added, error) {
	if m.isNameTaken(c) && m.shelf == nil {
		return added{}, memberError("%q is already in the group %q; if its process has died, wait until its lease ends", c)
	}
	_, joined, err := m.broker.addMember(context.Background(), c.Topic, c.Group, c.Member, rules)
	if err != nil {
		return added{}, err
	}
	m.claimMember(c, true)
	m.undo = &call{Op: "leave", Topic: c.Topic, Group: c.Group, Member: c.Member, Joined: m.stamp}
	joined.Joined = m.stamp
	return joined, nil
}

func memberError(format string, c *call) error {
	return &broker.ArgumentError{Argument: "member", Reason: fmt.Sprintf(format, c.Member, c.Group)}
}

func (m *machine) claimMember(c *call, isNew bool) {
	g := m.group(c)
	claim := memberClaim{m.session, m.stamp, g.byName[c.Member].rules}
	if !isNew {
		claim.Joined = g.claims.Members[c.Member].Joined
	}
	if g.claims.set(c.Member, claim, m.stamp); m.has(tallyLevel) {
		g.beginTally()
	}
}

func (m *machine) leave(consumer *Consumer, c *call) (bool, error) {
	left, err := consumer.Leave()
	if g := m.group(c); c.matchesMember(g) {
		g.claims.drop(c.Member, m.stamp)
	}
	return left, err
}

func (m *machine) poll(consumer *Consumer, c *call) (sized[Record], error) {
	records, need, err := consumer.AppendPollWithin(nil, c.Count, c.Room)
	for _, r := range records {
		m.claimRecord(c, r.Partition, 0)
	}
	return sized[Record]{records, need}, err
}

func (m *machine) next(consumer *Consumer, c *call) (nextResult, error) {
	if consumer.fixed && m.isNameTaken(c) {
		return nextResult{}, memberError("%q was removed from the group %q or lost its lease, and a new member has the name", c)
	}
	if c.Rules != nil && (consumer.fixed || !m.isNameTaken(c)) { // see Consumer.hadRules
		return nextResult{}, consumer.notMemberError()
	}
	t, o := consumer.topic.state, &NextOptions{Room: c.Room, Now: m.orNow(c.Now), Reason: c.Reason, batch: c.Batch, shared: c.Shared}
	moves := t.moves
	taken, err := consumer.AppendNext(context.Background(), Taken{}, c.Settlements, c.Count, o)
	for _, r := range taken.Records {
		m.claimRecord(c, r.Partition, r.Delivery)
	}
	result := nextResult{Settled: taken.Settled, Records: taken.Records}
	if err != nil || c.Count == 0 {
		return result, err
	}
	taker, now := t.find(consumer), o.Now.UnixMilli()
	if k := taker.group.keyed; k != nil && m.shelf == nil {
		k.turns.note(taker, len(taken.Records) > 0, m.time())
	}
	if len(taken.Records) == 0 && t.outlook(taker, now) <= now {
		result.Repeat = t.moves != moves
		result.Return = !result.Repeat && (c.Batch == begunBatch || c.Room != 0 && c.Room < m.broker.maxRecord())
	}
	return result, nil
}

// orNow replaces the zero time by the log's time; otherwise the broker would read the clock.
func (m *machine) orNow(given time.Time) time.Time {
	if given.IsZero() {
		return m.now
	}
	return given
}

func (m *machine) claimRecord(c *call, partition int, delivery int64) {
	if g := m.group(c); g.keyed != nil {
		g.keyed.flights[delivery].Claim = deliveryClaim{Session: m.session, Taken: m.stamp}
	} else {
		p := &g.claims.Partitions[partition]
		p.Session, p.Taken, p.Paused = m.session, m.stamp, 0
	}
	if m.undo == nil {
		m.undo = &call{Op: "give_back", Topic: c.Topic, Group: c.Group, Stamp: m.stamp}
	}
}

func (m *machine) ownership(consumer *Consumer, c *call) (ownership, error) {
	found := consumer.topic.state.find(consumer)
	if found == nil {
		return ownership{}, consumer.notMemberError()
	}
	o := ownership{Owned: found.owned, Stamp: m.stamp}
	for i, p := range found.group.claims.Partitions {
		if p.Moved > c.Stamp {
			o.Moved |= bit(i)
		}
	}
	return o, nil
}

// backlog says what the group has not settled, or returns "" if it is idle.
func (m *machine) backlog(c *call) (string, error) {
	t, g, err := m.broker.lockGroup(c.Topic, c.Group)
	if err != nil {
		return "", err
	}
	defer t.mu.Unlock()
	switch {
	case g == nil:
		return "", unknownGroup(c.Group)
	case t.isIdle(g):
		return "", nil
	case c.UntilDelayed && t.delays != nil:
		return errDelayed.Error(), nil
	}
	return t.backlog(g), nil
}

func (m *machine) send(c *call) (sent, error) {
	if c.Send == nil {
		return sent{}, remote.ErrMalformed
	}
	t, err := m.broker.Topic(c.Topic)
	if err != nil {
		return sent{}, err
	}
	c.Send.Time = m.orNow(c.Send.Time)
	s, err := t.StartSend(c.Payload, *c.Send)
	if err != nil {
		return sent{}, err
	}
	if s.done == nil || c.Op == "send" {
		position, err := s.Stop()
		return sent{Position: position}, err
	}
	return m.claimSender(s), nil
}

func (m *machine) sendMany(c *call) (sent, error) {
	t, err := m.broker.Topic(c.Topic)
	if err != nil {
		return sent{}, err
	}
	for i := range c.Records {
		c.Records[i].Time = m.orNow(c.Records[i].Time)
	}
	timeout := Forever
	if c.Op == "send_many" {
		timeout = 0
	}
	s, err := t.startSendMany(context.Background(), c.Records, timeout)
	if err != nil {
		return sent{}, err
	}
	if s.done == nil {
		return s.result(), nil
	}
	return m.claimSender(s), nil
}

// claimSender keeps a sender that waits, until its client stops it.
func (m *machine) claimSender(s *Sender) sent {
	m.senders[m.stamp] = ownedSender{s, m.session}
	m.undo = &call{Op: "stop_send", Stamp: m.stamp}
	return sent{Waiting: m.stamp}
}

// stopSend returns a position, or a list of them for a batch.
func (m *machine) stopSend(stamp int64) (any, error) {
	s, found := m.senders[stamp]
	if !found || s.session != m.session {
		return Position{}, fmt.Errorf("%w: the cluster has forgotten the record that waited for room", broker.ErrUnknownOutcome)
	}
	delete(m.senders, stamp)
	if s.batch != nil {
		return s.StopMany()
	}
	return s.Stop()
}

func (m *machine) Watch(level codec.Level, condition []byte) func() int64 {
	var c call
	_ = level.Decode(condition, &c) // any condition is harmless
	return func() int64 { return m.due(&c) }
}

// due returns the time at which a client that waits should repeat its call.
func (m *machine) due(c *call) int64 {
	waits := false
	if c.Op == "stop_send" {
		s, found := m.senders[c.Stamp]
		waits = found && s.place != nil
	} else if g := m.group(c); c.matchesMember(g) {
		t, _ := m.broker.topics.find(c.Topic) // has the group
		switch found := g.byName[c.Member]; {
		case c.Op == "backlog":
			waits = !t.isIdle(g) && (!c.UntilDelayed || t.delays == nil)
		case c.Op == "ownership":
			waits = g.claims.Changed <= c.Stamp
		case found != nil:
			now := m.time() // of the last call; if it is too early, the client makes one call in vain
			at := t.outlook(found, now)
			if g.keyed != nil {
				at = g.keyed.turns.postpone(found, at, now)
			}
			if at > now {
				return at
			}
		}
	}
	if waits {
		return remote.Never
	}
	return 0
}

// SetPresence leaves the senders of an absent client in their queues, because it may come back.
func (m *machine) SetPresence(session remote.Session, presence remote.Presence, now time.Time) {
	m.begin(session, now, handOverLevel) // only members of that level can be lost
	topics := m.broker.topics.all()      // a dead letter may make room, so the order of topics and groups shows
	slices.SortFunc(topics, func(a, b *topicState) int { return cmp.Compare(a.name, b.name) })
	lost := presence == remote.Absent
	suspect := lost && m.makesSuspects(session)
	for _, t := range topics {
		for _, name := range slices.Sorted(maps.Keys(t.groups)) {
			if lost {
				t.lose(t.groups[name], session, m.now.UnixMilli(), suspect)
				t.loseByKey(t.groups[name], session, m.now.UnixMilli(), suspect)
			}
			m.setPresence(t.groups[name], session, presence)
		}
	}
	m.changes.stamp(m.stamp)
	if presence == remote.Gone && m.dropSenders(session) {
		for _, t := range topics {
			t.sendWaiting()
		}
	}
}

// dropSenders forgets the senders of a client. It reports whether that has ended the reservation of a batch.
func (m *machine) dropSenders(session remote.Session) (freed bool) {
	for stamp, s := range m.senders {
		if s.session == session {
			freed = freed || s.batch != nil && s.place != nil
			s.state.dequeue(s.Sender)
			delete(m.senders, stamp)
		}
	}
	return freed
}

func (m *machine) setPresence(g *group, session remote.Session, presence remote.Presence) {
	g.giveBack(func(holder remote.Session, _ int64) bool { return holder == session })
	for _, name := range slices.Sorted(maps.Keys(g.claims.Members)) {
		if g.claims.Members[name].Session != session {
			continue
		}
		if presence == remote.Present {
			g.join(name, g.claims.Members[name].Rules)
		} else if found := g.byName[name]; found != nil {
			g.leave(found)
		}
		if presence == remote.Gone {
			g.claims.drop(name, m.stamp)
		}
	}
}
