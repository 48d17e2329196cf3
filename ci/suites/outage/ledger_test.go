//go:build linux

package outage

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const ledgerCapacity = 4 // small, so that senders also wait

// A ledger sends the numbers 0, 1, 2 and so on to each partition of a topic. Each partition has a
// sender and a waiting consumer, whose connections last through all faults.
type ledger struct {
	*rig
	brokers            []*event.Broker
	senders, consumers sync.WaitGroup
	stopping           atomic.Bool
	served             *servedTopic

	mu             sync.Mutex // guards the fields below
	sent, received [2]int64   // by partition
	longest        time.Duration
}

func connectToLedger(ctx context.Context, url string, lease time.Duration) (b *event.Broker, err error) {
	o := natscluster.Options{Timeout: longTimeout, Lease: lease}
	err = whenAccepted(func() (err error) {
		b, err = natscluster.Connect(ctx, url, ledgerLog, ledgerCapacity, o)
		return err
	})
	return b, err
}

func (r *rig) connect() *event.Broker {
	b, err := connectToLedger(r.t.Context(), r.URL(), time.Hour)
	require.NoError(r.t, err)
	r.t.Cleanup(func() { _ = b.Close() })
	return b
}

func startLedger(r *rig) *ledger {
	l := &ledger{rig: r}
	r.t.Cleanup(func() { l.senders.Wait(); l.consumers.Wait() }) // after the brokers are closed
	for p := range l.sent {
		b := r.connect()
		l.brokers = append(l.brokers, b)
		_, err := b.Create("numbers", len(l.sent))
		require.NoError(r.t, err)
		topic, err := b.Topic("numbers")
		require.NoError(r.t, err)
		consumer, err := topic.Consumer("g", strconv.Itoa(p))
		require.NoError(r.t, err)
		_, err = consumer.Join()
		require.NoError(r.t, err)
		l.consumers.Go(func() { l.consume(consumer) })
	}
	for p := range l.sent { // after all joins, because a rebalance would repeat deliveries
		b := r.connect()
		l.brokers = append(l.brokers, b)
		l.senders.Go(func() { l.send(b, p) })
	}
	b := r.connect()
	l.brokers = append(l.brokers, b)
	_, err := b.Create("watched", 1)
	require.NoError(r.t, err)
	l.senders.Go(func() { l.watch(b) })
	l.served = startServedTopic(l)
	return l
}

// watch requires that each query is answered, and shows the last call of its own connection.
func (l *ledger) watch(b *event.Broker) {
	for n := 0; !l.stopping.Load() && !l.t.Failed(); n++ {
		member := strconv.Itoa(n)
		_, joining := b.Join("watched", "g", member)
		status, inspecting := b.Inspect("watched")
		_, leaving := b.Leave("watched", "g", member)
		if !l.t.Failed() && assert.NoError(l.t, errors.Join(joining, inspecting, leaving)) && assert.Len(l.t, status.Groups, 1) {
			assert.Equal(l.t, []string{member}, status.Groups[0].Members, "a query has missed a call of its connection")
		}
		time.Sleep(20 * time.Millisecond) // leaves the processors to the others
	}
}

func (l *ledger) send(b *event.Broker, partition int) {
	for n := int64(0); !l.stopping.Load(); n++ {
		began := time.Now()
		at, err := b.Send(context.Background(), "numbers", fmt.Sprint(n), event.SendOptions{Partition: &partition, Timeout: longTimeout})
		if l.t.Failed() || !assert.NoError(l.t, err) || !assert.Equal(l.t, n, at.Offset, "a send was lost or repeated") {
			return
		}
		l.mu.Lock()
		l.sent[partition]++
		l.longest = max(l.longest, time.Since(began))
		l.mu.Unlock()
		time.Sleep(10 * time.Millisecond) // so that the consumer waits
	}
}

func (l *ledger) consume(c *event.Consumer) {
	var acks []event.Settlement
	for n := int64(0); ; n++ {
		taken, err := c.Next(context.Background(), acks, 1)
		if l.t.Failed() || (l.stopping.Load() && len(taken.Records) == 0) {
			return
		}
		if !assert.NoError(l.t, err) || !assert.Len(l.t, taken.Records, 1) {
			return
		}
		record := taken.Records[0]
		assert.Equal(l.t, fmt.Sprint(n), record.Payload, "a delivery was lost or repeated")
		for _, result := range taken.Settled {
			assert.Equal(l.t, event.Settled, result, "an acknowledgement was repeated")
		}
		acks = []event.Settlement{record.Settle(event.Ack)}
		l.mu.Lock()
		l.received[record.Partition]++
		l.mu.Unlock()
	}
}

// awaitBeyond waits until each consumer has received all records so far, plus this many new records.
func (l *ledger) awaitBeyond(more int64) {
	l.mu.Lock()
	sent := l.sent
	l.mu.Unlock()
	l.await(func() error {
		l.mu.Lock()
		defer l.mu.Unlock()
		for p := range sent {
			if l.received[p] < sent[p]+more {
				return fmt.Errorf("the ledger stands still: sent %d, received %d", l.sent, l.received)
			}
		}
		return nil
	})
}

// awaitProgress waits until new records have passed, and returns the longest time that a send has
// taken since the last call. A consumer without answers soon holds up its sender.
func (l *ledger) awaitProgress() (longest time.Duration) {
	l.awaitBeyond(2)
	l.served.awaitProgress()
	l.mu.Lock()
	defer l.mu.Unlock()
	longest, l.longest = l.longest, 0
	return longest
}

// finish requires that the consumers have received exactly what was sent.
func (l *ledger) finish() {
	l.stopping.Store(true)
	l.senders.Wait()
	l.awaitBeyond(0)
	l.served.finish()
	for _, b := range l.brokers {
		require.NoError(l.t, b.Close())
	}
	l.consumers.Wait()
	require.Equal(l.t, l.sent, l.received)
}
