package progress

import (
	"context"
	"errors"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/eventbroker/eventbroker/broker/internal/driver"
	"github.com/eventbroker/eventbroker/broker/internal/simulated"
	"github.com/stretchr/testify/assert"
)

// replicaLife is the time after which a new replica takes over from the last snapshot, so that state that a snapshot
// lacks shows. It is odd, so that no call is under way then.
const replicaLife = 7*time.Minute + 777*time.Microsecond

// A clusterHome is a replica in this process, and the driver through which At reaches it.
type clusterHome struct {
	options    eventbroker.Options
	log        *memoryLog
	replica    atomic.Pointer[replica]
	transports sync.Map // from a broker to its *transport
}

type replica struct {
	*cluster.Replica
	ended chan struct{}
	err   error // of Run, once it has ended
}

func openCluster(t *testing.T, o eventbroker.Options) home {
	h := &clusterHome{options: o, log: newMemoryLog()}
	driver.Connect = h.dial
	simulated.ConnectionsAreProcesses = true
	simulated.WatchInterval = time.Minute
	simulated.TickInterval = time.Second // a longer step would count as an outage
	simulated.RenewalInterval = 9 * time.Second
	h.startReplica(t)
	var replacer sync.WaitGroup
	replacer.Go(func() {
		for {
			r := h.replica.Load()
			<-r.ended
			if !assert.NoError(t, r.err) || t.Context().Err() != nil {
				return
			}
			h.startReplica(t)
		}
	})
	t.Cleanup(replacer.Wait)
	return h
}

func (h *clusterHome) startReplica(t *testing.T) {
	o := cluster.ReplicaOptions{SnapshotBytes: 16 << 10}
	r := &replica{Replica: cluster.NewReplica(h.log, o), ended: make(chan struct{})}
	go func() {
		defer close(r.ended)
		ctx, cancel := context.WithTimeout(t.Context(), replicaLife)
		defer cancel()
		r.err = r.Run(ctx)
	}()
	select {
	case <-r.Ready():
	case <-r.ended:
	}
	h.replica.Store(r)
}

func (h *clusterHome) connect() (*event.Broker, error) {
	return eventbroker.At(context.Background(), "nats://simulated.invalid:4222/orders", h.options)
}

func (h *clusterHome) dial(ctx context.Context, r driver.Request) (*event.Broker, error) {
	t := &transport{home: h}
	b, err := cluster.Connect(ctx, t, r.Capacity, cluster.Options{Options: r.Limits})
	h.transports.Store(b, t)
	return b, err
}

func (h *clusterHome) kill(b *event.Broker) {
	if t, found := h.transports.LoadAndDelete(b); found {
		t.(*transport).isCut.Store(true)
	}
}

// A transport is a [cluster.Transport] that takes no time.
type transport struct {
	home  *clusterHome
	isCut atomic.Bool
}

func (t *transport) Request(ctx context.Context, request []byte) ([]byte, error) {
	if t.isCut.Load() {
		// The client does not retry after this error. A call that waits may hold a mutex, which stops the fake clock.
		return nil, &broker.ArgumentError{Argument: "process", Reason: "is dead"}
	}
	runtime.Gosched() // otherwise a watch repeats itself at its deadline, and keeps its context from ending
	r := t.home.replica.Load()
	answers := make(chan []byte, 1)
	r.Handle(request, func(answer []byte) { answers <- answer })
	select {
	case answer := <-answers:
		return answer, nil
	case <-r.ended:
		return nil, errors.New("the replica has ended")
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (*transport) Close() {}
