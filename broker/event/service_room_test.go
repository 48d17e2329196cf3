package event

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// limited are the options of a service whose handlers have ten seconds and one attempt.
var limited = ServeOptions{HandlerTimeout: 10 * time.Second, MaxAttempts: 1}

// fill creates the topic if it is missing, and leaves it no room.
func fill(t *testing.T, b *Broker, topic string) {
	_, err := b.Create(topic, 1)
	require.NoError(t, err)
	for err == nil {
		_, err = b.Send(t.Context(), topic, "x", SendOptions{})
	}
	require.ErrorIs(t, err, broker.ErrFull)
}

// waitForRoom sends to a full topic, until the timeout or ctx ends that.
func waitForRoom(ctx context.Context, b *Broker, topic string, timeout time.Duration) {
	_, _ = b.Send(ctx, topic, "y", SendOptions{Timeout: timeout})
}

// SV-15.
func TestServe_TheLimitLeavesOutWaitsForRoom(t *testing.T) {
	for name, test := range map[string]struct {
		work func(ctx context.Context, b, other *Broker)
		want time.Duration // until the handler is cancelled
	}{
		"between two parts of its work": {func(ctx context.Context, b, _ *Broker) {
			time.Sleep(4 * time.Second)
			waitForRoom(ctx, b, "u", time.Hour)
		}, time.Hour + 10*time.Second},
		"a short one": {func(ctx context.Context, b, _ *Broker) {
			waitForRoom(ctx, b, "u", time.Second)
		}, 11 * time.Second},
		"just before its limit": {func(ctx context.Context, b, _ *Broker) {
			time.Sleep(10*time.Second - time.Millisecond)
			waitForRoom(ctx, b, "u", time.Hour+50*time.Millisecond)
		}, time.Hour + 10050*time.Millisecond},
		"of a sender whose result it never takes": {func(_ context.Context, b, _ *Broker) {
			_, _ = b.StartSend("u", "y", SendOptions{}, Forever)
			time.AfterFunc(time.Hour, func() { _, _ = b.DeleteTopic("u") })
		}, time.Hour + 11*time.Second},
		"one after another": {func(ctx context.Context, b, _ *Broker) {
			for range 3 {
				time.Sleep(3 * time.Second)
				waitForRoom(ctx, b, "u", 20*time.Second)
			}
		}, 70 * time.Second},
		"two that overlap": {func(ctx context.Context, b, _ *Broker) {
			go waitForRoom(ctx, b, "u", 30*time.Second)
			time.Sleep(20 * time.Second)
			waitForRoom(ctx, b, "u", 30*time.Second)
		}, 60 * time.Second},
		"in a topic of the same name in another broker": {func(ctx context.Context, _, other *Broker) {
			waitForRoom(ctx, other, "t", time.Hour)
		}, time.Hour + 10*time.Second},
		"but not in its own topic": {func(ctx context.Context, b, _ *Broker) {
			fill(t, b, "t")
			waitForRoom(ctx, b, "t", time.Hour)
		}, 10 * time.Second},
		"and not that of another goroutine": {func(_ context.Context, b, _ *Broker) {
			go waitForRoom(context.Background(), b, "u", time.Hour)
		}, 10 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			logged(t)
			synctest.Test(t, func(t *testing.T) {
				b, other := newTopic(t, 1), newBroker(t, 1)
				fill(t, b, "u")
				fill(t, other, "t")
				began := time.Now()
				took := make(chan time.Duration)
				s := serve(t, b, func(ctx context.Context, r *HeldRecord) error {
					if r.Offset == 0 {
						test.work(ctx, b, other)
						<-ctx.Done()
						took <- time.Since(began)
					}
					return nil
				}, limited)
				assert.Equal(t, test.want, <-took)
				require.NoError(t, s.Drain(t.Context()))
				assert.Len(t, failures(t, b), 1)
				time.Sleep(time.Hour) // for the send of the other goroutine
			})
		})
	}
}

// SV-15, SV-17.
func TestLimit_AWaitForRoomFailsNoRecordAndIsLoggedOnce(t *testing.T) {
	long := limited
	long.HandlerTimeout = 30 * time.Minute
	for name, test := range map[string]struct {
		records int
		run     func(*testing.T, *Broker, func(context.Context))
	}{
		"a service": {1, func(t *testing.T, b *Broker, work func(context.Context)) {
			s := serve(t, b, func(ctx context.Context, _ *HeldRecord) error { work(ctx); return nil }, long)
			require.NoError(t, s.WaitIdle(t.Context()))
			require.NoError(t, s.Drain(t.Context()))
		}},
		"a batch": {2, func(t *testing.T, b *Broker, work func(context.Context)) {
			handler := func(ctx context.Context, batch Batch) error {
				assert.Len(t, batch, 2)
				work(ctx)
				return nil
			}
			s, err := b.ServeBatches("t", "g", handler, limited, BatchOptions{Size: 2})
			require.NoError(t, err)
			require.NoError(t, s.WaitIdle(t.Context()))
			require.NoError(t, s.Drain(t.Context()))
		}},
		"a loop": {1, func(t *testing.T, b *Broker, work func(context.Context)) {
			serving, stop := context.WithCancel(t.Context())
			handler := func(ctx context.Context, _ *HeldRecord) error { work(ctx); stop(); return nil }
			o := ConsumeOptions{HandlerTimeout: limited.HandlerTimeout, MaxAttempts: 1}
			require.NoError(t, b.Consume(serving, "t", "g", handler, o))
		}},
	} {
		t.Run(name, func(t *testing.T) {
			text := logged(t)
			synctest.Test(t, func(t *testing.T) {
				b := newTopic(t, test.records)
				fill(t, b, "u")
				test.run(t, b, func(ctx context.Context) {
					waitForRoom(ctx, b, "u", 59*time.Second)
					waitForRoom(ctx, b, "u", 5*time.Minute)
				})
				assert.Empty(t, failures(t, b))
			})
			assert.Equal(t, 1, strings.Count(text.String(), "\n"), text.String())
			assert.Contains(t, text.String(), `msg="handler has run for a minute" topic=t group=g partition=0 `+
				`offset=0 attempt=1 hint="it waits for room in topic u"`)
		})
	}
}

// SV-35.
func TestSlowest_IsTheGroupWithTheLargestLag(t *testing.T) {
	b := newTopic(t, 3)
	for _, group := range []string{"a", "b", "c"} {
		must(b.CreateGroup("t", group))
	}
	must(b.Seek("t", "a", 0, 1))
	must(b.Seek("t", "c", 0, 1))
	slowest, answers := serviceBroker{b}.Slowest("t")
	assert.True(t, answers)
	assert.Equal(t, "b", slowest.Name)
}
