package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// A bystander starts something idle that has nothing to do with the measured records.
type bystander func(b *event.Broker, name string) (stop func(), err error)

var bystanders = map[string]bystander{
	// A service with a topic of its own.
	"services": func(b *event.Broker, name string) (func(), error) {
		if _, err := b.Create(name, 1); err != nil {
			return nil, err
		}
		return serveIdly(b, name, name)
	},
	// A service in a group that all of them share.
	"members": func(b *event.Broker, name string) (func(), error) {
		if _, err := b.Create("idle", 1); err != nil {
			return nil, err
		}
		return serveIdly(b, "idle", name)
	},
	// A group without members, on a topic that all of them share.
	"groups": func(b *event.Broker, name string) (func(), error) {
		_, err := b.Create("idle", 1)
		if err == nil {
			_, err = b.CreateGroup("idle", name, event.ByKey)
		}
		return func() {}, err
	},
}

func serveIdly(b *event.Broker, topic, member string) (stop func(), err error) {
	handler := func(context.Context, *event.HeldRecord) error { return nil }
	s, err := b.Serve(topic, group, handler, event.ServeOptions{Member: member})
	return func() { s.Stop(context.Background()) }, err
}

// beside measures a service whose records are sent one at a time, beside many bystanders. These are in its connection,
// or with the home file+apart in a second one.
//
//	cpu           CPU for sending and handling a record
//	start, stop   CPU for starting a bystander, and for stopping it
func beside(path, home, kind string, count int) (_ figures, err error) {
	start := bystanders[kind]
	if start == nil {
		return nil, fmt.Errorf("there are no bystanders %q", kind)
	}
	isApart := home == "file+apart"
	if isApart {
		home = "file"
	}
	b, err := openByKey(home, path, 1, 0)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	other := b
	if isApart {
		if other, err = eventbroker.At(context.Background(), path, eventbroker.Options{NoSync: true}); err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, other.Close()) }()
	}

	result := figures{}
	used := cpuMeter([]int{os.Getpid()})
	stops := make([]func(), count)
	for i := range stops {
		if stops[i], err = start(other, "idle-"+strconv.Itoa(i)); err != nil {
			return nil, err
		}
	}
	time.Sleep(100 * time.Millisecond) // the workers begin to wait
	result["start"] = used() / float64(count)
	result["cpu"], err = costOfServing(b, 1)
	used = cpuMeter([]int{os.Getpid()})
	for _, stop := range stops {
		stop()
	}
	result["stop"] = used() / float64(count)
	return result, err
}

// amongGroups returns as the figure cpu what a delivery costs if each record goes to the services of this many groups.
func amongGroups(path, home string, groups int) (figures, error) {
	b, err := openByKey(home, path, 1, 0)
	if err != nil {
		return nil, err
	}
	cpu, err := costOfServing(b, groups)
	return figures{"cpu": cpu}, errors.Join(err, b.Close())
}

// costOfServing returns the nanoseconds of CPU for a delivery. It sends a record when all groups have got the last.
func costOfServing(b *event.Broker, groups int) (float64, error) {
	handled := make(chan struct{}, groups)
	handler := func(context.Context, *event.HeldRecord) error {
		handled <- struct{}{}
		return nil
	}
	for i, name := 0, group; i < groups; i++ {
		if _, err := b.CreateGroup(topic, name, event.ByKey); err != nil { // otherwise Serve warns of each group
			return 0, err
		}
		s, err := b.Serve(topic, name, handler, event.ServeOptions{})
		if err != nil {
			return 0, err
		}
		defer s.Stop(context.Background())
		name = group + strconv.Itoa(i)
	}
	deliveries, used := 0, cpuMeter([]int{os.Getpid()})
	for end := time.Now().Add(scaled(workTime)); deliveries == 0 || time.Now().Before(end); deliveries += groups {
		if _, err := b.Send(context.Background(), topic, payload, event.SendOptions{}); err != nil {
			return 0, err
		}
		for range groups {
			<-handled
		}
	}
	return used() / float64(deliveries), nil
}
