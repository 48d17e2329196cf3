package core

import "errors"

func (b *Broker) Reject(topic, group string, partition int, offset int64) (bool, error) {
	return false, errors.ErrUnsupported
}

func (b *Broker) RejectID(topic, group, id string) (bool, error) { return false, errors.ErrUnsupported }
