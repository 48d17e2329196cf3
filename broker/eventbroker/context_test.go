package eventbroker_test

import (
	"context"
	"errors"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

var errOwnCause = errors.New("the program's own cause")

func TestContext_ErrorsMatchIt(t *testing.T) {
	checkContexts(t, "memory:")
	checkContexts(t, filepath.Join(t.TempDir(), "shop.db"))
}

func TestCluster_ErrorsMatchTheirContext(t *testing.T) {
	url := startCluster(t)
	checkContexts(t, url+"/shop")

	ctx, cancel := context.WithTimeoutCause(t.Context(), 0, errOwnCause)
	defer cancel()
	for name, err := range map[string]error{
		"At":     errorOf(eventbroker.At(ctx, url+"/shop", eventbroker.Options{})),
		"Status": errorOf(natscluster.Status(ctx, url, "shop", natscluster.Security{})),
		"Create": natscluster.Create(ctx, url, "other", natscluster.ReplicaOptions{}),
	} {
		assert.ErrorIs(t, err, context.DeadlineExceeded, name)
		assert.ErrorIs(t, err, broker.ErrTimedOut, name)
	}
}

func errorOf[T any](_ T, err error) error { return err }

// checkContexts lets each call wait for a paused group, whose topic is full.
func checkContexts(t *testing.T, address string) {
	b := open(t, address, eventbroker.Options{Capacity: 1})
	must(b.CreateWith("t", event.CreateOptions{Groups: []string{"g"}}))
	must(b.Pause("t", "g"))
	must(b.Send(t.Context(), "t", "", event.SendOptions{}))
	s := must(b.Serve("t", "g", func(context.Context, *event.HeldRecord) error { return nil }, event.ServeOptions{}))
	defer s.Stop(t.Context())
	for name, call := range map[string]func(context.Context) error{
		"Broker.WaitIdle":  func(ctx context.Context) error { return b.WaitIdle(ctx, "t", "g") },
		"Service.WaitIdle": s.WaitIdle,
		"Service.Wait":     s.Wait,
		"Send": func(ctx context.Context) error {
			return errorOf(b.Send(ctx, "t", "", event.SendOptions{Timeout: event.Forever}))
		},
	} {
		ctx, cancel := context.WithTimeoutCause(t.Context(), time.Millisecond, errOwnCause)
		err := call(ctx)
		cancel()
		assert.ErrorIs(t, err, context.DeadlineExceeded, "%s at %s", name, address)
		assert.Equal(t, name != "Send", errors.Is(err, broker.ErrTimedOut), "%s at %s", name, address)

		ctx, cancel = context.WithCancel(t.Context())
		cancel()
		err = call(ctx)
		assert.ErrorIs(t, err, context.Canceled, "%s at %s", name, address)
		assert.NotErrorIs(t, err, broker.ErrTimedOut, "%s at %s", name, address)
	}
}

func TestContext_AWaitForItselfHasReachedNoDeadline(t *testing.T) {
	b := open(t, "memory:", eventbroker.Options{})
	must(b.CreateWith("t", event.CreateOptions{}))
	result := make(chan error)
	var s *event.Service
	s = must(b.Serve("t", "g", func(ctx context.Context, _ *event.HeldRecord) error {
		result <- s.WaitIdle(ctx)
		return nil
	}, event.ServeOptions{}))
	defer s.Stop(t.Context())
	must(b.Send(t.Context(), "t", "", event.SendOptions{}))
	err := <-result
	assert.ErrorIs(t, err, broker.ErrTimedOut)
	assert.NotErrorIs(t, err, context.DeadlineExceeded)
}
