package event

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/client"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
)

// EndDelay makes the delayed record with this ID due now, and reports whether there was one that was not due yet. It
// fails like [Broker.CancelKeepingID].
func (b *Broker) EndDelay(topic, id string) (bool, error) {
	if b.remote != nil {
		return client.Ask[bool](b.remote, protocol.EndDelay, protocol.Call{Topic: topic, ID: id})
	}
	return b.local.EndDelay(topic, id)
}

// EndDelays makes all delayed records of the topic due now, in their order, and returns how many were not due yet. It
// works in steps of at most 1,024 records, and leaves out the records that are sent meanwhile.
//
// EndDelays fails like [Broker.Groups], and in a file with [broker.ErrDiskFull]. The records of the earlier steps then
// stay due, and it returns their number.
func (b *Broker) EndDelays(topic string) (count int, err error) {
	var step base.DelayEnding
	for {
		if b.remote != nil {
			call := protocol.Call{Topic: topic, Ending: new(step)}
			step, err = client.Ask[base.DelayEnding](b.remote, protocol.EndDelays, call)
		} else {
			step, err = b.local.EndDelays(topic, step)
		}
		count += step.Count
		if err != nil || !step.HasMore {
			return count, err
		}
	}
}
