package event

// mutation: the cases for mutants have no files
import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A fileMachine is a [remote.FileMachine].
type fileMachine struct{ *machine }

// isQuery reports whether the operation only looks.
func isQuery(op string) bool {
	switch op {
	case "topic", "topics", "groups", "describe", "dead_letters", "failures", "backlog", "ownership", "paused":
		return true
	}
	return false
}

// IsQuery is for package file. It reports whether a call of this process only looks, whatever the state is.
func IsQuery(call []byte) bool {
	return isQuery(string(call[1 : 1+call[0]/2])) // call.Op comes first, and its length is a varint of one byte
}

func (m fileMachine) Try(e remote.Entry) (remote.Result, remote.Effect) {
	value, effect, err := m.carryOut(&e)
	result := remote.NewResult(e.Level, value, err)
	if m.undo != nil && e.Undoable {
		result.Undo = e.Level.Append(nil, m.undo)
	}
	return result, effect
}

func (m fileMachine) Replay(e remote.Entry) { _, _, _ = m.carryOut(&e) }

func (m fileMachine) carryOut(e *remote.Entry) (any, remote.Effect, error) {
	var c call
	if e.Level.Decode(e.Call, &c) != nil || !e.Level.Has(operations, c.Op) {
		return nil, remote.Nothing, remote.ErrMalformed
	}
	stamp, unsaved := m.stamp, m.unsaved
	m.begin(e.Session, e.Time, e.Level)
	if isQuery(c.Op) {
		m.stamp = stamp // ownership returns it, and the next change must have a higher one
	}
	m.cramped = e.Cramped
	value, err := m.apply(&c)
	effect := m.effect(&c, value, err)
	switch {
	case effect == remote.Nothing:
		m.stamp = stamp
	case effect == remote.Added:
		m.countRecords(&c)
	case m.unsaved > unsaved:
		effect = remote.Buried
	}
	m.changes.stamp(m.stamp)
	return value, effect, err
}

// effect returns Changed unless it knows better, so a new operation is safe.
func (m fileMachine) effect(c *call, value any, err error) remote.Effect {
	switch {
	case c.Op == "leave" || c.Op == "stop_send" || len(m.changes) > 0: // also if they fail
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
	case "redeliver":
		return effectIf(value != 0, remote.Added)
	case "create", "create_group", "delete_topic", "delete_group", "ack", "retry", "seek":
		return effectIf(value.(bool), remote.Changed)
	case "next":
		for i, result := range value.(Taken).Settled {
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
	if m.cramped = e.Cramped; lost {
		m.SetPresence(e.Session, remote.Absent, e.Time)
	}
	m.SetPresence(e.Session, remote.Gone, e.Time)
	return max(remote.Changed, effectIf(m.unsaved > unsaved, remote.Buried))
}

func (m fileMachine) Unsaved() int64 { return m.unsaved }

// countRecords adds the records of the call to unsaved.
func (m fileMachine) countRecords(c *call) {
	m.unsaved += int64(recordItemBytes + len(c.Payload))
	if c.Send != nil {
		m.unsaved += int64(attributesSize(c.Send.Key, c.Send.Headers))
	}
	for i := range c.Messages {
		m.unsaved += int64(recordItemBytes + len(c.Messages[i].Payload))
	}
}

// countLetter adds a dead letter and the texts of its cause to unsaved. m may be nil.
func (m *machine) countLetter(letter *ConsumerRecord, cause string) {
	if m != nil {
		m.unsaved += int64(letterItemBytes + len(letter.Topic) + len(letter.Payload) + len(letter.Attributes) + len(cause))
	}
}

// isCramped reports whether the current call must make no dead letter. m may be nil.
func (m *machine) isCramped() bool { return m != nil && m.cramped }
