package cluster

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// An idSend sends one record with the id and the timeout to partition 0.
type idSend func(to *event.Broker, id string, timeout time.Duration) (event.Receipt, error)

// forEachSend runs the test with each way to send a record.
func forEachSend(t *testing.T, test func(*testing.T, *world, idSend)) {
	batch := func(id string) []event.ProducerRecord { return []event.ProducerRecord{{ID: id, Partition: new(0)}} }
	only := func(receipts []event.Receipt, err error) (event.Receipt, error) {
		if err != nil {
			return event.Receipt{}, err
		}
		return receipts[0], nil
	}
	finish := func(timeout time.Duration, start func() (*event.Sender, error)) (event.Receipt, error) {
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		if timeout != event.Forever {
			defer time.AfterFunc(timeout, cancel).Stop()
		}
		s, err := start()
		if err != nil {
			return event.Receipt{}, err
		}
		_ = s.Wait(ctx)
		return only(s.Stop())
	}
	for name, send := range map[string]idSend{
		"send": func(to *event.Broker, id string, timeout time.Duration) (event.Receipt, error) {
			o := event.SendOptions{ID: id, Partition: new(0), Timeout: timeout}
			return to.Send(context.Background(), "t", "", o)
		},
		"batch": func(to *event.Broker, id string, timeout time.Duration) (event.Receipt, error) {
			o := event.SendManyOptions{Timeout: timeout}
			return only(to.SendMany(context.Background(), "t", batch(id), o))
		},
		"sender": func(to *event.Broker, id string, timeout time.Duration) (event.Receipt, error) {
			o := event.SendOptions{ID: id, Partition: new(0)}
			return finish(timeout, func() (*event.Sender, error) { return to.StartSend("t", "", o, timeout) })
		},
		"sender of a batch": func(to *event.Broker, id string, timeout time.Duration) (event.Receipt, error) {
			return finish(timeout, func() (*event.Sender, error) { return to.StartSendMany("t", batch(id), timeout) })
		},
	} {
		t.Run(name, func(t *testing.T) { inWorld(t, func(t *testing.T, w *world) { test(t, w, send) }) })
	}
}

func TestSend_WithAnIDOutlastsAnOutage(t *testing.T) {
	forEachSend(t, func(t *testing.T, w *world, send idSend) {
		b, c := w.connect(Options{})
		c.dropsAnswers.Store(true)
		time.AfterFunc(10*time.Minute, func() { c.dropsAnswers.Store(false) })
		assert.Equal(t, event.Receipt{Offset: 0}, must(send(b, "answer lost", 20*time.Minute)))

		w.down.Store(true)
		time.AfterFunc(10*time.Minute, func() { w.down.Store(false) })
		assert.Equal(t, event.Receipt{Offset: 1}, must(send(b, "entry lost", event.Forever)))
		assert.EqualValues(t, 2, published(b))
	})
}

func TestSend_WithAnIDOutlastsAnOutageAfterItsWait(t *testing.T) {
	forEachSend(t, func(t *testing.T, w *world, send idSend) {
		b, _ := w.connect(Options{})
		must(b.CreateGroup("t", "g"))
		must(b.PublishMany("t", make([]event.Message, 2)))
		sent := later(func() error { return errorOf(send(b, "a", time.Hour)) })
		w.downAfterEntry.Store(true) // the sender learns of its room, but the log does not store its stop
		must(b.Seek("t", "g", 0, 1))
		time.Sleep(10 * time.Minute)
		assert.Empty(t, sent)
		w.down.Store(false)
		assert.NoError(t, <-sent)
		assert.EqualValues(t, 3, published(b))
	})
}

func TestSend_IsSafeToRepeatAfterItsTimeout(t *testing.T) {
	forEachSend(t, func(t *testing.T, w *world, send idSend) {
		b, c := w.connect(Options{})
		for offset, timeout := range []time.Duration{0, time.Minute} {
			id := fmt.Sprint(offset)
			c.dropsAnswers.Store(true)
			began := time.Now()
			require.ErrorIs(t, errorOf(send(b, id, timeout)), broker.ErrUnknownOutcome)
			assert.Equal(t, max(timeout, defaultTimeout), time.Since(began))
			c.dropsAnswers.Store(false)
			assert.Equal(t, event.Receipt{Offset: int64(offset), Duplicate: true}, must(send(b, id, 0)))
		}
	})
}

func TestSend_WithoutAnIDDoesNotWaitLonger(t *testing.T) {
	forEachSend(t, func(t *testing.T, w *world, send idSend) {
		b, _ := w.connect(Options{})
		w.down.Store(true)
		began := time.Now()
		require.ErrorIs(t, errorOf(send(b, "", time.Hour)), broker.ErrUnknownOutcome)
		assert.Equal(t, defaultTimeout, time.Since(began))
	})
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		w.down.Store(true)
		began := time.Now()
		_, err := b.SendMany(t.Context(), "t", []event.ProducerRecord{{ID: "a"}, {}},
			event.SendManyOptions{Timeout: time.Hour})
		require.ErrorIs(t, err, broker.ErrUnknownOutcome)
		assert.Equal(t, defaultTimeout, time.Since(began))
	})
}

// Every client sends every id, with a connection that gives up early, and repeats after each failure.
func TestSend_RepeatedByManyClientsHappensOnce(t *testing.T) {
	forEachSend(t, func(t *testing.T, w *world, send idSend) {
		const clients, ids = 3, 40
		worker, _ := w.connect(Options{Timeout: time.Hour, Lease: time.Hour})
		must(worker.SetIDWindow("t", event.MaxDelay))
		var senders []*event.Broker
		for range clients {
			b, _ := w.connect(Options{Timeout: attemptTime / 2})
			senders = append(senders, b)
		}
		must(worker.Serve("t", "g", func(context.Context, *event.HeldRecord) error { return nil },
			event.ServeOptions{}))
		w.lossy.Store(true)
		var threads sync.WaitGroup
		for _, to := range senders {
			threads.Go(func() {
				for id := 0; id < ids; {
					receipt, err := send(to, fmt.Sprint(id), roll(w.dice, 3*time.Second).Truncate(time.Second))
					if err == nil {
						assert.EqualValues(t, id, receipt.Offset)
						id++
					} else if !remote.IsOutage(err) && !assert.ErrorIs(t, err, broker.ErrFull) {
						return
					}
					time.Sleep(retryPause)
				}
			})
		}
		threads.Wait()
		w.lossy.Store(false)
		time.Sleep(time.Minute) // for all delayed messages
		assert.EqualValues(t, ids, published(worker))
	})
}

// The wait for the late answer uses up a part of the timeout, and the wait for room gets the rest.
func TestSend_HasOneTimeoutForTheAnswerAndForRoom(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		must(b.PublishMany("t", make([]event.Message, 2)))
		w.down.Store(true)
		time.AfterFunc(9*time.Minute, func() { w.down.Store(false) })
		began := time.Now()
		_, err := b.Send(t.Context(), "t", "", event.SendOptions{ID: "a", Partition: new(0), Timeout: 10 * time.Minute})
		assert.ErrorIs(t, err, broker.ErrFull)
		assert.Equal(t, 10*time.Minute, time.Since(began))
	})
}

// A binding stops a sender when its caller is interrupted, so that must not wait for the rest of the timeout.
func TestSender_StoppedEarlyDoesNotWaitLonger(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		must(b.PublishMany("t", make([]event.Message, 2)))
		s := must(b.StartSend("t", "", event.SendOptions{ID: "a", Partition: new(0)}, time.Hour))
		w.down.Store(true)
		began := time.Now()
		assert.ErrorIs(t, errorOf(s.Stop()), broker.ErrUnknownOutcome)
		assert.Equal(t, defaultTimeout, time.Since(began))
	})
}

// Otherwise a thread of a binding could not be interrupted in an outage.
func TestSender_WaitsForALateAnswerInPlaceOfItsStart(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		start := func(id string) *event.Sender {
			began := time.Now()
			s := must(b.StartSend("t", "", event.SendOptions{ID: id}, event.Forever))
			assert.Equal(t, defaultTimeout, time.Since(began))
			return s
		}
		w.down.Store(true)
		answered := start("a")
		w.down.Store(false)
		require.NoError(t, answered.Wait(t.Context()))
		assert.Equal(t, []event.Receipt{{}}, must(answered.Stop()))

		w.down.Store(true)
		stopped := start("b")
		began := time.Now()
		assert.ErrorIs(t, errorOf(stopped.Stop()), broker.ErrUnknownOutcome)
		assert.Zero(t, time.Since(began))
	})
}

// Otherwise the stop would wait out the outage, and nothing could interrupt it.
func TestSender_HasItsResultWhenItsWaitEnds(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		must(b.PublishMany("t", make([]event.Message, 2)))
		s := must(b.StartSend("t", "", event.SendOptions{ID: "a", Partition: new(0)}, event.Forever))
		must(b.CreateGroup("t", "skips"))
		for _, group := range must(b.Groups("t")) {
			must(b.Seek("t", group, 0, 1))
		}
		require.NoError(t, s.Wait(t.Context()))
		w.down.Store(true)
		assert.Equal(t, []event.Receipt{{Offset: 2}}, must(s.Stop()))
	})
}
