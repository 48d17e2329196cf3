package cluster

import (
	"context"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
)

// serviceLog returns what the services and loops of the test log.
func serviceLog(t *testing.T) *output {
	log := &output{}
	before := slog.Default()
	slog.SetDefault(slog.New(slog.NewTextHandler(log, nil)))
	t.Cleanup(func() { slog.SetDefault(before) })
	return log
}

func succeed(context.Context, *event.HeldRecord) error { return nil }

// SV-12.
func TestOutage_IsLoggedWithItsEnd(t *testing.T) {
	serve := func(t *testing.T, b *event.Broker, handler event.Handler) {
		s := must(b.Serve("t", "g", handler, event.ServeOptions{Workers: 2}))
		t.Cleanup(func() { s.Stop(t.Context()) })
	}
	for name, start := range map[string]func(*testing.T, *event.Broker){
		"an idle service": func(t *testing.T, b *event.Broker) { serve(t, b, succeed) },
		"an idle loop": func(t *testing.T, b *event.Broker) {
			go func() {
				if err := b.Consume(t.Context(), "t", "g", succeed, event.ConsumeOptions{}); err != nil {
					assert.ErrorIs(t, err, broker.ErrClosed)
				}
			}()
		},
		"workers whose calls fail": func(t *testing.T, b *event.Broker) {
			must(b.PublishMany("t", []event.Message{{Partition: 0}, {Partition: 1}}))
			serve(t, b, func(ctx context.Context, _ *event.HeldRecord) error {
				sleep(ctx, 20*time.Second)
				return nil
			})
		},
	} {
		for cause, fault := range map[string]func(*world, *fakeTransport, bool){
			"unreachable":     func(_ *world, c *fakeTransport, on bool) { c.cut.Store(on) },
			"does not answer": func(w *world, _ *fakeTransport, on bool) { w.down.Store(on) },
		} {
			t.Run(name+"/"+cause, func(t *testing.T) {
				inWorld(t, func(t *testing.T, w *world) {
					log := serviceLog(t)
					b, transport := w.connect(Options{Timeout: time.Second, Lease: time.Hour})
					start(t, b)
					synctest.Wait()
					after := func(down bool, lasts time.Duration) [2]int {
						fault(w, transport, down)
						time.Sleep(lasts)
						synctest.Wait()
						text := log.String()
						return [2]int{strings.Count(text, "waiting for the cluster"), strings.Count(text, "is back")}
					}
					after(true, 2*time.Second)
					assert.Equal(t, [2]int{0, 0}, after(false, 8*time.Second), "a short outage")
					assert.Equal(t, [2]int{1, 0}, after(true, 8*time.Second))
					assert.Regexp(t, `topic=t group=g error=.*`+cause, log.String())
					assert.Equal(t, [2]int{1, 0}, after(true, 50*time.Second))
					assert.Equal(t, [2]int{2, 0}, after(true, 10*time.Second), "once a minute")
					assert.Equal(t, [2]int{2, 1}, after(false, 10*time.Second))
					assert.Equal(t, [2]int{3, 1}, after(true, 8*time.Second), "the next outage")
					assert.Equal(t, [2]int{3, 2}, after(false, time.Minute))
				})
			})
		}
	}
}

// SV-05, CL-01. After its settlement, the handler waits for the record that the other service gets later.
func TestWaitIdle_KnowsItsOwnGroupInAnotherConnection(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		second, _ := w.connect(Options{})
		other := must(second.Serve("t", "g", succeed, event.ServeOptions{Member: "z"}))
		defer other.Stop(t.Context())
		waited := make(chan error, 2)
		w.serve(b, "t", func(ctx context.Context, record *event.HeldRecord) error {
			waited <- other.WaitIdle(ctx)
			record.Ack()
			waited <- other.WaitIdle(ctx)
			return nil
		}, event.ServeOptions{Member: "a"})
		must(b.Send(t.Context(), "t", "b", event.SendOptions{Partition: new(1), Delay: time.Minute}))
		must(b.Publish("t", 0, "a"))
		time.Sleep(time.Second)
		require.Len(t, waited, 1)
		err := <-waited
		require.ErrorIs(t, err, broker.ErrTimedOut)
		assert.ErrorContains(t, err, "would wait for itself")
		require.NoError(t, <-waited)
	})
}

// FI-13.
func TestWithoutWaiting(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		ctx := private.WithoutWaiting(t.Context())
		s := must(b.Serve("t", "g", succeed, event.ServeOptions{}))
		must(b.Send(t.Context(), "t", "x", event.SendOptions{Delay: time.Minute}))
		require.NoError(t, s.WaitIdle(ctx), "a service ignores the wish")
		must(b.Send(t.Context(), "t", "x", event.SendOptions{Delay: time.Minute}))
		err := s.Drain(ctx)
		require.NoError(t, err)
		assert.Zero(t, group(b).Partitions[0].Lag+group(b).Partitions[1].Lag)
		require.NoError(t, b.Consume(ctx, "t", "g", succeed, event.ConsumeOptions{Timeout: time.Second}))

		w.down.Store(true)
		began := time.Now()
		_, err = b.Send(ctx, "t", "x", event.SendOptions{ID: "a", Timeout: event.Forever})
		require.ErrorIs(t, err, broker.ErrWouldWait)
		_, err = b.Send(ctx, "t", "x", event.SendOptions{ID: "a", Timeout: event.MaxWait + 1})
		require.ErrorIs(t, err, broker.ErrInvalidArgument)
		assert.Zero(t, time.Since(began))
	})
}
