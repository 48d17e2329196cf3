package cluster

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

const (
	roundTrip = 20 * time.Millisecond
	backlog   = 1000
)

// A distantTransport needs half a round trip each way.
type distantTransport struct{ Transport }

func (d distantTransport) Request(ctx context.Context, request []byte) ([]byte, error) {
	time.Sleep(roundTrip / 2)
	defer time.Sleep(roundTrip / 2)
	return d.Transport.Request(ctx, request)
}

// A busyService has many records ahead, and a handler that has become slow.
type busyService struct {
	operator *event.Broker // another connection
	begun    atomic.Int64
	running  atomic.Int64
	isSlow   atomic.Bool
}

func (w *world) startBusyService() *busyService {
	connect := func() *event.Broker {
		return w.connectAt(codec.Latest, distantTransport{&fakeTransport{world: w}}, backlog)
	}
	s := &busyService{operator: connect()}
	must(s.operator.Create("t", 1))
	must(s.operator.PublishMany("t", make([]event.Message, backlog)))
	w.serve(connect(), "t", func(context.Context, *event.HeldRecord) error {
		s.begun.Add(1)
		s.running.Add(1)
		defer s.running.Add(-1)
		if s.isSlow.Load() {
			time.Sleep(roundTrip / 4)
		}
		return nil
	}, event.ServeOptions{Member: "m", Order: event.ByKey, Prefetch: 256})
	time.Sleep(time.Microsecond) // so that the test never runs at the same instant as the worker
	for s.begun.Load() < 200 {
		time.Sleep(time.Millisecond)
	}
	s.isSlow.Store(true)
	for s.running.Load() == 0 {
		time.Sleep(time.Millisecond)
	}
	return s
}

// SV-23. The service's answer needs as long as the operator's, so here it does not even need the round trip.
func TestPrefetch_HearsOfAnotherConnectionsCall(t *testing.T) {
	for name, call := range map[string]func(*event.Broker){
		"pause":        func(b *event.Broker) { must(b.Pause("t", "g")) },
		"seek":         func(b *event.Broker) { must(b.SeekTo("t", "g", event.End)) },
		"leave":        func(b *event.Broker) { must(b.Leave("t", "g", "m")) },
		"delete_group": func(b *event.Broker) { must(b.DeleteGroup("t", "g")) },
		"delete_topic": func(b *event.Broker) { must(b.DeleteTopic("t")) },
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(t *testing.T, w *world) {
				s := w.startBusyService()
				call(s.operator)
				require.Positive(t, s.running.Load(), "the service has not used up its records ahead")
				time.Sleep(time.Millisecond)
				begun := s.begun.Load()
				time.Sleep(2 * time.Second)
				assert.Equal(t, begun, s.begun.Load())
			})
		})
	}
}

// SV-23. This is how the manual waits for the handlers.
func TestPrefetch_APausedGroupBecomesQuiet(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		s := w.startBusyService()
		status := func() event.GroupStatus { return must(s.operator.Inspect("t")).Groups[0] }
		must(s.operator.Pause("t", "g"))
		paused := time.Now()
		for status().InFlight > 0 {
			require.Less(t, time.Since(paused), time.Second)
		}
		assert.Zero(t, s.running.Load())
		assert.Equal(t, s.begun.Load(), status().Acknowledged)

		time.Sleep(time.Second)
		before := w.entryCount()
		time.Sleep(10 * time.Second)
		for _, e := range w.entries[before:w.entryCount()] {
			assert.Empty(t, operationsOf(e), "a paused service makes no calls")
		}

		s.isSlow.Store(false)
		must(s.operator.Resume("t", "g"))
		require.NoError(t, s.operator.WaitIdle(t.Context(), "t", "g"))
		assert.EqualValues(t, backlog, s.begun.Load())
		assert.Zero(t, status().Failed)
	})
}
