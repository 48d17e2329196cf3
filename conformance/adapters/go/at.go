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
	Create     *bool
	Sync       bool
	SyncSends  *bool
}

// openAt returns the broker at the address of the options. An empty address means memory.
func openAt(capacity int, o atOptions) (*event.Broker, error) {
	return eventbroker.At(context.Background(), cmp.Or(o.At, "memory:"), eventbroker.Options{
		Capacity: capacity, MaxPayload: o.MaxPayload, Binary: o.Binary, MaxBytes: o.MaxBytes, Lease: time.Hour,
		NoCreate: isFalse(o.Create), Sync: o.Sync, NoSync: !o.Sync && (withoutSync || isFalse(o.SyncSends)),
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

func isFalse(option *bool) bool { return option != nil && !*option }

// optionsOf returns the options among the arguments of a constructor, or nil.
func optionsOf(arguments []any) object {
	if len(arguments) != 2 {
		return nil
	}
	options, _ := arguments[1].(object)
	return options
}

// hasAt reports whether the arguments of a constructor have the option at.
func hasAt(arguments []any) bool { return optionsOf(arguments)[surface.At] != nil }

// setHome replaces an empty address in the arguments of a constructor.
func setHome(arguments []any, address string) {
	if options := optionsOf(arguments); options[surface.At] == "" {
		options[surface.At] = address
	}
}
