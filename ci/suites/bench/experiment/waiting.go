package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

// waiting measures a group ordered by key while many records wait in its only partition: behind the failed record
// of a "hot" key, or "delayed" by random times. In the end it takes them all, from a file after opening it again.
//
//	without, with   CPU for sending, taking and acknowledging another record, before and after these records came
//	more            the peak of resident memory, minus its peak before they came
func waiting(path, home, kind string, records int) (figures, error) {
	m := &member{home: home, path: path, capacity: 2 * records}
	if err := m.join(); err != nil {
		return nil, err
	}
	result, err := m.measure(kind, records)
	return result, errors.Join(err, m.broker.Close())
}

// A member sends and takes the records of the experiment waiting.
type member struct {
	home, path string
	capacity   int
	broker     *event.Broker
	consumer   *event.Consumer
}

func (m *member) join() error {
	b, err := openByKey(m.home, m.path, 1, m.capacity)
	if err != nil {
		return err
	}
	m.broker = b
	if _, err := b.JoinWith(topic, group, "m1", event.Rules{Order: event.ByKey}); err != nil {
		return err
	}
	t, err := b.Topic(topic)
	if err == nil {
		m.consumer, err = t.Consumer(group, "m1")
	}
	return err
}

func (m *member) measure(kind string, records int) (figures, error) {
	without, err := m.cost()
	if err != nil {
		return nil, err
	}
	before, err := peakMemory(os.Getpid())
	if err != nil {
		return nil, err
	}
	if err := m.fill(kind, records); err != nil {
		return nil, err
	}
	with, err := m.cost()
	if err != nil {
		return nil, err
	}
	if m.home == "file" {
		if err := errors.Join(m.broker.Close(), m.join()); err != nil {
			return nil, err
		}
	}
	if err := m.drain(records); err != nil {
		return nil, err
	}
	peak, err := peakMemory(os.Getpid())
	more := max(peak-before, 0.1) // compare takes 0 for a missing figure
	return figures{"without": without, "with": with, "more": more}, err
}

func (m *member) send(o event.SendOptions) error {
	_, err := m.broker.Send(context.Background(), topic, payload, o)
	return err
}

// next makes one step in the broker, unlike Next, which repeats it until it has passed the held-back records.
func (m *member) next(done []event.Settlement, maxRecords int, now time.Time) ([]event.ConsumerRecord, error) {
	taken, err := m.consumer.NextAt(done, maxRecords, now)
	return taken.Records, err
}

// cost returns the nanoseconds of CPU for a record, including the garbage collector and checkpoints.
func (m *member) cost() (float64, error) {
	count, before := 0, cpuTime(os.Getpid())
	for end := time.Now().Add(scaled(workTime)); count == 0 || time.Now().Before(end); count++ {
		key := strconv.Itoa(count % keyCount)
		if err := m.send(event.SendOptions{Key: key}); err != nil {
			return 0, err
		}
		taken, err := m.next(nil, 1, time.Now())
		if err != nil || len(taken) != 1 || taken[0].Key() != key {
			return 0, errors.Join(errLost, err)
		}
		if _, err := m.next([]event.Settlement{taken[0].Settle(event.Ack)}, 0, time.Now()); err != nil {
			return 0, err
		}
	}
	return float64(cpuTime(os.Getpid())-before) / float64(count), nil
}

// fill sends records that wait for one to two hours.
func (m *member) fill(kind string, records int) error {
	for i := range records {
		o := event.SendOptions{Key: "hot"}
		if kind == "delayed" {
			o = event.SendOptions{Key: strconv.Itoa(i), Delay: time.Hour + rand.N(time.Hour)}
		}
		if err := m.send(o); err != nil {
			return err
		}
	}
	for kind == "hot" {
		taken, err := m.next(nil, 1, time.Now())
		if err == nil && len(taken) == 1 {
			retry := taken[0].Settle(event.Retry)
			retry.Rest = time.Hour
			_, err = m.next([]event.Settlement{retry}, 0, time.Now())
		}
		if err != nil {
			return err
		}
		status, err := m.broker.Inspect(topic)
		if err != nil || status.Groups[0].HeldBack == records-1 {
			return err
		}
	}
	return nil
}

// drain takes and acknowledges the records at a time when their wait is over.
func (m *member) drain(records int) error {
	later := time.Now().Add(3 * time.Hour)
	var done []event.Settlement
	for {
		taken, err := m.next(done, event.MaxRecords, later)
		if err != nil {
			return err
		}
		if len(taken) == 0 {
			break
		}
		done = done[:0]
		for i := range taken {
			done = append(done, taken[i].Settle(event.Ack))
		}
		records -= len(done)
	}
	if records != 0 {
		return fmt.Errorf("%d records are missing", records)
	}
	return nil
}
