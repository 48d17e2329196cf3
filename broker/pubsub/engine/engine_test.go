package engine

import (
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"
	"unsafe"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// open returns an engine with the topic t.
func open(t *testing.T, o Options) *Engine {
	e, err := New(o)
	require.NoError(t, err)
	t.Cleanup(e.Close)
	made, err := e.CreateTopic("t", TopicOptions{})
	require.NoError(t, err)
	require.True(t, made)
	return e
}

func publish(t *testing.T, e *Engine, payload string) {
	t.Helper()
	_, err := e.TryPublish("t", payload)
	require.NoError(t, err)
}

func subscribe(t *testing.T, e *Engine, name string) *Worker {
	t.Helper()
	lane, err := e.Subscribe("t", name, name, SubscribeOptions{})
	require.NoError(t, err)
	return lane
}

func TestClose(t *testing.T) {
	j := &memoryJournal{}
	e := open(t, Options{Dispatcher: Pool, Journal: j})
	subscribe(t, e, "a")
	publish(t, e, "x")
	publish(t, e, "y")
	d, err := e.Pool().Next(0, 100)
	require.NoError(t, err)
	e.Close()
	require.True(t, e.Closed())
	select {
	case <-e.Done():
		t.Fatal("a delivery is not settled")
	default:
	}
	_, err = e.Pool().Next(0, 100)
	require.ErrorIs(t, err, broker.ErrClosed)
	stays, err := d.Settle(Confirmed, "")
	require.True(t, stays && err == nil)
	<-e.Done()
	require.Equal(t, 1, j.closed)
	require.EqualValues(t, 1, j.topics[0].Cursors[0].Progress.Next, "the delivery in progress counts")
}

// The journal is not called after it was closed (PS-08): memoryJournal would
// panic.
func TestCloseTwiceAtOnce(t *testing.T) {
	for range 200 {
		e := open(t, Options{Journal: &memoryJournal{}})
		const topics = 50
		for i := range topics {
			_, err := e.CreateTopic(fmt.Sprint("t", i), TopicOptions{})
			require.NoError(t, err)
		}
		var wg sync.WaitGroup
		publishing := make(chan struct{})
		wg.Go(func() {
			for i := 0; ; i++ {
				if _, err := e.TryPublish(fmt.Sprint("t", topics-1-i%topics), "x"); err != nil {
					assert.ErrorIs(t, err, broker.ErrClosed)
					return
				}
				if i == topics {
					close(publishing)
				}
			}
		})
		<-publishing
		for range 2 {
			wg.Go(func() {
				e.Close()
				<-e.Done()
			})
		}
		wg.Wait()
	}
}

func TestUnsubscribeLeavesNothingBehind(t *testing.T) {
	for _, o := range []Options{{}, {Dispatcher: Lanes}, {Dispatcher: Pool}} {
		e := open(t, o)
		subscribe(t, e, "stays")
		for range 100 {
			subscribe(t, e, "leaves")
			_, err := e.Unsubscribe("t", "leaves")
			require.NoError(t, err)
		}
		topic := e.topics["t"]
		require.LessOrEqual(t, len(topic.idle), 1)
		require.Len(t, topic.cursors, 1)
		require.NoError(t, e.checkIdle(nil, nil))
	}
}

// The C interface passes strings whose memory the caller reuses.
func TestNamesAreCopied(t *testing.T) {
	j := &memoryJournal{}
	e := open(t, Options{Journal: j})
	name := []byte("u")
	view := func() string { return unsafe.String(&name[0], len(name)) }
	_, err := e.CreateTopic(view(), TopicOptions{})
	require.NoError(t, err)
	name[0] = 'a'
	_, err = e.Subscribe("u", view(), nil, SubscribeOptions{})
	require.NoError(t, err)
	group := view()
	_, err = e.Subscribe("u", "b", nil, SubscribeOptions{Group: &group})
	require.NoError(t, err)
	name[0] = 'x'
	require.NoError(t, e.check())
	require.Equal(t, "u", j.topics[1].Name)
	require.Equal(t, j.state(), e.state())
	status, err := e.Status("u", "a")
	require.NoError(t, err)
	require.True(t, status.Subscribed)
}

func TestRoomError(t *testing.T) {
	e := open(t, Options{})
	subscribe(t, e, "a")
	publish(t, e, "payload")
	w, err := e.Drain()
	require.NoError(t, err)
	d, err := w.Next(len("t") + len("payload") - 1)
	require.EqualError(t, err, "the delivery takes 8 bytes")
	require.Nil(t, d)
	d, err = w.Next(8)
	require.NoError(t, err)
	require.Equal(t, "payload", d.Payload)
}

// End is called once, however the subscription ends.
func TestEnder(t *testing.T) {
	for name, end := range map[string]func(*Engine){
		"unsubscribe": func(e *Engine) { _, _ = e.Unsubscribe("r", "a") },
		"close":       (*Engine).Close,
		"disconnect": func(e *Engine) {
			for range 2 {
				_, _ = e.TryPublish("r", "x")
			}
			w, _ := e.Drain()
			_, _ = w.Next(100)
		},
	} {
		e := open(t, Options{})
		_, err := e.CreateTopic("r", TopicOptions{Retain: 1})
		require.NoError(t, err)
		var tag ender
		_, err = e.Subscribe("r", "a", &tag, SubscribeOptions{Policy: Disconnect})
		require.NoError(t, err)
		require.Zero(t, int(tag))
		end(e)
		require.Equal(t, 1, int(tag), name)
	}
}

// A failingSyncs journal stores each change, but its commits fail after the first one.
type failingSyncs struct {
	memoryJournal
	commits int
}

func (j *failingSyncs) DeferSyncs() (position func() int64, commit func(int64) error) {
	return func() int64 { return 0 }, func(int64) error {
		if j.commits++; j.commits > 1 {
			return errDisk
		}
		return nil
	}
}

// The host frees the handler of a Subscribe that fails, so End would free it twice.
func TestEnderIsNotCalledIfSubscribeFails(t *testing.T) {
	e := open(t, Options{Journal: &failingSyncs{}})
	var tag ender
	_, err := e.Subscribe("t", "a", &tag, SubscribeOptions{})
	require.ErrorIs(t, err, errDisk)
	e.Close()
	require.Zero(t, int(tag))
}

type ender int

func (e *ender) End() { *e++ }

// If a thread stops waiting just when it is woken, another one is woken.
func TestWakeUpIsNotLost(t *testing.T) {
	q := newQueue(2, false)
	_, _, first := q.tryTake(true, true)
	_, _, second := q.tryTake(true, true)
	q.push(&cursor{})
	<-second
	require.True(t, q.stopWaiting(second))
	<-first
	c, open, _ := q.tryTake(true, true)
	require.True(t, c != nil && open)
}

// The timer of a backoff that Drain has ended must not end the next backoff.
func TestBackoffTimerEndsOnlyItsOwnBackoff(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := open(t, Options{Dispatcher: Pool})
		subscribe(t, e, "a")
		publish(t, e, "x")
		fail := func() *time.Timer {
			d, err := e.Pool().Next(0, 100)
			require.NoError(t, err)
			_, err = d.Settle(Failed, "no")
			require.NoError(t, err)
			return d.cursor.retryTimer
		}
		first := fail()
		_, err := e.Drain()
		require.NoError(t, err)
		second := fail()
		first.Reset(0)
		synctest.Wait()
		require.Same(t, second, e.topics["t"].byName["a"].cursor.retryTimer)
	})
}

// With one worker, settling a delivery wakes a waiting thread.
func TestSettlingWakesAnotherThread(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := open(t, Options{Dispatcher: Pool, Workers: 1})
		subscribe(t, e, "a")
		subscribe(t, e, "b")
		publish(t, e, "x")
		first, err := e.Pool().Next(0, 100)
		require.NoError(t, err)
		taken := make(chan *Delivery)
		go func() {
			d, err := e.Pool().Next(time.Hour, 100)
			assert.NoError(t, err)
			taken <- d
		}()
		synctest.Wait()
		_, err = first.Settle(Confirmed, "")
		require.NoError(t, err)
		second := <-taken
		require.NotNil(t, second)
		require.Equal(t, "b", second.Tag)
		_, err = second.Settle(Confirmed, "")
		require.NoError(t, err)
	})
}

// A timer that has fired waits for the topic's lock. It must not find the next message in its delivery.
func TestConfirmLeavesADeliveryWhoseTimerHasFired(t *testing.T) {
	e, err := New(Options{Dispatcher: Pool, HandlerTimeout: time.Hour})
	require.NoError(t, err)
	defer e.Close()
	_, err = e.CreateTopic("t", TopicOptions{})
	require.NoError(t, err)
	_, err = e.Subscribe("t", "a", nil, SubscribeOptions{})
	require.NoError(t, err)
	for _, payload := range []string{"x", "y", "z"} {
		_, err = e.TryPublish("t", payload)
		require.NoError(t, err)
	}
	d, err := e.Pool().Next(0, 100)
	require.NoError(t, err)
	d.timeout.Stop()
	next, _, err := d.Confirm(100)
	require.NoError(t, err)
	_, hasExpired := d.expire("too late")
	require.False(t, hasExpired)
	require.Equal(t, "y", next.Payload)
	e.Close()
	next, _, err = next.Confirm(100)
	require.NoError(t, err)
	require.Nil(t, next, "a closed engine has no deliveries")
}

func TestConfirmLeavesALongMessageToNext_PS11(t *testing.T) {
	e, err := New(Options{Dispatcher: Pool, Workers: 1})
	require.NoError(t, err)
	defer e.Close()
	for _, payload := range []string{"x", "long"} {
		_, err = e.CreateTopic(payload, TopicOptions{})
		require.NoError(t, err)
		_, err = e.Subscribe(payload, "a", nil, SubscribeOptions{})
		require.NoError(t, err)
		for range 2 {
			_, err = e.TryPublish(payload, payload)
			require.NoError(t, err)
		}
	}
	d, err := e.Pool().Next(0, 2)
	require.NoError(t, err)
	next, _, err := d.Confirm(2)
	require.NoError(t, err)
	require.Nil(t, next)
	_, err = e.Pool().Next(0, 2)
	require.Equal(t, RoomError(8), err)
}
