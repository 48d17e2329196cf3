package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// probeInterval is how often a command that serves checks its connection.
const probeInterval = 500 * time.Millisecond

// A connection has the current broker of a command that serves. If that broker fails, for example because a backup has
// replaced its file, the connection opens it again.
type connection struct {
	home    home
	current atomic.Pointer[event.Broker]
	disk    atomic.Pointer[remote.Disk] // of the last probe, so that a scrape never waits for it
}

// measureDisk stores the zero value if it fails.
func (c *connection) measureDisk() {
	disk, _ := remote.InternalsOf(c.current.Load()).Disk()
	c.disk.Store(&disk)
}

// InspectAll inspects all topics of the current broker.
func (c *connection) InspectAll() (map[string]event.TopicStatus, error) {
	return c.current.Load().InspectAll()
}

// withConnection is [app.withBroker] for a command that runs until it is stopped.
func (a *app) withConnection(ctx context.Context, argument string, use func(*connection) error) error {
	h, err := parseHome(argument)
	if err != nil {
		return err
	}
	first, err := a.open(ctx, h)
	if err != nil {
		return err
	}
	c := &connection{home: h}
	c.current.Store(first)
	c.measureDisk()
	ctx, stop := context.WithCancel(ctx)
	var watcher sync.WaitGroup
	watcher.Go(func() { a.keepOpen(ctx, c) })
	err = use(c)
	stop()
	closing := c.current.Load().Close() // ends a probe that waits for a cluster
	watcher.Wait()
	return withCloseError(err, cmp.Or(closing, c.current.Load().Close())) // the watcher may have replaced it just now
}

// keepOpen replaces a broker that fails, until ctx ends. It reports the beginning and the end of each outage.
func (a *app) keepOpen(ctx context.Context, c *connection) {
	isDown := false
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(probeInterval):
		}
		c.measureDisk()
		_, err := c.current.Load().Inspect("-") // a topic that does not exist gives the cheapest answer
		if invalid, ok := errors.AsType[*broker.ArgumentError](err); ok && invalid.Argument == "topic" {
			err = nil
		}
		if err != nil {
			if !isDown && ctx.Err() == nil {
				a.warn("cannot read the broker, trying again: %v", c.home.explain(err))
			}
			isDown = true
			next, err := a.open(ctx, c.home)
			if err != nil {
				continue
			}
			if err := c.current.Swap(next).Close(); err != nil {
				a.warn("closing the earlier connection: %v", err)
			}
		} else if isDown {
			isDown = false
			fmt.Fprintln(a.err, "eventbroker: the broker can be read again")
		}
	}
}
