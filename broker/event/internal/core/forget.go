package core

import "errors"

// Forget makes the topic stop remembering the id, and reports whether it has remembered it (EX-52).
func (b *Broker) Forget(topic, id string) (bool, error) { return false, errors.ErrUnsupported }

// CancelKeepingID is [Broker.Cancel], but begins the id's window (EX-52).
func (b *Broker) CancelKeepingID(topic, id string) (bool, error) { return false, errors.ErrUnsupported }
