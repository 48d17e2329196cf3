package main

import (
	"errors"
	"fmt"
	"time"
)

// replica fills a cluster with one server, as backlog fills a file. Then a new replica replaces the first one.
// The sizes are in MB:
//
//	filled    the peak of memory of the first replica, which has also saved the snapshots
//	longest   the longest call of the publisher
//	stored    the log and the snapshots on the server
//	start     the time until the new replica is ready
//	peak      its peak of memory
func replica(records int) (_ figures, err error) {
	const capacity = 1_000_000
	c, err := startCluster(1, capacity)
	if err != nil {
		return nil, err
	}
	defer c.stop()
	b, err := c.connect(capacity)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	if err := createGroup(b); err != nil {
		return nil, err
	}
	longest, err := fill(b, records)
	if err != nil {
		return nil, err
	}
	f := figures{"longest": float64(longest)}
	if f["filled"], err = peakMemory(c.replicaIDs()[0]); err != nil {
		return nil, err
	}
	c.killReplicas()
	var server struct{ Bytes float64 }
	if err := c.Servers[0].Monitor("jsz", &server); err != nil {
		return nil, err
	}
	f["stored"] = server.Bytes / megabyte

	began := time.Now()
	if err := c.addReplica(topic); err != nil {
		return nil, err
	}
	f["start"] = float64(time.Since(began))
	status, err := b.Describe(topic)
	if err != nil {
		return nil, err
	}
	loaded := 0
	for _, p := range status.Partitions {
		loaded += p.Retained
	}
	if loaded != records {
		return nil, fmt.Errorf("%d records were sent, but the new replica has %d", records, loaded)
	}
	f["peak"], err = peakMemory(c.replicaIDs()[0])
	return f, err
}
