// Package broker has the errors and limits of EventBroker: consumer groups, retries and dead letters, in memory, in a
// file or on a cluster. A program begins by calling eventbroker.At. These are its everyday calls:
//
//	b, err := eventbroker.At(ctx, "orders.db", eventbroker.Options{})
//	_, err = b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})
//	_, err = b.Send(ctx, "orders", "book", event.SendOptions{Key: "ann", ID: "order-1"})
//	billing, err := b.Serve("orders", "billing", bill, event.ServeOptions{Workers: 10})
//	err = event.Run(ctx, billing)
//
// Go on with [github.com/eventbroker/eventbroker/broker/event], which has the whole program. Import this package to
// test for an error, as in errors.Is(err, broker.ErrFull). Only the brokers themselves need its functions.
//
// # Packages
//
//	broker/eventbroker  At, which opens an event broker
//	broker/event        the calls, options and records of an event broker
//	broker/file         stores an event broker in a file; eventbroker.At calls it for a path
//	broker/cluster      runs a broker on a cluster; for a nats:// address, import its package natscluster
//	broker/message      message broker: one log per topic, retries and dead letters
//	broker/pubsub       pub-sub broker: calls your handlers
//	broker/assign       Kafka's range assignment
//
// The manual is in the folder docs.
package broker
