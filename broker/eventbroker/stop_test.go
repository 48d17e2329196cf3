package eventbroker_test

import (
	"context"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"
	"weak"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/eventbroker/eventbroker/broker/pubsub"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
)

// The tests of this file are about SV-35.

var untilRoom = event.SendOptions{Timeout: event.Forever}

const pipelineWorkers = 4

// A pipeline has a service whose workers all wait for room in the topic mails of another broker.
type pipeline struct {
	orders, mails *event.Broker
	billing       *event.Service
}

func openPipeline(t *testing.T, orders, mails string) *pipeline {
	o := eventbroker.Options{Capacity: pipelineWorkers}
	p := &pipeline{orders: open(t, orders, o), mails: open(t, mails, o)}
	must(p.orders.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}}))
	must(p.mails.CreateWith("mails", event.CreateOptions{Groups: []string{"mail"}}))
	records := make([]event.ProducerRecord, pipelineWorkers)
	must(p.orders.SendMany(t.Context(), "orders", records, event.SendManyOptions{}))
	must(p.mails.SendMany(t.Context(), "mails", records, event.SendManyOptions{}))
	return p
}

// start starts billing, and returns when each worker has begun its handler. These send a record or a batch, and only
// their goroutine says that they are handlers.
func (p *pipeline) start() {
	began := make(chan struct{}, pipelineWorkers)
	p.billing = must(p.orders.Serve("orders", "billing", func(_ context.Context, r *event.HeldRecord) (err error) {
		began <- struct{}{}
		if ctx := context.Background(); r.Offset%2 == 0 {
			o := event.SendManyOptions{Timeout: time.Hour}
			_, err = p.mails.SendMany(ctx, "mails", make([]event.ProducerRecord, 1), o)
		} else {
			_, err = p.mails.Send(ctx, "mails", "", untilRoom)
		}
		return err
	}, event.ServeOptions{Workers: pipelineWorkers, MaxAttempts: 1}))
	for range pipelineWorkers {
		<-began
	}
}

func (p *pipeline) sendMail(context.Context, *event.HeldRecord) error {
	_, err := p.mails.Send(context.Background(), "mails", "", untilRoom)
	return err
}

// checkUnchanged checks that the orders still wait without a failed attempt, and that mails has kept its limit.
func (p *pipeline) checkUnchanged(t *testing.T) {
	group := must(p.orders.Inspect("orders")).Groups[0]
	assert.Equal(t, pipelineWorkers, group.Lag)
	assert.Zero(t, group.InFlight)
	assert.Zero(t, group.Failed)
	assert.Equal(t, pipelineWorkers, must(p.mails.Inspect("mails")).Retained)
}

// checkStops stops a full pipeline several times, and then lets it deliver all records.
func checkStops(t *testing.T, p *pipeline, stops int) {
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	for i := range stops {
		p.start()
		if i%2 == 0 {
			require.NoError(t, event.Run(ended, p.billing))
		} else {
			require.Empty(t, p.billing.Stop(t.Context()))
		}
		p.checkUnchanged(t)
	}
	p.start()
	mail := must(p.mails.Serve("mails", "mail", succeeds, event.ServeOptions{}))
	require.NoError(t, p.billing.Drain(t.Context()))
	require.NoError(t, mail.Drain(t.Context()))
	assert.EqualValues(t, 2*pipelineWorkers, must(p.mails.Inspect("mails")).Groups[0].Acknowledged)
}

// countStops returns 100 for each of the EVENTBROKER_ROUNDS, or otherwise 1. Each stop takes a second.
func countStops() int {
	rounds, _ := strconv.Atoi(os.Getenv("EVENTBROKER_ROUNDS"))
	return max(100*rounds, 1)
}

func TestStop_OfAFullPipelineInMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { checkStops(t, openPipeline(t, "memory:", "memory:"), 100) })
}

func TestStop_OfAFullPipelineInFiles(t *testing.T) {
	t.Parallel()
	checkStops(t, openPipeline(t, filepath.Join(t.TempDir(), "a.db"), filepath.Join(t.TempDir(), "b.db")), countStops())
}

func TestCluster_StopOfAFullPipeline(t *testing.T) {
	checkStops(t, openPipeline(t, startCluster(t)+"/shop", startCluster(t)+"/shop"), countStops())
}

func TestStop_LeavesOtherSendsWaiting(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := openPipeline(t, "memory:", "memory:")
		p.start()
		var sender sync.WaitGroup
		sender.Go(func() {
			_, err := p.mails.Send(t.Context(), "mails", "", event.SendOptions{Timeout: time.Hour})
			assert.ErrorIs(t, err, broker.ErrFull)
		})
		began := time.Now()
		p.billing.Stop(t.Context())
		assert.Equal(t, time.Second, time.Since(began))
		sender.Wait()
		assert.Equal(t, time.Hour, time.Since(began))
		p.checkUnchanged(t)
	})
}

func TestStop_LetsASendHaveTheRoomOfItsFirstSecond(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := openPipeline(t, "memory:", "memory:")
		p.start()
		time.AfterFunc(999*time.Millisecond, func() { must(p.mails.Seek("mails", "mail", 0, pipelineWorkers)) })
		p.billing.Stop(t.Context())
		assert.Zero(t, must(p.orders.Inspect("orders")).Groups[0].Lag)
	})
}

// The service has left its group before the handler begins to wait.
func TestStop_EndsTheWaitOfALateHandler(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := openPipeline(t, "memory:", "memory:")
		s := must(p.orders.Serve("orders", "billing", func(context.Context, *event.HeldRecord) error {
			time.Sleep(time.Minute)
			_, err := p.mails.Send(context.Background(), "mails", "", untilRoom)
			return err
		}, event.ServeOptions{}))
		limited, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		synctest.Wait()
		require.Len(t, s.Stop(limited), 1)
		require.NoError(t, s.Close())
		p.checkUnchanged(t)
	})
}

func TestStop_EndsTheWaitsOfOtherCodeOfTheService(t *testing.T) {
	for name, start := range map[string]func(p *pipeline, send func(context.Context) error) (stop func()){
		"a goroutine with the handler's context": func(p *pipeline, send func(context.Context) error) func() {
			s := must(p.orders.Serve("orders", "billing", func(ctx context.Context, _ *event.HeldRecord) error {
				result := make(chan error)
				go func() { result <- send(ctx) }()
				return <-result
			}, event.ServeOptions{}))
			return func() { s.Stop(context.Background()) }
		},
		"a batch": func(p *pipeline, send func(context.Context) error) func() {
			handler := func(ctx context.Context, _ event.Batch) error { return send(ctx) }
			s := must(p.orders.ServeBatches("orders", "billing", handler, event.ServeOptions{}, event.BatchOptions{}))
			return func() { s.Stop(context.Background()) }
		},
		"a callback": func(p *pipeline, send func(context.Context) error) func() {
			must(p.orders.Create("others", 1))
			o := event.ServeOptions{OnRevoked: func([]int) { _ = send(context.Background()) }}
			s := must(p.orders.Serve("others", "g", succeeds, o))
			return func() { s.Stop(context.Background()) }
		},
		"a loop": func(p *pipeline, send func(context.Context) error) func() {
			ctx, cancel := context.WithCancel(context.Background())
			ended := make(chan error)
			handler := func(ctx context.Context, _ *event.HeldRecord) error { return send(ctx) }
			go func() { ended <- p.orders.Consume(ctx, "orders", "billing", handler, event.ConsumeOptions{}) }()
			return func() {
				cancel()
				assert.NoError(t, <-ended)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := openPipeline(t, "memory:", "memory:")
				var sent error
				stop := start(p, func(ctx context.Context) error {
					_, sent = p.mails.Send(ctx, "mails", "", untilRoom)
					return sent
				})
				synctest.Wait()
				stop()
				require.ErrorIs(t, sent, broker.ErrFull)
				p.checkUnchanged(t)
			})
		})
	}
}

func succeeds(context.Context, *event.HeldRecord) error { return nil }

func TestDrainAndClose_GiveUpIfNobodyMakesRoom(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := openPipeline(t, "memory:", "memory:")
		p.start()
		began := time.Now()
		err := p.billing.Drain(t.Context())
		require.ErrorIs(t, err, broker.ErrTimedOut)
		require.ErrorContains(t, err, "left 4 records")
		require.ErrorContains(t, err, "room that nobody makes")
		assert.Equal(t, 6*time.Second, time.Since(began))
		p.checkUnchanged(t)

		p.start()
		require.NoError(t, p.billing.Close())
		p.checkUnchanged(t)

		alone := must(p.orders.Serve("orders", "billing", p.sendMail, event.ServeOptions{}))
		require.NoError(t, alone.Close(), "the other records wait for the only worker")
		p.checkUnchanged(t)

		p.start()
		limited, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		require.ErrorIs(t, p.billing.Drain(limited), context.DeadlineExceeded, "the limit replaces the five seconds")
	})
}

func TestDrain_WaitsForRoomThatWillCome(t *testing.T) {
	for name, handler := range map[string]event.Handler{
		"a slow handler": func(context.Context, *event.HeldRecord) error {
			time.Sleep(time.Minute)
			return nil
		},
		"a back-off": func(_ context.Context, r *event.HeldRecord) error {
			if r.Attempt == 1 {
				r.RetryAfter(time.Minute, "")
			}
			return nil
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			p := openPipeline(t, "memory:", "memory:")
			must(p.mails.DeleteGroup("mails", "mail"))
			mail := must(p.mails.Serve("mails", "mail", handler, event.ServeOptions{Order: event.ByPartition}))
			p.start()
			assert.NoError(t, p.billing.Drain(context.Background()), name)
			mail.Stop(t.Context())
		})
	}
}

// Each handler holds a record of the topic in which the other waits.
func TestDrain_GivesUpInACycle(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := open(t, "memory:", eventbroker.Options{Capacity: 1})
		for _, topic := range []string{"a", "b"} {
			must(b.Create(topic, 1))
			must(b.Publish(topic, 0, ""))
		}
		forward := func(from, to string) *event.Service {
			return must(b.Serve(from, "g", func(ctx context.Context, _ *event.HeldRecord) error {
				_, err := b.Send(ctx, to, "", untilRoom)
				return err
			}, event.ServeOptions{Order: event.ByPartition}))
		}
		forward("a", "b")
		assert.ErrorContains(t, forward("b", "a").Drain(context.Background()), "room that nobody makes")
	})
}

// A send that outlasts its handler says nothing about the later handlers of that worker.
func TestClose_IsNotMisledByAnEarlierWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := openPipeline(t, "memory:", "memory:")
		s := must(p.orders.Serve("orders", "billing", func(_ context.Context, r *event.HeldRecord) error {
			if r.Offset == 0 {
				sender := must(p.mails.StartSend("mails", "", event.SendOptions{}, event.Forever))
				t.Cleanup(func() { _, _ = sender.Stop() })
				return nil
			}
			time.Sleep(time.Minute)
			return nil
		}, event.ServeOptions{}))
		require.NoError(t, s.Close())
		assert.Zero(t, must(p.orders.Inspect("orders")).Groups[0].Lag)
	})
}

func TestClose_GivesUpBesideABusyService(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := openPipeline(t, "memory:", "memory:")
		p.start()
		must(p.orders.Create("busy", 1))
		must(p.orders.Publish("busy", 0, ""))
		must(p.orders.Serve("busy", "g", func(_ context.Context, r *event.HeldRecord) error {
			time.Sleep(time.Second)
			if r.Attempt < 100 {
				r.RetryAfter(0, "")
			}
			return nil
		}, event.ServeOptions{}))
		began := time.Now()
		require.NoError(t, p.orders.Close())
		assert.Less(t, time.Since(began), 15*time.Second)
	})
}

func TestStop_OfAnInnerLoopLeavesTheHandlerItsRecord(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := openPipeline(t, "memory:", "memory:")
		must(p.orders.Create("outer", 1))
		must(p.orders.Publish("outer", 0, ""))
		s := must(p.orders.Serve("outer", "g", func(ctx context.Context, r *event.HeldRecord) error {
			ctx, cancel := context.WithTimeout(ctx, time.Second)
			defer cancel()
			assert.NoError(t, p.orders.Consume(ctx, "orders", "billing", p.sendMail, event.ConsumeOptions{}))
			assert.False(t, r.Revoked())
			return nil
		}, event.ServeOptions{}))
		limited, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		require.NoError(t, s.Drain(limited))
		p.checkUnchanged(t)
	})
}

// The handler that would make room waits for the drain.
func TestDrain_GivesUpIfOnlyItsCallerCouldMakeRoom(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := openPipeline(t, "memory:", "memory:")
		must(p.mails.DeleteGroup("mails", "mail"))
		p.start()
		err := p.mails.Consume(t.Context(), "mails", "mail", func(context.Context, *event.HeldRecord) error {
			return p.billing.Drain(context.Background())
		}, event.ConsumeOptions{Order: event.ByPartition})
		assert.ErrorContains(t, err, "room that nobody makes")
	})
}

func TestPubSubClose_EndsAWaitForRoom(t *testing.T) {
	for _, passesContext := range []bool{false, true} {
		path := filepath.Join(t.TempDir(), "events.db")
		synctest.Test(t, func(t *testing.T) {
			p := openPipeline(t, "memory:", "memory:")
			attempts := make(chan int, 1)
			for i := range 2 {
				journal := must(disk.Open(path, disk.Options{}))
				events := must(pubsub.New(pubsub.Options{Dispatcher: pubsub.Lanes, MaxAttempts: 1, Journal: journal}))
				must(events.CreateTopic("t"))
				require.NoError(t, events.Subscribe("t", "s", func(ctx context.Context, m pubsub.Message) error {
					attempts <- m.Attempt
					if !passesContext {
						ctx = context.Background()
					}
					_, err := p.mails.Send(ctx, "mails", "", untilRoom)
					return err
				}))
				if i == 0 {
					must(events.Publish("t", ""))
				}
				assert.Equal(t, 1, <-attempts)
				synctest.Wait()
				require.NoError(t, events.Close())
			}
			p.checkUnchanged(t)
		})
	}
}

// Without a file, Close first delivers the waiting messages. So the send must notice that it is stalled (PS-22).
func TestPubSubClose_EndsAStalledSend(t *testing.T) {
	type way struct {
		dispatcher            pubsub.Dispatcher
		drains, passesContext bool
		startsGoroutine       bool
	}
	for name, w := range map[string]way{
		"synchronous":                 {},
		"synchronous, with a context": {passesContext: true},
		"in another's drain":          {drains: true, passesContext: true},
		"lanes":                       {dispatcher: pubsub.Lanes},
		"pool":                        {dispatcher: pubsub.Pool},
		"in a handler's goroutine":    {dispatcher: pubsub.Pool, passesContext: true, startsGoroutine: true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := openPipeline(t, "memory:", "memory:")
				events := must(pubsub.New(pubsub.Options{Dispatcher: w.dispatcher, MaxAttempts: 1}))
				must(events.CreateTopic("t"))
				results, others := make(chan error, 2), make(chan string, 2)
				require.NoError(t, events.Subscribe("t", "s", func(ctx context.Context, _ pubsub.Message) (err error) {
					if !w.passesContext {
						ctx = context.Background()
					}
					send := func() { _, err = p.mails.Send(ctx, "mails", "", untilRoom) }
					if w.startsGoroutine {
						var sender sync.WaitGroup
						sender.Go(send)
						sender.Wait()
					} else {
						send()
					}
					results <- err
					return err
				}))
				require.NoError(t, events.Subscribe("t", "other", func(_ context.Context, m pubsub.Message) error {
					others <- m.Payload
					return nil
				}))
				must(events.Publish("t", "a"))
				must(events.Publish("t", "b"))
				if w.drains {
					go func() { _, _ = events.Drain() }()
				}
				synctest.Wait()
				began := time.Now()
				require.NoError(t, events.Close())
				assert.InDelta(t, 5, time.Since(began).Seconds(), 0.2)
				require.Len(t, results, 1, "a stalled subscription gets no more messages")
				assert.ErrorIs(t, <-results, broker.ErrFull)
				assert.Len(t, others, 2)
				p.checkUnchanged(t)
			})
		})
	}
}

func TestSend_ThatHasWaitedKeepsNoBrokerInMemory(t *testing.T) {
	b := must(event.New(1, event.Options{}))
	must(b.Create("t", 1))
	must(b.Publish("t", 0, ""))
	s := must(b.Serve("t", "g", func(ctx context.Context, _ *event.HeldRecord) error {
		_, err := b.Send(ctx, "t", "", event.SendOptions{Timeout: time.Millisecond})
		assert.ErrorIs(t, err, broker.ErrFull)
		return nil
	}, event.ServeOptions{}))
	require.NoError(t, s.Drain(t.Context()))
	unused := weak.Make(b)
	assert.Eventually(t, func() bool {
		runtime.GC()
		return unused.Value() == nil
	}, time.Minute, time.Millisecond)
}
