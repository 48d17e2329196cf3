package event

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// logGivenUp logs the warning of EX-59, unless the call has given up nothing. group is empty for a whole topic.
func (b *Broker) logGivenUp(call, topic, group string, u base.GivenUp) {
	logTo(b.remote, notice.GivenUp{
		By: call, Topic: topic, Group: group, Records: u.Records, Delayed: u.Delayed, DeadLetters: u.DeadLetters,
	}.Entry())
}
