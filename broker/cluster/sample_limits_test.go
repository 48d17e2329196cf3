package cluster

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/stretchr/testify/require"
)

// The scenes in this file give the sample of a release what level 7 has added to the calls.

// changedLimits raises and lowers max_bytes, and has sends that full servers refuse.
func changedLimits(t *testing.T, w *world) {
	link := &cuttingTransport{fakeTransport: fakeTransport{world: w}}
	o := Options{Options: broker.Options{MaxPayload: 1 << 20, MaxBytes: 1000}, Lease: time.Hour}
	b := must(Connect(t.Context(), link, 9, o))
	must(b.Create("t", 1))
	must(b.Publish("t", 0, of1000Bytes))
	must(remote.InternalsOf(b).SetMaxBytes(1 << 21))
	for _, size := range []int{1, protocol.MaxPart + 1} {
		link.chosenRequests.Store(1)
		require.ErrorIs(t, errorOf(b.Publish("t", 0, strings.Repeat("x", size))), broker.ErrDiskFull)
	}
	require.Error(t, errorOf(remote.InternalsOf(b).SetMaxBytes(999)))
	must(remote.InternalsOf(b).SetMaxBytes(2000))
	require.NoError(t, b.Close())
}

// stubbornHandler lets a service lose its lease with a handler that is out of time, and again during its stop.
func stubbornHandler(t *testing.T, w *world) {
	b, link := connectSample(w, 2*time.Second)
	loseLease := func() {
		time.Sleep(3 * time.Second)
		link.cut.Store(true)
		time.Sleep(4 * time.Second)
		link.cut.Store(false)
		time.Sleep(time.Second)
	}
	end := make(chan struct{})
	hang := func(context.Context, *event.HeldRecord) error {
		<-end
		return nil
	}
	must(b.Publish("t", 0, "hangs"))
	service := must(b.Serve("t", "g", hang, event.ServeOptions{
		Member: "m", HandlerTimeout: time.Second, Backoff: time.Minute, RetryFor: time.Hour,
		OnError: func(*event.HeldRecord, error) {},
	}))
	loseLease()
	go service.Stop(t.Context())
	loseLease()
	close(end)
	service.Stop(t.Context())
	require.NoError(t, b.Close())
}

// primeSuspects loses the last attempt of a suspect beside another record. The third worker has such a record, too, so
// it must wait before it can take the prime suspect.
func primeSuspects(t *testing.T, w *world) {
	b, _ := connectSample(w, time.Hour)
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		topic := string(order)
		must(b.Create(topic, 1))
		must(b.Publish(topic, 0, "crashes"))
		for _, want := range []int{1, 1, 0} {
			worker, link := connectSample(w, 2*time.Second)
			must(worker.JoinWith(topic, "g", "m", event.Rules{MaxAttempts: 2, Order: order}))
			must(worker.JoinWith(topic, "h", "m", event.Rules{}))
			require.NotEmpty(t, must(worker.NextAt(topic, "h", "m", nil, 1, time.Now())).Records)
			require.Len(t, must(worker.NextAt(topic, "g", "m", nil, 1, time.Now())).Records, want)
			link.cut.Store(true)
			time.Sleep(4 * time.Second)
			_ = worker.Close() // it cannot reach the cluster
		}
	}
	require.NoError(t, b.Close())
}

// correctedRecord outdates a dead letter by a second record with its id. A late group misses both records.
func correctedRecord(t *testing.T, w *world) {
	b, _ := connectSample(w, time.Hour)
	must(b.JoinWith("t", "g", "m", byKey))
	must(b.Send(t.Context(), "t", "wrong", event.SendOptions{ID: "a"}))
	must(nextOf(b, 1))
	require.True(t, must(b.RejectID("t", "g", "a")))
	require.True(t, must(b.Forget("t", "a")))
	must(b.Send(t.Context(), "t", "corrected", event.SendOptions{ID: "a"}))
	must(nextOf(b, 0, must(nextOf(b, 1))[0].Settle(event.Ack)))
	must(b.CreateGroup("t", "late"))
	require.NoError(t, b.Close())
}
