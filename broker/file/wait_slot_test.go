package file

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/futex"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
)

// A waitingRoom is a file with the topics t and u, whose workers sleep in a [fakeKernel].
type waitingRoom struct {
	t        *testing.T
	path     string
	kernel   fakeKernel
	order    event.Order
	onThread bool
	sender   *event.Broker
	page     *sharedPage
	workers  []*waitingWorker
}

// A waitingWorker is a connection with one member.
type waitingWorker struct {
	name     string
	broker   *event.Broker
	client   *client
	consumer *event.Consumer
	cancel   context.CancelFunc
	taken    chan []event.ConsumerRecord // gets the result of a wait
}

// inWaitingRooms runs the test for each order, with waits of goroutines and of threads.
func inWaitingRooms(t *testing.T, test func(*testing.T, *waitingRoom), orders ...event.Order) {
	for _, order := range orders {
		for _, onThread := range []bool{false, true} {
			t.Run(fmt.Sprintf("by %v, on thread %t", order, onThread), func(t *testing.T) {
				test(t, newWaitingRoom(t, order, onThread))
			})
		}
	}
}

func newWaitingRoom(t *testing.T, order event.Order, onThread bool) *waitingRoom {
	r := &waitingRoom{t: t, path: tempPath(t), order: order, onThread: onThread}
	b, c := r.connect()
	r.sender = b
	r.page = c.shared
	must(b.Create("t", 3))
	must(b.Create("u", 3))
	return r
}

func (r *waitingRoom) connect() (*event.Broker, *client) {
	b, c := connect(r.t, r.path, Options{}, quiet(&fakeDisk{}))
	c.system = fakeSystem{c.system, &r.kernel, c}
	return b, c
}

func (r *waitingRoom) join(topic, group, name string) *waitingWorker {
	w := &waitingWorker{name: name, taken: make(chan []event.ConsumerRecord, 1)}
	w.broker, w.client = r.connect()
	must(w.broker.JoinWith(topic, group, name, event.Rules{Order: r.order}))
	w.consumer = must(must(w.broker.Topic(topic)).Consumer(group, name))
	r.workers = append(r.workers, w)
	return w
}

// joinBeside adds a second member to the connection of a worker.
func (r *waitingRoom) joinBeside(first *waitingWorker, topic, group, name string) *waitingWorker {
	w := &waitingWorker{name: name, broker: first.broker, client: first.client}
	w.taken = make(chan []event.ConsumerRecord, 1)
	must(w.broker.JoinWith(topic, group, name, event.Rules{Order: r.order}))
	w.consumer = must(must(w.broker.Topic(topic)).Consumer(group, name))
	return w
}

// waitBeside begins the wait of a second member.
func (r *waitingRoom) waitBeside(w *waitingWorker) {
	r.beginWait(w)
	r.awaitWatches(w.client, 2)
}

// wait begins a wait of each worker, one after the other. So the first worker gets the first free slot.
func (r *waitingRoom) wait(workers ...*waitingWorker) {
	for _, w := range workers {
		r.beginWait(w)
		r.awaitSleep(w)
	}
}

func (r *waitingRoom) beginWait(w *waitingWorker) {
	ctx, cancel := context.WithCancel(r.t.Context())
	w.cancel = cancel
	go func() {
		o := private.NextOptions{Timeout: event.Forever, BlockThread: r.onThread}
		taken, _ := private.Next(ctx, w.consumer, event.Taken{}, nil, 1, &o)
		w.taken <- taken.Records
	}()
}

// awaitSleep returns when the worker waits, and all threads of its connection sleep.
func (r *waitingRoom) awaitSleep(w *waitingWorker) {
	r.t.Helper()
	r.awaitWatches(w.client, 1)
}

// awaitWatches is awaitSleep for a connection with this many waits.
func (r *waitingRoom) awaitWatches(c *client, count int) {
	r.t.Helper()
	eventually(r.t, "the connection sleeps", func() bool {
		c.mu.Lock()
		defer c.mu.Unlock()
		threads := 1
		for _, w := range c.watchers.all {
			if !w.isAnnounced || w.when == 0 {
				return false
			}
			if w.sleepsInSlot() {
				threads++
			}
		}
		return len(c.watchers.all) == count && len(r.kernel.limitsOf(c)) == threads
	})
}

// woken returns a worker's name for each wake-up since the last call.
func (r *waitingRoom) woken() (names []string) {
	r.kernel.locked(func() {
		for _, c := range r.kernel.woken {
			names = append(names, r.workers[slices.IndexFunc(r.workers, func(w *waitingWorker) bool {
				return w.client == c
			})].name)
		}
		r.kernel.woken = nil
	})
	return names
}

// take returns the record with which the worker's wait ends.
func (r *waitingRoom) take(w *waitingWorker) *event.ConsumerRecord {
	r.t.Helper()
	records := receive(r.t, w.taken, w.name+" gets a record")
	require.Len(r.t, records, 1)
	return &records[0]
}

func (w *waitingWorker) ack(record *event.ConsumerRecord) {
	must(w.consumer.Next(context.Background(), []event.Settlement{record.Settle(event.Ack)}, 0))
}

func receive[T any](t *testing.T, from <-chan T, what string) (value T) {
	t.Helper()
	select {
	case value = <-from:
	case <-time.After(time.Minute):
		require.FailNow(t, "timed out", what)
	}
	return value
}

func sessionsInSlots(page *sharedPage) (sessions []uint32) {
	for i := range page.slots {
		if owner := page.slots[i].owner.Load(); owner != 0 {
			sessions = append(sessions, owner&^woken)
		}
	}
	return sessions
}

func TestWaitSlot_ARecordWakesOneConnection(t *testing.T) {
	inWaitingRooms(t, func(t *testing.T, r *waitingRoom) {
		members := []*waitingWorker{r.join("t", "g", "a"), r.join("t", "g", "b"), r.join("t", "g", "c")}
		r.join("u", "g", "other-topic")
		r.join("t", "paused", "paused")
		must(r.sender.Pause("t", "paused"))
		must(r.sender.JoinWith("t", "other-group", "m", event.Rules{Order: r.order}))
		r.wait(r.workers...)
		for partition := range 3 {
			must(r.sender.Publish("t", partition, "x"))
			taker := members[partition]
			if r.order == event.ByKey {
				taker = members[0] // always the same, so that the others need not replay
			}
			taker.ack(r.take(taker))
			r.wait(taker)
			require.Equal(t, []string{taker.name}, r.woken())

			for _, outcome := range []event.Outcome{event.Release, event.Ack} {
				record := must(r.sender.NextAt("t", "other-group", "m", nil, 1, time.Now())).Records[0]
				must(r.sender.SettleWith("t", "other-group", "m", record.Settle(outcome), "", time.Now()))
			}
			require.Empty(t, r.woken(), "by the calls of another group")
		}
	}, event.ByPartition, event.ByKey)
}

// Otherwise a process with many threads would take all records.
func TestWaitSlot_TheConnectionWithTheFewestRecordsIsWoken(t *testing.T) {
	inWaitingRooms(t, func(t *testing.T, r *waitingRoom) {
		a, b, c := r.join("t", "g", "a"), r.join("t", "g", "b"), r.join("t", "g", "c")
		r.wait(a, b, c)
		give := func(w *waitingWorker) *event.ConsumerRecord {
			must(r.sender.Publish("t", 0, "x"))
			require.Equal(t, []string{w.name}, r.woken())
			return r.take(w)
		}
		for _, w := range []*waitingWorker{a, b, c, a, b} {
			give(w)
			r.wait(w)
		}
		c.ack(give(c))
		r.wait(c)
		give(c)
	}, event.ByKey)
}

// One call makes three records available, but wakes only one connection.
func TestWaitSlot_AWokenConnectionWakesTheNext(t *testing.T) {
	inWaitingRooms(t, func(t *testing.T, r *waitingRoom) {
		r.wait(r.join("t", "g", "a"), r.join("t", "g", "b"), r.join("t", "g", "c"), r.join("t", "g", "d"))
		must(r.sender.PublishMany("t", make([]event.Message, 3)))
		for _, w := range r.workers[:3] {
			r.take(w)
		}
		assert.Equal(t, []string{"a", "b", "c"}, r.woken())
	}, event.ByKey)
}

// Only one connection knows when the record is due.
func TestWaitSlot_AnAbandonedWaitPassesADelayedRecordOn(t *testing.T) {
	inWaitingRooms(t, func(t *testing.T, r *waitingRoom) {
		first, second := r.join("t", "g", "first"), r.join("t", "g", "second")
		r.wait(first, second)
		must(r.sender.Send(t.Context(), "t", "x", event.SendOptions{Delay: time.Hour}))
		r.awaitSleep(first)
		require.NotContains(t, r.woken(), second.name)
		first.cancel()
		require.Empty(t, receive(t, first.taken, "the wait ends"))
		assert.Contains(t, r.woken(), second.name)
	}, event.ByKey)
}

// Only the first watch of the closing connection knows when the record is due.
func TestWaitSlot_ACloseHandsItsTimerOn(t *testing.T) {
	r := newWaitingRoom(t, event.ByKey, false)
	first, other := r.join("t", "g", "first"), r.join("t", "g", "other")
	second := r.joinBeside(first, "t", "g", "second")
	r.wait(first, other)
	r.waitBeside(second)
	must(r.sender.Send(t.Context(), "t", "x", event.SendOptions{Delay: time.Hour}))
	r.awaitWatches(first.client, 2)
	require.NotContains(t, r.woken(), other.name)
	first.client.beginClose() // so that the test chooses the order in which the waits end
	for _, w := range []*waitingWorker{first, second} {
		w.cancel()
		require.Empty(t, receive(t, w.taken, "the wait ends"))
	}
	assert.Contains(t, r.woken(), other.name)
}

// The listener that the first group has woken does not sleep when the second group needs it.
func TestWaitSlot_ARecordForTwoGroupsWakesOneConnection(t *testing.T) {
	r := newWaitingRoom(t, event.ByKey, false)
	a, b := r.join("t", "g", "a"), r.join("t", "g", "b")
	a2, b2 := r.joinBeside(a, "t", "h", "a"), r.joinBeside(b, "t", "h", "b")
	r.wait(a, b)
	r.waitBeside(a2)
	r.waitBeside(b2)
	a.client.mu.Lock() // holds the listener up
	must(r.sender.Publish("t", 0, "x"))
	woken := r.woken()
	a.client.mu.Unlock()
	require.Equal(t, []string{"a"}, woken)
	r.take(a)
	r.take(a2)
}

// Two members of a connection share a slot. The second begins to wait just before the thread of the first sleeps.
func TestWaitSlot_AnotherWaitDoesNotUndoTheEndOfAWait(t *testing.T) {
	if !futex.Supported || newTuning().portable {
		t.Skip("only a goroutine sleeps in a slot")
	}
	r := newWaitingRoom(t, event.ByKey, true)
	w := r.join("t", "g", "first")
	must(w.broker.JoinWith("t", "g", "second", event.Rules{Order: event.ByKey}))
	second := must(must(w.broker.Topic("t")).Consumer("g", "second"))
	isLate, goesOn := make(chan struct{}), make(chan struct{})
	r.kernel.onSlotSleep = func() {
		close(isLate)
		<-goesOn
	}
	r.beginWait(w)
	receive(t, isLate, "the thread is about to sleep")
	w.cancel()
	eventually(t, "its slot is woken", r.page.slots[0].isWoken)
	go func() { _, _ = second.Next(t.Context(), nil, 1) }()
	eventually(t, "the second member waits", func() bool {
		w.client.mu.Lock()
		defer w.client.mu.Unlock()
		return len(w.client.watchers.all) == 2 && w.client.watchers.all[1].isAnnounced
	})
	close(goesOn)
	assert.Empty(t, receive(t, w.taken, "the cancelled wait ends"))
}

// Only a check finds a dead process, whose partitions and records the others must take over.
func TestWatchdog_IsReplacedWithinHalfASecond(t *testing.T) {
	r := newWaitingRoom(t, event.ByPartition, false)
	w := r.join("t", "g", "m")
	r.wait(w)
	for _, age := range []time.Duration{0, checkInterval, 3 * checkInterval / 2, 3 * checkInterval} {
		r.page.watchdog.last.Store(time.Now().Add(-age).UnixNano()) // the last check of a watchdog that has died
		r.kernel.check(w.client)
		r.awaitSleep(w)
		assert.Less(t, age+slices.Min(r.kernel.limitsOf(w.client)), time.Second/2, "after %v", age)
	}
}

// A slot that is woken already gets no further wake-up, so its connection must catch up after it has cleared the mark.
func TestWaitSlot_ARecordDuringAReplayIsNotMissed(t *testing.T) {
	inWaitingRooms(t, func(t *testing.T, r *waitingRoom) {
		w := r.join("t", "g", "m")
		r.wait(w)
		r.stop(w)
		must(r.sender.Send(t.Context(), "t", "later", event.SendOptions{Delay: time.Hour}))
		r.page.reaped.Store(0) // so the worker checks for dead processes just after its replay
		r.kernel.locked(func() { r.kernel.onProbe = func() { must(r.sender.Publish("t", 0, "x")) } })
		r.kernel.locked(func() { r.kernel.stopped = nil })
		inSlot := slices.Max(r.kernel.limitsOf(w.client)) // of the caller's thread, or else of the listener
		r.kernel.end(func(s *fakeSleeper) bool { return s.limit == inSlot })
		assert.Equal(t, "x", r.take(w).Payload)
	}, event.ByPartition, event.ByKey)
}

// takeAllSlots leaves no slot to the workers.
func (r *waitingRoom) takeAllSlots() {
	for range r.page.slots {
		r.page.takeSlot(firstSession)
	}
}

func TestSlotless_ARecordWakesOnlyTheConnectionsOfItsGroup(t *testing.T) {
	inWaitingRooms(t, func(t *testing.T, r *waitingRoom) {
		r.takeAllSlots()
		w := r.join("t", "g", "m")
		for i := range 10 {
			r.join("u", fmt.Sprint("g", i), "idle")
		}
		r.wait(r.workers...)
		for range 3 {
			must(r.sender.Publish("t", 0, "x"))
			w.ack(r.take(w))
			r.wait(w)
			require.Equal(t, []string{"m"}, slices.Compact(r.woken()))
		}
	}, event.ByPartition, event.ByKey)
}

// A wake-up time names only the connection that has joined the member.
func TestSlotless_ARecordWakesAConnectionThatUsesTheMemberOfAnother(t *testing.T) {
	inWaitingRooms(t, func(_ *testing.T, r *waitingRoom) {
		r.takeAllSlots()
		r.join("t", "g", "m")
		w := r.join("u", "g", "guest")
		w.consumer = must(must(w.broker.Topic("t")).Consumer("g", "m"))
		r.wait(w)
		must(r.sender.Publish("t", 0, "x"))
		r.take(w)
	}, event.ByPartition, event.ByKey)
}

// The first worker has the only slot, and does not run after its wake-up.
func TestSlotless_AConnectionTakesTheRecordOfAnother(t *testing.T) {
	for name, rescue := range map[string]func(r *waitingRoom, first, second *waitingWorker){
		"if the wait is abandoned": func(_ *waitingRoom, first, _ *waitingWorker) { first.cancel() },
		"with its next check": func(r *waitingRoom, _, second *waitingWorker) {
			r.page.reaped.Store(time.Now().UnixNano()) // as in a busy file
			r.kernel.check(second.client)
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := newWaitingRoom(t, event.ByKey, false)
			first, second := r.join("t", "g", "first"), r.join("t", "g", "second")
			r.wait(first)
			r.takeAllSlots()
			r.wait(second)
			r.kernel.locked(func() { r.kernel.swallows = true })
			must(r.sender.Publish("t", 0, "x"))
			require.Empty(t, r.woken())
			rescue(r, first, second)
			assert.Equal(t, "x", r.take(second).Payload)
		})
	}
}

// The first worker does not run after its wake-up.
func TestWaitSlot_AnotherConnectionTakesTheRecord(t *testing.T) {
	for name, rescue := range map[string]func(r *waitingRoom, first, second *waitingWorker){
		"if the wait is abandoned": func(_ *waitingRoom, first, _ *waitingWorker) { first.cancel() },
		"with its next check": func(r *waitingRoom, _, second *waitingWorker) {
			time.Sleep(3 * wakeUpLatency)
			r.page.reaped.Store(time.Now().UnixNano()) // as in a busy file
			r.kernel.check(second.client)
		},
		"with the next record": func(r *waitingRoom, _, _ *waitingWorker) {
			time.Sleep(2 * wakeUpLatency)
			must(r.sender.Publish("t", 0, "y"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := newWaitingRoom(t, event.ByKey, false)
			first, second := r.join("t", "g", "first"), r.join("t", "g", "second")
			r.wait(first, second)
			r.kernel.locked(func() { r.kernel.swallows = true })
			must(r.sender.Publish("t", 0, "x"))
			require.Empty(t, r.woken())
			rescue(r, first, second)
			assert.Equal(t, "x", r.take(second).Payload)
		})
	}
}

func TestWaitSlot_AStoppedConnectionIsPassedOver(t *testing.T) {
	inWaitingRooms(t, func(t *testing.T, r *waitingRoom) {
		first, second := r.join("t", "g", "first"), r.join("t", "g", "second")
		r.wait(first, second)
		resume := r.stop(first)
		must(r.sender.Publish("t", 0, "x"))
		r.take(second)

		resume()
		r.awaitSleep(first)
		must(r.sender.Publish("t", 0, "y"))
		assert.Equal(t, "y", r.take(first).Payload)
	}, event.ByKey)
}

// stop stops the threads of a worker that sleeps. The signal that resumes a process also ends its sleeps.
func (r *waitingRoom) stop(w *waitingWorker) (resume func()) {
	r.kernel.locked(func() { r.kernel.stopped = w.client })
	resume = func() {
		r.kernel.locked(func() { r.kernel.stopped = nil })
		r.kernel.end(func(s *fakeSleeper) bool { return s.client == w.client })
	}
	r.t.Cleanup(resume)
	return resume
}

// A check replays if it is time to check for dead processes. A slow round may reach that time, and is then repeated.
func TestWaitSlot_AnIdleWorkerDoesNotReplayOtherTopics(t *testing.T) {
	inWaitingRooms(t, func(t *testing.T, r *waitingRoom) {
		idle := r.join("u", "g", "idle")
		r.wait(idle)
		for round := 0; ; round++ {
			require.Less(t, round, 1000, "each check replays")
			must(r.sender.Publish("t", 0, "x"))
			r.kernel.check(idle.client)
			r.awaitSleep(idle)
			idle.client.mu.Lock()
			isBehind := idle.client.local.at < r.page.end.Load()
			idle.client.mu.Unlock()
			if isBehind {
				break
			}
		}
		must(r.sender.Publish("u", 0, "x"))
		r.take(idle)
	}, event.ByPartition, event.ByKey)
}

func TestWaitSlot_IsFreedWhenItsConnectionEnds(t *testing.T) {
	inWaitingRooms(t, func(t *testing.T, r *waitingRoom) {
		closes, fails := r.join("t", "g", "closes"), r.join("t", "g", "fails")
		dies, stays := r.join("t", "g", "dies"), r.join("t", "g", "stays")
		r.wait(r.workers...)
		require.Len(t, sessionsInSlots(r.page), 4)
		require.NoError(t, closes.broker.Close())
		require.NotContains(t, sessionsInSlots(r.page), closes.client.session)

		r.stop(fails) // so that neither its threads nor a search for dead processes free the slot
		fails.client.mu.Lock()
		_ = fails.client.end(broker.ErrStorage)
		fails.client.mu.Unlock()
		require.NotContains(t, sessionsInSlots(r.page), fails.client.session)
		r.kernel.end(func(s *fakeSleeper) bool { return s.client == fails.client })

		eventually(t, "the failed connection leaves", func() bool {
			return len(must(r.sender.Describe("t")).Groups[0].Members) == 2
		})
		r.awaitSleep(dies)
		r.stop(dies)
		dies.client.releaseLocks()
		eventually(t, "the slot of the dead process is free", func() bool {
			must(r.sender.Topics())
			return slices.Equal(sessionsInSlots(r.page), []uint32{stays.client.session})
		})
	}, event.ByKey)
}

// A wake-up needs the page that is gone. Without Close, only the check can notice that, so it keeps its limit.
func TestWaitSlot_AWaitEndsAfterTheLockFileWasTruncated(t *testing.T) {
	if !osfile.RenamesOpenFiles {
		t.Skip("Windows refuses to truncate the lock file")
	}
	for _, onThread := range []bool{false, true} {
		t.Run(fmt.Sprint("by itself, on thread ", onThread), func(t *testing.T) {
			_, service, waited := truncateDuringWaits(t, onThread, time.Second)
			_ = receive(t, waited, "the wait ends")
			require.ErrorContains(t, receive(t, service, "the service ends"), "changed its lock file")
		})
		t.Run(fmt.Sprint("by Close, on thread ", onThread), func(t *testing.T) {
			b, service, waited := truncateDuringWaits(t, onThread, checkInterval)
			closed := make(chan error)
			go func() { closed <- b.Close() }()
			require.ErrorIs(t, receive(t, closed, "Close returns"), broker.ErrStorage)
			_ = receive(t, waited, "the wait ends")
			_ = receive(t, service, "the service ends")
		})
	}
}

// truncateDuringWaits returns a connection with a [noTimeoutSystem], and the future errors of a service and of a Next.
func truncateDuringWaits(t *testing.T, onThread bool, shortest time.Duration) (_ *event.Broker, _, _ <-chan error) {
	path := tempPath(t)
	b, c := connect(t, path, Options{Logger: slog.New(slog.DiscardHandler)}, quiet(&fakeDisk{}))
	c.system = noTimeoutSystem{c.system, shortest}
	must(b.Create("t", 1))
	consumer := must(must(b.Topic("t")).Join("other", "m"))
	s, _ := serveLogged(t, b, succeed)
	service, waited := make(chan error, 1), make(chan error, 1)
	go func() { service <- s.Wait(context.Background()) }()
	go func() {
		o := private.NextOptions{Timeout: event.Forever, BlockThread: onThread}
		_, err := private.Next(context.Background(), consumer, event.Taken{}, nil, 1, &o)
		waited <- err
	}()
	eventually(t, "both wait", func() bool {
		return len(sessionsInSlots(c.shared)) == 2 && c.shared.queueOf(c.session).sleeper.Load() != 0
	})
	require.NoError(t, os.Truncate(path+"-lock", 0))
	return b, service, waited
}
