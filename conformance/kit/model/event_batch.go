package model

import (
	"errors"
	"fmt"
	"math"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A batch does what its items would do as single calls, one after the other (EB-17).

func (e *Event) publishMany(c eventCall) any { return e.inTurn(c, e.publish) }

func (e *Event) ackMany(c eventCall) any { return e.inTurn(c, e.ack) }

func (e *Event) inTurn(c eventCall, perform func(eventCall) any) any {
	answers := []any{}
	for _, element := range c.batch {
		element.topic, element.group, element.member = c.topic, c.group, c.member
		answers = append(answers, perform(element))
	}
	return answers
}

// validateLength returns the items of a batch, unless they are too many.
func (e *Event) validateLength(name string, value any) ([]any, error) {
	list, is := value.([]any)
	if !is {
		return nil, fmt.Errorf("%s: %T is not a list", name, value)
	}
	if n := int64(len(list)); !e.Rules.Batch.contains(n) {
		return nil, &InvalidArgument{name, fmt.Sprintf("%d elements, outside %d through %d", n, e.Rules.Batch.Min, e.Rules.Batch.Max)}
	}
	return list, nil
}

// validateBatch checks the items of a batch like arguments of single calls.
func (e *Event) validateBatch(name string, value any, of *surface.Tuple) ([]eventCall, error) {
	list, err := e.validateLength(name, value)
	if err != nil {
		return nil, err
	}
	batch := make([]eventCall, len(list))
	for i, element := range list {
		fields, _ := element.([]any)
		values, err := named(of.Fields, fields)
		if err != nil {
			return nil, fmt.Errorf("%s %d: %w", of, i, err)
		}
		for _, field := range of.Fields {
			if err := e.validateArgument(&batch[i], field.Name, values[field.Name]); err != nil {
				return nil, ofElement(err, name, fmt.Sprintf("%s %d", of, i))
			}
		}
	}
	return batch, nil
}

// validatePartitions checks the partitions of a batch.
func (e *Event) validatePartitions(name string, batch []eventCall, topic *EventTopic) error {
	for i := range batch {
		if batch[i].wanted == nil { // a record of send_many
			continue
		}
		if err := e.validatePartition(&batch[i], topic); err != nil {
			return ofElement(err, name, fmt.Sprint("element ", i))
		}
	}
	return nil
}

func (e *Event) validatePartition(c *eventCall, topic *EventTopic) error {
	n, err := integer("partition", c.wanted, e.Rules.Partition(len(topic.Partitions)))
	c.partition = int(n)
	return err
}

// anyPartition allows every partition, because the topic is not known yet.
var anyPartition = Range{math.MinInt64, math.MaxInt64}

// ofElement turns the error of an item into an error of the batch.
func ofElement(err error, name, element string) error {
	var refused *InvalidArgument
	if !errors.As(err, &refused) {
		return fmt.Errorf("%s: %s: %w", name, element, err)
	}
	return &InvalidArgument{name, refused.Argument + " of " + element + ": " + refused.Reason}
}
