package main

import (
	"errors"
	"time"
)

const crowdWarmUp = 600 * time.Millisecond

// A pace says how a crowd is measured.
type pace struct {
	pause, duration time.Duration // the pause is between two records of the whole crowd
	traced          string        // the system calls for strace, if any
}

// crowdExperiments maps a name to an experiment with a crowd. count is the number of workers, and also of senders.
var crowdExperiments = map[string]func(path, language, queue string, count int) (figures, error){
	"processes": manyProcesses, "idle": idleWorkers, "wake-ups": wakeUps, "sync-rate": syncRate,
}

// manyProcesses measures a crowd at a fixed rate. The figures are:
//
//	cpu           the CPU time of all processes for a record
//	time, ideal   the time for a record, and the time that was asked for
func manyProcesses(path, language, queue string, count int) (figures, error) {
	p := pace{pause: time.Millisecond, duration: 1500 * time.Millisecond}
	f, cpu, err := runCrowd(path, language, queue, count, p)
	if err != nil {
		return nil, err
	}
	records := len(f.delays)
	return figures{
		"cpu":   cpu / float64(records),
		"time":  float64(f.ended.Sub(f.began)) / float64(records),
		"ideal": float64(p.pause),
	}, nil
}

// idleWorkers measures the CPU of workers that get no record, in percent of a core.
func idleWorkers(path, language, queue string, count int) (_ figures, err error) {
	c, err := startCrowd(path, language, queue, 0, count, "")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, c.stop()) }()
	time.Sleep(scaled(crowdWarmUp))
	cpu, began := c.cpuMeter(), time.Now()
	time.Sleep(scaled(2 * time.Second)) // whole seconds, because timers cause this cost
	result := figures{"cpu": 100 * cpu() / float64(time.Since(began))}
	_, err = c.collect(0, 0) // a dead worker would look cheap
	return result, err
}

// wakeUps counts how often a thread that waits for records is woken, for each record.
func wakeUps(path, language, queue string, count int) (figures, error) {
	// The pause is so long that the workers fall asleep between two records, although strace slows them down.
	p := pace{pause: 20 * time.Millisecond, duration: 1500 * time.Millisecond, traced: "futex"}
	f, _, err := runCrowd(path, language, queue, count, p)
	if err != nil {
		return nil, err
	}
	trace, err := readTraces(path)
	woken := countWakeUps(trace, f.began, f.ended)
	if err == nil && woken == 0 && *scale >= 1 {
		err = errors.New("the trace has no wake-up, so the workers wait in a way that countWakeUps does not know")
	}
	return figures{"wake-ups": float64(woken) / float64(len(f.delays))}, err
}

// syncRate counts the syncs of all processes in a second.
func syncRate(path, language, queue string, count int) (figures, error) {
	// The duration has whole seconds, because most syncs come once a second.
	p := pace{pause: time.Millisecond, duration: 3 * time.Second, traced: syncCalls}
	f, _, err := runCrowd(path, language, queue, count, p)
	if err != nil {
		return nil, err
	}
	trace, err := readTraces(path)
	return figures{"syncs": float64(countSyncs(trace, f.began, f.ended)) / f.ended.Sub(f.began).Seconds()}, err
}

// runCrowd returns the flow after a warm-up, and its CPU time.
func runCrowd(path, language, queue string, count int, p pace) (f flow, cpu float64, err error) {
	c, err := startCrowd(path, language, queue, count, count, p.traced)
	if err != nil {
		return f, 0, err
	}
	defer func() { err = errors.Join(err, c.stop()) }()
	if _, err := c.send(p.pause, scaled(crowdWarmUp)); err != nil {
		return f, 0, err
	}
	meter := c.cpuMeter()
	f, err = c.send(p.pause, scaled(p.duration))
	return f, meter(), err
}
