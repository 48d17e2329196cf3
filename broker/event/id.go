package event

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/client"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
)

// SetIDWindow sets how long the topic remembers an ID after its record has entered its partition, and returns the
// earlier setting. The window is from 0 through [MaxDelay], rounded up to milliseconds; the default is
// [DefaultIDWindow]. It also holds for the IDs whose window is not over yet.
//
// Whatever the window is, the topic remembers an ID while its record is delayed, or a group has not settled it.
//
// SetIDWindow fails with [broker.ErrInvalidArgument] if the topic does not exist or the window is out of range, and
// with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) SetIDWindow(topic string, window time.Duration) (earlier time.Duration, err error) {
	if b.remote != nil {
		return client.Ask[time.Duration](b.remote, protocol.SetIDWindow, protocol.Call{Topic: topic, Window: window})
	}
	return b.local.SetIDWindow(topic, window)
}

// Cancel removes the delayed record with this ID, and reports whether there was one. The ID is then free for another
// record. It is too late when the record has entered its partition.
//
// Cancel fails with [broker.ErrInvalidArgument] if the topic does not exist, or the ID is empty, too long or not
// UTF-8, and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Cancel(topic, id string) (bool, error) {
	if b.remote != nil {
		return client.Ask[bool](b.remote, protocol.Cancel, protocol.Call{Topic: topic, ID: id})
	}
	return b.local.Cancel(topic, id)
}

// CancelKeepingID is [Broker.Cancel], but the topic remembers the ID for its ID window from now on. So a repeated
// request does not bring the record back. Unlike Cancel, it needs room in a file, and may fail with
// [broker.ErrDiskFull].
func (b *Broker) CancelKeepingID(topic, id string) (bool, error) {
	if b.remote != nil {
		return client.Ask[bool](b.remote, protocol.CancelKeepingID, protocol.Call{Topic: topic, ID: id})
	}
	return b.local.CancelKeepingID(topic, id)
}

// Forget frees the ID for another record, and reports whether the topic has remembered it. The ID's record stays as it
// is. Forget fails like [Broker.CancelKeepingID], and with [broker.ErrInvalidArgument] if the record is delayed.
func (b *Broker) Forget(topic, id string) (bool, error) {
	if b.remote != nil {
		return client.Ask[bool](b.remote, protocol.Forget, protocol.Call{Topic: topic, ID: id})
	}
	return b.local.Forget(topic, id)
}
