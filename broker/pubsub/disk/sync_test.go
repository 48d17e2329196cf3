package disk_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

func await(t *testing.T, condition func() bool) {
	t.Helper()
	require.Eventually(t, condition, time.Minute, time.Millisecond)
}

func TestOptions_SyncAndNoSync(t *testing.T) {
	path := newPath(t)
	_, err := disk.Open(path, disk.Options{Sync: true, NoSync: true})
	require.Equal(t, "NoSync", argumentOf(err))
	require.NoFileExists(t, path)
}

// The options decide which calls wait for the disk, each with one sync. Close always syncs (PS-15).
func TestOptions_WhatWaits(t *testing.T) {
	quiet(t)
	for _, options := range []disk.Options{{}, {Sync: true}, {NoSync: true}} {
		var d fakeDisk
		b := must(pubsub.New(pubsub.Options{MaxAttempts: 2, Journal: must(d.openQuiet(newPath(t), options))}))
		var result error
		handler := func(context.Context, pubsub.Message) error { return result }
		for _, c := range []struct {
			name      string
			isOutcome bool
			call      func()
		}{
			{"create", false, func() { must(b.CreateTopic("t")) }},
			{"subscribe", false, func() { check(b.Subscribe("t", "s", handler)) }},
			{"publish", false, func() { must(b.Publish("t", "a")) }},
			{"confirm", true, func() { must(b.Drain()) }},
			{"try to publish", false, func() { must(b.TryPublish("t", "b")) }},
			{"fail", true, func() { result = errors.New("no"); must(b.Drain()) }},
			{"dead letter", true, func() { must(b.Drain()) }},
			{"redeliver", false, func() { must(b.Redeliver("t", "s")) }},
			{"seek", false, func() { must(b.Seek("t", "s", 0)) }},
			{"unsubscribe", false, func() { must(b.Unsubscribe("t", "s")) }},
		} {
			before := d.count(flush)
			c.call()
			waits := options.Sync || (!options.NoSync && !c.isOutcome)
			require.Equal(t, waits, d.isSynced(), "%s with %+v", c.name, options)
			require.LessOrEqual(t, d.count(flush)-before, 1, "%s with %+v", c.name, options)
		}
		require.NoError(t, b.Close())
		require.True(t, d.isSynced())
	}
}

// A program's own journal that passes its calls on to a file is durable, too.
func TestOptions_WrappedJournal(t *testing.T) {
	var d fakeDisk
	wrapped := struct{ engine.Journal }{must(d.openQuiet(newPath(t), disk.Options{}))}
	b := must(pubsub.New(pubsub.Options{Journal: wrapped}))
	must(b.CreateTopic("t"))
	must(b.Publish("t", "a"))
	require.True(t, d.isSynced())
	require.NoError(t, b.Close())
}

// Changes that do not wait reach the disk without a later call.
func TestFlush(t *testing.T) {
	quiet(t)
	var d fakeDisk
	j := must(d.openSmall(newPath(t), disk.Options{NoSync: true}))
	path := newPath(t)
	for topics := 1; topics < 3; topics++ {
		require.NoError(t, j.CreateTopic(fmt.Sprint("t", topics), engine.TopicOptions{}))
		await(t, func() bool {
			var simulated simulatedDisk
			for _, e := range d.recorded() {
				simulated.take(e)
			}
			return len(must(loadFile(path, simulated.flushed))) == topics
		})
	}
	require.NoError(t, j.Close())
}

// A slowDisk holds its syncs on request.
type slowDisk struct {
	fakeDisk
	gate    atomic.Pointer[chan error]
	waiting atomic.Int32
}

func newSlowDisk() *slowDisk {
	d := &slowDisk{}
	d.before = func(e event) error {
		gate := d.gate.Load()
		if gate == nil || e.kind != flush {
			return nil
		}
		d.waiting.Add(1)
		defer d.waiting.Add(-1)
		return <-*gate
	}
	return d
}

// hold makes syncs wait until release is called. The first of them then has this result.
func (d *slowDisk) hold() (release func(error)) {
	gate := make(chan error, 1)
	d.gate.Store(&gate)
	return func(result error) {
		d.gate.Store(nil)
		gate <- result
		close(gate)
	}
}

// begin starts a call, and returns when it has written to the file.
func (d *slowDisk) begin(t *testing.T, calls *sync.WaitGroup, call func()) {
	writes := d.count(write)
	calls.Go(call)
	await(t, func() bool { return d.count(write) > writes && d.waiting.Load() == 1 })
}

// takeAll confirms the messages that are ready for a handler, and returns their offsets.
func takeAll(e *engine.Engine, w *engine.Worker) (offsets []int64) {
	next := func() (*engine.Delivery, error) { return w.Next(0, math.MaxInt) }
	if w == nil {
		walk := must(e.Drain())
		next = func() (*engine.Delivery, error) { return walk.Next(math.MaxInt) }
	}
	for d := must(next()); d != nil; d = must(next()) {
		for d != nil {
			offsets = append(offsets, d.Offset)
			d, _, _ = d.Confirm(math.MaxInt)
		}
	}
	return offsets
}

// While a sync runs, handlers get the earlier messages, but not the new ones. Publishers that arrive meanwhile share
// the next sync. If the sync fails, no handler ever gets these messages (PS-15).
func TestSlowSync(t *testing.T) {
	for _, dispatcher := range []engine.Dispatcher{engine.Synchronous, engine.Lanes, engine.Pool} {
		for _, result := range []error{nil, syscall.EIO} {
			d := newSlowDisk()
			e := must(engine.New(engine.Options{
				Dispatcher: dispatcher, Journal: must(d.openQuiet(newPath(t), disk.Options{})),
			}))
			must(e.CreateTopic("t", engine.TopicOptions{}))
			w := must(e.Subscribe("t", "s", nil, engine.SubscribeOptions{}))
			if dispatcher == engine.Pool {
				w = e.Pool()
			}
			must(e.TryPublish("t", "early"))
			flushes := d.count(flush)
			release := d.hold()
			var publishers sync.WaitGroup
			for range 4 {
				d.begin(t, &publishers, func() {
					_, err := e.TryPublish("t", "late")
					assert.ErrorIs(t, err, result)
				})
			}
			require.Equal(t, []int64{0}, takeAll(e, w))
			release(result)
			publishers.Wait()
			if result == nil {
				require.Equal(t, []int64{1, 2, 3, 4}, takeAll(e, w))
				require.Equal(t, 2, d.count(flush)-flushes)
			} else {
				require.Empty(t, takeAll(e, w))
				require.Equal(t, []string{"early"}, must(e.State())[0].Payloads)
			}
			e.Close()
			require.ErrorIs(t, e.CloseError(), result)
		}
	}
}

// Other changes count a message that waits for the disk as published.
func TestSlowSync_OtherChanges(t *testing.T) {
	quiet(t)
	d := newSlowDisk()
	path := newPath(t)
	e := must(engine.New(engine.Options{Dispatcher: engine.Pool, Journal: must(d.openQuiet(path, disk.Options{}))}))
	must(e.CreateTopic("t", engine.TopicOptions{Retain: 2}))
	must(e.Subscribe("t", "blocks", nil, engine.SubscribeOptions{Policy: engine.Block}))
	must(e.TryPublish("t", "0"))
	release := d.hold()
	var calls sync.WaitGroup
	d.begin(t, &calls, func() { must(e.TryPublish("t", "1")) })
	_, err := e.TryPublish("t", "2")
	require.ErrorIs(t, err, broker.ErrTimedOut, "the topic is full")
	require.Equal(t, []int64{0}, takeAll(e, e.Pool()))
	d.begin(t, &calls, func() { must(e.Publish("t", "2", time.Hour)) })
	_, err = e.TryPublish("t", "3")
	require.ErrorIs(t, err, broker.ErrTimedOut, "it would remove message 1")
	d.begin(t, &calls, func() { must(e.Subscribe("t", "new", nil, engine.SubscribeOptions{})) })
	d.begin(t, &calls, func() { must(e.Subscribe("t", "seeks", nil, engine.SubscribeOptions{})) })
	d.begin(t, &calls, func() { must(e.Seek("t", "seeks", 2)) })
	require.EqualValues(t, 3, must(e.Offset("t", "new")))
	require.NoError(t, disk.Backup(e, newPath(t)))
	calls.Go(func() {
		_, err := e.Seek("t", "new", 0)
		assert.Equal(t, "offset", argumentOf(err))
	})
	release(nil)
	calls.Wait()
	require.ElementsMatch(t, []int64{1, 2, 2}, takeAll(e, e.Pool()))
	must(e.TryPublish("t", "3"))
	require.Equal(t, []int64{3, 3, 3}, takeAll(e, e.Pool()))
	e.Close()
	require.NoError(t, e.CloseError())
}

// A publish that waits for the disk succeeds if the broker is closed meanwhile.
func TestSlowSync_Close(t *testing.T) {
	d := newSlowDisk()
	path := newPath(t)
	e := must(engine.New(engine.Options{Journal: must(d.openQuiet(path, disk.Options{}))}))
	must(e.CreateTopic("t", engine.TopicOptions{}))
	release := d.hold()
	var calls sync.WaitGroup
	for range 2 {
		d.begin(t, &calls, func() { must(e.TryPublish("t", "a")) })
	}
	calls.Go(e.Close)
	await(t, e.Closed)
	release(nil)
	calls.Wait()
	require.NoError(t, e.CloseError())
	j := open(t, path, disk.Options{})
	require.Len(t, must(j.Load())[0].Payloads, 2)
	require.NoError(t, j.Close())
}

// A subscription whose sync fails gets no handler.
func TestFailedSync_Subscribe(t *testing.T) {
	d := newSlowDisk()
	b := must(pubsub.New(pubsub.Options{Journal: must(d.openQuiet(newPath(t), disk.Options{}))}))
	must(b.CreateTopic("t"))
	release := d.hold()
	var calls sync.WaitGroup
	d.begin(t, &calls, func() {
		assert.ErrorIs(t, b.Subscribe("t", "s", printingHandler("s", false)), broker.ErrStorage)
	})
	release(syscall.EIO)
	calls.Wait()
	require.False(t, must(b.Status("t", "s")).Subscribed)
	require.ErrorIs(t, b.Close(), broker.ErrStorage)
}
