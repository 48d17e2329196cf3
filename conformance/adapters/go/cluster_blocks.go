//go:build cluster

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"os"
	"regexp"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/eventbroker/eventbroker/broker/cluster"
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
	if err := natscluster.Create(context.Background(), url, clusterName, o); err != nil {
		return nil, err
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
	inbox := nats.CustomInboxPrefix("eventbroker." + clusterName + ".answer")
	conn, err := nats.Connect(url, nats.Timeout(time.Minute), inbox)
	if err != nil {
		return err
	}
	defer conn.Close()
	for { // the kit limits the time of a case
		both, err := askReplicas(conn)
		if err != nil || both[0] == both[1] {
			return err
		}
		if both[0].Position == both[1].Position {
			return fmt.Errorf("the replicas differ: %+v", both)
		}
	}
}

// askReplicas is faster than [natscluster.Status], which waits a quarter of a second for further replicas.
func askReplicas(conn *nats.Conn) (both [2]cluster.Status, _ error) {
	answers, err := conn.SubscribeSync(conn.NewInbox())
	if err == nil {
		err = conn.PublishRequest("eventbroker."+clusterName+".status", answers.Subject, nil)
	}
	for i := 0; i < len(both) && err == nil; {
		var m *nats.Msg
		m, err = answers.NextMsg(time.Minute)
		if err == nil && len(m.Data) > 0 { // an empty message only promises the answer
			err = json.Unmarshal(m.Data, &both[i])
			i++
		}
	}
	return both, err
}
