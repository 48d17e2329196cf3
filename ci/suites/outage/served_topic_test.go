//go:build linux

package outage

import (
	"context"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const servedKeys = 8

// A servedTopic is the part of a ledger for a service with prefetch, which is ordered by key. Each key has the
// numbers 0, 1, 2 and so on. The lease outlasts all faults, so each record must be handled once, and in order.
type servedTopic struct {
	*ledger
	serving          *event.Broker
	service          *event.Service
	next             map[string]int // by key; only the service's single worker uses it
	batches, handled atomic.Int64
	wasAhead         atomic.Bool // the service was seen with more than one record in flight
}

func startServedTopic(l *ledger) *servedTopic {
	s := &servedTopic{ledger: l, serving: l.connect(), next: map[string]int{}}
	sending := l.connect()
	l.brokers = append(l.brokers, sending, s.serving)
	_, err := sending.Create("served", servedKeys)
	require.NoError(l.t, err)
	o := event.ServeOptions{Member: "m", Order: event.ByKey, Prefetch: servedKeys}
	s.service, err = s.serving.Serve("served", "g", s.handle, o)
	require.NoError(l.t, err)
	l.senders.Go(func() { s.sendBatches(sending) })
	s.await(func() error { return expect(s.wasAhead.Load(), "the service takes no record ahead") })
	return s
}

func (s *servedTopic) sendBatches(b *event.Broker) {
	for n := 0; !s.stopping.Load(); n++ {
		records := make([]event.ProducerRecord, servedKeys)
		for i := range records {
			records[i] = event.ProducerRecord{Payload: strconv.Itoa(n), Key: strconv.Itoa(i), Partition: &i}
		}
		_, err := b.SendMany(context.Background(), "served", records, event.SendManyOptions{Timeout: longTimeout})
		if s.t.Failed() || !assert.NoError(s.t, err) {
			return
		}
		s.batches.Add(1)
		time.Sleep(50 * time.Millisecond) // leaves the processors to the others
	}
}

func (s *servedTopic) handle(_ context.Context, r *event.HeldRecord) error {
	assert.Equal(s.t, strconv.Itoa(s.next[r.Key()]), r.Payload, "a served record was lost or repeated")
	assert.Equal(s.t, 1, r.Attempt, "giving back a record ahead has counted as an attempt")
	s.next[r.Key()]++
	if s.handled.Add(1)%5 == 0 && !s.wasAhead.Load() { // rarely, because slow handlers get no records ahead
		held, _ := inFlight(s.serving, "served", "m")
		s.wasAhead.Store(len(held) > 1)
	}
	return nil
}

// awaitProgress waits until the service has handled a new record.
func (s *servedTopic) awaitProgress() {
	before := s.handled.Load()
	s.await(func() error { return expect(s.handled.Load() > before, "the service stands still") })
}

// finish requires that the service handles exactly what was sent. The sender must have ended.
func (s *servedTopic) finish() {
	ctx, cancel := context.WithTimeout(s.t.Context(), longTimeout)
	defer cancel()
	require.NoError(s.t, s.service.Drain(ctx))
	require.Equal(s.t, servedKeys*s.batches.Load(), s.handled.Load())
}
