package event

import "errors"

// Problems returns what an operator should look at, the worst first.
func (b *Broker) Problems() ([]Problem, error) { return nil, errors.ErrUnsupported }
