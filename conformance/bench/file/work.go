package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// A load is what some processes have done together. Each repeats W with its own queue in the same file.
type load struct {
	count        float64
	cpu, longest float64 // in nanoseconds
	began, ended time.Time
}

// workTime is long enough to contain one of the syncs that the broker makes in the background.
const workTime = time.Second

func work(path, queue string, processes int) (figures, error) {
	l, err := runLoad(path, queue, processes, nil)
	// The time leaves out the last W of each process, in which SQLite may sleep although its lock is free.
	return figures{"cpu": l.cpu / l.count, "time": float64(scaled(workTime)) / l.count, "longest": l.longest}, err
}

// syncs counts system calls with strace. It leaves out the syncs of open and close.
func syncs(path, queue string, processes int) (figures, error) {
	trace := func(process int) string { return fmt.Sprint(path, "-trace", process) }
	l, err := runLoad(path, queue, processes, func(process int) []string {
		return []string{"strace", "--follow-forks", "--seccomp-bpf", "--quiet=all", "--signal=none", "-ttt",
			"--trace=fsync,fdatasync,msync,syncfs,sync", "--output", trace(process)}
	})
	if err != nil {
		return nil, err
	}
	count := 0
	for process := range processes {
		text, err := os.ReadFile(trace(process))
		if err != nil {
			return nil, err
		}
		count += countCalls(string(text), l.began, l.ended)
	}
	return figures{"syncs": float64(count) / l.count}, nil
}

// countCalls returns how many system calls of a trace began in the interval.
func countCalls(trace string, from, to time.Time) (count int) {
	for line := range strings.Lines(trace) {
		fields := strings.Fields(line) // thread, time, call
		if len(fields) < 3 || !strings.Contains(fields[2], "(") {
			continue // for example the second line of a call: "<... fsync resumed>"
		}
		at, _ := strconv.ParseInt(strings.Replace(fields[1], ".", "", 1), 10, 64)
		if from.UnixMicro() <= at && at <= to.UnixMicro() {
			count++
		}
	}
	return count
}

// runLoad lets the processes work at the same time. If prefix is not nil, it returns the words in front
// of the command of a process.
func runLoad(path, queue string, processes int, prefix func(process int) []string) (l load, err error) {
	var children []*child
	defer func() {
		for _, c := range children {
			err = errors.Join(err, c.stop())
		}
	}()
	for process := range processes {
		// The first process brings SQLite's WAL to its full size, at which it syncs faster.
		warmUp := 10
		if process == 0 {
			warmUp = 500
		}
		command := childCommand("work", queue, path, scaled(warmUp))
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
		var count, cpu, longest float64
		if err := c.read(&count, &cpu, &longest); err != nil {
			return l, err
		}
		l.count, l.cpu, l.longest = l.count+count, l.cpu+cpu, max(l.longest, longest)
	}
	l.ended = time.Now()
	return l, nil
}

// repeatWork is a process of a load. It warms up, prints a line, reads a duration, and repeats W for so
// long. Then it prints the count, the CPU time of all its threads, and the longest W.
func repeatWork(queue, path string, warmUp int) error {
	w, closer, err := openQueue(queue, path, fmt.Sprint("q", os.Getpid()))
	if err != nil {
		return err
	}
	for range warmUp {
		if err := w(); err != nil {
			return err
		}
	}
	fmt.Println()
	var duration, longest time.Duration
	if _, err := fmt.Scanln(&duration); err != nil {
		return err
	}
	count, before, last := 0, cpuTime(os.Getpid()), time.Now()
	for end := last.Add(duration); last.Before(end); count++ {
		if err := w(); err != nil {
			return err
		}
		now := time.Now()
		last, longest = now, max(longest, now.Sub(last))
	}
	fmt.Println(count, (cpuTime(os.Getpid()) - before).Nanoseconds(), longest.Nanoseconds())
	_, err = io.Copy(io.Discard, os.Stdin) // closing must not disturb the other processes
	return errors.Join(err, closer.Close())
}

// cpuTime returns the CPU time of all threads of a process, or 0 if the process is gone.
func cpuTime(pid int) time.Duration {
	var t unix.Timespec
	_ = unix.ClockGettime(int32(^pid<<3|2), &t) // the clock that clock_getcpuclockid returns
	return time.Duration(t.Nano())
}
