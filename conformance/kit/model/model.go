// Package model is the reference implementation of each system, written from the
// contract alone. It is sequential, slow and simple, so that you can check it against
// the contract by reading. It does not import the brokers, and they do not import it.
//
// Arguments and results are the values of package wire.
package model

import "fmt"

// A System is one broker of the model.
type System interface {
	// Call performs one operation. The error is an [*InvalidArgument] or a [*TimedOut]
	// if the contract demands one. Any other error is a mistake in the call, for
	// example an unknown operation.
	Call(op string, args []any) (any, error)

	// String shows the whole state for reports of failures.
	fmt.Stringer
}

// New makes a broker of the named system.
func New(system string, args []any, options map[string]any) (System, error) {
	switch system {
	case "event":
		return made(NewEvent(args, options))
	case "message":
		return made(NewMessage(args, options))
	case "pubsub":
		return made(NewPubSub(args, options))
	case "assign":
		return made(NewAssign(args, options))
	}
	return nil, fmt.Errorf("there is no model of the system %q", system)
}

// made returns a nil System, and not one that holds a nil pointer, if the constructor
// failed.
func made[S System](system S, err error) (System, error) {
	if err != nil {
		return nil, err
	}
	return system, nil
}
