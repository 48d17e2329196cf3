package event

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/client"
	"github.com/eventbroker/eventbroker/broker/event/internal/inspect"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
)

// DeadLetters returns the records that workers of the group have rejected, in the order in
// which they were rejected, each as it was last delivered. The result is empty if the group
// does not exist.
//
// It fails with [broker.ErrInvalidArgument] if the topic does not exist or the name is
// malformed, and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) DeadLetters(topic, group string) ([]ConsumerRecord, error) {
	if b.remote != nil {
		return client.Ask[[]ConsumerRecord](b.remote, protocol.DeadLetters, protocol.Call{Topic: topic, Group: group})
	}
	return b.local.DeadLetters(topic, group)
}

// Failures is [Broker.DeadLetters] with the cause of each dead letter.
func (b *Broker) Failures(topic, group string) ([]Failure, error) {
	if b.remote != nil {
		return client.Ask[[]Failure](b.remote, protocol.Failures, protocol.Call{Topic: topic, Group: group})
	}
	return b.local.Failures(topic, group)
}

// FailuresAfter returns a page of [Broker.Failures]: the dead letters whose delivery numbers are above after, in the
// order of these numbers. Begin with 0, and go on with the number of the last dead letter until a page is empty. It
// has the limits and errors of [Broker.Peek].
func (b *Broker) FailuresAfter(topic, group string, after int64, maxRecords int) ([]Failure, error) {
	if b.remote != nil {
		call := protocol.Call{Topic: topic, Group: group, Delivery: after, Count: maxRecords}
		return client.Ask[[]Failure](b.remote, protocol.FailuresAfter, call)
	}
	return inspect.FailuresAfter(&b.local, topic, group, after, maxRecords)
}

// Redeliver makes [Consumer.Next] return the dead letters with these delivery numbers again,
// before other records of their partitions, and returns how many it has found. Their attempts
// are counted from 1 again. [Consumer.Poll] does not return them. [Deliveries] returns the
// numbers of a list of dead letters.
//
// It fails with [broker.ErrInvalidArgument] if the topic does not exist, the name is
// malformed, a number is below 1 or there are more than [MaxDeadLetters], and with
// [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Redeliver(topic, group string, deliveries []int64) (int, error) {
	if b.remote != nil {
		call := protocol.Call{Topic: topic, Group: group, Deliveries: deliveries}
		return client.Ask[int](b.remote, protocol.Redeliver, call)
	}
	return b.local.Redeliver(topic, group, deliveries)
}

// Discard deletes the dead letters with these delivery numbers, and returns how many it has
// found. It fails like [Broker.Redeliver].
func (b *Broker) Discard(topic, group string, deliveries []int64) (int, error) {
	if b.remote != nil {
		call := protocol.Call{Topic: topic, Group: group, Deliveries: deliveries}
		return client.Ask[int](b.remote, protocol.Discard, call)
	}
	return b.local.Discard(topic, group, deliveries)
}

// Deliveries returns the delivery numbers of dead letters, for [Broker.Redeliver] and [Broker.Discard].
func Deliveries[Letter ConsumerRecord | Failure](letters []Letter) []int64 {
	numbers := make([]int64, len(letters))
	for i := range letters {
		switch letter := any(&letters[i]).(type) {
		case *ConsumerRecord:
			numbers[i] = letter.Delivery
		case *Failure:
			numbers[i] = letter.Record.Delivery
		}
	}
	return numbers
}
