package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// A load is what some processes have done together. Each repeats W with its own topic in the same file:
// it publishes a record, polls it and acknowledges it.
type load struct {
	count        float64
	began, ended time.Time
}

const (
	workTime = time.Second // long enough to contain one of the syncs that the broker makes in the background
	warmUp   = 100
)

var (
	payload = strings.Repeat("x", 100)
	errLost = errors.New("a record is lost")
)

func work(path, home string, processes int) (figures, error) {
	l, err := runLoad(path, home, processes, nil)
	return figures{"time": float64(scaled(workTime)) / l.count}, err
}

// syncs counts system calls with strace. It leaves out the syncs of open and close.
func syncs(path, home string, processes int) (figures, error) {
	l, err := runLoad(path, home, processes, func(process int) []string { return strace(syncCalls, path, process) })
	if err != nil {
		return nil, err
	}
	trace, err := readTraces(path)
	return figures{"syncs": float64(countSyncs(trace, l.began, l.ended)) / l.count}, err
}

// runLoad lets the processes work at the same time. If prefix is not nil, it returns the words in front
// of the command of a process.
func runLoad(path, home string, processes int, prefix func(process int) []string) (l load, err error) {
	var children []*child
	defer func() {
		for _, c := range children {
			err = errors.Join(err, c.stop())
		}
	}()
	for process := range processes {
		command := childCommand("work", home, path, scaled(warmUp))
		if prefix != nil {
			command = append(prefix(process), command...)
		}
		c, err := start(command)
		if err != nil {
			return l, err
		}
		children = append(children, c)
	}
	l.began = time.Now()
	for _, c := range children {
		if err := c.write(scaled(workTime).Nanoseconds()); err != nil {
			return l, err
		}
	}
	for _, c := range children {
		var count float64
		if err := c.read(&count); err != nil {
			return l, err
		}
		l.count += count
	}
	l.ended = time.Now()
	return l, nil
}

// repeatWork is a process of a load. It warms up, prints a line, reads a duration, and repeats W for so
// long. Then it prints the count.
func repeatWork(home, path string, warmUp int) error {
	b, err := eventbroker.At(context.Background(), path, eventbroker.Options{Sync: home == "synced", NoSync: home != "synced"})
	if err != nil {
		return err
	}
	w, err := newWork(b, fmt.Sprint("t", os.Getpid()))
	if err != nil {
		return err
	}
	for range warmUp {
		if err := w(); err != nil {
			return err
		}
	}
	fmt.Println()
	var duration time.Duration
	if _, err := fmt.Scanln(&duration); err != nil {
		return err
	}
	count := 0
	for end := time.Now().Add(duration); count == 0 || time.Now().Before(end); count++ {
		if err := w(); err != nil {
			return err
		}
	}
	fmt.Println(count)
	_, err = io.Copy(io.Discard, os.Stdin) // closing must not disturb the other processes
	return errors.Join(err, b.Close())
}

// newWork creates the topic, and returns a function that does W once.
func newWork(b *event.Broker, topic string) (func() error, error) {
	_, err := b.Create(topic, 1)
	if err == nil {
		_, err = b.Join(topic, group, "m1")
	}
	return func() error {
		if _, err := b.Publish(topic, 0, payload); err != nil {
			return err
		}
		records, err := b.Poll(topic, group, "m1", 1)
		if err != nil || len(records) != 1 {
			return errors.Join(errLost, err)
		}
		_, err = b.Ack(topic, group, "m1", 0, records[0].Offset)
		return err
	}, err
}
