package cluster

import (
	"bytes"
	"context"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest/sparsetest"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The scenes in this file give the samples what level 8 has added.

// withTwoRecords runs the scene in both orders, on a topic with one record in each of its two partitions.
func withTwoRecords(w *world, scene func(b *event.Broker, topic string, order event.Order)) {
	b, _ := connectSample(w, time.Hour)
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		topic := string(order)
		must(b.Create(topic, 2))
		must(b.PublishMany(topic, []event.Message{{Payload: "first"}, {Partition: 1, Payload: "second"}}))
		scene(b, topic, order)
	}
	require.NoError(w.t, b.Close())
}

// crashAfter lets a new client work, and then lose its lease for good.
func crashAfter(w *world, work func(worker *event.Broker)) {
	worker, link := connectSample(w, 2*time.Second)
	work(worker)
	link.cut.Store(true)
	time.Sleep(4 * time.Second)
	_ = private.CloseNow(worker) // it waits for no handler, and cannot reach the cluster
}

// sharedCrashes loses two records twice together. The second gets its attempts back when the first is convicted, in one
// group by a third crash and in the other by an operator.
func sharedCrashes(t *testing.T, w *world) {
	withTwoRecords(w, func(b *event.Broker, topic string, order event.Order) {
		takeAll := func(worker *event.Broker, group string) []event.ConsumerRecord {
			must(worker.JoinWith(topic, group, "m", event.Rules{MaxAttempts: 3, Order: order}))
			return must(worker.NextAt(topic, group, "m", nil, 2, time.Now())).Records
		}
		crash := func(group string, counts ...int) {
			for _, count := range counts {
				crashAfter(w, func(worker *event.Broker) { require.Len(t, takeAll(worker, group), count) })
			}
		}
		must(b.CreateGroup(topic, "h", order))
		crash("g", 2, 2, 1)
		crash("h", 2, 2)
		require.True(t, must(b.Reject(topic, "h", 0, 0)))
		require.Equal(t, 1, takeAll(b, "g")[0].Attempt)
		require.Equal(t, 1, takeAll(b, "h")[0].Attempt)
	})
}

// sharedOverdueCrashes loses an overdue handler of each record three times. The second record is no dead letter,
// because the first accounts for two of its crashes.
func sharedOverdueCrashes(t *testing.T, w *world) {
	end := make(chan struct{})
	defer close(end)
	withTwoRecords(w, func(b *event.Broker, topic string, order event.Order) {
		for _, hanging := range [][]int{{0, 1}, {0, 1}, {0}, {1}} {
			handle := func(_ context.Context, r *event.HeldRecord) error {
				if slices.Contains(hanging, r.Partition) {
					<-end
				}
				return broker.ErrFull
			}
			crashAfter(w, func(worker *event.Broker) {
				must(worker.Serve(topic, "g", handle, event.ServeOptions{
					Member: "m", Order: order, Workers: 2, HandlerTimeout: time.Second, Backoff: time.Minute,
					RetryFor: time.Hour, OnError: func(*event.HeldRecord, error) {},
				}))
				time.Sleep(3 * time.Second)
			})
			must(b.RetryNow(topic, "g"))
		}
		require.Len(t, must(b.Failures(topic, "g")), 1)
	})
}

// returningRecords lets two records return from three clients. The fourth return of one then counts.
func returningRecords(t *testing.T, w *world) {
	withTwoRecords(w, func(b *event.Broker, topic string, order event.Order) {
		takeBoth := func(worker *event.Broker) []event.ConsumerRecord {
			must(worker.JoinWith(topic, "g", "m", event.Rules{Order: order}))
			return must(worker.NextAt(topic, "g", "m", nil, 2, time.Now())).Records
		}
		for released := range 3 { // the other records return with Close
			worker, _ := connectSample(w, time.Hour)
			for _, r := range takeBoth(worker)[:released] {
				must(worker.SettleWith(topic, "g", "m", r.Settle(event.Release), remote.ReasonReturn, time.Now()))
			}
			require.NoError(t, worker.Close())
		}
		require.Empty(t, must(b.Pending(topic, "g", 9)))
		must(b.SettleWith(topic, "g", "m", takeBoth(b)[0].Settle(event.Release), remote.ReasonReturn, time.Now()))
		require.EqualValues(t, 1, must(b.Inspect(topic)).Groups[0].Failed)
		for range snapshotSpacing { // so that the sample has a snapshot of this state
			must(b.Topics())
		}
		must(b.DeleteTopic(topic))
	})
}

// givenUpRecords makes each call whose result counts unhandled records.
func givenUpRecords(t *testing.T, w *world) {
	var logged bytes.Buffer
	o := Options{Lease: time.Hour, Logger: slog.New(slog.NewTextHandler(&logged, nil))}
	b := must(Connect(t.Context(), &fakeTransport{world: w}, 9, o))
	must(b.Create("t", 1))
	send := func(count int) {
		records := slices.Repeat([]event.ProducerRecord{{Key: "k"}}, count)
		must(b.SendMany(t.Context(), "t", records, event.SendManyOptions{}))
	}
	send(1)
	must(b.CreateGroup("t", "h", event.End))
	must(b.JoinWith("t", "g", "m", byKey))
	send(6)
	must(b.Send(t.Context(), "t", "later", event.SendOptions{Delay: time.Hour}))
	must(nextOf(b, 0, must(nextOf(b, 2))[0].Settle(event.Reject)))
	must(b.Seek("t", "g", 0, 4))
	must(b.SeekTo("t", "h", event.End))
	send(2)
	must(b.DeleteGroup("t", "h"))
	must(b.DeleteTopic("t"))
	require.NoError(t, b.Close())
	for _, call := range []string{"create_group", "seek", "seek_to", "delete_group", "delete_topic"} {
		require.Contains(t, logged.String(), "by="+call+" ")
	}
}

func (q *quota) newSparseWriter() sparsetest.Writer {
	q.snapshotBytes = 1 << 20 // so that the growth of the log causes no checkpoint
	q.restartAll()
	o := Options{Options: broker.Options{KafkaLimits: true}, Lease: time.Hour, Timeout: time.Hour}
	b := must(Connect(q.t.Context(), &fakeTransport{world: q.world}, sparsetest.Capacity, o))
	q.t.Cleanup(func() { _ = b.Close() })
	return sparsetest.Writer{T: q.t, Broker: b, Checkpoint: func() { q.checkpoint(sparsetest.BlockSize) }}
}

func (q *quota) sparsePages() []remote.SparsePage {
	synctest.Wait()
	r := q.replicas[0].Load()
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.state.Paged().SparsePages(r.state.Level, sparsetest.BlockSize)
}

// rewriteAll orders the rewrite of all sparse pages, in one checkpoint for each limit of the copied bytes.
func (q *quota) rewriteAll(topic string, limits ...int64) {
	b := protocol.Batch{BlockSize: sparsetest.BlockSize}
	for _, p := range q.sparsePages() {
		b.Rewrite.Pages = append(b.Rewrite.Pages, p.Number)
	}
	require.NotEmpty(q.t, b.Rewrite.Pages, topic)
	for _, b.Rewrite.MaxBytes = range limits {
		q.store(Entry{Data: protocol.Encode(codec.OldestClient, b)})
		time.Sleep(time.Second)
	}
}

// rewrittenLists rewrites each kind of list, and reads what is left of it.
func rewrittenLists(t *testing.T, q *quota) {
	w := q.newSparseWriter()
	b := w.Broker
	w.EachList(func(topic string) {
		q.rewriteAll(topic, sparsetest.BlockSize, 1<<20)
		require.Empty(t, q.sparsePages(), topic)
		must(b.Send(t.Context(), topic, "", event.SendOptions{ID: "0"}))
		must(b.Redeliver(topic, "work", event.Deliveries(must(b.Failures(topic, "work")))))
		must(b.EndDelays(topic))
		must(b.RetryNow(topic, "work"))
		require.Greater(t, len(must(b.NextAt(topic, "work", "m", nil, event.MaxRecords, time.Now())).Records), 1)
		must(b.DeleteTopic(topic))
	})
}

// lostSparsePage loses a page that a rewrite needs. The recovery drops that rewrite; the next passes the page.
func lostSparsePage(t *testing.T, q *quota) {
	q.newSparseWriter().FailSome("t")
	q.checkpoint(sparsetest.BlockSize)
	time.Sleep(time.Second)
	q.restartAll()
	q.losePageWith("t 16 ")
	q.rewriteAll("t", 1<<20)
	q.awaitQuiet()
	require.Regexp(t, loggedLoss, q.logged.String())
	q.rewriteAll("t", 1<<20)
	require.Empty(t, q.sparsePages())
}
