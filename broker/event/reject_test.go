package event

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestReject_CancelsOnlyTheHandlerOfItsRecord(t *testing.T) {
	inEachOrder(t, func(t *testing.T, order Order) {
		b := newBroker(t, 10)
		must(b.Create("t", 2))
		for partition, id := range []string{"hangs", "is slow"} {
			must(b.Send(t.Context(), "t", "x", SendOptions{ID: id, Partition: &partition}))
		}
		s := serve(t, b, func(ctx context.Context, r *HeldRecord) error {
			select {
			case <-ctx.Done():
			case <-time.After(30 * time.Second):
			}
			assert.Equal(t, r.ID() == "hangs", ctx.Err() != nil, r.ID())
			return nil
		}, ServeOptions{Workers: 2, Order: order})
		time.Sleep(time.Second)
		assert.True(t, must(b.RejectID("t", "g", "hangs")))
		require.NoError(t, s.Drain(t.Context()))
		failures := must(b.Failures("t", "g"))
		require.Len(t, failures, 1)
		assert.Equal(t, "hangs", failures[0].Record.ID())
		assert.EqualValues(t, 1, must(b.Inspect("t")).Groups[0].Acknowledged)
	})
}

func TestService_LogsTheKeyAndTheIDOfAFailedAttempt(t *testing.T) {
	text := logged(t)
	inEachOrder(t, func(t *testing.T, order Order) {
		text.Reset()
		b := newBroker(t, 1)
		must(b.Create("t", 1))
		s := serve(t, b, func(ctx context.Context, r *HeldRecord) error {
			if r.Attempt == 2 {
				<-ctx.Done()
			}
			return errNo
		}, ServeOptions{MaxAttempts: 2, HandlerTimeout: time.Second, Order: order, NoJitter: true})
		must(b.Send(t.Context(), "t", "x", SendOptions{Key: "ann\n", ID: "order 17"}))
		require.NoError(t, b.WaitIdle(t.Context(), "t", "g"))
		must(b.Send(t.Context(), "t", "x", SendOptions{Key: strings.Repeat("k", 300)}))
		require.ErrorContains(t, s.Drain(t.Context()), "the dead letters are full")
		assert.Contains(t, text.String(), `then=retry backoff=100ms key="ann\n" id="order 17" error=no`)
		assert.Contains(t, text.String(), `then="dead letter" limit=1s key="ann\n" id="order 17"`)
		assert.Regexp(t, `dead letters are full.* attempt=2 key=k{256}\.\.\. error=`, text.String())
	})
}
