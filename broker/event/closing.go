package event

import (
	"context"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/service"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// Close finishes the work of the broker's services like [Service.Close], but stops them together. It does not wait for
// the bodies of loops, or for handlers on which a Stop has given up. To leave the records that wait, call Stop first.
//
// In a handler, Close cannot wait for that handler. So it finishes no work in memory, and the handler's record comes
// again in a file or a cluster. To end a program from a handler, cancel the context of [Run] instead.
//
// Then Close releases all topics. Calls in progress finish; later calls fail with [broker.ErrClosed]. Closing twice is
// allowed, and returns nil. A [Topic] or [Consumer] keeps its topic in memory as long as your program refers to it.
//
// In memory, Close logs the number of the records that are left, because they are lost. It counts the groups that have
// had a service or loop, or never a member. In a file or a cluster, Close ends only this connection: its members leave,
// and the topics stay.
//
// In a file, Close waits until the disk has all calls of this connection. If the connection has made a change, Close
// fails with [broker.ErrStorage] if the file is gone or a write or sync has failed, and with [broker.ErrDamaged] if
// damage has ended the connection. The broker is closed nevertheless.
func (b *Broker) Close() error {
	caller := currentCaller()
	b.newClosing(caller).Wait(context.Background(), false, caller.Thread)
	return b.closeNow()
}

func (b *Broker) newClosing(caller service.Caller) service.Closing {
	return service.NewBrokerClosing(serviceBroker{b}, caller)
}

// closeNow waits for no handler.
func (b *Broker) closeNow() error {
	if b.remote != nil {
		return b.remote.Close()
	}
	notice.Unhandled(b.local.Close()).Entry().Log()
	return nil
}

func (m *serviceMember) Runnable(horizon time.Duration) (records []service.Record, ends []int64) {
	found, ends := m.consumer.local.Runnable(horizon)
	records = make([]service.Record, len(found))
	for i := range found {
		copyRecord(&records[i], &found[i])
	}
	return records, ends
}

// noteSend precedes each send in memory, so that a closing can tell the records of its handlers from others.
func (b *Broker) noteSend(ctx context.Context, topic string) {
	if service.HasClosings() {
		service.NoteSend(ctx, serviceBroker{b}, topic)
	}
}
