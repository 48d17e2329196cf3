package file

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/internal/simulated"
)

// A sampleWriter makes the calls of the samples. It needs the clock of package synctest.
type sampleWriter struct {
	t       *testing.T
	path    string
	options Options
	tuning  tuning
	brokers []*event.Broker

	diskFails atomic.Bool // see [failingDevice]
}

// A sampleClient can make calls that otherwise need a fault.
type sampleClient struct {
	*client
	detour func(call []byte)        // takes the next call, unless it is nil
	edit   func(call []byte) []byte // changes each call, unless it is nil
}

func (c *sampleClient) Call(ctx context.Context, call []byte, keepTrying bool) ([]byte, error) {
	return c.Do(ctx, &remote.Request{Call: call, KeepTrying: keepTrying})
}

func (c *sampleClient) Do(ctx context.Context, r *remote.Request) ([]byte, error) {
	if c.edit != nil {
		r.Call = c.edit(r.Call)
	}
	if detour := c.detour; detour != nil {
		c.detour = nil
		return nil, c.step(func() error {
			detour(bytes.Clone(r.Call))
			return errors.New("no answer")
		})
	}
	return c.client.Do(ctx, r)
}

// Watch makes no system call, because that would stop the clock.
func (*sampleClient) Watch(ctx context.Context, _ []byte) error {
	<-ctx.Done()
	return ctx.Err()
}

func (c *sampleClient) step(do func() error) error { return c.lockedUntil(context.Background())(do) }

func newSampleWriter(t *testing.T, tuned tuning) *sampleWriter {
	simulated.ConnectionsAreProcesses = true // because each is killed alone
	t.Cleanup(func() { simulated.ConnectionsAreProcesses = false })
	w := &sampleWriter{t: t, path: tempPath(t), tuning: tuned}
	w.options = Options{Capacity: 16, MaxPayload: 5000, Binary: new(true), MaxBytes: 65_000}
	w.options.Logger = slog.New(slog.DiscardHandler)
	w.tuning.delay = time.Hour // so that no maintenance changes the file meanwhile
	w.tuning.retired = math.MaxInt64
	w.tuning.wrap = func(d device) device { return failingDevice{fakeDevice{d, &fakeDisk{}}, &w.diskFails} }
	return w
}

// writeSample returns with open connections, so a copy of the file looks as if its processes were killed.
func writeSample(t *testing.T, tuned tuning) *sampleWriter {
	w := newSampleWriter(t, tuned)
	b, c := w.connect()
	w.fill(b)
	w.fillWindows(b)
	w.delay(b)
	w.fillIDs(b)
	w.fillHistory(b)
	w.fillTickets(b)
	w.fillTimers(b)
	w.fillScans(b)
	require.NoError(t, c.step(c.endJournal)) // the following calls find their records and dead letters in blocks
	require.NoError(t, c.advanceHeader(c.step))
	for _, calls := range []func(*event.Broker){
		w.quarantine, w.poll, w.removeDeadLetters, w.crash, w.handOver, w.workByKey, w.delayMore, w.useIDs, w.pause,
		w.repair, w.shedHistory, w.sendBatches, w.expireSend, w.waitForRoom, w.replay, w.endTickets, w.endTimers,
		w.retryByTime, w.loseRetriers, w.killAfterStops, w.loseOverdueHandlers, w.makePrimeSuspects,
		w.correctRejected, w.replayBeyondCapacity, w.holdHistories, w.setClockBack,
	} {
		time.Sleep(time.Second)
		calls(b)
	}
	return w
}

// killedAndClosed returns the file before and after it has closed all connections.
func (w *sampleWriter) killedAndClosed() (killed, closed []byte) {
	killed = must(os.ReadFile(w.path))
	for _, b := range w.brokers {
		require.NoError(w.t, b.Close())
	}
	return killed, must(os.ReadFile(w.path))
}

// allForms is killedAndClosed with a backup in between.
func (w *sampleWriter) allForms() (killed, backup, closed []byte) {
	killed = must(os.ReadFile(w.path))
	require.NoError(w.t, w.brokers[0].Backup(w.path+".backup"))
	_, closed = w.killedAndClosed()
	return killed, must(os.ReadFile(w.path + ".backup")), closed
}

func (w *sampleWriter) connect() (*event.Broker, *sampleClient) {
	_, c := connect(w.t, w.path, w.options, w.tuning)
	wrapped := &sampleClient{client: c}
	b := private.NewRemote(wrapped, c.settings.Limits)
	w.brokers = append(w.brokers, b)
	w.t.Cleanup(func() { _ = b.Close() })
	return b, wrapped
}

// callWithoutArguments makes a call that only a connection itself makes, from a new connection.
func (w *sampleWriter) callWithoutArguments(operation string) {
	_, c := w.connect()
	var call []byte
	require.NoError(w.t, c.step(func() error {
		call = c.local.machine.ShedHistory()
		return nil
	}))
	call = bytes.Replace(call, codec.Latest.Append(nil, "shed_history"), codec.Latest.Append(nil, operation), 1)
	must(c.Call(w.t.Context(), call, false))
}

// fillDiskOnce makes the next call act as on a full disk. Its caller gets an error in place of the result.
func (w *sampleWriter) fillDiskOnce(c *sampleClient) {
	c.detour = func(call []byte) {
		_, _, err := c.change(&entry{callFrame, remote.Entry{
			Session: remote.Session(c.session),
			Time:    time.Now(),
			Level:   codec.Latest,
			NoRoom:  true,
			Call:    call,
		}})
		require.NoError(w.t, err)
	}
}

func (w *sampleWriter) create(b *event.Broker, topic string, partitions, records int) {
	must(b.Create(topic, partitions))
	must(b.CreateGroup(topic, "work"))
	var messages []event.Message
	for n := range records {
		messages = append(messages, event.Message{Partition: n % partitions, Payload: fmt.Sprint(topic, " ", n)})
	}
	must(b.PublishMany(topic, messages))
}

// take returns the next records of a member of the group "work".
func (w *sampleWriter) take(b *event.Broker, topic, member string, count int) []event.ConsumerRecord {
	records := must(b.NextAt(topic, "work", member, nil, count, time.Now())).Records
	require.Len(w.t, records, count)
	return records
}

func (w *sampleWriter) settle(b *event.Broker, member string, r event.ConsumerRecord, outcome event.Outcome, want int) {
	require.Equal(w.t, want, must(b.SettleWith(r.Topic, "work", member, r.Settle(outcome),
		fmt.Sprint("no route für ", r.Offset), time.Time{})))
}

const orders = "orders.eu"

func (w *sampleWriter) fill(b *event.Broker) {
	w.create(b, orders, 3, 0)
	must(b.CreateGroup(orders, "audit"))
	must(b.CreateGroup(orders, "obsolete"))
	for n := range 33 {
		must(b.Send(w.t.Context(), orders, fmt.Sprint("order ", n, "\xff\x00ä", strings.Repeat(".", n*n%100)),
			event.SendOptions{
				Key:     fmt.Sprint("customer ", n),
				Headers: []event.Header{{Name: "n", Value: fmt.Sprint(n)}},
			}))
	}
	must(b.JoinWith(orders, "work", "first", event.Rules{MaxAttempts: 1}))
	for range 18 {
		w.settle(b, "first", w.take(b, orders, "first", 1)[0], event.Fail, event.DeadLettered)
	}
	must(b.Redeliver(orders, "work", event.Deliveries(must(b.Failures(orders, "work"))[:9])))
	must(b.Create("empty", 2))
}

func (w *sampleWriter) poll(b *event.Broker) {
	must(b.Publish(orders, 0, "\x89PNG\r\n\x1a\n"))
	must(b.Publish(orders, 1, ""))
	for _, o := range []event.SendOptions{{}, {}, {Key: "customer 1"}, {Partition: new(2), Time: time.Unix(1e9, 0)}} {
		must(b.Send(w.t.Context(), orders, "日本語", o))
	}
	must(b.Seek(orders, "audit", 0, 4))
	must(b.Join(orders, "audit", "poller"))
	polled := must(b.Poll(orders, "audit", "poller", 3))
	must(b.Ack(orders, "audit", "poller", polled[0].Partition, polled[0].Offset))
	must(b.Retry(orders, "audit", "poller", polled[1].Partition, polled[1].Offset))
	must(b.AckMany(orders, "audit", "poller",
		[]event.Position{{Partition: polled[2].Partition, Offset: polled[2].Offset}}))
	must(b.Poll(orders, "audit", "poller", 1))
	must(b.Join(orders, "audit", "second"))
	must(b.DeleteGroup(orders, "obsolete"))
}

func (w *sampleWriter) removeDeadLetters(b *event.Broker) {
	listed := event.Deliveries(must(b.Failures(orders, "work")))
	must(b.Discard(orders, "work", []int64{listed[1], listed[4], listed[8]}))
	must(b.Redeliver(orders, "work", listed[2:4]))
	again := w.take(b, orders, "first", 3)
	w.settle(b, "first", again[0], event.Ack, event.Settled)
	w.settle(b, "first", again[1], event.Reject, event.Settled)
	w.settle(b, "first", again[2], event.Release, event.Settled)
	must(b.Leave(orders, "work", "first"))
}

// crash makes four suspects, of which one was a dead letter before. The second crash makes a suspect a dead letter,
// and the recovery of the sample does the same with another suspect.
func (w *sampleWriter) crash(b *event.Broker) {
	w.create(b, "jobs", 4, 8)
	for i, count := range []int{4, 1, 1} {
		worker, c := w.connect()
		must(worker.JoinWith("jobs", "work", "worker", event.Rules{MaxAttempts: 2}))
		taken := w.take(worker, "jobs", "worker", count)
		if i == 0 {
			w.settle(worker, "worker", taken[3], event.Reject, event.Settled)
			must(worker.Redeliver("jobs", "work", []int64{taken[3].Delivery}))
			w.take(worker, "jobs", "worker", 1)
		}
		if i < 2 {
			kill(worker, c.client)
			time.Sleep(time.Second)
		}
	}
}

// handOver ends two hand-overs. A third stays open; by the rules of its holder, the recovery makes a suspect.
func (w *sampleWriter) handOver(b *event.Broker) {
	w.create(b, "mails", 5, 15)
	rules := event.Rules{
		MaxAttempts: 2,
		Backoff:     50 * time.Minute,
		MaxBackoff:  time.Hour,
		Jitter:      true,
		HandOver:    time.Minute,
	}
	leaver, c := w.connect()
	must(leaver.JoinWith("mails", "work", "leaver", rules))
	w.take(leaver, "mails", "leaver", 5)
	require.NoError(w.t, c.leave(w.t.Context())) // it dies during Close, before the checkpoint
	kill(leaver, c.client)

	must(b.JoinWith("mails", "work", "old", rules))
	taken := w.take(b, "mails", "old", 5)
	next, c := w.connect()
	must(next.JoinWith("mails", "work", "new", event.Rules{})) // gets the even partitions
	w.settle(b, "old", taken[0], event.Ack, event.Settled)
	w.settle(b, "old", taken[1], event.Fail, event.Settled)
	must(b.NextAt("mails", "work", "old", []event.Settlement{{Partition: 3, Delivery: taken[3].Delivery,
		Outcome: event.Retry, Rest: 7 * time.Minute}}, 0, time.Now()))
	w.settle(b, "old", taken[4], event.Ack, event.Settled)

	taken = w.take(next, "mails", "new", 2)
	w.fillDiskOnce(c)
	_, _ = next.NextAt("mails", "work", "new", []event.Settlement{taken[0].Settle(event.Reject)}, 0, time.Now())
	c.detour = func(call []byte) { // as after a timeout: the connection gives back what the call takes
		c.pending = append(c.pending, call)
		require.NoError(w.t, c.prepare(time.Now()))
	}
	_, _ = next.NextAt("mails", "work", "new", []event.Settlement{taken[1].Settle(event.Ack)}, 1, time.Now())
}

var byKey = event.Rules{MaxAttempts: 3, Backoff: 20 * time.Minute, Order: event.ByKey}

// sendKeys sends a record for each letter, which is its key. The record of a space has no key.
func (w *sampleWriter) sendKeys(b *event.Broker, topic, keys string) {
	var records []event.ProducerRecord
	for n, key := range strings.Split(keys, "") {
		records = append(records, event.ProducerRecord{
			Payload: fmt.Sprint(key, n, " of ", keys),
			Key:     strings.TrimSpace(key),
			Headers: []event.Header{{Name: "n", Value: fmt.Sprint(n)}},
		})
	}
	must(b.SendMany(w.t.Context(), topic, records, event.SendManyOptions{}))
}

// fillWindows leaves heads of keys that are in a back-off, are in flight and were dead letters, and the records behind
// them.
func (w *sampleWriter) fillWindows(b *event.Broker) {
	must(b.Create("carts", 2))
	must(b.CreateGroup("carts", "work", event.ByKey))
	w.sendKeys(b, "carts", "aabacbd ea")
	must(b.JoinWith("carts", "work", "keyed", byKey))
	taken := w.take(b, "carts", "keyed", 6)
	w.settle(b, "keyed", taken[0], event.Fail, event.Settled)
	w.settle(b, "keyed", taken[1], event.Reject, event.Settled)
	w.settle(b, "keyed", taken[2], event.Reject, event.Settled)
	must(b.Redeliver("carts", "work", []int64{taken[1].Delivery, taken[2].Delivery}))
	w.take(b, "carts", "keyed", 1)
}

// workByKey goes on with the windows of [sampleWriter.fillWindows], and loses a member that has records.
func (w *sampleWriter) workByKey(b *event.Broker) {
	w.sendKeys(b, "carts", "fabfgh")
	worker, c := w.connect()
	must(worker.JoinWith("carts", "work", "lost", byKey))
	taken := w.take(worker, "carts", "lost", 4)
	w.settle(worker, "lost", taken[0], event.Ack, event.Settled)
	w.settle(worker, "lost", taken[1], event.Fail, event.Settled)
	kill(worker, c.client)
}

func (w *sampleWriter) sendLater(b *event.Broker, partition int, delays ...time.Duration) {
	for _, delay := range delays {
		must(b.Send(w.t.Context(), "reminders", fmt.Sprint("after ", delay),
			event.SendOptions{Key: "ä", Partition: &partition, Delay: delay}))
	}
}

// delay fills the first partition, so that its delayed records will find no room.
func (w *sampleWriter) delay(b *event.Broker) {
	w.create(b, "reminders", 2, 0)
	must(b.PublishMany("reminders", slices.Repeat([]event.Message{{Payload: "now"}}, 16)))
	w.sendLater(b, 0, time.Second, 40*time.Hour)
	w.sendLater(b, 1, 30*time.Minute, time.Second, 10*time.Minute, 30*time.Minute)
}

// delayMore publishes a record that is due, and delays others between those of [sampleWriter.delay].
func (w *sampleWriter) delayMore(b *event.Broker) {
	must(b.JoinWith("reminders", "work", "clock", event.Rules{}))
	w.settle(b, "clock", w.take(b, "reminders", "clock", 2)[1], event.Ack, event.Settled)
	w.sendLater(b, 1, 5*time.Minute, 2*time.Hour)
	must(b.Send(w.t.Context(), "reminders", "at a time",
		event.SendOptions{NotBefore: time.Now().Add(20 * time.Minute)}))
}

// sendBatches has batches that wait for room. The last one still waits at the end.
func (w *sampleWriter) sendBatches(b *event.Broker) {
	start := func(payload string) *event.Sender {
		return must(b.StartSendMany("batches", []event.ProducerRecord{{Payload: payload},
			{Payload: payload, Key: "k"}}, event.Forever))
	}
	w.create(b, "batches", 1, 15)
	stopped := start("is stopped in time")
	start("has waited")
	start("still waits")
	_, err := stopped.Stop()
	require.ErrorIs(w.t, err, broker.ErrFull)
	must(b.Seek("batches", "work", 0, 2))
}

// expireSend has a sender whose wait has ended at its deadline, and a batch with a duplicate that still waits.
func (w *sampleWriter) expireSend(b *event.Broker) {
	w.create(b, "late", 1, 15)
	must(b.Send(w.t.Context(), "late", "in time", event.SendOptions{ID: "first"}))
	must(b.StartSend("late", "waits too long", event.SendOptions{}, time.Second))
	must(b.StartSendMany("late", []event.ProducerRecord{{ID: "first"}, {Payload: "still waits"}}, time.Hour))
	time.Sleep(2 * time.Second)
	w.callWithoutArguments("expire_sends")
}

// setClockBack makes a call at a time that is two seconds ahead, so that the next call moves all waits.
func (w *sampleWriter) setClockBack(*event.Broker) {
	b, c := w.connect()
	c.detour = func(call []byte) {
		e := c.entryFor(call, time.Now().Add(2*time.Second))
		_, _, err := c.change(&e)
		require.NoError(w.t, err)
	}
	_, _ = b.Create("ahead", 1)
	require.True(w.t, must(b.DeleteTopic("ahead")))
}

// waitForRoom has senders that wait for the budget or for a partition. The last one still waits at the end.
func (w *sampleWriter) waitForRoom(b *event.Broker) {
	start := func(topic, payload string) *event.Sender {
		return must(b.StartSend(topic, payload, event.SendOptions{Partition: new(0)}, event.Forever))
	}
	w.create(b, "queue", 1, 17)
	w.create(b, "bulk", 1, 0)
	offsets := must(b.PublishMany("bulk", slices.Repeat([]event.Message{{Payload: strings.Repeat("bulk ", 1000)}}, 8)))
	require.EqualValues(w.t, event.Full, offsets[7])
	sender := start("jobs", "has waited for the budget")
	must(b.DeleteTopic("bulk"))
	must(sender.Stop())

	sender = start("queue", "is stopped in time")
	start("queue", "has waited for its partition")
	start("queue", "still waits")
	_, err := sender.Stop()
	require.ErrorIs(w.t, err, broker.ErrFull)
	must(b.Seek("queue", "work", 0, 1))
}
