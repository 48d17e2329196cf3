package promises

import (
	"cmp"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

const (
	capacity    = 8 // small, so that partitions and windows fill
	longTimeout = 10 * time.Minute
	clusterName = "promises"
)

var quiet = slog.New(slog.DiscardHandler)

type home struct {
	connect    func(*testing.T) []*event.Broker
	isInMemory bool
	tick       time.Duration // the unit of all delays, waits and histories
	steps      int           // of a round
}

// forSeeds runs a subtest for each seed. The short form has this many.
func forSeeds(t *testing.T, count uint64, test func(t *testing.T, seed uint64)) {
	number := func(variable string) uint64 {
		n, err := strconv.ParseUint(cmp.Or(os.Getenv(variable), "1"), 10, 64)
		require.NoError(t, err, variable)
		return n
	}
	first := number("EVENTBROKER_SEED")
	for i := range count * max(1, number("EVENTBROKER_ROUNDS")) {
		t.Run(fmt.Sprint("seed=", first+i), func(t *testing.T) { test(t, first+i) })
	}
}

func play(t *testing.T, h home, seed uint64, checked map[*promise]int) {
	r := &round{
		ledger: newLedger(t, capacity, checked), home: h, connections: h.connect(t),
		random: rand.New(rand.NewPCG(seed, 0)), topic: fmt.Sprint("t", seed),
	}
	defer func() {
		for _, b := range r.connections {
			assert.NoError(t, b.Close())
		}
	}()
	r.partitionCount = pick(r.random, 1, 1, 2, maxPartitions)
	r.run()
	r.must(r.b.DeleteTopic(r.topic))
}

func TestMemory(t *testing.T) {
	connect := func(t *testing.T) []*event.Broker {
		b, err := event.New(capacity, event.Options{})
		require.NoError(t, err)
		return []*event.Broker{b}
	}
	h := home{connect: connect, isInMemory: true, tick: 100 * time.Millisecond, steps: 150}
	checked := map[*promise]int{}
	forSeeds(t, 50, func(t *testing.T, seed uint64) {
		synctest.Test(t, func(t *testing.T) { play(t, h, seed, checked) })
	})
	if os.Getenv("EVENTBROKER_SEED") == "" && !t.Failed() {
		for _, p := range promises {
			assert.Positive(t, checked[p], "no seed has tested the promise %q", p.name)
		}
	}
}

func TestFile(t *testing.T) {
	forSeeds(t, 6, func(t *testing.T, seed uint64) {
		if seed%2 == 0 { // a few records then fill a block, and cause a checkpoint
			t.Setenv("EVENTBROKER_TEST_FILE", "small,"+os.Getenv("EVENTBROKER_TEST_FILE"))
		}
		path := filepath.Join(t.TempDir(), "broker")
		connect := func(t *testing.T) (connections []*event.Broker) {
			for range members {
				b, err := file.Open(path, file.Options{Capacity: capacity, Timeout: longTimeout, Logger: quiet})
				require.NoError(t, err)
				connections = append(connections, b)
			}
			return connections
		}
		h := home{connect: connect, tick: 100 * time.Millisecond, steps: 150}
		synctest.Test(t, func(t *testing.T) { play(t, h, seed, map[*promise]int{}) })
	})
}

// startCluster returns the URL of a server with a replica. It skips the test without NATS_SERVER.
func startCluster(t *testing.T) string {
	url := natstest.New(t, 1, natstest.Options{}).URL()
	natstest.Create(t, url, clusterName)
	o := natscluster.ReplicaOptions{Logger: quiet}
	replica, err := natscluster.StartReplica(t.Context(), url, clusterName, o)
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, replica.Close()) })
	return url
}

// A round has only one connection, because a query may miss the latest calls of other connections.
func TestCluster_Calls(t *testing.T) {
	url := startCluster(t)
	connect := func(t *testing.T) []*event.Broker {
		o := natscluster.Options{Timeout: longTimeout, Lease: time.Hour, Logger: quiet}
		b, err := natscluster.Connect(t.Context(), url, clusterName, capacity, o)
		require.NoError(t, err)
		return []*event.Broker{b}
	}
	h := home{connect: connect, tick: 20 * time.Millisecond, steps: 80}
	forSeeds(t, 1, func(t *testing.T, seed uint64) {
		play(t, h, seed, map[*promise]int{})
	})
}
