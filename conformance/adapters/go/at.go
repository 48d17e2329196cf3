package main

import (
	"cmp"
	"context"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// atOptions are the options of a constructor that has the option at.
type atOptions struct {
	At         string
	MaxPayload int
	Binary     *bool
	MaxBytes   int64
}

// openAt returns the broker at the address of the options. An empty address means memory.
func openAt(capacity int, o atOptions) (*event.Broker, error) {
	return eventbroker.At(context.Background(), cmp.Or(o.At, "memory:"), eventbroker.Options{
		Capacity: capacity, MaxPayload: o.MaxPayload, Binary: o.Binary, MaxBytes: o.MaxBytes, Lease: time.Hour,
	})
}

// fromAt returns a constructor for the option at.
func fromAt(systemOf func(*event.Broker) system) func(int, atOptions) (system, error) {
	return func(capacity int, o atOptions) (system, error) {
		b, err := openAt(capacity, o)
		if err != nil {
			return system{}, err
		}
		return closing(systemOf(b), b), nil
	}
}

// hasAt reports whether the arguments of a constructor have the option at.
func hasAt(arguments []any) bool {
	if len(arguments) != 2 {
		return false
	}
	options, _ := arguments[1].(object)
	return options[surface.At] != nil
}

// setHome replaces an empty address in the arguments of a constructor.
func setHome(arguments []any, address string) {
	if hasAt(arguments) && arguments[1].(object)[surface.At] == "" {
		arguments[1].(object)[surface.At] = address
	}
}
