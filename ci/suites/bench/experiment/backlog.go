package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

const (
	topic      = "orders"
	group      = "billing"
	partitions = event.MaxPartitions // the worst case, because a worker loads a part of each partition
	batch      = 256                 // records in a call of the publisher
	megabyte   = 1e6
)

// backlog runs three processes, one after the other: a publisher writes the records, a reader only opens
// the file, and a worker drains it. Each has these figures, for example "worker-peak":
//
//	peak      its largest resident memory
//	more      the peak minus its peak with an empty file
//	longest   its longest call, in milliseconds
//	file      the size of the file after the process has closed it
func backlog(path string, records int) (figures, error) {
	result := figures{}
	for _, role := range []string{"publisher", "reader", "worker"} {
		if err := result.addProcess(role, path, records); err != nil {
			return nil, err
		}
	}
	return result, nil
}

// addProcess runs the process of a role, and adds its figures peak, more, longest and file.
func (f figures) addProcess(role, path string, records int) error {
	var empty, peak, longest float64
	c, err := start(childCommand(role, "file", path, records), &empty, &peak, &longest)
	if err != nil {
		return err
	}
	f[role+"-peak"], f[role+"-more"], f[role+"-longest"] = peak, peak-empty, longest/1e6
	if err := c.stop(); err != nil {
		return err
	}
	f[role+"-file"], err = fileSize(path)
	return err
}

// fileSize returns the size in MB.
func fileSize(path string) (float64, error) {
	info, err := os.Stat(path)
	if err != nil {
		return 0, err
	}
	return float64(info.Size()) / megabyte, nil
}

// roles maps the name of a process to what it does with the records. Each function returns the duration
// of its longest call.
var roles = map[string]func(b *event.Broker, records int) (time.Duration, error){
	"publisher": fill,
	"reader":    describe,
	"worker":    drain,
	"filler":    fillIDs,
	"sender":    sendMoreIDs,
	"keeper":    keep,
	"visitor":   visit,
}

// useBacklog is a process of backlog. It first uses an empty file. Then it prints its peak of memory with
// that file, its peak with the records, and its longest call.
func useBacklog(role, path string, records int) error {
	use := roles[role]
	if use == nil {
		return fmt.Errorf("there is no role %q", role)
	}
	var peaks [2]float64
	var longest time.Duration
	for i, path := range []string{path + "-" + role, path} {
		b, err := openFile(path)
		if err != nil {
			return err
		}
		if err = createGroup(b); err == nil {
			longest, err = use(b, i*records)
		}
		if err := errors.Join(err, b.Close()); err != nil {
			return err
		}
		if peaks[i], err = peakMemory(os.Getpid()); err != nil {
			return err
		}
	}
	fmt.Println(peaks[0], peaks[1], longest.Nanoseconds())
	return nil
}

// openFile switches the sync off, because the experiments that fill a file measure its memory, size and CPU time.
func openFile(path string) (*event.Broker, error) {
	return eventbroker.At(context.Background(), path, eventbroker.Options{NoSync: true})
}

func createGroup(b *event.Broker) error {
	_, err := b.Create(topic, partitions)
	if err == nil {
		_, err = b.CreateGroup(topic, group, event.ByPartition)
	}
	return err
}

func fill(b *event.Broker, records int) (longest time.Duration, _ error) {
	messages := make([]event.Message, batch)
	for i := range messages {
		messages[i] = event.Message{Partition: i % partitions, Payload: payload}
	}
	for ; records > 0; records -= batch {
		began := time.Now()
		offsets, err := b.PublishMany(topic, messages[:min(batch, records)])
		if err != nil {
			return 0, err
		}
		longest = max(longest, time.Since(began))
		if slices.Contains(offsets, event.Full) {
			return 0, errors.New("a partition is full")
		}
	}
	return longest, nil
}

func describe(b *event.Broker, _ int) (time.Duration, error) {
	began := time.Now()
	_, err := b.Describe(topic)
	return time.Since(began), err
}

// drain takes and acknowledges all records, and fails unless they are the records that fill has published.
func drain(b *event.Broker, records int) (longest time.Duration, _ error) {
	t, err := b.Topic(topic)
	if err != nil {
		return 0, err
	}
	consumer, err := t.Join(group, "m1")
	if err != nil {
		return 0, err
	}
	var done []event.Settlement
	for {
		began := time.Now()
		taken, err := private.Next(context.Background(), consumer, event.Taken{}, done, event.MaxRecords, &private.NextOptions{})
		if err != nil {
			return 0, err
		}
		longest = max(longest, time.Since(began))
		if len(taken.Records) == 0 {
			break
		}
		done = done[:0]
		for _, r := range taken.Records {
			if r.Payload != payload {
				return 0, fmt.Errorf("a record has the payload %q", r.Payload)
			}
			done = append(done, r.Settle(event.Ack))
		}
		records -= len(done)
	}
	if records != 0 {
		return 0, fmt.Errorf("%d records are missing", records)
	}
	return longest, nil
}
