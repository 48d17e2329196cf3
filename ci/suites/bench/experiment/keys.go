package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// The shape of the experiments slow and failing. child.py repeats the shape of slow.
const (
	fewPartitions = 6
	slowWorkers   = 100
	slowHandler   = 100 * time.Millisecond
	fastWorkers   = 3
	fastHandler   = 12 * time.Microsecond
	keyCount      = 10_000
)

// openByKey opens a broker in memory, or in the file with the sync off. Its topic has a group that is ordered by key.
func openByKey(home, path string, partitions, capacity int) (b *event.Broker, err error) {
	o := eventbroker.Options{Capacity: capacity}
	switch home {
	case "memory":
		o.MaxBytes = 1 << 40 // so that only the capacity limits the backlog, as in a file
		b, err = eventbroker.At(context.Background(), "memory:", o)
	case "file":
		o.NoSync = true
		b, err = eventbroker.At(context.Background(), path, o)
	default:
		err = fmt.Errorf("there is no home %q", home)
	}
	if err != nil {
		return nil, err
	}
	if _, err = b.Create(topic, partitions); err == nil {
		_, err = b.CreateGroup(topic, group, event.ByKey)
	}
	if err != nil {
		return nil, errors.Join(err, b.Close())
	}
	return b, nil
}

// slow measures a service whose handlers sleep, from its start until it has settled a backlog of records with
// different keys. The ideal time keeps all workers busy.
func slow(path, home string) (figures, error) {
	records := max(scaled(2000), slowWorkers)
	var took time.Duration
	var err error
	if strings.HasPrefix(home, "python/") {
		var c *child
		if c, err = start(childCommand("slow", home, path, records), &took); err == nil {
			err = c.stop()
		}
	} else {
		took, err = serveSlowly(home, path, records)
	}
	return figures{"time": float64(took) / float64(records), "ideal": float64(slowHandler / slowWorkers)}, err
}

func serveSlowly(home, path string, records int) (_ time.Duration, err error) {
	b, err := openByKey(home, path, fewPartitions, event.MaxCapacity)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	for i := range records {
		if _, err := b.Send(context.Background(), topic, payload, event.SendOptions{Key: strconv.Itoa(i)}); err != nil {
			return 0, err
		}
	}
	began := time.Now()
	s, err := b.Serve(topic, group, func(context.Context, *event.HeldRecord) error {
		time.Sleep(slowHandler)
		return nil
	}, event.ServeOptions{Order: event.ByKey, Workers: slowWorkers})
	if err != nil {
		return 0, err
	}
	err = s.WaitIdle(context.Background())
	return time.Since(began), errors.Join(err, s.Close())
}

var (
	badPayload = strings.Repeat("!", len(payload))
	errBad     = errors.New("this record always fails")
)

// failing measures the time between two successful handlers of a service in memory, while a sender keeps the
// topic full. Of 1,000 records, perMille fail in all 5 attempts. The measurement begins after the back-offs of
// the first bad records, which take 1.5 seconds.
func failing(capacity, perMille int) (_ figures, err error) {
	b, err := openByKey("memory", "", fewPartitions, capacity)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	slog.SetLogLoggerLevel(slog.LevelError) // failures, and the records that are left in the end, are intended
	var handled atomic.Int64
	s, err := b.Serve(topic, group, func(_ context.Context, r *event.HeldRecord) error {
		for began := time.Now(); time.Since(began) < fastHandler; {
			continue // a sleep would take much longer
		}
		if r.Payload == badPayload {
			return errBad
		}
		handled.Add(1)
		return nil
	}, event.ServeOptions{Order: event.ByKey, Workers: fastWorkers, MaxAttempts: 5})
	if err != nil {
		return nil, err
	}
	defer s.Stop(context.Background()) // Close would handle the full topic

	if err := sendFor(b, scaled(3*time.Second), perMille); err != nil {
		return nil, err
	}
	began, before := time.Now(), handled.Load()
	err = sendFor(b, scaled(3*time.Second), perMille)
	return figures{"time": float64(time.Since(began)) / float64(max(1, handled.Load()-before))}, err
}

// sendFor sends records with random keys as fast as the topic takes them, and discards the dead letters.
func sendFor(b *event.Broker, d time.Duration, perMille int) error {
	for end := time.Now().Add(d); time.Now().Before(end); {
		for range 100 {
			p := payload
			if rand.N(1000) < perMille {
				p = badPayload
			}
			o := event.SendOptions{Key: strconv.Itoa(rand.N(keyCount)), Timeout: time.Minute}
			if _, err := b.Send(context.Background(), topic, p, o); err != nil {
				return err
			}
		}
		letters, err := b.Failures(topic, group)
		if err == nil && len(letters) > 0 {
			_, err = b.Discard(topic, group, event.Deliveries(letters))
		}
		if err != nil {
			return err
		}
	}
	return nil
}
