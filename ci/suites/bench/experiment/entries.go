package main

import (
	"context"
	"errors"
	"fmt"
	"math"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/eventbroker/eventbroker/broker/event"
)

// entries counts the entries that a record adds to the log, with a sender and a service in Go on two connections:
//
//	backlog   while the service works on a backlog
//	idle      from a send to an idle service, until the service waits again
func entries(workers int) (_ figures, err error) {
	c, err := startCluster(1)
	if err != nil {
		return nil, err
	}
	defer c.stop()
	connection, err := nats.Connect(c.URL())
	if err != nil {
		return nil, err
	}
	defer connection.Close()
	js, err := jetstream.New(connection)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	sender, err := c.connect()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, sender.Close()) }()
	worker, err := c.connect()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, worker.Close()) }()
	return countEntries(ctx, sender, worker, workers, js)
}

func countEntries(ctx context.Context, sender, worker *event.Broker, workers int, js jetstream.JetStream) (_ figures, err error) {
	const margin, quiet = 20, 30 * time.Millisecond // the backlog's first and last records do not count
	backlog, singles := scaled(900), scaled(50)
	if _, err := sender.Create(topic, fewPartitions); err != nil {
		return nil, err
	}
	for range backlog + 2*margin {
		if _, err := sender.Send(ctx, topic, payload, event.SendOptions{}); err != nil {
			return nil, err
		}
	}
	var handled atomic.Int64
	marks := make(chan float64, 2)
	s, err := worker.Serve(topic, group, func(context.Context, *event.HeldRecord) error {
		if n := int(handled.Add(1)); n == margin || n == margin+backlog {
			marks <- countLogged(js)
		}
		return nil
	}, event.ServeOptions{Workers: workers, Order: event.ByPartition})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	// catchUp makes no call, because a call could add an entry.
	catchUp := func(sent int) error {
		for int(handled.Load()) < sent && ctx.Err() == nil {
			time.Sleep(time.Millisecond)
		}
		time.Sleep(quiet)
		if n := int(handled.Load()); n != sent {
			return fmt.Errorf("%d records were sent, but %d handled", sent, n)
		}
		return nil
	}
	if err := catchUp(backlog + 2*margin); err != nil {
		return nil, err
	}
	f := figures{"backlog": math.Abs(<-marks-<-marks) / float64(backlog)}
	before := countLogged(js)
	for i := range singles {
		if _, err := sender.Send(ctx, topic, payload, event.SendOptions{}); err != nil {
			return nil, err
		}
		if err := catchUp(backlog + 2*margin + i + 1); err != nil {
			return nil, err
		}
	}
	f["idle"] = (countLogged(js) - before) / float64(singles)
	return f, nil
}
