package main

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

const logStream = "EB_" + topic

// A pinnedCluster has three servers, with the leaders and all connections on the first. Otherwise chance would decide
// how many hops a call has, and that hides a small difference between two sides.
type pinnedCluster struct {
	*cluster
	js jetstream.JetStream
}

// startPinned starts the home cluster with the replica of a tree, or the home jetstream.
func startPinned(tree, home string, isDistant bool) (_ place, err error) {
	c, err := startServers(3)
	if err != nil {
		return place{}, err
	}
	defer func() {
		if err != nil {
			c.stop()
		}
	}()
	c.url = c.Servers[0].URL
	if isDistant {
		if err := c.delayLinks(); err != nil {
			return place{}, err
		}
	}
	connection, err := nats.Connect(c.Servers[0].URL, nats.NoReconnect()) // it ends with the servers
	if err != nil {
		return place{}, err
	}
	js, err := jetstream.New(connection)
	if err != nil {
		return place{}, err
	}
	p := pinnedCluster{c, js}
	if home == "jetstream" {
		return place{address: c.url, stop: c.stop}, p.pinJetStream()
	}
	return place{address: c.url + "/" + topic, stop: c.stop, js: js}, p.pinReplica(tree + "/" + replicaProgram)
}

func (p pinnedCluster) pinJetStream() error {
	creator, err := launch([]string{"build/bench/side-go", "jetstream", "0", p.url}) // of the stream and the consumer
	if err == nil {
		err = creator.stop()
	}
	if err == nil {
		err = p.pinLeader("STREAM", topic)
	}
	if err != nil {
		return err
	}
	return p.pinLeader("CONSUMER", topic+"."+group)
}

// pinReplica starts replicas until one reads the log from the first server. Its consumer has a single copy, which
// cannot move.
func (p pinnedCluster) pinReplica(program string) error {
	for began := time.Now(); time.Since(began) < timeout; p.killReplicas() {
		started := time.Now()
		if err := p.startReplica(program); err != nil {
			return err
		}
		log, err := p.js.Stream(context.Background(), logStream)
		if err != nil {
			return err
		}
		for consumer := range log.ListConsumers(context.Background()).Info() {
			if consumer.Created.After(started) && consumer.Cluster.Leader == p.Servers[0].Name {
				return p.pinLeader("STREAM", logStream)
			}
		}
	}
	return fmt.Errorf("no replica has read from the first server within %v", timeout)
}

// pinLeader moves the leader of a STREAM or a CONSUMER. It retries, because servers ignore requests during an election.
func (p pinnedCluster) pinLeader(kind, name string) error {
	const answerTime = 200 * time.Millisecond
	first := p.Servers[0].Name
	placement := fmt.Appendf(nil, `{"placement": {"preferred": %q}}`, first)
	for began := time.Now(); time.Since(began) < timeout; time.Sleep(50 * time.Millisecond) {
		var info struct{ Cluster jetstream.ClusterInfo }
		answer, err := p.js.Conn().Request("$JS.API."+kind+".INFO."+name, nil, answerTime)
		if err != nil || json.Unmarshal(answer.Data, &info) != nil {
			continue
		}
		if info.Cluster.Leader == first {
			return nil
		}
		_, _ = p.js.Conn().Request("$JS.API."+kind+".LEADER.STEPDOWN."+name, placement, answerTime)
	}
	return fmt.Errorf("the leader of %s has not moved within %v", name, timeout)
}

// countLogged returns the number of entries that the log has ever had.
func countLogged(js jetstream.JetStream) float64 {
	stream, err := js.Stream(context.Background(), logStream)
	if err != nil {
		return math.NaN() // which JSON refuses
	}
	info := stream.CachedInfo()
	return float64(info.State.LastSeq + 1 - max(info.Config.FirstSeq, 1))
}
