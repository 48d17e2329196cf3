package event

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A fileMachine is a [remote.FileMachine].
type fileMachine struct {
	*machine
	call *call // the current one; it is reused, because each process decodes the calls of all
}

// isQuery reports whether the operation only looks.
func isQuery(op string) bool {
	switch op {
	case "topic", "topics", "groups", "describe", "dead_letters", "failures", "backlog", "ownership", "paused", "details", "progress",
		"inspect", "inspect_all", "pending", "peek", "failures_after":
		return true
	}
	return false
}

// IsQuery is for package file. It reports whether a call of this process only looks, whatever the state is.
func IsQuery(e *remote.Entry) bool {
	return isQuery(string(e.Call[1 : 1+e.Call[0]/2])) // call.Op comes first, and its length is a varint of one byte
}

func (m fileMachine) Try(e remote.Entry) (remote.Result, remote.Effect) {
	m.rung = m.rung[:0]
	value, effect, err := m.carryOut(&e, false)
	result := remote.NewResult(e.Level, value, err)
	if m.undo != nil && e.Undoable {
		result.Undo = e.Level.Append(nil, m.undo)
	}
	return result, effect
}

func (m fileMachine) Replay(e remote.Entry) { _, _, _ = m.carryOut(&e, true) }

func (m fileMachine) carryOut(e *remote.Entry, isReplay bool) (any, remote.Effect, error) {
	c := m.call
	defer func() { *c = call{} }() // frees the payloads
	if e.Level.Decode(e.Call, c) != nil || !e.Level.Has(operations, c.Op) {
		return nil, remote.Nothing, remote.ErrMalformed
	}
	stamp, unsaved, growth := m.stamp, m.unsaved, m.growth
	hadSenders := len(m.senders) > 0
	m.begin(e.Session, e.Time, e.Level)
	if isQuery(c.Op) {
		m.stamp = stamp // ownership returns it, and the next change must have a higher one
	}
	m.noRoom, m.skipsPayloads = e.NoRoom, isReplay && m.needsNoPayloads(c)
	var t *topicState
	var moves int
	if !isQuery(c.Op) {
		if t, _ = m.broker.topics.find(c.Topic); t != nil {
			moves = t.moves
		}
	}
	cramped := e.NoRoom && t != nil && t.cramp()
	value, err := m.apply(c)
	effect := m.effect(c, value, err)
	if cramped || t != nil && t.moves != moves {
		effect = max(effect, remote.Took)
	}
	switch {
	case effect == remote.Nothing:
		m.stamp = stamp
	case effect == remote.Added || effect == remote.Joined:
		m.countAdded(c, value)
	case !e.NoRoom && (m.unsaved > unsaved || m.growth > growth):
		effect = remote.DeadLettered
	}
	if !isReplay && effect != remote.Nothing {
		m.noteBells(c, hadSenders)
	}
	m.changes.stamp(m.stamp)
	return value, effect, err
}

// cramp keeps records from moving for a while, because that needs disk (FI-06). It reports whether the topic has such records.
func (t *topicState) cramp() bool {
	moves := t.delays != nil
	for _, g := range t.groups {
		moves = moves || g.keyed != nil
	}
	if moves {
		t.crampedUntil = t.machine.time() + fullRest
	}
	return moves
}

// needsNoPayloads reports whether a call that has had an effect has the same one with empty records. Otherwise every
// process would read every record that any process takes.
func (m fileMachine) needsNoPayloads(c *call) bool {
	mayBury := func(s Settlement) bool { return s.Outcome != Ack && s.Outcome != Release && s.Outcome != Keep }
	fits := c.Room == 0 || c.Room >= c.Count*m.broker.maxRecord()
	return c.Op == "poll" || c.Op == "next" && fits && !slices.ContainsFunc(c.Settlements, mayBury)
}

// effect returns Changed unless it knows better, so a new operation is safe.
func (m fileMachine) effect(c *call, value any, err error) remote.Effect {
	switch {
	case c.Op == "leave" || c.Op == "stop_send": // also if they fail
		return remote.Changed
	case err != nil || isQuery(c.Op):
		return remote.Nothing
	}
	switch c.Op {
	case "publish":
		return effectIf(value != int64(Full), remote.Added)
	case "publish_many":
		return effectIf(slices.ContainsFunc(value.([]int64), func(offset int64) bool { return offset != Full }), remote.Added)
	case "send", "start_send":
		return remote.Added
	case "send_many", "start_send_many":
		return effectIf(len(c.Records) > 0, remote.Added)
	case "redeliver":
		return effectIf(value != 0, remote.DeadLettered)
	case "discard":
		return effectIf(value != 0, remote.Changed)
	case "ack_many":
		return effectIf(slices.Contains(value.([]bool), true), remote.Changed)
	case "create":
		return effectIf(value.(bool), remote.Added)
	case "create_group":
		return effectIf(value.(bool), remote.Joined)
	case "join", "join_new", "join_with":
		return remote.Joined
	case "delete_topic", "delete_group", "ack", "retry", "seek":
		return effectIf(value.(bool), remote.Changed)
	case "next":
		if len(m.changes) > 0 { // a hand-over has ended
			return remote.Changed
		}
		for i, result := range value.(nextResult).Settled {
			if result != Late && c.Settlements[i].Outcome != Keep {
				return remote.Changed
			}
		}
		fallthrough
	case "poll":
		return effectIf(m.undo != nil, remote.Took)
	}
	return remote.Changed
}

func effectIf(happened bool, effect remote.Effect) remote.Effect {
	if happened {
		return effect
	}
	return remote.Nothing
}

func (m fileMachine) End(e remote.Entry, lost bool) remote.Effect {
	unsaved := m.unsaved
	m.rung = append(m.rung[:0], remote.RareChange)
	if m.noRoom, m.skipsPayloads = e.NoRoom, false; lost {
		m.SetPresence(e.Session, remote.Absent, e.Time)
	}
	m.SetPresence(e.Session, remote.Gone, e.Time)
	return max(remote.Changed, effectIf(m.unsaved > unsaved && !e.NoRoom, remote.DeadLettered))
}

func (m fileMachine) Unsaved() int64 { return m.unsaved }

func (m fileMachine) Growth() int64 { return m.growth }

// At most the bytes that the state needs for a topic, group, member or sender beside its texts, and for each partition
// of a topic or group.
const (
	nameStateBytes      = 64
	partitionStateBytes = 64
)

// countAdded adds the call's records to unsaved, and its topic, group, member or waiting sender to growth.
func (m fileMachine) countAdded(c *call, value any) {
	if c.Op == "create" || c.Group != "" {
		t, _ := m.broker.topics.find(c.Topic)
		m.growth += int64(nameStateBytes + 2*(len(c.Topic)+len(c.Group)+len(c.Member)) + partitionStateBytes*len(t.partitions))
		if g := t.groups[c.Group]; g != nil {
			m.growth += int64(g.tallyGrowth())
			if g.keyed != nil {
				m.growth += int64(slotStateBytes * len(t.partitions))
			}
		}
		return
	}
	bytes := recordItemBytes + len(c.Payload)
	if c.Send != nil {
		bytes += attributesSize(c.Send.Key, c.Send.Headers) + 2*numberBytes // these numbers if it is delayed
	}
	for i := range c.Messages {
		bytes += recordItemBytes + len(c.Messages[i].Payload)
	}
	for i := range c.Records {
		r := &c.Records[i]
		bytes += recordItemBytes + len(r.Payload) + attributesSize(r.Key, r.Headers) + 2*numberBytes // its position, if the batch waits
	}
	m.unsaved += int64(bytes)
	if s, _ := value.(sent); s.Waiting != 0 {
		m.growth += int64(nameStateBytes + len(c.Topic) + bytes)
	} else if s.Position.Offset == Delayed {
		if t, _ := m.broker.topics.find(c.Topic); len(t.delays.partitions[s.Position.Partition].recent) == 1 { // begins a run
			m.growth += int64(slotStateBytes + len(t.partitions))
		}
	}
}

// countLetter adds a dead letter and the texts of its cause to unsaved. m may be nil.
func (m *machine) countLetter(letter *ConsumerRecord, causeBytes int) {
	if m != nil {
		m.unsaved += int64(letterItemBytes + len(letter.Topic) + len(letter.Payload) + len(letter.Attributes) + causeBytes)
	}
}

// hasNoRoom reports whether the current call must make no dead letter. m may be nil.
func (m *machine) hasNoRoom() bool { return m != nil && m.noRoom }
