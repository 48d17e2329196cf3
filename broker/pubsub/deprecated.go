package pubsub

import "github.com/eventbroker/eventbroker/broker/pubsub/engine"

// A Letter is a [DeadLetter].
//
// Deprecated: Use [DeadLetter].
type Letter = DeadLetter

// Check validates the options as [New] does.
//
// Deprecated: Convert the options to [engine.Options] and call [engine.Options.Check].
func (o Options) Check() error { return engine.Options(o).Check() }
