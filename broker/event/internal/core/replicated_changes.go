package core

import "github.com/eventbroker/eventbroker/broker/internal/remote"

// A home checks only the watches whose [remote.Subject] a call has changed. Each call counts as a change of everything,
// unless [Replicated.Confine] says that it is about one topic, group or member. What such a call does beyond that, it
// marks where it happens: a record that gets its offset, and the end of a sender's wait.
//
// For example, an ack in the group g marks only g. If it makes room for a waiting send, that also marks the sender, its
// topic, and the groups of that topic that have members.
//
// The marks change no result, so they are not stored.

// These types make several subjects of one topic, group or member. A *member and a *Sender are subjects, too.
type (
	topicRecords  topicState // the records of all groups; without members, a group is not marked for a new record
	groupRecords  group      // the records of a group
	groupTakers   group      // the same, for the calls that take any record of a group ordered by key
	groupMembers  group      // the changes that concern all members, such as a rebalance
	memberRecords member     // the records of a member in a group ordered by partition
)

// nextExpiry is the subject of [Replicated.ExpiryStatus].
type nextExpiry struct{}

// A Reach says what a call is about.
type Reach int

// The reaches.
const (
	ReachesAll    Reach = iota
	ReachesTopic        // all groups of a topic
	ReachesGroup        // it takes or settles records
	ReachesMember       // it joins or leaves
	ReachesNothing
)

// A scope is the reach of the current call, with the facts from before the call.
type scope struct {
	reach   Reach
	topic   *topicState // nil if it did not exist
	group   *group      // the same
	member  *member     // the same; only for ReachesMember
	changed int64       // the group's [stored.Claims.Changed]
}

// maxMarks bounds the marks of a home that has no watches any more.
const maxMarks = 1 << 14

// marks are the subjects that have changed since TakeChanges. The zero value stands for all subjects.
type marks struct {
	isPartial bool
	subjects  []remote.Subject
	round     int64       // counts the calls of TakeChanges
	topic     *topicState // the last topic that was marked in this round, or nil
	expiry    int64       // the time of nextExpiry when this round began
}

// Confine says what the current call is about. Call it before the call changes anything.
func (r *Replicated) Confine(reach Reach, topic, group, member string) {
	s := &r.scope
	*s = scope{reach: reach, topic: r.topic}
	// A suspect can hold up any member of its process.
	if r.Isolation.isActive() {
		s.reach = ReachesAll
	}
	if reach == ReachesAll || reach == ReachesNothing {
		return
	}
	if s.topic == nil {
		s.topic = r.Broker.topics.lookUp(topic)
	}
	if s.topic == nil || reach == ReachesTopic {
		return
	}
	if s.group = s.topic.groups[group]; s.group != nil {
		s.changed = s.group.claims.Changed
		if reach == ReachesMember {
			s.member = s.group.byName[member]
		}
	}
	// The call of one group may end the wait of a due record for room or for a repair. A full disk holds up all groups.
	if d := s.topic.delays; (d != nil && d.blocked|d.quarantined != 0) || r.call.DiskFull {
		s.widen()
	}
}

// widen makes the call reach at least all groups of its topic.
func (s *scope) widen() { s.reach = min(s.reach, ReachesTopic) }

// markScope is the last step of a call.
func (r *Replicated) markScope() {
	s := r.scope
	r.scope = scope{}
	if s.reach == ReachesAll || r.Isolation.isActive() {
		r.marks.markAll()
		return
	}
	if s.reach == ReachesTopic && s.topic != nil {
		r.marks.markTopic(s.topic)
	}
	if s.member != nil {
		r.marks.mark(s.member)
	}
	g := s.group
	if g == nil {
		return
	}
	r.marks.markGroup(g)
	switch {
	case g.claims.Changed == s.changed:
	case s.reach == ReachesMember && g.keys != nil && !g.hasUnlogged():
		// No partition moves, so the other members need not know. Otherwise each start would wake all services.
		g.keys.quiet = quietChange{number: g.claims.Changed, lastForAll: g.keys.quiet.lastForAllAt(s.changed)}
	default:
		r.marks.mark((*groupMembers)(g))
	}
}

// A quietChange is the last join or leave in a group ordered by key.
type quietChange struct {
	number     int64 // of its call
	lastForAll int64 // the number of the last call before it that has concerned all members
}

// lastForAllAt returns the number of the last call that has concerned all members. It gets [stored.Claims.Changed].
func (q quietChange) lastForAllAt(changed int64) int64 {
	if changed == q.number {
		return q.lastForAll
	}
	return changed
}

// markNewRecord follows the append of a record to the topic.
func (r *Replicated) markNewRecord(t *topicState) {
	r.marks.markTopic(t)
	if t == r.scope.topic {
		r.scope.widen()
	}
}

// markSender follows the end of a sender's wait. r may be nil.
func (r *Replicated) markSender(s *Sender) {
	if r != nil {
		r.marks.mark(s)
	}
}

// TakeChanges implements [remote.Watchable].
func (r *Replicated) TakeChanges() remote.Changes {
	m := &r.marks
	expiry := r.ExpiryStatus().Due
	if expiry != m.expiry {
		m.mark(nextExpiry{})
	}
	changes := remote.Changes{All: !m.isPartial, Subjects: m.subjects}
	*m = marks{isPartial: true, subjects: m.subjects[:0], round: m.round + 1, expiry: expiry}
	return changes
}

func (m *marks) markAll() { *m = marks{round: m.round} }

func (m *marks) mark(subject remote.Subject) {
	if len(m.subjects) == maxMarks {
		m.markAll()
	}
	if m.isPartial {
		m.subjects = append(m.subjects, subject)
	}
}

func (m *marks) markTopic(t *topicState) {
	if !m.isPartial || m.topic == t {
		return
	}
	m.topic = t
	m.mark((*topicRecords)(t))
	for _, g := range t.groupIndex.attended() {
		m.markGroup(g)
	}
}

func (m *marks) markGroup(g *group) {
	if !m.isPartial || g.deliveries.markedIn == m.round {
		return
	}
	g.deliveries.markedIn = m.round
	m.mark((*groupRecords)(g))
	if g.keys != nil {
		m.mark((*groupTakers)(g))
	}
	for _, owner := range g.owners { // a later change of the owners marks groupMembers
		m.mark((*memberRecords)(owner))
	}
}
