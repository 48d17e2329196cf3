package eventbroker

import (
	"context"
	"errors"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/address"
	"github.com/eventbroker/eventbroker/broker/internal/driver"
)

// connect returns the broker of a cluster, which it creates if it is missing, except with NoCreate.
func connect(ctx context.Context, a address.Address, o *Options) (*event.Broker, error) {
	if driver.Connect == nil {
		return nil, &broker.ArgumentError{
			Argument: "address",
			Reason: "names a cluster, so the program needs: " +
				`import _ "github.com/eventbroker/eventbroker/broker/cluster/natscluster"`,
		}
	}
	r := driver.Request{
		URL:         a.Servers,
		Name:        a.Name,
		Timeout:     o.Timeout,
		Lease:       o.Lease,
		Credentials: o.Credentials,
		CA:          o.CA,
		Certificate: o.Certificate,
		Key:         o.Key,
		Logger:      o.Logger,
	}
	if o.NoCreate {
		b, err := connectExisting(ctx, r, o)
		if err != nil || o.Capacity == 0 {
			return b, err
		}
		_ = b.Close() // always nil; only the request below compares the capacity
	}
	// Ask for a new broker first. The cluster creates it or compares the settings at one instant, so clients can race.
	r.Capacity, r.Limits = o.newSettings()
	b, err := driver.Connect(ctx, r)
	if !o.differsInDefault(err) {
		return b, err
	}
	// The cluster names the first difference, and compares the capacity first. So a given capacity has matched.
	return connectExisting(ctx, r, o)
}

// connectExisting returns the broker that the cluster has. It compares the given settings, except the capacity.
func connectExisting(ctx context.Context, r driver.Request, o *Options) (*event.Broker, error) {
	r.Capacity = 0
	r.Limits = broker.Options{MaxPayload: o.MaxPayload, Binary: o.Binary != nil && *o.Binary, MaxBytes: o.MaxBytes}
	b, err := driver.Connect(ctx, r)
	if invalid, ok := errors.AsType[*broker.ArgumentError](err); ok && invalid.Argument == "capacity_per_partition" {
		return nil, &broker.ArgumentError{Argument: "address", Reason: "names a cluster that has no event broker yet"}
	}
	if err != nil {
		return nil, err
	}
	if o.Binary != nil && *o.Binary != b.Options().Binary { // the cluster takes false for "not set"
		_ = b.Close() // always nil
		return nil, &broker.ArgumentError{
			Argument: "binary",
			Reason:   "is false, but the broker in the cluster was created with true",
		}
	}
	return b, nil
}

// differsInDefault reports whether the error says that the cluster has a broker with another value for a setting that
// the caller has omitted.
func (o *Options) differsInDefault(err error) bool {
	invalid, ok := errors.AsType[*broker.ArgumentError](err)
	return ok && map[string]bool{
		"capacity_per_partition": o.Capacity == 0,
		"max_payload":            o.MaxPayload == 0,
		"binary":                 o.Binary == nil,
		"kafka_limits":           true,
		"max_bytes":              o.MaxBytes == 0,
	}[invalid.Argument]
}
