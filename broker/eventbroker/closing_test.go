package eventbroker_test

import (
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// The tests of this file are about SV-41, and need a clock.

// A closingRig is a broker in memory with the topics a and b, whose handlers take a minute.
type closingRig struct {
	*event.Broker
	order   event.Order
	handled atomic.Int64
}

// withEachOrder runs the test with a fake clock.
func withEachOrder(t *testing.T, test func(*testing.T, *closingRig)) {
	defer slog.SetDefault(slog.Default())
	slog.SetDefault(slog.New(slog.DiscardHandler))
	for _, order := range []event.Order{event.ByKey, event.ByPartition} {
		synctest.Test(t, func(t *testing.T) {
			r := &closingRig{Broker: open(t, "memory:", eventbroker.Options{}), order: order}
			must(r.Create("a", 1))
			must(r.Create("b", 1))
			test(t, r)
		})
	}
}

func (r *closingRig) serve(topic string, then func(*event.HeldRecord) error) *event.Service {
	return must(r.Serve(topic, "g", func(_ context.Context, record *event.HeldRecord) error {
		time.Sleep(time.Minute)
		r.handled.Add(1)
		return then(record)
	}, event.ServeOptions{Order: r.order}))
}

func (r *closingRig) send(topic string, count int) error {
	for range count {
		if _, err := r.Send(context.Background(), topic, "", event.SendOptions{Key: "k"}); err != nil {
			return err
		}
	}
	return nil
}

// close returns how long Close has taken.
func (r *closingRig) close(t *testing.T) time.Duration {
	began := time.Now()
	require.NoError(t, r.Close())
	return time.Since(began)
}

func succeed(*event.HeldRecord) error { return nil }

func TestClose_HandlesWhatHandlersSend(t *testing.T) {
	ways := []func(b *event.Broker, topic string) (any, error){
		func(b *event.Broker, topic string) (any, error) { return b.Publish(topic, 0, "") },
		func(b *event.Broker, topic string) (any, error) { return must(b.Topic(topic)).Publish(0, "") },
		func(b *event.Broker, topic string) (any, error) {
			return b.PublishMany(topic, make([]event.Message, 1))
		},
		func(b *event.Broker, topic string) (any, error) { return b.Send(t.Context(), topic, "", untilRoom) },
		func(b *event.Broker, topic string) (any, error) {
			return b.SendMany(t.Context(), topic, make([]event.ProducerRecord, 1), event.SendManyOptions{})
		},
	}
	for i, send := range ways {
		t.Run(strconv.Itoa(i), func(t *testing.T) {
			withEachOrder(t, func(t *testing.T, r *closingRig) {
				r.serve("a", func(record *event.HeldRecord) (err error) {
					if record.Offset < 9 {
						_, err = send(r.Broker, "a")
					}
					return errors.Join(err, r.send("b", 3))
				})
				r.serve("b", succeed)
				require.NoError(t, r.send("a", 1))
				r.close(t)
				assert.EqualValues(t, 10+30, r.handled.Load())
			})
		})
		t.Run("but not all that others send "+strconv.Itoa(i), func(t *testing.T) {
			withEachOrder(t, func(t *testing.T, r *closingRig) {
				var forwarded atomic.Int64
				r.serve("a", func(*event.HeldRecord) error { return r.send("b", 1) })
				r.serve("b", func(*event.HeldRecord) error {
					forwarded.Add(1)
					return nil
				})
				require.NoError(t, r.send("a", 5))
				var sender sync.WaitGroup
				sender.Go(func() {
					for end := time.Now().Add(15 * time.Minute); time.Now().Before(end); time.Sleep(time.Second) {
						if _, err := r.Topics(); err == nil {
							_, _ = send(r.Broker, "a")
						}
					}
				})
				synctest.Wait()
				assert.Less(t, r.close(t), 16*time.Minute, "twice the seven minutes of the owed work, and a handler")
				assert.GreaterOrEqual(t, forwarded.Load(), int64(6))
				sender.Wait()
			})
		})
	}
}

func TestClose_WaitsForAHandlerThatHasSettled(t *testing.T) {
	withEachOrder(t, func(t *testing.T, r *closingRig) {
		r.serve("a", func(record *event.HeldRecord) error {
			record.Ack()
			time.Sleep(time.Minute)
			return r.send("b", 5)
		})
		r.serve("b", succeed)
		require.NoError(t, r.send("a", 1))
		r.close(t)
		assert.EqualValues(t, 6, r.handled.Load())
	})
}

func TestClose_WaitsForNoDelayBackoffOrPause(t *testing.T) {
	withEachOrder(t, func(t *testing.T, r *closingRig) {
		r.serve("a", func(record *event.HeldRecord) error {
			record.RetryAfter(time.Hour, "")
			return nil
		})
		r.serve("b", succeed)
		must(r.Pause("b", "g"))
		require.NoError(t, errors.Join(r.send("a", 2), r.send("b", 1)))
		must(r.Send(t.Context(), "a", "", event.SendOptions{Delay: time.Hour}))
		assert.InDelta(t, time.Minute, r.close(t), float64(time.Second))
		assert.EqualValues(t, 1, r.handled.Load())
	})
}

func TestClose_IsNotHeldByRecordsThatComeBackAtOnce(t *testing.T) {
	for _, again := range []func(*event.HeldRecord) bool{
		func(record *event.HeldRecord) bool { return record.Release(0) },
		func(record *event.HeldRecord) bool { return record.RetryAfter(0, "") },
	} {
		withEachOrder(t, func(t *testing.T, r *closingRig) {
			r.serve("a", func(record *event.HeldRecord) error {
				if r.handled.Load() < 10 {
					again(record)
				}
				return nil
			})
			require.NoError(t, r.send("a", 1))
			assert.LessOrEqual(t, r.close(t), 3*time.Minute)
		})
	}
}

func TestClose_OfAServiceLeavesTheOthersRunning(t *testing.T) {
	withEachOrder(t, func(t *testing.T, r *closingRig) {
		a, b := r.serve("a", succeed), r.serve("b", succeed)
		require.NoError(t, r.send("a", 3))
		require.NoError(t, a.Close())
		assert.EqualValues(t, 3, r.handled.Load())
		assert.True(t, b.Running())
	})
}

func TestClose_DoesNotWaitAfterAStopHasGivenUp(t *testing.T) {
	withEachOrder(t, func(t *testing.T, r *closingRig) {
		s := r.serve("a", succeed)
		require.NoError(t, r.send("a", 3))
		synctest.Wait()
		ended, cancel := context.WithCancel(t.Context())
		cancel()
		require.Len(t, s.Stop(ended), 1)
		assert.Zero(t, r.close(t))
		require.NoError(t, s.Close())
	})
}

func TestClose_InAHandlerDoesNotWaitForItself(t *testing.T) {
	withEachOrder(t, func(t *testing.T, r *closingRig) {
		s := r.serve("a", func(*event.HeldRecord) error { return r.Close() })
		require.NoError(t, r.send("a", 3))
		require.NoError(t, s.Wait(t.Context()))
		assert.EqualValues(t, 1, r.handled.Load())
	})
}

func TestClose_OfAFileWaitsOnlyForTheRunningHandler(t *testing.T) {
	path := filepath.Join(t.TempDir(), "shop.db")
	b := open(t, path, eventbroker.Options{})
	must(b.Create("a", 1))
	must(b.Create("b", 1))
	must(b.SendMany(t.Context(), "a", make([]event.ProducerRecord, 3), event.SendManyOptions{}))
	began, goOn := make(chan struct{}, 6), make(chan struct{})
	serve := func(group string) *event.Service {
		s := must(b.Serve("a", group, func(ctx context.Context, _ *event.HeldRecord) error {
			began <- struct{}{}
			<-goOn
			_, err := b.Send(ctx, "b", "", event.SendOptions{})
			return err
		}, event.ServeOptions{Order: event.ByPartition}))
		<-began
		return s
	}
	first, second := serve("g"), serve("h")
	closed := make(chan error)
	go func() { closed <- b.Close() }()
	require.Eventually(t, func() bool { return !first.Running() && !second.Running() }, time.Minute, time.Millisecond)
	close(goOn)
	require.NoError(t, <-closed)

	b = open(t, path, eventbroker.Options{})
	for _, group := range must(b.Inspect("a")).Groups {
		assert.Equal(t, 2, group.Lag)
	}
	assert.Equal(t, 2, must(b.Inspect("b")).Retained)
}

func TestClose_EndsTheWaitOfABatch(t *testing.T) {
	withEachOrder(t, func(t *testing.T, r *closingRig) {
		must(r.ServeBatches("a", "g", func(_ context.Context, batch event.Batch) error {
			r.handled.Add(int64(len(batch)))
			return nil
		}, event.ServeOptions{Order: r.order}, event.BatchOptions{Wait: time.Hour}))
		require.NoError(t, r.send("a", 1))
		synctest.Wait()
		assert.Less(t, r.close(t), time.Second)
		assert.EqualValues(t, 1, r.handled.Load())
	})
}

// Deferred calls and destructors close the last stage first.
func TestClose_OfAServiceWaitsForTheEarlierStage(t *testing.T) {
	withEachOrder(t, func(t *testing.T, r *closingRig) {
		first := must(r.Serve("a", "g", func(context.Context, *event.HeldRecord) error {
			time.Sleep(50 * time.Second)
			return r.send("b", 1)
		}, event.ServeOptions{Order: r.order}))
		var handled atomic.Int64
		last := must(r.Serve("b", "g", func(context.Context, *event.HeldRecord) error {
			handled.Add(1)
			return nil
		}, event.ServeOptions{Order: r.order}))
		must(r.Serve("b", "other", succeeds, event.ServeOptions{}))
		require.NoError(t, r.send("a", 100))
		require.NoError(t, errors.Join(last.Close(), first.Close()))
		assert.EqualValues(t, 100, handled.Load())
	})
}

func TestClose_OfAServiceWaitsForALongHandlerOfTheEarlierStage(t *testing.T) {
	for _, c := range []struct{ pause, limit time.Duration }{{50 * time.Second, 0}, {time.Hour, 24 * time.Hour}} {
		withEachOrder(t, func(t *testing.T, r *closingRig) {
			first := must(r.Serve("a", "g", func(context.Context, *event.HeldRecord) (err error) {
				for range 3 {
					time.Sleep(c.pause)
					err = errors.Join(err, r.send("b", 1))
				}
				return err
			}, event.ServeOptions{Order: r.order, HandlerTimeout: c.limit}))
			last := must(r.Serve("b", "g", succeeds, event.ServeOptions{Order: r.order}))
			require.NoError(t, r.send("a", 1))
			require.NoError(t, errors.Join(last.Close(), first.Close()))
			assert.EqualValues(t, 3, must(r.Inspect("b")).Groups[0].Acknowledged)
		})
	}
}

func TestClose_OfAServiceWaitsAMinuteForABlockedOne(t *testing.T) {
	withEachOrder(t, func(t *testing.T, r *closingRig) {
		var log strings.Builder
		slog.SetDefault(slog.New(slog.NewTextHandler(&log, nil)))
		goOn := make(chan struct{})
		must(r.Serve("a", "g", func(context.Context, *event.HeldRecord) error {
			<-goOn
			return nil
		}, event.ServeOptions{Order: r.order}))
		must(r.Send(t.Context(), "a", "", event.SendOptions{}))
		must(r.Send(t.Context(), "a", "", event.SendOptions{}))
		began := time.Now()
		require.NoError(t, r.serve("b", succeed).Close())
		assert.InDelta(t, 60, time.Since(began).Seconds(), 2)
		close(goOn)
		r.close(t)
		assert.Equal(t, 1, strings.Count(log.String(), "close waits for a service"))
		assert.Contains(t, log.String(), "topic=a group=g running=1")
	})
}

func TestClose_OfAServiceDoesNotFollowAnUnrelatedCycle(t *testing.T) {
	for _, cycle := range [][]string{{"a"}, {"a", "c"}} {
		withEachOrder(t, func(t *testing.T, r *closingRig) {
			must(r.Create("c", 1))
			began := time.Now()
			for i, topic := range cycle {
				must(r.Serve(topic, "g", func(context.Context, *event.HeldRecord) error {
					if time.Sleep(time.Second); time.Since(began) > 3*time.Minute {
						return nil
					}
					return r.send(cycle[(i+1)%len(cycle)], 1)
				}, event.ServeOptions{Order: r.order}))
			}
			require.NoError(t, r.send("a", 1))
			require.NoError(t, r.serve("b", succeed).Close())
			assert.Less(t, time.Since(began), 2*time.Minute)
		})
	}
}

func TestClose_OfAServiceFollowsACycleThatFeedsIt(t *testing.T) {
	withEachOrder(t, func(t *testing.T, r *closingRig) {
		first := must(r.Serve("a", "g", func(_ context.Context, record *event.HeldRecord) error {
			if time.Sleep(20 * time.Second); record.Offset == 30 {
				return nil
			}
			return errors.Join(r.send("a", 1), r.send("b", 1))
		}, event.ServeOptions{Order: r.order}))
		last := must(r.Serve("b", "g", succeeds, event.ServeOptions{Order: r.order}))
		require.NoError(t, r.send("a", 1))
		require.NoError(t, errors.Join(last.Close(), first.Close()))
		assert.EqualValues(t, 30, must(r.Inspect("b")).Groups[0].Acknowledged)
	})
}

func TestClose_OfAServiceFollowsASlowMiddleStage(t *testing.T) {
	withEachOrder(t, func(t *testing.T, r *closingRig) {
		must(r.Create("c", 1))
		o := event.ServeOptions{Order: r.order}
		first := must(r.Serve("a", "g", func(context.Context, *event.HeldRecord) error {
			time.Sleep(time.Second)
			return r.send("c", 10)
		}, o))
		middle := must(r.Serve("c", "g", func(_ context.Context, record *event.HeldRecord) error {
			time.Sleep(20 * time.Second)
			return r.send("b", int(record.Offset/9)) // only for the last record
		}, o))
		last := must(r.Serve("b", "g", succeeds, o))
		require.NoError(t, r.send("a", 1))
		require.NoError(t, errors.Join(last.Close(), middle.Close(), first.Close()))
		assert.EqualValues(t, 1, must(r.Inspect("b")).Groups[0].Acknowledged)
	})
}

func TestClose_InTwoHandlersDoesNotWaitForTheOther(t *testing.T) {
	withEachOrder(t, func(t *testing.T, r *closingRig) {
		var both sync.WaitGroup
		both.Add(2)
		for _, group := range []string{"g", "h"} {
			own := must(r.Serve("b", group, succeeds, event.ServeOptions{Order: r.order}))
			must(r.Serve("a", group, func(context.Context, *event.HeldRecord) error {
				both.Done()
				both.Wait()
				return own.Close()
			}, event.ServeOptions{Order: r.order}))
		}
		require.NoError(t, r.send("a", 1))
		began := time.Now()
		both.Wait()
		for _, group := range []string{"g", "h"} {
			require.NoError(t, r.WaitIdle(t.Context(), "a", group))
		}
		assert.Less(t, time.Since(began), time.Second)
	})
}

func TestClose_OfAServiceWaitsASecondForTheNewRecordsOfOthers(t *testing.T) {
	withEachOrder(t, func(t *testing.T, r *closingRig) {
		must(r.Serve("a", "g", func(context.Context, *event.HeldRecord) error {
			time.Sleep(200 * time.Millisecond)
			return nil
		}, event.ServeOptions{Order: r.order}))
		var sender sync.WaitGroup
		sender.Go(func() {
			for range 100 {
				assert.NoError(t, r.send("a", 1))
				time.Sleep(100 * time.Millisecond)
			}
		})
		synctest.Wait()
		began := time.Now()
		require.NoError(t, r.serve("b", succeed).Close())
		assert.Less(t, time.Since(began), 2*time.Second)
		sender.Wait()
	})
}

func TestClose_HandlesWhatUnknownThreadsHaveSentUntilTheyEnd(t *testing.T) {
	withEachOrder(t, func(t *testing.T, r *closingRig) {
		r.serve("a", func(*event.HeldRecord) error {
			result := make(chan error)
			go func() { result <- r.send("b", 10) }()
			return <-result
		})
		r.serve("b", succeed)
		require.NoError(t, r.send("a", 3))
		r.close(t)
		assert.EqualValues(t, 3+30, r.handled.Load())
	})
}

func TestClose_LetsAShortBackoffEnd(t *testing.T) {
	withEachOrder(t, func(t *testing.T, r *closingRig) {
		must(r.Serve("a", "g", func(_ context.Context, record *event.HeldRecord) error {
			if record.Offset == 0 && record.Attempt < 3 {
				return assert.AnError
			}
			time.Sleep(time.Duration(record.Offset) * time.Minute)
			r.handled.Add(1)
			return nil
		}, event.ServeOptions{Order: r.order}))
		require.NoError(t, r.send("a", 10))
		r.close(t)
		assert.EqualValues(t, 10, r.handled.Load())
	})
}

func TestClose_IsNotHeldByAHandlerThatSendsAndReleases(t *testing.T) {
	withEachOrder(t, func(t *testing.T, r *closingRig) {
		r.serve("a", func(record *event.HeldRecord) error {
			err := r.send("b", 1)
			if r.handled.Load() < 100 {
				record.Release(0)
			}
			return err
		})
		must(r.Serve("b", "g", succeeds, event.ServeOptions{}))
		require.NoError(t, r.send("a", 1))
		assert.Less(t, r.close(t), 10*time.Minute)
	})
}

func TestClose_OfAStoppedServiceWaitsForNoOther(t *testing.T) {
	withEachOrder(t, func(t *testing.T, r *closingRig) {
		r.serve("a", succeed)
		require.NoError(t, r.send("a", 1))
		stopped := r.serve("b", succeed)
		stopped.Stop(t.Context())
		began := time.Now()
		require.NoError(t, stopped.Close())
		assert.Zero(t, time.Since(began))
	})
}

// The closing's polls miss most of these deliveries. So only a record's attempt shows that it has come back.
func TestClose_IsNotHeldByAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := open(t, "memory:", eventbroker.Options{})
		must(b.Create("t", 1))
		must(b.SendMany(t.Context(), "t", make([]event.ProducerRecord, 1000), event.SendManyOptions{}))
		must(b.Serve("t", "g", func(_ context.Context, r *event.HeldRecord) error {
			time.Sleep(time.Millisecond)
			r.RetryAfter(500*time.Millisecond, "")
			return nil
		}, event.ServeOptions{}))
		began := time.Now()
		require.NoError(t, b.Close())
		assert.Less(t, time.Since(began), 4*time.Second)
	})
}
