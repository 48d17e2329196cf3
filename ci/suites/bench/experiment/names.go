package main

import (
	"errors"
	"fmt"
	"slices"
	"sync"
)

// names measures several names on the same three servers. Each has a replica, and a side in Go with batches.
// The figures are for a record of any name:
//
//	time          at full speed
//	total-cpu     the CPU time of all processes
//	replica-cpu   the CPU time of its replica
func names(count int) (_ figures, err error) {
	c, err := startServers(3)
	if err != nil {
		return nil, err
	}
	defer c.stop()
	command, err := programCommand("side", "go")
	if err != nil {
		return nil, err
	}
	var sides []*side
	defer func() {
		for _, s := range sides {
			err = errors.Join(err, s.stop())
		}
	}()
	for i := range count {
		name := fmt.Sprint(topic, i)
		if err := c.addReplica(name); err != nil {
			return nil, err
		}
		process, err := launch(slices.Concat(command, []string{"cluster+bykey+batches", "3", c.URL() + "/" + name}))
		if err != nil {
			return nil, err
		}
		s := &side{child: process, schedule: scheduleOf("batches")}
		sides = append(sides, s)
		if err := s.warmUp(); err != nil {
			return nil, err
		}
	}
	return floodTogether(sides, c.replicaIDs())
}

func floodTogether(sides []*side, replicas []int) (figures, error) {
	stretches, failures := make([]stretch, len(sides)), make([]error, len(sides))
	totalCPU, replicaCPU := cpuMeter(childProcesses()), cpuMeter(replicas)
	var running sync.WaitGroup
	for i, s := range sides {
		running.Go(func() { stretches[i], failures[i] = s.run(s.step, 0, s.flood) })
	}
	running.Wait()
	var records, longest float64
	for _, r := range stretches {
		records += r.records
		longest = max(longest, r.time)
	}
	f := figures{"time": longest / records, "total-cpu": totalCPU() / records, "replica-cpu": replicaCPU() / records}
	return f, errors.Join(failures...)
}
