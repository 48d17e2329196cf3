package event

import (
	"hash/crc32"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// WakeUpFor gives the members of groups ordered by key their own bells, so that a record need not wake them all.
func (m fileMachine) WakeUpFor(level codec.Level, condition []byte) remote.WakeUp {
	var c call
	_ = level.Decode(condition, &c) // any condition is harmless
	switch g := m.group(&c); {
	case g == nil || g.keyed == nil:
	case c.Op == "ownership":
		return remote.RareChange
	case c.Op == "next":
		return bellOf(c.Topic, c.Group)
	}
	return remote.AnyChange
}

// bellOf must stay the same, because the processes of several versions share a file.
func bellOf(topic, group string) remote.WakeUp {
	return remote.WakeUp(crc32.ChecksumIEEE([]byte(topic+"/"+group))>>1) + remote.RareChange + 1
}

func (m fileMachine) WakeUps() []remote.WakeUp { return m.rung }

// noteBells sets rung after a call that has had an effect. hadSenders says whether records have waited for room, because the
// call may have published those of other topics.
func (m fileMachine) noteBells(c *call, hadSenders bool) {
	switch c.Op {
	case "publish", "publish_many", "send", "start_send", "send_many", "start_send_many", "next", "poll", "ack", "ack_many", "retry":
		if len(m.changes) > 0 || hadSenders && m.broker.budget != nil {
			break
		}
		t, _ := m.broker.topics.find(c.Topic)
		for _, g := range t.groups {
			if k := g.keyed; k != nil && (len(k.suspects) > 0 || t.delays != nil || t.outlookByKey(g) != never) {
				m.rung = append(m.rung, bellOf(t.name, g.name))
			}
		}
		return
	}
	m.rung = append(m.rung, remote.RareChange)
}
