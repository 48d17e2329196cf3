package bench

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"

	_ "github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

var duration = flag.Duration("cluster.time", time.Second, "how long BenchmarkCluster measures each figure")

const (
	maxWorkers = 256
	partitions = 64               // of a topic; each worker owns one
	timeout    = 10 * time.Minute // for the start of a server and its answers on a busy machine
)

// A work does W once for a worker, and waits for the answer to each of the three calls.
type work func(worker int) error

// BenchmarkCluster reports all figures of one run, because they share their servers. Each is the
// time of W in nanoseconds, with a unit such as "jetstream/workers=16".
func BenchmarkCluster(b *testing.B) {
	url := natstest.New(b, 3, natstest.Options{}).URL()
	natstest.StartReplica(b, url, "orders")
	ours := connect(b, url)
	together(b, maxWorkers, func(worker int) error {
		topic, member, _ := assignmentOf(worker)
		_, err := ours.Create(topic, partitions)
		if err == nil {
			_, err = ours.Join(topic, "billing", member)
		}
		return err
	})
	sides := map[string]work{"ours": ourWork(ours), "jetstream": jetStreamWork(b, url)}
	for _, workers := range []int{1, 16, maxWorkers} {
		for name, w := range sides {
			together(b, workers, w) // opens connections
			began := time.Now()
			count := repeat(b, workers, w)
			b.ReportMetric(float64(time.Since(began))/float64(count), fmt.Sprintf("%s/workers=%d", name, workers))
		}
	}
}

func together(t testing.TB, workers int, w work) {
	var group sync.WaitGroup
	failures := make([]error, workers)
	for i := range workers {
		group.Go(func() { failures[i] = w(i) })
	}
	group.Wait()
	require.NoError(t, errors.Join(failures...))
}

// repeat returns how often the workers did W in the duration. Each does it at least once.
func repeat(t testing.TB, workers int, w work) int64 {
	var count atomic.Int64
	end := time.Now().Add(*duration)
	together(t, workers, func(worker int) error {
		for {
			count.Add(1)
			if err := w(worker); err != nil || time.Now().After(end) {
				return err
			}
		}
	})
	return count.Load()
}

func connect(t testing.TB, url string) *event.Broker {
	o := eventbroker.Options{Capacity: 100, Timeout: timeout, Lease: timeout}
	b, err := eventbroker.At(t.Context(), url+"/orders", o)
	require.NoError(t, err)
	t.Cleanup(func() { _ = b.Close() })
	return b
}

func assignmentOf(worker int) (topic, member string, partition int) {
	return fmt.Sprint("orders", worker/partitions), fmt.Sprintf("m%03d", worker), worker % partitions
}

func ourWork(b *event.Broker) work {
	return func(worker int) error {
		topic, member, partition := assignmentOf(worker)
		offset, errPublish := b.Publish(topic, partition, string(payload))
		_, errPoll := b.Poll(topic, "billing", member, 1)
		acked, errAck := b.Ack(topic, "billing", member, partition, offset)
		if !acked {
			return errors.Join(errors.New("not acknowledged"), errPublish, errPoll, errAck)
		}
		return nil
	}
}

func jetStreamWork(b *testing.B, url string) work {
	connection, err := nats.Connect(url, nats.Timeout(timeout))
	require.NoError(b, err)
	b.Cleanup(connection.Close)
	js, err := jetstream.New(connection, jetstream.WithDefaultTimeout(timeout))
	require.NoError(b, err)
	var consumer jetstream.Consumer
	require.Eventually(b, func() bool {
		ctx, cancel := context.WithTimeout(b.Context(), 2*time.Second) // servers ignore requests during an election
		defer cancel()
		stream, err := js.CreateStream(ctx, jetstream.StreamConfig{Name: "orders", Replicas: 3})
		if err == nil {
			consumer, err = stream.CreateConsumer(ctx, jetstream.ConsumerConfig{Durable: "billing", AckWait: timeout})
		}
		return err == nil
	}, timeout, 10*time.Millisecond)
	return func(int) error {
		if _, err := js.Publish(b.Context(), "orders", payload, jetstream.WithRetryAttempts(100)); err != nil {
			return err
		}
		m, err := consumer.Next()
		for errors.Is(err, nats.ErrNoResponders) { // a server has not yet heard of the new consumer
			m, err = consumer.Next()
		}
		if err != nil {
			return err
		}
		return m.DoubleAck(b.Context())
	}
}
