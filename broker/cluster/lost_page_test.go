package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const salvaged = "no replica has the results"

// losePage deletes or damages a page, and returns a function that brings it back.
func (w *world) losePage(id pages.ID) (restore func()) {
	ctx := w.t.Context()
	data := w.pages.all()[id]
	require.NoError(w.t, w.pages.DeletePage(ctx, id.String()))
	if id.Number%2 == 0 {
		require.NoError(w.t, w.pages.PutPage(ctx, id.String(), data[1:]))
	}
	return func() {
		require.NoError(w.t, w.pages.PutPage(ctx, id.String(), data))
		time.Sleep(2 * collectInterval)
	}
}

func (w *world) losePageWith(payload string) (restore func()) {
	for id, data := range w.pages.all() {
		if strings.Contains(string(data), payload) {
			return w.losePage(id)
		}
	}
	panic("no page has the payload")
}

var byKey = event.Rules{Order: event.ByKey, MaxAttempts: 1}

func nextOf(b *event.Broker, count int, settlements ...event.Settlement) ([]event.ConsumerRecord, error) {
	taken, err := b.NextAt("t", "g", "m", settlements, count, time.Now())
	return taken.Records, err
}

// fillEveryList gives the topic t a log, a window, held-back records, delayed records, a dead letter, a redelivery, and
// ids. It returns the payloads.
func fillEveryList(t *testing.T, b *event.Broker) (sent []string) {
	send := func(o event.SendOptions) {
		o.ID = fmt.Sprint(len(sent))
		sent = append(sent, numbered(len(sent)))
		must(b.Send(t.Context(), "t", sent[len(sent)-1], o))
	}
	must(b.Create("t", 2))
	must(b.JoinWith("t", "g", "m", byKey))
	for _, key := range []string{"a", "b", "c", "c", "c"} {
		send(event.SendOptions{Key: key, Partition: new(0)})
	}
	taken := must(nextOf(b, 9))
	must(nextOf(b, 0, taken[0].Settle(event.Reject), taken[1].Settle(event.Reject), taken[2].Settle(event.Release)))
	must(b.Redeliver("t", "g", []int64{taken[0].Delivery}))
	for range 3 {
		send(event.SendOptions{})
		send(event.SendOptions{Delay: time.Hour})
	}
	return sent
}

// useEveryList makes the calls that read pages, and returns the records that it has acknowledged.
func useEveryList(t *testing.T, b *event.Broker, check func(error)) (got []string) {
	must(b.Leave("t", "g", "m")) // a join lifts a quarantine
	check(errorOf(b.JoinWith("t", "g", "m", byKey)))
	check(errorOf(b.InspectAll()))
	check(errorOf(b.Pending("t", "g", 9)))
	check(errorOf(b.Peek("t", "g", 0, 0, 9)))
	check(errorOf(b.FailuresAfter("t", "g", 0, 9)))
	for id := range 11 {
		check(errorOf(b.Find("t", fmt.Sprint(id))))
		check(errorOf(b.Send(t.Context(), "t", "a duplicate", event.SendOptions{ID: fmt.Sprint(id)})))
	}
	letters, err := b.Failures("t", "g")
	check(err)
	for _, letter := range letters {
		check(errorOf(b.Redeliver("t", "g", []int64{letter.Record.Delivery})))
	}
	check(errorOf(b.EndDelays("t")))
	for range 12 {
		records, err := nextOf(b, 1)
		check(err)
		for _, r := range records {
			taken, err := b.NextAt("t", "g", "m", []event.Settlement{r.Settle(event.Ack)}, 0, time.Now())
			check(err)
			if err == nil && taken.Settled[0] > 0 {
				got = append(got, r.Payload)
			}
		}
	}
	return got
}

// That all records come when the page is back shows that its loss has cost no other record.
func TestLostPage_OfEachKind(t *testing.T) {
	for _, authorDies := range []bool{false, true} {
		noticed := 0
		for i, count := 0, 1; i < count; i++ {
			inWorld(t, func(t *testing.T, w *world) {
				w.snapshotBytes = 1 << 20
				w.restartAll()
				b := w.connectRoomy()
				sent := fillEveryList(t, b)
				must(b.SetIDWindow("t", time.Hour))
				w.checkpoint(64)
				w.restartAll()
				ids := pages.Sorted(w.pages.all())
				count = len(ids)
				restore := w.losePage(ids[i])
				var once sync.Once
				defer once.Do(func() {})                      // the end of the test also makes the replica unhealthy
				w.pages.before.Store(new(func(string) error { //nolint:unparam // other tests refuse requests
					if authorDies && !w.replicas[0].Load().Healthy() {
						once.Do(func() { go w.restart(0) })
					}
					return nil
				}))
				got := useEveryList(t, b, func(err error) {
					if authorDies && errors.Is(err, broker.ErrUnknownOutcome) {
						must(b.JoinWith("t", "g", "m", byKey))
					} else if err != nil {
						require.ErrorIs(t, err, broker.ErrDamaged, "page %d", i)
					}
				})
				if strings.Contains(w.logged.String(), "have lost a page") {
					noticed++
					assert.True(t, authorDies || !strings.Contains(w.logged.String(), salvaged), "page %d", i)
				}
				assert.NotEmpty(t, got, "page %d: the other partition goes on", i)
				w.checkpoint(64)
				w.restart(1)
				require.NoError(t, w.compareReplicas())

				restore()
				got = append(got, useEveryList(t, b, func(err error) { require.NoError(t, err, "page %d", i) })...)
				if authorDies { // a send that may have been accepted is kept
					got = slices.DeleteFunc(got, func(payload string) bool { return payload == "a duplicate" })
				}
				assert.ElementsMatch(t, sent, got, "page %d", i)
				require.NoError(t, w.compareReplicas())
			})
		}
		assert.Greater(t, noticed, 11)
	}
}

// inPagedTopic runs a test with the records of publishNumbered, each in a page that both replicas have in their caches.
func inPagedTopic(t *testing.T, test func(*testing.T, *world, *event.Broker)) {
	inWorld(t, func(t *testing.T, w *world) {
		w.snapshotBytes = 1 << 20
		w.restartAll()
		b := must(Connect(t.Context(), &fakeTransport{world: w}, 5, Options{}))
		t.Cleanup(func() { _ = b.Close() })
		publishNumbered(b, 5)
		w.checkpoint(64)
		time.Sleep(time.Second)
		test(t, w, b)
		require.NoError(t, w.compareReplicas())
	})
}

func TestLostPage_IsMendedFromACache(t *testing.T) {
	inPagedTopic(t, func(t *testing.T, w *world, b *event.Broker) {
		w.restart(1)
		w.losePageWith(numbered(0))
		must(b.Poll("t", "g", "m", 1))
		must(b.Retry("t", "g", "m", 0, 0))
		time.Sleep(5 * time.Second)
		w.restartAll()
		drainNumbered(t, b, 0, 5)
	})
}

func TestLostPage_IsPassedByASeek(t *testing.T) {
	inPagedTopic(t, func(t *testing.T, w *world, b *event.Broker) {
		w.restartAll()
		w.losePageWith(numbered(2))
		drainNumbered(t, b, 0, 2)
		require.ErrorIs(t, errorOf(b.Poll("t", "g", "m", 1)), broker.ErrDamaged)
		must(b.Seek("t", "g", 0, 3))
		drainNumbered(t, b, 3, 5)
	})
}

// The acknowledgements have made the room for later records, and cannot be repeated without the page.
func TestLostPage_AfterAnswersKeepsAllLaterRecords(t *testing.T) {
	inPagedTopic(t, func(t *testing.T, w *world, b *event.Broker) {
		waiting := must(b.StartSend("t", numbered(5), event.SendOptions{}, event.Forever))
		drainNumbered(t, b, 0, 2)
		must(waiting.Stop())
		require.Equal(t, int64(6), must(b.Publish("t", 0, numbered(6))))
		held := must(nextOf(b, 1))[0]
		w.losePageWith(numbered(0))
		w.restartAll()
		time.Sleep(2 * salvageDelay)
		assert.Contains(t, w.logged.String(), salvaged)

		must(b.Join("t", "g", "m"))
		must(b.Seek("t", "g", 0, 1))
		again := must(nextOf(b, 1))[0]
		assert.Greater(t, again.Delivery, held.Delivery, "a late settlement must find no other record")
		must(nextOf(b, 0, again.Settle(event.Release)))
		drainNumbered(t, b, 1, 7)
	})
}

func TestLostPage_AtTheEndOfALease(t *testing.T) {
	inPagedTopic(t, func(t *testing.T, w *world, b *event.Broker) {
		must(b.Leave("t", "g", "m"))
		var restore func()
		for crash := range 2 { // the second makes a dead letter
			link := &fakeTransport{world: w}
			worker := must(ConnectExisting(t.Context(), link, Options{}))
			t.Cleanup(func() { _ = worker.Close() })
			must(worker.JoinWith("t", "g", "m", event.Rules{MaxAttempts: 1}))
			require.Len(t, must(nextOf(worker, 1)), 1)
			w.checkpoint(64)
			w.restartAll()
			if crash == 1 {
				restore = w.losePageWith(numbered(0))
			}
			link.cut.Store(true)
			time.Sleep(2 * defaultLease)
			synctest.Wait()
		}
		assert.Contains(t, w.logged.String(), "have lost a page")
		assert.NotContains(t, w.logged.String(), salvaged)
		assert.Empty(t, group(b).Members)
		restore()
		must(b.Join("t", "g", "m"))
		drainNumbered(t, b, 0, 5)
	})
}

func TestLostPage_UndoneCallsCostNoRecordOfAnotherTopic(t *testing.T) {
	inPagedTopic(t, func(t *testing.T, w *world, b *event.Broker) {
		must(b.Create("u", 1))
		must(b.Join("u", "g", "m"))
		send := func(payload, id string, delay time.Duration) {
			must(b.Send(t.Context(), "u", payload, event.SendOptions{ID: id, Delay: delay}))
		}
		handle := func() { must(b.Ack("u", "g", "m", 0, must(b.Poll("u", "g", "m", 1))[0].Offset)) }
		must(b.CreateGroup("u", "h"))
		must(b.SetIDWindow("u", time.Hour))
		send("sought", "a", 0)
		handle()
		drainNumbered(t, b, 0, 1) // the repair begins here

		must(b.Seek("u", "g", 0, 0))
		must(b.DeleteGroup("u", "h"))
		handle()
		send("a duplicate", "a", 0)
		must(b.SetIDWindow("u", 0))
		send("first", "b", 0)
		handle()
		send("second", "b", 0)
		send("due", "c", time.Second)
		time.Sleep(2 * time.Second)
		handle()
		require.False(t, must(b.Cancel("u", "c")))

		w.losePageWith(numbered(0))
		w.restartAll()
		time.Sleep(2 * salvageDelay)
		var kept []string
		for _, r := range must(b.Peek("u", "", 0, 0, 9)) {
			kept = append(kept, r.Payload)
		}
		assert.Equal(t, []string{"sought", "first", "second", "due"}, kept)
	})
}

func TestLostPage_ManyCostOneStopAndNoRepair(t *testing.T) {
	inPagedTopic(t, func(t *testing.T, w *world, b *event.Broker) {
		w.restartAll()
		all := w.pages.all()
		for id := range all {
			w.losePage(id)
		}
		polled := later(func() error { return errorOf(b.Poll("t", "g", "m", 1)) })
		w.restart(0) // the author has said that it is stuck
		require.ErrorIs(t, <-polled, broker.ErrDamaged)
		assert.NotContains(t, w.logged.String(), salvaged)
		must(b.Seek("t", "g", 0, 2))
		began := time.Now()
		require.ErrorIs(t, errorOf(b.Poll("t", "g", "m", 1)), broker.ErrDamaged)
		assert.Zero(t, time.Since(began))

		for id, data := range all {
			require.NoError(t, w.pages.PutPage(t.Context(), id.String(), data))
		}
		time.Sleep(2 * collectInterval)
		drainNumbered(t, b, 2, 5) // without a join
	})
}

// compareIndex may drop the state after follow has asked for a recovery, and before recoverLoss takes the lock.
func TestLostPage_ADroppedStateIsLoadedAndNotRecovered(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b := w.connectRoomy()
		publishNumbered(b, 1)
		w.checkpoint(64)
		require.NoError(t, b.Close())
		r := w.replicas[0].Load()
		r.kill()
		w.replicas[1].Load().kill()
		r.missing = missingPage{pages.Sorted(w.pages.all())[0], r.state.Position + 1}
		r.dropState()

		w.pages.beforeEach("index", func() { t.Error("a recovery has begun with an empty state") })
		require.ErrorIs(t, r.recoverLoss(t.Context()), mustReload)
		assert.Zero(t, r.missing)
	})
}

func TestLostSnapshots_CostOnlyThePagesOutsideTheCache(t *testing.T) {
	for _, isCached := range []bool{true, false} {
		inPagedTopic(t, func(t *testing.T, w *world, b *event.Broker) {
			w.checkpoint(64)
			w.checkpoint(64) // cuts the log
			if !isCached {
				w.restartAll()
			}
			require.NoError(t, w.pages.request(t.Context(), "lose all", func() error {
				w.mu.Lock()
				defer w.mu.Unlock()
				clear(w.snapshots)
				clear(w.pages.byName)
				w.pages.index = pages.Index{}
				return nil
			}))
			if !isCached {
				require.ErrorIs(t, errorOf(b.Poll("t", "g", "m", 1)), broker.ErrDamaged)
			}
			time.Sleep(3 * time.Second)
			w.restartAll()
			assert.Len(t, group(b).Members, 1)
			if isCached {
				drainNumbered(t, b, 0, 5)
			}
		})
	}
}

// Otherwise a recovery could drop a request as unanswered, although its client has the answer.
func TestLostPage_OnlyTheAuthorRepeatsAnAnswerWithoutAnEntry(t *testing.T) {
	inPagedTopic(t, func(t *testing.T, w *world, _ *event.Broker) {
		link := &fakeTransport{world: w}
		sender := w.newSender(link)
		request := sender.next(protocol.CallsRequest, nil)
		entriesFor := func(replica int64) uint64 {
			before := w.replicas[0].Load().position()
			link.chosen.Store(replica)
			must(sender.repeat(t.Context(), request, false))
			synctest.Wait()
			return w.replicas[0].Load().position() - before
		}
		synctest.Wait()
		assert.Equal(t, []uint64{1, 0, 1, 0}, []uint64{entriesFor(0), entriesFor(0), entriesFor(1), entriesFor(1)})
	})
}

// The replica has not yet said which batches it will never answer. So the others would take a further batch for an
// answered one, and would undo settlements.
func TestLostPage_AStuckReplicaAppendsNoRequests(t *testing.T) {
	inPagedTopic(t, func(t *testing.T, w *world, b *event.Broker) {
		w.restartAll()
		w.losePageWith(numbered(0))
		w.pages.beforeEach("index", func() { // so that the report comes after several batches
			time.Sleep(2 * retryPause)
		})
		polled := later(func() error { return errorOf(b.Poll("t", "g", "m", 1)) })
		stuckAt := len(w.entries)
		hello := codec.Latest.Append(nil, protocol.Hello{Lease: defaultLease})
		opening := protocol.Encode(codec.Latest, protocol.Request{Client: 7, Data: hello})
		w.replicas[0].Load().Handle(opening, func([]byte) {})
		require.ErrorIs(t, <-polled, broker.ErrDamaged)
		synctest.Wait()
		w.mu.Lock()
		batches := batchesOf(w.entries[stuckAt:])
		w.mu.Unlock()
		for i := 0; batches[i].Report == nil; i++ {
			assert.Empty(t, batches[i].Requests)
		}
		w.pages.before.Store(nil)
		time.Sleep(5 * time.Second)
	})
}

// Each replica repeats its report until it sees one, and each report that counts stops the cluster for a moment.
func TestLostPage_OnlyTheFirstReportCounts(t *testing.T) {
	inPagedTopic(t, func(t *testing.T, w *world, _ *event.Broker) {
		report := func() (snapshot uint64) {
			w.replicas[0].Load().appendReport(0, 0)
			time.Sleep(time.Second)
			return must(w.pages.Snapshots(t.Context())).Newest.Through
		}
		before := w.replicas[0].Load().position()
		first := report()
		assert.Greater(t, first, before)
		assert.Equal(t, first, report())
	})
}

// A recovery may drop a batch that its author has disowned. So the answer must come from a later entry.
func TestLostPage_ADisownedBatchStaysUnansweredIfThePageReturns(t *testing.T) {
	inPagedTopic(t, func(t *testing.T, w *world, b *event.Broker) {
		w.restartAll()
		restore := w.losePageWith(numbered(0))
		before := w.replicas[0].Load().position()
		polled := later(func() []event.Record { return must(b.Poll("t", "g", "m", 1)) })
		restore()
		require.Len(t, <-polled, 1)

		w.mu.Lock()
		batches := batchesOf(w.entries[before:])
		w.mu.Unlock()
		poll := batches[0]
		require.True(t, slices.ContainsFunc(batches, func(e protocol.Batch) bool {
			return slices.Contains(e.Unanswered, poll.Serial)
		}))
		assert.True(t, slices.ContainsFunc(batches[1:], func(e protocol.Batch) bool {
			return len(e.Requests) > 0 && e.Requests[0].Number == poll.Requests[0].Number
		}), "the client has repeated its request")
	})
}

// The repair repeats the checkpoint of an upload, and must go on keeping all records after it.
func TestLostPage_KeepsTheRecordsAfterAnAbandonedUpload(t *testing.T) {
	inPagedTopic(t, func(t *testing.T, w *world, b *event.Broker) {
		w.pages.before.Store(new(func(request string) error {
			if request == "save" {
				return errors.New("no answer")
			}
			return nil
		}))
		drainNumbered(t, b, 0, 1) // makes the room for another record
		require.NoError(t, w.move(&fakeTransport{world: w}, func(m *Move) error {
			to := &partSender{Move: m, ctx: t.Context()}
			return to.send(protocol.LastBlocksRequest, codec.Latest.Append(nil, [][]byte{}))
		}))
		must(b.Publish("t", 0, numbered(5)))
		w.losePageWith(numbered(0))
		w.restartAll()
		w.pages.before.Store(nil)
		time.Sleep(2 * salvageDelay)
		require.Contains(t, w.logged.String(), salvaged)

		must(b.Join("t", "g", "m"))
		must(b.Seek("t", "g", 0, 1))
		drainNumbered(t, b, 1, 6)
	})
}

// A tappedIndex is a log that calls a function after each read of the index. The function may delay or fail the answer.
type tappedIndex struct {
	*pageStore
	afterRead func() error
}

func (l tappedIndex) Snapshots(ctx context.Context) (pages.Index, error) {
	index, err := l.pageStore.Snapshots(ctx)
	return index, errors.Join(err, l.afterRead())
}

// The report comes before the replica has noticed that it differs.
func TestLostPage_AReplicaThatDiffersDoesNotReplaceTheStoredState(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		var answers atomic.Bool
		w.wrapLog = func() Log {
			return tappedIndex{w.pages, func() error {
				if !answers.Load() {
					return errors.New("no answer")
				}
				return nil
			}}
		}
		w.restart(1)
		wrong := w.replicas[1].Load()
		b := w.connectRoomy()
		publishNumbered(b, 3)
		require.NoError(t, wrong.spoil())
		w.checkpoint(64)
		require.NotZero(t, must(w.pages.Snapshots(t.Context())).Newest)
		w.replicas[0].Load().kill()

		wrong.appendReport(0, 0)
		synctest.Wait()
		answers.Store(true)
		drainNumbered(t, b, 0, 3)
	})
}

// The replica loads a snapshot while an earlier index is on its way. A report would stop the cluster for a moment.
func TestLostSnapshots_ALateIndexIsNoLoss(t *testing.T) {
	inPagedTopic(t, func(t *testing.T, w *world, _ *event.Broker) {
		var delaysNext atomic.Bool
		arrives := make(chan struct{})
		w.wrapLog = func() Log {
			return tappedIndex{w.pages, func() error {
				if delaysNext.Swap(false) {
					<-arrives
				}
				return nil
			}}
		}
		w.restart(1)
		r := w.replicas[1].Load()
		synctest.Wait()
		delaysNext.Store(true)
		r.changed.raise()
		synctest.Wait()

		w.checkpoint(64)
		r.mu.Lock()
		r.dropState()
		r.mu.Unlock()
		time.Sleep(3 * attemptTime)
		assert.True(t, r.Healthy(), "it has loaded the snapshot")
		close(arrives)
		synctest.Wait()
		assert.NotContains(t, w.logged.String(), "have lost the snapshots")
	})
}

// New servers also lack the snapshots, but their log must not get the state of the old one.
func TestLostSnapshots_AreRestoredOnlyForTheSameLog(t *testing.T) {
	for _, isSameLog := range []bool{true, false} {
		inWorld(t, func(t *testing.T, w *world) {
			b := w.connectRoomy()
			publishNumbered(b, 1)
			w.checkpoint(64)
			require.NoError(t, b.Close())
			r := w.replicas[0].Load()
			r.kill()
			w.replicas[1].Load().kill()
			r.dropState()
			stored := w.pages.index.Newest
			w.pages.index = pages.Index{}
			if !isSameLog {
				w.entries[stored.Through-1].Time = time.Now().Add(time.Hour)
			}
			require.NoError(t, r.restoreSnapshot(t.Context()))
			assert.Equal(t, isSameLog, w.pages.index.Newest == stored)
		})
	}
}
