package event

import "errors"

// EndDelay makes the delayed record with this ID due now, and reports whether there was one that was not due yet. It
// fails like [Broker.Cancel].
func (b *Broker) EndDelay(topic, id string) (bool, error) { return false, errors.ErrUnsupported }

// EndDelays makes all delayed records of the topic due now, in their order, and returns how many were not due yet. It
// fails like [Broker.Groups].
func (b *Broker) EndDelays(topic string) (int, error) { return 0, errors.ErrUnsupported }
