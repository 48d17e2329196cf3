package cluster

import (
	"context"
	"errors"
	"io"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// checkEnds makes calls in an outage. An error must match a context's error only if that context has ended the call.
func checkEnds(t *testing.T, calls map[string]func(context.Context) error) {
	for name, call := range calls {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		err := call(ctx)
		cancel()
		assert.ErrorIs(t, err, context.DeadlineExceeded, name)
		assert.True(t, remote.IsOutage(err), "%s: %v", name, err)

		ctx, cancel = context.WithCancel(t.Context())
		time.AfterFunc(time.Second, cancel)
		assert.ErrorIs(t, call(ctx), context.Canceled, name)

		ctx, cancel = context.WithTimeout(t.Context(), 2*defaultTimeout)
		err = call(ctx)
		assert.Equal(t, ctx.Err() != nil, errors.Is(err, context.DeadlineExceeded), "%s: %v", name, err)
		cancel()
	}
}

func TestContext_EndsCallsInAnOutage(t *testing.T) {
	for _, isCut := range []bool{false, true} {
		inWorld(t, func(t *testing.T, w *world) {
			b, c := w.connect(Options{})
			member := join(b, "m")
			c.cut.Store(isCut)
			w.down.Store(!isCut)
			checkEnds(t, map[string]func(context.Context) error{
				"Connect":  func(ctx context.Context) error { return errorOf(ConnectExisting(ctx, c, Options{})) },
				"Reset":    func(ctx context.Context) error { return Reset(ctx, c) },
				"WithMove": func(ctx context.Context) error { return WithMove(ctx, c, 0, nil) },
				"WaitIdle": func(ctx context.Context) error { return b.WaitIdle(ctx, "t", "g") },
				"Next":     func(ctx context.Context) error { return errorOf(member.Next(ctx, nil, 1)) },
				"Consume": func(ctx context.Context) error {
					return b.Consume(ctx, "t", "g", succeed, event.ConsumeOptions{})
				},
			})
		})
	}
}

func TestContext_HidesNoLostSettlement(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, c := w.connect(Options{})
		member := join(b, "m")
		c.cut.Store(true)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err := member.Next(ctx, []event.Settlement{{Delivery: 1, Outcome: event.Ack}}, 1)
		assert.True(t, remote.IsOutage(err), err)
		assert.NotErrorIs(t, err, context.DeadlineExceeded)
	})
}

func TestContext_EndsAMoveInAnOutage(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.connect(Options{})
		c := &fakeTransport{world: w}
		meter := func(int64) error { return nil }
		discard := func() (io.Writer, error) { return io.Discard, nil }
		require.NoError(t, WithMove(t.Context(), c, 0, func(m *Move) error {
			a, err := download(t.Context(), m, meter)
			require.NoError(t, err)
			c.cut.Store(true)
			checkEnds(t, map[string]func(context.Context) error{
				"Occupants": func(ctx context.Context) error { return errorOf(m.Occupants(ctx)) },
				"Download":  func(ctx context.Context) error { return errorOf(m.Download(ctx, discard)) },
				"Import":    func(ctx context.Context) error { return m.Import(ctx, a, meter) },
			})
			return nil
		}))
	})
}

// A program may repeat a send without an ID after the error of its context.
func TestContext_MatchesASendOnlyIfNothingWasSent(t *testing.T) {
	for _, isCut := range []bool{false, true} {
		inWorld(t, func(t *testing.T, w *world) {
			b, c := w.connect(Options{})
			c.cut.Store(isCut)
			c.dropsAnswers.Store(true)
			ctx, cancel := context.WithTimeout(t.Context(), time.Second+retryPause/2)
			defer cancel()
			_, err := b.Send(ctx, "t", "", event.SendOptions{})
			assert.Equal(t, isCut, errors.Is(err, context.DeadlineExceeded), err)
			assert.Equal(t, !isCut, errors.Is(err, broker.ErrUnknownOutcome), err)
		})
	}
}
