package main

import (
	"errors"
	"math/rand/v2"
	"slices"
	"time"
)

// wake measures a worker in Python that waits for records: the median time from the start of a publish in another
// process until the worker has the record, and then the CPU that the worker uses while no record comes.
func wake(path string) (_ figures, err error) {
	publisher, err := start(childCommand("publish", "python/file", path, 0))
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, publisher.stop()) }()
	worker, err := start(childCommand("wait", "python/file", path, 0))
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, worker.stop()) }()

	delays := make([]float64, scaled(31))
	for i := range delays {
		time.Sleep(10*time.Millisecond + rand.N(10*time.Millisecond)) // random, so that it is not in step with a timer
		if err := publisher.write(); err != nil {
			return nil, err
		}
		if err := worker.read(&delays[i]); err != nil {
			return nil, err
		}
	}
	slices.Sort(delays)

	time.Sleep(100 * time.Millisecond) // for the last acknowledgement
	pid := worker.cmd.Process.Pid
	began, before := time.Now(), cpuTime(pid)
	time.Sleep(max(scaled(time.Second), 500*time.Millisecond)) // in a shorter time, the worker may not run at all
	idle := float64(cpuTime(pid)-before) / float64(time.Since(began))
	return figures{"wake": delays[len(delays)/2], "idle": 100 * idle}, nil
}
