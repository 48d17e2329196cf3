package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	durableWarmUp = 150 * time.Millisecond
	durableTime   = time.Second
	loneSendTime  = 10 * syncTime
)

// A durableLoad has Python processes that send records of 100 bytes without keys, each sender one at a time.
//
// Each process is the program durable, with the arguments QUEUE LOAD SENDERS PLACE. It prints a line when it is ready,
// and reads BEGIN END in nanoseconds from 1970. It sends until END, and waits for its receivers. Then it prints the
// records that it has sent, those that are done, and those that were done from BEGIN to END.
//
// A QUEUE is file, sqlite or redis; see durable_queues.py. With +nosync, a send does not wait for the disk. A LOAD is
// one of:
//
//	threads, tasks   send or asend; a record is done when that returns
//	processes        the same with a process for each sender
//	workers          threads send, and a record is done when one of 3 workers has handled it
//	publishers       threads publish with pub-sub, without subscribers; not with Redis
//	subscribers      the same, and a message is done when all 3 subscribers have handled it
type durableLoad struct {
	queue, load string
	senders     int
}

// A tally counts the records of all processes of a durableLoad.
type tally struct {
	sent, inTime int
	took         time.Duration // until all records were done
	syncs        int           // in that time; 0 on the machine's own disk
}

// durable measures the figure time: the time for a record. The disk is own, or 2ms for a slowDisk. It fails if a lone
// send of the queue does not wait for a sync, because a comparison would then be void.
func durable(path, disk string, l durableLoad) (_ figures, err error) {
	home, isOff := strings.CutSuffix(l.queue, "+nosync")
	if !slices.Contains([]string{"file", "sqlite", "redis"}, home) || (disk != "own" && disk != "2ms") {
		return nil, fmt.Errorf("there is no queue %q on a disk %q", l.queue, disk)
	}
	var slow *slowDisk
	if disk == "2ms" {
		if slow, err = startSlowDisk(); err != nil {
			return nil, err
		}
	}
	t, err := l.run(path, slow, scaled(durableWarmUp), scaled(durableTime))
	if err == nil && t.inTime == 0 && *scale >= 1 {
		err = errors.New("no record was done in time")
	}
	if err == nil && !isOff {
		err = l.checkLoneSend(path, slow)
	}
	return figures{"time": float64(scaled(durableTime)) / float64(max(t.inTime, 1))}, err
}

// checkLoneSend runs one sender without receivers, whose syncs would count too. It starts a slow disk if slow is nil.
func (l durableLoad) checkLoneSend(path string, slow *slowDisk) (err error) {
	if slow == nil {
		if slow, err = startSlowDisk(); err != nil {
			return err
		}
	}
	l.senders = 1
	switch l.load {
	case "workers":
		l.load = "threads"
	case "subscribers":
		l.load = "publishers"
	}
	t, err := l.run(path, slow, 0, loneSendTime)
	if err != nil {
		return err
	}
	return t.checkEachWaited()
}

// checkEachWaited fails unless each send of a lone sender can have waited for a sync of its own.
func (t tally) checkEachWaited() error {
	if t.syncs < t.sent || t.took < time.Duration(t.sent)*syncTime {
		return fmt.Errorf("the row is void, because a lone send does not wait for the disk: %d sends took %v and %d syncs of %v",
			t.sent, t.took, t.syncs, syncTime)
	}
	return nil
}

// run runs the load in a new folder beside the path. slow is nil on the machine's own disk.
func (l durableLoad) run(path string, slow *slowDisk, warmUp, duration time.Duration) (t tally, err error) {
	folder, err := os.MkdirTemp(filepath.Dir(path), "")
	if err != nil {
		return t, err
	}
	place, stopPlace, err := startPlace(filepath.Join(folder, filepath.Base(path)), strings.Split(l.queue, "+"))
	if err != nil {
		return t, err
	}
	defer stopPlace()
	children, err := l.start(place)
	defer func() {
		for _, c := range children {
			if err != nil {
				_ = c.cmd.Process.Kill()
			}
			err = errors.Join(err, c.stop())
		}
	}()
	if err != nil {
		return t, err
	}
	syncsBefore, began := slow.count(), time.Now()
	for _, c := range children {
		defer time.AfterFunc(timeout, func() { _ = c.cmd.Process.Kill() }).Stop() // a lost record would hang the run
		if err := c.write(began.Add(warmUp).UnixNano(), began.Add(warmUp+duration).UnixNano()); err != nil {
			return t, err
		}
	}
	for _, c := range children {
		var sent, done, inTime int
		if err := c.read(&sent, &done, &inTime); err != nil {
			return t, err
		}
		if done != sent {
			return t, fmt.Errorf("%d records were sent, but %d handled", sent, done)
		}
		t.sent += sent
		t.inTime += inTime
	}
	t.took, t.syncs = time.Since(began), slow.count()-syncsBefore
	return t, nil
}

// start starts the processes one after the other, and returns those that are ready, also with an error.
func (l durableLoad) start(place string) (children []*child, _ error) {
	command, err := programCommand("durable", "python")
	if err != nil {
		return nil, err
	}
	processes := 1
	if l.load == "processes" {
		processes, l.load, l.senders = l.senders, "threads", 1
	}
	for range processes {
		c, err := start(slices.Concat(command, []string{l.queue, l.load, strconv.Itoa(l.senders), place}))
		if err != nil {
			return children, err
		}
		children = append(children, c)
	}
	return children, nil
}
