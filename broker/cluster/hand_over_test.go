package cluster

import (
	"context"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// serve starts a service of the group g, which logs nothing and ends with the test.
func (w *world) serve(b *event.Broker, topic string, handler event.Handler, o event.ServeOptions) {
	before := slog.Default()
	slog.SetDefault(slog.New(slog.DiscardHandler))
	s := must(b.Serve(topic, "g", handler, o))
	w.t.Cleanup(func() {
		s.Stop(w.t.Context())
		slog.SetDefault(before)
	})
}

// outage lets the log store nothing for this long.
func (w *world) outage(lasts time.Duration) {
	synctest.Wait()
	w.down.Store(true)
	time.Sleep(lasts)
	w.down.Store(false)
}

// take returns the records that the member of the group g gets at once.
func take(b *event.Broker, topic, member string) []event.ConsumerRecord {
	return must(b.NextAt(topic, "g", member, nil, 64, time.Now())).Records
}

// await returns the next record of the member of the group g.
func (w *world) await(b *event.Broker, topic, member string) event.ConsumerRecord {
	c := must(must(b.Topic(topic)).Consumer("g", member))
	records := must(private.Next(w.t.Context(), c, event.Taken{}, nil, 1,
		&private.NextOptions{Timeout: 10 * time.Minute})).Records
	require.Len(w.t, records, 1)
	return records[0]
}

// The handler of the member m hangs, and the member a, which has another connection, waits for its partition.
func TestHandOver_BothSidesLearnOfItsEnd(t *testing.T) {
	for name, test := range map[string]struct {
		act   func(b *event.Broker)
		after time.Duration
		next  string
	}{
		"the deadline":          {func(*event.Broker) {}, 5 * time.Minute, "first"},
		"the old member leaves": {func(b *event.Broker) { must(b.Leave("t", "g", "m")) }, time.Minute, "first"},
		"a seek":                {func(b *event.Broker) { must(b.Seek("t", "g", 0, 1)) }, time.Minute, "second"},
		"a plain member":        {func(b *event.Broker) { must(join(b, "0").Leave()) }, time.Minute, "first"},
		"a third member": {func(b *event.Broker) {
			must(b.JoinWith("t", "g", "0", event.Rules{}))
			must(b.Leave("t", "g", "0"))
		}, 5 * time.Minute, "first"},
	} {
		inWorld(t, func(t *testing.T, w *world) {
			old, _ := w.connect(Options{})
			b, _ := w.connect(Options{})
			must(b.PublishMany("t", []event.Message{{Payload: "first"}, {Payload: "second"}}))
			began := time.Now()
			cancelled := make(chan time.Duration, 1)
			w.serve(old, "t", func(ctx context.Context, _ *event.HeldRecord) error {
				<-ctx.Done()
				cancelled <- time.Since(began)
				return nil
			}, event.ServeOptions{Member: "m"})
			synctest.Wait()
			must(b.JoinWith("t", "g", "a", event.Rules{}))
			require.NoError(t, w.reload())
			time.Sleep(time.Minute)
			test.act(b)

			r := w.await(b, "t", "a")
			assert.Equal(t, test.next, r.Payload, name)
			assert.Equal(t, 1, r.Attempt, name)
			assert.InDelta(t, test.after, time.Since(began), float64(time.Millisecond), name)
			synctest.Wait()
			require.Len(t, cancelled, 1, name)
			assert.InDelta(t, test.after, <-cancelled, float64(time.Millisecond), name)
		})
	}
}

func TestHandOver_WaitsForAHandlerWithALongLimit(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		must(b.PublishMany("t", []event.Message{{Payload: "first"}, {Payload: "second"}}))
		w.serve(b, "t", func(ctx context.Context, _ *event.HeldRecord) error {
			sleep(ctx, 6*time.Minute)
			return nil
		}, event.ServeOptions{Member: "m", HandlerTimeout: 7 * time.Minute})
		synctest.Wait()
		must(b.JoinWith("t", "g", "a", event.Rules{}))
		assert.Equal(t, "second", w.await(b, "t", "a").Payload)
	})
}

// A slowTransport delays each request.
type slowTransport struct{ *fakeTransport }

func (c slowTransport) Request(ctx context.Context, request []byte) ([]byte, error) {
	sleep(ctx, 100*time.Millisecond)
	return c.fakeTransport.Request(ctx, request)
}

// Otherwise a handler that returns when it is cancelled could acknowledge its record before the failure counts.
func TestHandlerTimeout_SettlesBeforeItCancels(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		observer, _ := w.connect(Options{})
		b := must(Connect(t.Context(), slowTransport{&fakeTransport{world: w}}, 2, Options{}))
		t.Cleanup(func() { _ = b.Close() })
		must(b.Publish("t", 0, ""))
		letters := make(chan []event.Failure, 1)
		w.serve(b, "t", func(ctx context.Context, _ *event.HeldRecord) error {
			<-ctx.Done()
			letters <- must(observer.Failures("t", "g"))
			return nil
		}, event.ServeOptions{MaxAttempts: 1, HandlerTimeout: 5 * time.Second})
		assert.Len(t, <-letters, 1)
	})
}

func TestOutage_IsNotAHandlersTime(t *testing.T) {
	const limit, outage = 5 * time.Second, time.Minute
	for name, test := range map[string]struct {
		needs   time.Duration
		overdue bool
	}{
		"ends in the outage":           {time.Second, false},
		"ends in the outage, but late": {2 * limit, false},
		"ends soon after it":           {outage + limit/2, false},
		"hangs":                        {time.Hour, true},
	} {
		inWorld(t, func(t *testing.T, w *world) {
			b, _ := w.connect(Options{})
			must(b.Publish("t", 0, ""))
			began := time.Now()
			w.serve(b, "t", func(ctx context.Context, _ *event.HeldRecord) error {
				sleep(ctx, test.needs)
				return nil
			}, event.ServeOptions{MaxAttempts: 1, HandlerTimeout: limit})
			w.outage(outage)
			require.NoError(t, b.WaitIdle(t.Context(), "t", "g"))

			failures := must(b.Failures("t", "g"))
			if assert.Equal(t, test.overdue, len(failures) > 0, name) && test.overdue {
				assert.WithinRange(t, failures[0].Time, began.Add(outage+limit-state.MaxStep),
					began.Add(outage+limit+2*attemptTime))
			}
		})
	}
}

// The time limit passes only after the outage, so no call of the service has seen it.
func TestOutage_WithinTheTimeLimitExtendsIt(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		must(b.Publish("t", 0, ""))
		w.serve(b, "t", func(ctx context.Context, _ *event.HeldRecord) error {
			sleep(ctx, 70*time.Second)
			return nil
		}, event.ServeOptions{MaxAttempts: 1, HandlerTimeout: time.Minute})
		w.outage(20 * time.Second)
		require.NoError(t, b.WaitIdle(t.Context(), "t", "g"))
		assert.Empty(t, must(b.Failures("t", "g")))
	})
}

func TestOutage_IsNotTheTimeOfAHandOver(t *testing.T) {
	const handOver, outage = 20 * time.Second, time.Minute
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		must(b.Publish("t", 0, ""))
		must(b.JoinWith("t", "g", "m", event.Rules{HandOver: handOver}))
		began := time.Now()
		require.Len(t, take(b, "t", "m"), 1)
		must(b.JoinWith("t", "g", "a", event.Rules{HandOver: handOver}))
		w.outage(outage)
		must(b.Topics())
		require.NoError(t, w.reload())
		w.await(b, "t", "a")
		due := began.Add(outage + handOver)
		assert.WithinRange(t, time.Now(), due.Add(-state.MaxStep), due.Add(2*attemptTime))

		began = time.Now()
		must(b.JoinWith("t", "g", "0", event.Rules{}))
		w.await(b, "t", "0")
		assert.WithinDuration(t, began.Add(handOver), time.Now(), time.Millisecond,
			"the next delivery has seen no outage")
	})
}
