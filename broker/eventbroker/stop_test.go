package eventbroker_test

import (
	"bytes"
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"
	"weak"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/eventbroker/eventbroker/conformance/kit/bubble"
)

func TestStop_OfAFullPipeline(t *testing.T) {
	checkStops(t, "memory:")
	checkStops(t, filepath.Join(t.TempDir(), "shop.db"))
}

func TestCluster_StopOfAFullPipeline(t *testing.T) { checkStops(t, startCluster(t)+"/shop") }

// checkStops stops billing while all its workers wait for room in a topic that has no workers.
func checkStops(t *testing.T, address string) {
	b := open(t, address, pipelineOptions)
	sender := b
	if b.Home() != "memory" {
		sender = open(t, address, eventbroker.Options{})
	}
	p := newPipeline(t, b, b)
	for stop := range countStops(3) {
		p.start(t, func(ctx context.Context, r *event.HeldRecord) error {
			through := []*event.Broker{b, sender}[r.Offset%2]
			id := strconv.FormatInt(r.Offset, 10)
			_, err := through.Send(ctx, "mails", "", event.SendOptions{ID: id, Timeout: event.Forever})
			return err
		})
		require.Empty(t, p.billing.Stop(t.Context()))
		p.checkBilled(t, stop+1)
	}
}

// countStops returns 100 for each of the EVENTBROKER_ROUNDS, and at least the given number.
func countStops(least int) int {
	rounds, _ := strconv.Atoi(os.Getenv("EVENTBROKER_ROUNDS"))
	return max(100*rounds, least)
}

// A pipeline has a service whose workers all wait for room in the topic mails.
type pipeline struct {
	orders, mails *event.Broker
	billing       *event.Service
}

const pipelineWorkers = 4

var pipelineOptions = eventbroker.Options{Capacity: pipelineWorkers}

func openPipeline(t *testing.T, orders, mails string) *pipeline {
	return newPipeline(t, open(t, orders, pipelineOptions), open(t, mails, pipelineOptions))
}

func newPipeline(t *testing.T, orders, mails *event.Broker) *pipeline {
	must(orders.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}}))
	must(mails.CreateWith("mails", event.CreateOptions{Groups: []string{"mail"}}))
	must(mails.SendMany(t.Context(), "mails", make([]event.ProducerRecord, pipelineWorkers), event.SendManyOptions{}))
	return &pipeline{orders: orders, mails: mails}
}

// start starts billing, and returns when each worker has begun the handler.
func (p *pipeline) start(t *testing.T, handler func(context.Context, *event.HeldRecord) error) {
	orders := make([]event.ProducerRecord, pipelineWorkers)
	must(p.orders.SendMany(t.Context(), "orders", orders, event.SendManyOptions{}))
	began := make(chan struct{}, pipelineWorkers)
	p.billing = must(p.orders.Serve("orders", "billing", func(ctx context.Context, r *event.HeldRecord) error {
		began <- struct{}{}
		return handler(ctx, r)
	}, event.ServeOptions{Workers: pipelineWorkers, MaxAttempts: 1}))
	for range pipelineWorkers {
		<-began
	}
}

// startSending starts billing with handlers that send a record or a batch. Cancelling a handler does not end its send.
func (p *pipeline) startSending(t *testing.T, isBatch bool) {
	p.start(t, func(context.Context, *event.HeldRecord) (err error) {
		if isBatch {
			o := event.SendManyOptions{Timeout: event.Forever}
			_, err = p.mails.SendMany(t.Context(), "mails", make([]event.ProducerRecord, 1), o)
		} else {
			_, err = p.mails.Send(t.Context(), "mails", "", event.SendOptions{Timeout: event.Forever})
		}
		return err
	})
}

// checkBilled checks that all records of these starts have reached mails, and that no attempt has failed.
func (p *pipeline) checkBilled(t *testing.T, starts int) {
	group := must(p.orders.Inspect("orders")).Groups[0]
	require.Zero(t, group.Lag)
	require.Zero(t, group.Failed)
	require.Equal(t, (starts+1)*pipelineWorkers, must(p.mails.Inspect("mails")).Groups[0].Lag)
}

func TestRun_OverTwoBrokersOfAFullPipeline(t *testing.T) {
	file := func() string { return filepath.Join(t.TempDir(), "shop.db") }
	checkRuns(t, openPipeline(t, file(), file()))
	checkRuns(t, openPipeline(t, "memory:", file()))
	bubble.Test(t, func(t *testing.T) { // where a stop knows only the brokers of its run
		checkRuns(t, openPipeline(t, "memory:", "memory:"))
	})
}

func TestCluster_RunOverTwoBrokersOfAFullPipeline(t *testing.T) {
	checkRuns(t, openPipeline(t, filepath.Join(t.TempDir(), "shop.db"), startCluster(t)+"/shop"))
}

// checkRuns ends runs that have a service of each broker.
func checkRuns(t *testing.T, p *pipeline) {
	must(p.mails.Create("others", 1))
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	for i := range countStops(2) {
		p.startSending(t, i%2 == 0)
		idle := must(p.mails.Serve("others", "g", func(context.Context, *event.HeldRecord) error { return nil },
			event.ServeOptions{}))
		require.NoError(t, event.Run(ended, p.billing, idle))
		p.checkBilled(t, i+1)
	}
}

// The test is not parallel, because its stops may overfill any broker of the process. Each takes five seconds.
func TestStop_EndsIfAHandlerWaitsInAnotherBroker(t *testing.T) {
	if testing.Short() {
		t.Skip("takes ten seconds")
	}
	p := openPipeline(t, "memory:", filepath.Join(t.TempDir(), "mails.db"))
	p.startSending(t, false)
	require.NoError(t, p.billing.Drain(t.Context()))
	p.checkBilled(t, 1)

	p = openPipeline(t, "memory:", "memory:")
	p.startSending(t, true)
	require.NoError(t, p.orders.Close())
	require.NoError(t, p.billing.Close())
	assert.Equal(t, 2*pipelineWorkers, must(p.mails.Inspect("mails")).Groups[0].Lag)
}

func TestSend_ThatHasWaitedKeepsNoBrokerInMemory(t *testing.T) {
	b := must(event.New(1, event.Options{}))
	must(b.Create("t", 1))
	must(b.Publish("t", 0, ""))
	_, err := b.Send(t.Context(), "t", "", event.SendOptions{Timeout: time.Millisecond})
	require.ErrorIs(t, err, broker.ErrFull)
	unused := weak.Make(b)
	assert.Eventually(t, func() bool {
		runtime.GC()
		return unused.Value() == nil
	}, time.Minute, time.Millisecond)
}

func TestStop_LeavesTheSendsToOtherFilesWaiting(t *testing.T) {
	b := open(t, filepath.Join(t.TempDir(), "shop.db"), eventbroker.Options{Capacity: 1})
	other := open(t, filepath.Join(t.TempDir(), "other.db"), eventbroker.Options{Capacity: 1})
	for _, full := range []*event.Broker{b, other} {
		must(full.Create("t", 1))
		must(full.Publish("t", 0, ""))
	}
	waiting := must(must(other.Topic("t")).StartSend("", event.SendOptions{}))
	began := make(chan struct{}, 1)
	s := must(b.Serve("t", "g", func(ctx context.Context, _ *event.HeldRecord) error {
		began <- struct{}{}
		for range 2 { // the second send needs another round, so the first round is complete
			must(b.Send(ctx, "t", "", event.SendOptions{Timeout: event.Forever}))
		}
		return nil
	}, event.ServeOptions{Workers: 1, Order: event.ByPartition}))
	<-began
	require.Empty(t, s.Stop(t.Context()))
	_, err := waiting.Stop()
	assert.ErrorIs(t, err, broker.ErrFull)
}

func TestStop_LetsAnEndlessSenderAddLittle(t *testing.T) {
	for _, test := range []struct {
		handler time.Duration
		added   int
	}{{99 * time.Millisecond, 0}, {199500 * time.Microsecond, 100}} {
		bubble.Test(t, func(t *testing.T) {
			b := open(t, "memory:", eventbroker.Options{Capacity: 1})
			must(b.Create("t", 1))
			must(b.Create("u", 1))
			must(b.Publish("t", 0, ""))
			go func() {
				for t.Context().Err() == nil {
					_, _ = b.Send(t.Context(), "u", "", event.SendOptions{Timeout: event.Forever})
				}
			}()
			s := must(b.Serve("t", "g", func(context.Context, *event.HeldRecord) error {
				time.Sleep(test.handler)
				return nil
			}, event.ServeOptions{}))
			synctest.Wait()
			require.Empty(t, s.Stop(t.Context()))
			time.Sleep(time.Minute)
			assert.Equal(t, 1+test.added, must(b.Inspect("u")).Retained)
		})
	}
}

func TestStop_SaysOnceThatASendStillWaits(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var text bytes.Buffer
		defer slog.SetDefault(slog.Default())
		slog.SetDefault(slog.New(slog.NewTextHandler(&text, nil)))
		b := open(t, "memory:", eventbroker.Options{MaxBytes: 1000})
		must(b.Create("t", 1))
		must(b.Create("u", 1))
		must(b.Publish("t", 0, ""))
		s := must(b.Serve("t", "g", func(ctx context.Context, _ *event.HeldRecord) error {
			for {
				if _, err := b.Send(ctx, "u", "", event.SendOptions{Timeout: time.Minute}); err != nil {
					return err
				}
			}
		}, event.ServeOptions{}))
		synctest.Wait()
		require.Empty(t, s.Stop(t.Context()))
		synctest.Wait()
		assert.Equal(t, 1, strings.Count(text.String(), "a send still waits for room during a stop"))
		assert.InDelta(t, 1500, must(b.Inspect("u")).UsedBytes, 112, "two records")
	})
}
