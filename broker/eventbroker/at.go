// Package eventbroker opens an event broker in memory, in a file or on a cluster. Start here:
//
//	b, err := eventbroker.At(ctx, "orders.db", eventbroker.Options{})
//	_, err = b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})
//	_, err = b.Send(ctx, "orders", "book", event.SendOptions{Key: "ann", ID: "order-1"})
//	billing, err := b.Serve("orders", "billing", bill, event.ServeOptions{Workers: 10})
//	err = event.Run(ctx, billing)
//
// The records of a key are handled in order. If the handler bill returns an error, its record is retried for an hour,
// and then becomes a dead letter. [github.com/eventbroker/eventbroker/broker/event] has the whole program, and the
// other everyday calls.
//
// A program links NATS only if it asks for clusters, with this import:
//
//	import _ "github.com/eventbroker/eventbroker/broker/cluster/natscluster"
package eventbroker

import (
	"context"
	"errors"
	"strings"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	addresses "github.com/eventbroker/eventbroker/broker/internal/address"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// At returns the broker at the address, and creates it if it is missing:
//
//	memory:                  a new broker in this process; also :memory:
//	orders.db                a file, which the processes of one machine share
//	nats://HOST:4222/orders  the cluster with the name orders; also tls://, ws:// and wss://
//	nats:///orders           the same, with the servers and their password in $NATS_URL
//
// A new broker has the same limits in every home; see [Options]. On the result, a new group is ordered by key, and
// services retry a failing record for an hour. [event.Broker.Backup] works in every home. ctx only limits the wait for
// a cluster.
//
// At fails with [broker.ErrInvalidArgument] if an option is out of range or differs from an existing broker's value, if
// the broker is missing with NoCreate, or if the address looks mistyped, such as "memory" or "host:4222". For a file
// with such a name, write "./memory". It also fails like [file.Open], or like Connect of package natscluster: at once
// with [broker.ErrUnreachable] if no server accepts the connection.
func At(ctx context.Context, address string, o Options) (*event.Broker, error) {
	a, err := addresses.ParseStrictly(address)
	if err != nil {
		return nil, err
	}
	if err := o.check(); err != nil {
		return nil, explain(err, false)
	}
	var b *event.Broker
	switch {
	case a.Path != "":
		b, err = file.Open(a.Path, o.forFile())
	case a.Servers != "":
		b, err = connect(ctx, a, &o)
	case o.NoCreate:
		err = &broker.ArgumentError{Argument: "create", Reason: "is off, but a broker in memory is always new"}
	default:
		b, err = event.New(o.newSettings())
	}
	if err != nil {
		return nil, explain(err, a.Servers != "")
	}
	remote.InternalsOf(b).UseProductionDefaults(&backupWriter{})
	return b, nil
}

// explain gives an invalid argument the name that it has for At, and adds a hint if it differs from a stored option.
func explain(err error, isCluster bool) error {
	invalid, isInvalid := errors.AsType[*broker.ArgumentError](err)
	if !isInvalid {
		return err
	}
	explained := *invalid
	switch invalid.Argument {
	case "path", "url":
		explained.Argument = "address"
	case "capacity_per_partition":
		explained.Argument = "capacity"
	}
	if strings.Contains(invalid.Reason, " was created with ") { // a replica of any version may have written it
		hint := "move to a new broker with `eventbroker copy`"
		hasLimit := !strings.HasSuffix(invalid.Reason, " with 0")
		if isCluster && invalid.Argument == "max_bytes" && hasLimit {
			hint = "change the limit with `eventbroker replica --max-bytes`"
		}
		explained.Reason += "; leave the option out, or " + hint
	}
	return &explained
}
