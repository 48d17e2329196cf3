package event

import (
	"cmp"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/client"
	"github.com/eventbroker/eventbroker/broker/event/internal/inspect"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
)

// Failures returns the group's dead letters with their reasons, the earliest first: the records that its workers have
// rejected or given up. The result is empty if the group does not exist; the first such call logs a warning.
//
// It fails with [broker.ErrInvalidArgument] if the topic does not exist or the name is
// malformed, and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Failures(topic, group string) ([]Failure, error) {
	var failures []Failure
	if err := b.readFailures(topic, group, func(list base.FailureList) { failures = list.Collect() }); err != nil {
		return nil, err
	}
	return failures, nil
}

func (b *Broker) readFailures(topic, group string, read base.FailureReader) (err error) {
	count := 0
	counting := func(list base.FailureList) {
		count = list.Len
		read(list)
	}
	if b.remote != nil {
		err = b.remote.ReadFailures(topic, group, counting)
	} else {
		err = b.local.ReadFailures(topic, group, counting)
	}
	if err == nil && count == 0 {
		b.warnIfUnknown(topic, group)
	}
	return err
}

// FailuresAfter returns a page of [Broker.Failures]: the dead letters whose delivery numbers are above after, in the
// order of these numbers. Begin with 0, and go on with the number of the last dead letter until a page is empty. It
// has the limits and errors of [Broker.Peek].
func (b *Broker) FailuresAfter(topic, group string, after int64, maxRecords int) ([]Failure, error) {
	return listOfGroup(b, topic, group, func() ([]Failure, error) {
		if b.remote != nil {
			call := protocol.Call{Topic: topic, Group: group, Delivery: after, Count: maxRecords}
			return client.Ask[[]Failure](b.remote, protocol.FailuresAfter, call)
		}
		return inspect.FailuresAfter(&b.local, topic, group, after, maxRecords)
	})
}

// Redeliver makes the group handle the dead letters with these delivery numbers again, before other records of their
// partitions, and returns how many it has found. Their attempts are counted from 1 again. [Consumer.Poll] does not
// return them. [Deliveries] returns the numbers of a list of dead letters.
//
// It takes the numbers in steps of [MaxDeadLetters]. If a step fails, the earlier steps stay, and
// it returns their count with the error. Repeating the call is safe.
//
// It fails with [broker.ErrInvalidArgument] if the topic does not exist, the name is
// malformed or a number is below 1, and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Redeliver(topic, group string, deliveries []int64) (int, error) {
	return b.inSteps(deliveries, func(some []int64) (int, error) {
		if b.remote != nil {
			call := protocol.Call{Topic: topic, Group: group, Deliveries: some}
			return client.Ask[int](b.remote, protocol.Redeliver, call)
		}
		return b.local.Redeliver(topic, group, some)
	})
}

// Discard deletes the dead letters with these delivery numbers, and returns how many it has
// found. It has the steps and errors of [Broker.Redeliver].
func (b *Broker) Discard(topic, group string, deliveries []int64) (int, error) {
	return b.inSteps(deliveries, func(some []int64) (int, error) {
		if b.remote != nil {
			call := protocol.Call{Topic: topic, Group: group, Deliveries: some}
			return client.Ask[int](b.remote, protocol.Discard, call)
		}
		return b.local.Discard(topic, group, some)
	})
}

// inSteps splits a long list of delivery numbers, because a call must fit into an entry of a cluster's log (EX-08).
func (b *Broker) inSteps(deliveries []int64, step func([]int64) (int, error)) (found int, err error) {
	if len(deliveries) <= MaxDeadLetters {
		return step(deliveries)
	}
	if err := cmp.Or(b.checkOpen(), base.CheckDeliveries(deliveries)); err != nil { // an invalid call changes nothing
		return 0, err
	}
	for some := range slices.Chunk(deliveries, MaxDeadLetters) {
		n, err := step(some)
		if err != nil {
			return found, err
		}
		found += n
	}
	return found, nil
}

// Deliveries returns the delivery numbers of dead letters, for [Broker.Redeliver] and [Broker.Discard].
func Deliveries(failures []Failure) []int64 {
	numbers := make([]int64, len(failures))
	for i := range failures {
		numbers[i] = failures[i].Record.Delivery
	}
	return numbers
}
