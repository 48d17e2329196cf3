//go:build cluster

package main

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"regexp"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
)

// smallBlocks makes the replica keep even a few records in pages, and adds a second replica that must agree.
var smallBlocks = os.Getenv("CONFORM_SMALL_BLOCKS") == "1"

// healedFault matches the log entries of faults that a replica survives, so that no case would notice them.
var healedFault = regexp.MustCompile("another replica has stored another state|the servers have lost a page")

// A strictLog ends the adapter at a healedFault.
type strictLog struct{}

func (strictLog) Write(entry []byte) (int, error) {
	if healedFault.Match(entry) {
		fmt.Fprintf(os.Stderr, "adapter-go: %s", entry)
		os.Exit(1)
	}
	return len(entry), nil
}

func startReplicas(url string, copies int) (replicas []*natscluster.Replica, _ error) {
	o := natscluster.ReplicaOptions{Copies: copies}
	count := 1
	if smallBlocks {
		o.SnapshotBytes = 1
		o.Logger = slog.New(slog.NewTextHandler(strictLog{}, nil))
		count = 2
	}
	for range count {
		replica, err := natscluster.StartReplica(context.Background(), url, clusterName, o)
		if err != nil {
			return nil, err
		}
		replicas = append(replicas, replica)
	}
	return replicas, nil
}

// compareReplicas waits until both replicas are at the same position, and fails unless their states are equal there.
func compareReplicas(url string) error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	for {
		all, err := natscluster.Status(ctx, url, clusterName, natscluster.Security{})
		switch {
		case err != nil:
			return fmt.Errorf("compare the replicas: %w", err)
		case len(all) != 2 || all[0].Position != all[1].Position:
		case all[0].Status != all[1].Status:
			return fmt.Errorf("the replicas differ: %+v", all)
		default:
			return nil
		}
	}
}
