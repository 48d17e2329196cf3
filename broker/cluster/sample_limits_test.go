package cluster

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The scenes in this file give the sample of a release what level 7 has added to the calls.

// changedLimits raises and lowers max_bytes, and has sends that full servers refuse.
func changedLimits(t *testing.T, w *world) {
	link := &cuttingTransport{fakeTransport: fakeTransport{world: w}}
	o := Options{Options: broker.Options{MaxPayload: 1 << 20, MaxBytes: 1000}, Lease: time.Hour}
	b := must(Connect(t.Context(), link, 9, o))
	must(b.Create("t", 1))
	must(b.Publish("t", 0, of1000Bytes))
	must(remote.SetMaxBytes(b, 1<<21))
	for _, size := range []int{1, maxPart + 1} {
		link.chosenRequests.Store(1)
		require.ErrorIs(t, errorOf(b.Publish("t", 0, strings.Repeat("x", size))), broker.ErrDiskFull)
	}
	require.Error(t, errorOf(remote.SetMaxBytes(b, 999)))
	must(remote.SetMaxBytes(b, 2000))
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
