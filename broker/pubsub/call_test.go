package pubsub

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/holder"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// The members of a group share a cursor, but the context of each member finds only its own call.
func TestContextFindsItsRunningHandler_SV35(t *testing.T) {
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b := open(t, o)
		var contexts []context.Context
		findPayloads := func() []string {
			payloads := make([]string, len(contexts))
			for i, ctx := range contexts {
				for _, h := range holder.In(ctx) {
					payloads[i] += h.Delivery.(*engine.Delivery).Payload
				}
			}
			return payloads
		}
		var found [][]string
		for _, name := range []string{"a", "b"} {
			require.NoError(t, b.Subscribe("t", name, func(ctx context.Context, _ Message) error {
				contexts = append(contexts, ctx)
				found = append(found, findPayloads())
				return nil
			}, InGroup("g")))
		}
		publish(t, b, "x", "y")
		deliverAll(t, b)
		assert.Equal(t, [][]string{{"x"}, {"", "y"}}, found)
		assert.Equal(t, []string{"", ""}, findPayloads(), "after the calls")
		unsubscribe(t, b, "a")
		assert.Equal(t, []string{"", ""}, findPayloads(), "after Unsubscribe")
		require.NoError(t, b.Close())
		assert.Equal(t, []string{"", ""}, findPayloads(), "after Close")
	})
}

// The handler acts like a send whose wait for room has stalled the closing. Its failure costs no attempt, so the
// message still counts as not handled.
func TestGiveBackEndsTheDeliveriesOfASubscription_PS22_SV35(t *testing.T) {
	for result, unhandled := range map[error]string{errNo: " records=2 ", nil: " records=1 "} {
		t.Run(fmt.Sprint("the handler returns ", result), func(t *testing.T) {
			withEachDispatcher(t, func(t *testing.T, o Options) {
				o.MaxAttempts = 1
				b := open(t, o)
				warning := captureWarning(t, b)
				a := record(t, b, "a", func(ctx context.Context, _ Message) error {
					for _, h := range holder.In(ctx) {
						<-h.Closing.Done()
						h.GiveBack()
					}
					return result
				})
				publish(t, b, "x", "y")
				require.NoError(t, b.Close())
				assert.Equal(t, "x1", a.String())
				assert.Contains(t, warning(), unhandled)
			})
		})
	}
}

// After the late message, the calls are not owed, so their own messages must not extend the closing.
func TestClose_EndsAChainOfOtherWork_PS22(t *testing.T) {
	for _, drains := range []bool{false, true} {
		t.Run(fmt.Sprint("another goroutine drains: ", drains), func(t *testing.T) {
			withEachDispatcher(t, func(t *testing.T, o Options) {
				o.MaxAttempts = NoLimit
				b := open(t, o)
				chain := record(t, b, "chain", func(_ context.Context, m Message) error {
					time.Sleep(100 * time.Millisecond)
					if m.Offset < 100 {
						_, _ = b.Publish("t", "x") // fails once the broker is closed
					}
					return nil
				})
				record(t, b, "stuck", fail) // has messages, but usually no running call
				publish(t, b, "x")
				if drains && o.Dispatcher == Synchronous { // with workers, Drain may shorten a back-off
					go func() { _, _ = b.Drain() }()
				}
				synctest.Wait()
				time.AfterFunc(50*time.Millisecond, func() { publish(t, b, "late") })
				assert.InDelta(t, 1.5, timeClose(t, b).Seconds(), 0.5, "the owed retries, and a second")
				assert.NotContains(t, chain.String(), "2", "no call of the chain fails")
			})
		})
	}
}
