package cluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

// A quota limits the bytes of a world's entries, snapshots and pages.
type quota struct {
	*world
	limit   atomic.Int64
	writing sync.Mutex
	before  func(*quotaLog) // runs before each write or deletion, under writing; may be nil
	refused atomic.Int64
}

// A quotaLog is the log of one replica.
type quotaLog struct {
	*pageStore
	quota    *quota
	refusals signal
	isDead   bool
}

func inQuota(t *testing.T, limit int64, test func(*testing.T, *quota)) {
	inWorld(t, func(t *testing.T, w *world) {
		q := &quota{world: w}
		q.limit.Store(limit)
		w.wrapLog = func() Log { return &quotaLog{pageStore: w.pages, quota: q, refusals: newSignal()} }
		w.snapshotBytes = 64 << 10
		w.restartAll()
		test(t, q)
		require.NoError(t, w.compareReplicas())
	})
}

func (q *quota) onStep(before func(*quotaLog)) {
	q.writing.Lock()
	defer q.writing.Unlock()
	q.before = before
}

func (q *quota) pageBytes(prefix string) (size int64) {
	q.pages.lock.Lock()
	defer q.pages.lock.Unlock()
	for name, data := range q.pages.byName {
		if strings.HasPrefix(name, prefix) {
			size += int64(len(data))
		}
	}
	return size
}

func (q *quota) used() int64 {
	size := q.pageBytes("")
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, e := range q.entries[q.dropped:] {
		size += int64(overhead + len(e.Data))
	}
	for _, data := range q.snapshots {
		size += int64(len(data))
	}
	return size
}

func (l *quotaLog) add(size int, write func() error) error {
	q := l.quota
	q.writing.Lock()
	defer q.writing.Unlock()
	if q.before != nil {
		q.before(l)
	}
	switch {
	case l.isDead:
		return context.Canceled
	case size > 0 && q.used()+int64(size) > q.limit.Load():
		q.refused.Add(1)
		return broker.ErrDiskFull
	}
	return write()
}

func (l *quotaLog) Refusals() <-chan struct{} { return l.refusals }

func (l *quotaLog) Append(data []byte) error {
	if errors.Is(l.add(overhead+len(data), func() error { return l.pageStore.Append(data) }), broker.ErrDiskFull) {
		l.refusals.raise()
	}
	return nil
}

func (l *quotaLog) PutPage(ctx context.Context, name string, data []byte) error {
	old, _ := l.GetPage(ctx, name)
	return l.add(len(data)-len(old), func() error { return l.pageStore.PutPage(ctx, name, data) })
}

func (l *quotaLog) DeletePage(ctx context.Context, name string) error {
	return l.add(0, func() error { return l.pageStore.DeletePage(ctx, name) })
}

func (l *quotaLog) SaveAfter(ctx context.Context, newest, next pages.Snapshot, write func(io.Writer) error) error {
	var data bytes.Buffer
	if err := write(&data); err != nil {
		return err
	}
	return l.add(data.Len(), func() error {
		return l.pageStore.SaveAfter(ctx, newest, next, func(w io.Writer) error { return errorOf(data.WriteTo(w)) })
	})
}

// A workload counts the records of the topic t.
type workload struct {
	*event.Broker
	t           *testing.T
	size        int
	sent, acked int64
}

func (q *quota) newWorkload() *workload {
	o := largePayloads
	o.Lease = 10 * time.Minute
	o.Timeout = 5 * time.Minute
	o.KafkaLimits = true
	b := must(Connect(q.t.Context(), &fakeTransport{world: q.world}, 1<<20, o))
	q.t.Cleanup(func() { _ = b.Close() })
	publishNumbered(b, 0)
	return &workload{Broker: b, t: q.t, size: 4000}
}

func (b *workload) payload(offset int64) string { return fmt.Sprintf("%-*d", b.size, offset) }

// send returns false if the servers are full.
func (b *workload) send() bool {
	defer synctest.Wait()
	offset, err := b.Publish("t", 0, b.payload(b.sent))
	if errors.Is(err, broker.ErrDiskFull) {
		return false
	}
	require.NoError(b.t, err)
	require.Equal(b.t, b.sent, offset)
	b.sent++
	return true
}

// fill sends until a pause brings no more space.
func (b *workload) fill() {
	for ; b.send(); time.Sleep(3 * spacePause) {
		for b.send() {
			require.Less(b.t, b.sent, int64(5000))
		}
	}
}

func (b *workload) drain() {
	for ; b.acked < b.sent; b.acked++ {
		want := []event.Record{{Topic: "t", Offset: b.acked, Payload: b.payload(b.acked)}}
		require.Equal(b.t, want, must(b.Poll("t", "g", "m", 1)))
		require.True(b.t, must(b.Ack("t", "g", "m", 0, b.acked)))
		synctest.Wait()
	}
	require.Empty(b.t, must(b.Poll("t", "g", "m", 1)))
}

func (b *workload) awaitSpace() {
	for began := time.Now(); !b.send(); time.Sleep(time.Second) {
		require.Less(b.t, time.Since(began), 30*time.Second, "sends do not work again")
	}
}

func (b *workload) cycle() {
	b.fill()
	b.drain()
	b.awaitSpace()
}

func (b *workload) hasProblem() bool {
	isFull := func(p event.Problem) bool { return p.Kind == event.ProblemDiskFull }
	return slices.ContainsFunc(must(b.Problems()), isFull)
}

func TestSpace_ABrokerDrainsItself(t *testing.T) {
	for limit := int64(100_000); limit < 800_000; limit += limit / 5 {
		inQuota(t, limit, func(t *testing.T, q *quota) {
			b := q.newWorkload()
			b.fill()
			assert.True(t, b.hasProblem())
			assert.Greater(t, b.sent*4000, limit-300_000)
			b.cycle()
			assert.False(t, b.hasProblem())
			b.cycle()
			assert.NotContains(t, q.logged.String(), "does not store entries")
		})
	}
}

// Another program takes the last byte.
func TestSpace_EndsAtEachStep(t *testing.T) {
	for step := range 40 {
		inQuota(t, 1<<30, func(_ *testing.T, q *quota) {
			b := q.newWorkload()
			for range 30 {
				b.send()
			}
			q.onStep(func(*quotaLog) {
				if step--; step == -1 {
					q.limit.Store(q.used())
				}
			})
			b.cycle()
		})
	}
}

func TestSpace_SurvivesAKillAtEachStep(t *testing.T) {
	for step, isReached := 1, true; isReached; step += 1 + step/5 {
		inQuota(t, 400_000, func(_ *testing.T, q *quota) {
			b := q.newWorkload()
			steps := 0
			q.onStep(func(l *quotaLog) {
				steps += int(min(q.refused.Load(), 1))
				if steps == step {
					l.isDead = true
					go q.restart(0)
					go q.restart(1)
				}
			})
			b.cycle()
			q.onStep(nil)
			isReached = steps >= step
		})
	}
}

func TestSpace_AReplicaStartsOnFullServers(t *testing.T) {
	inQuota(t, 1<<30, func(_ *testing.T, q *quota) {
		b := q.newWorkload()
		for range 100 {
			b.send()
		}
		q.limit.Store(q.used())
		q.restartAll()
		b.cycle()
	})
}

func TestSpace_StaysFullUntilTheQuotaIsRaised(t *testing.T) {
	inQuota(t, 500_000, func(t *testing.T, q *quota) {
		b := q.newWorkload()
		b.fill()
		for range 3000 { // even their marks exceed the free space
			require.False(t, b.send())
		}
		time.Sleep(30 * time.Minute) // likewise the ticks
		require.False(t, b.send())
		q.limit.Store(1 << 20)
		b.awaitSpace()
		b.drain()
	})
}

func TestSpace_RefusesEachKindOfSend(t *testing.T) {
	inQuota(t, 500_000, func(t *testing.T, q *quota) {
		messages := must(ConnectMessage(t.Context(), &fakeTransport{world: q.world}, 3, largePayloads))
		defer func() { _ = messages.Close() }()
		must(messages.CreateTopic("m"))
		b := q.newWorkload()
		b.fill()
		for _, size := range []int{1, 3 * protocol.MaxPart} {
			payload := strings.Repeat("x", size)
			records := []event.ProducerRecord{{Payload: payload}}
			var calls sync.WaitGroup // they share requests
			for _, send := range []func() error{
				func() error { return errorOf(messages.Publish("m", payload)) },
				func() error { return errorOf(b.PublishMany("t", []event.Message{{Payload: payload}})) },
				func() error { return errorOf(b.Send(t.Context(), "t", payload, event.SendOptions{Delay: time.Hour})) },
				func() error { return errorOf(b.SendMany(t.Context(), "t", records, event.SendManyOptions{})) },
			} {
				calls.Go(func() { assert.ErrorIs(t, send(), broker.ErrDiskFull) })
				calls.Go(func() { assert.NoError(t, errorOf(b.Topics())) })
			}
			calls.Wait()
		}
		require.ErrorIs(t, q.importArchive(q.export(), unmetered), broker.ErrDiskFull)
		b.drain()
	})
}

// A cuttingTransport imitates a second replica that refuses sends, and that appends some requests first.
type cuttingTransport struct {
	fakeTransport
	chosenRequests atomic.Int64 // a bit for each of the next requests
}

func (c *cuttingTransport) Request(ctx context.Context, data []byte) ([]byte, error) {
	if c.chosenRequests.Swap(c.chosenRequests.Load()/2)%2 == 1 {
		var q protocol.Request
		level := must(protocol.Decode(codec.Latest, data, &q))
		r := c.replicas[0].Load()
		r.mu.Lock()
		q = r.state.WithoutSends(level, q)
		r.mu.Unlock()
		assert.Less(c.t, len(q.Data), 10)
		c.store(Entry{Data: protocol.Encode(level, protocol.Batch{Requests: []protocol.Request{q}})})
	}
	return c.fakeTransport.Request(ctx, data)
}

func TestSpace_TheRefusalBeginsAndEndsBetweenParts(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		link := &cuttingTransport{fakeTransport: fakeTransport{world: w}}
		b := &workload{Broker: must(Connect(t.Context(), link, 9, largePayloads)), t: t}
		b.size = 2*protocol.MaxPart + 1000
		defer func() { _ = b.Close() }()
		publishNumbered(b.Broker, 0)
		for parts := int64(7); parts >= 0; parts-- {
			link.chosenRequests.Store(parts)
			require.Equal(t, parts == 0, b.send())
		}
		b.drain()
	})
}

func TestSpace_AnImportThatDoesNotFit(t *testing.T) {
	inQuota(t, 1<<30, func(t *testing.T, q *quota) {
		q.snapshotBytes = 1 << 20
		q.restartAll()
		b := q.newWorkload()
		b.size = 100_000
		for range 100 {
			b.send()
		}
		a := q.export()
		must(b.DeleteTopic("t"))
		time.Sleep(time.Minute)
		q.limit.Store(8 << 20)
		require.ErrorIs(t, q.importArchive(a, unmetered), broker.ErrDiskFull)
		assert.Empty(t, must(b.Topics()))
		q.newWorkload().awaitSpace()
	})
}

// A lateLog is like three servers of NATS: for 1.5 seconds, only one copy of a new page counts for the quota.
type lateLog struct{ *quotaLog }

func (lateLog) CountsLate() bool { return true }

func (l lateLog) PutPage(ctx context.Context, name string, data []byte) error {
	err := l.quotaLog.PutPage(ctx, name, data)
	if uncounted := int64(len(data)) * 2 / 3; err == nil {
		l.quota.limit.Add(uncounted)
		time.AfterFunc(1500*time.Millisecond, func() { l.quota.limit.Add(-uncounted) })
	}
	return err
}

// The log has 1 MB, and the quota has no room for a snapshot of the same size. If a replica stored that snapshot, the
// servers would refuse every later entry.
func TestSpace_ServersThatCountLateGetNoSnapshotBeyondTheQuota(t *testing.T) {
	for limit := int64(1_400_000); limit < 2_000_000; limit += 100_000 {
		inQuota(t, 1<<30, func(t *testing.T, q *quota) {
			q.snapshotBytes = defaultSnapshotBytes
			q.wrapLog = func() Log { return lateLog{&quotaLog{pageStore: q.pages, quota: q, refusals: newSignal()}} }
			q.restartAll()
			b := q.newWorkload()
			b.size = 100_000
			for range 10 {
				require.True(t, b.send())
			}
			time.Sleep(time.Minute)
			q.limit.Store(limit)
			time.Sleep(time.Minute)
			require.Less(t, q.used()-q.pageBytes(reservePrefix), limit)
			b.drain()
			b.awaitSpace()
		})
	}
}

func TestSpace_WithALossyLog(t *testing.T) {
	inQuota(t, 500_000, func(_ *testing.T, q *quota) {
		b := q.newWorkload()
		q.lossy.Store(true)
		b.fill()
		b.drain()
		q.lossy.Store(false)
		time.Sleep(time.Minute)
		b.awaitSpace()
	})
}

// A record that moves to another list is stored anew before its old page is deleted.
func TestSpace_WorkersMoveRecords(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for name, c := range map[string]struct {
		options event.SendOptions
		outcome event.Outcome
	}{
		"due":          {event.SendOptions{Delay: time.Minute}, event.Ack},
		"held back":    {event.SendOptions{Key: "k"}, event.Ack},
		"dead letters": {event.SendOptions{}, event.Reject},
	} {
		t.Run(name, func(t *testing.T) {
			inQuota(t, 2_000_000, func(t *testing.T, q *quota) {
				b := q.newWorkload()
				must(b.DeleteTopic("t"))
				must(b.Create("t", 1))
				must(b.JoinWith("t", "g", "m", byKey))
				sent := 0
				for ; errorOf(b.Send(t.Context(), "t", strings.Repeat("x", 1000), c.options)) == nil; sent++ {
					synctest.Wait()
				}
				time.Sleep(2 * time.Minute)
				for sent > 0 {
					records, err := nextOf(b.Broker, 8)
					require.NoError(t, err, "%d are left", sent)
					for _, r := range records {
						require.NoError(t, errorOf(nextOf(b.Broker, 0, r.Settle(c.outcome))), "%d are left", sent)
						sent--
					}
					time.Sleep(time.Millisecond)
				}
			})
		})
	}
}

// Otherwise further sends could take the room that the next two snapshots need.
func TestSpace_TheReserveCoversTheFirstSnapshotAtOnce(t *testing.T) {
	for size := 3000; size < 5000; size += 100 { // because some sends let the reserve grow anyway
		inQuota(t, 1<<30, func(t *testing.T, q *quota) {
			b := must(ConnectMessage(t.Context(), &fakeTransport{world: q.world}, 3, largePayloads))
			defer func() { _ = b.Close() }()
			must(b.CreateTopic("m"))
			for must(q.pages.Snapshots(t.Context())).Newest.Sum == 0 {
				must(b.Publish("m", strings.Repeat("x", size)))
				synctest.Wait()
			}
			assert.Greater(t, q.pageBytes(reservePrefix), 3*int64(q.snapshotBytes), size)
		})
	}
}

func TestSpace_TheMessageBrokerGoesOn(t *testing.T) {
	for limit := int64(300_000); limit < 2_000_000; limit += limit / 3 {
		inQuota(t, limit, func(t *testing.T, q *quota) {
			b := must(ConnectMessage(t.Context(), &fakeTransport{world: q.world}, 3, largePayloads))
			defer func() { _ = b.Close() }()
			must(b.CreateTopic("m"))
			for errorOf(b.Publish("m", strings.Repeat("x", 4000))) == nil {
				synctest.Wait()
			}
			time.Sleep(time.Minute)
			assert.NotContains(t, q.logged.String(), "no room for a snapshot", limit)
			_, _, err := b.Poll("m", "g")
			require.NoError(t, err, limit)
		})
	}
}

func TestSpace_HistoriesGiveWay(t *testing.T) {
	inQuota(t, 800_000, func(t *testing.T, q *quota) {
		b := q.newWorkload()
		must(b.Retain("t", event.Retention{MaxBytes: 1 << 30}))
		for range 400 {
			b.awaitSpace()
			b.drain()
		}
		assert.Greater(t, must(b.Inspect("t")).History.Records, int64(100))
	})
}

// The first checkpoint has all records, like that of a cluster whose snapshots had no pages.
func TestSpace_AFirstCheckpointThatDoesNotFit(t *testing.T) {
	inQuota(t, 1<<30, func(t *testing.T, q *quota) {
		usual := q.snapshotBytes
		q.snapshotBytes = rareCheckpoints
		q.restartAll()
		b := &workload{Broker: q.connectRoomy(), t: t, size: 1000}
		must(b.Create("t", 1))
		for range 600 {
			b.send()
		}
		for i := range q.replicas {
			q.replicas[i].Load().kill()
		}
		for _, name := range must(q.pages.ListPages(t.Context())) { // the reserve
			require.NoError(t, q.pages.DeletePage(t.Context(), name))
		}
		q.limit.Store(q.used() + 300_000)
		q.snapshotBytes = usual
		q.restartAll()
		must(b.Join("t", "g", "m"))
		time.Sleep(time.Minute)
		require.ErrorIs(t, errorOf(b.Publish("t", 0, "x")), broker.ErrDiskFull)
		assert.Empty(t, q.pages.all())
		assert.Contains(t, q.logged.String(), "no room for a snapshot")
		b.cycle()
	})
}

func TestSpace_TheReserveFollowsTheUse(t *testing.T) {
	inQuota(t, 1<<30, func(t *testing.T, q *quota) {
		b := q.newWorkload()
		time.Sleep(5 * time.Minute)
		assert.Less(t, q.pageBytes(reservePrefix), int64(20_000))
		for range 200 {
			b.send()
		}
		q.restartAll()
		b.send()
		assert.InDelta(t, 130_000, q.pageBytes(reservePrefix), 20_000)
		b.drain()
		time.Sleep(time.Minute)
		assert.Less(t, q.pageBytes(reservePrefix), int64(40_000))
	})
}

// The cluster has no event broker yet, and the first checkpoints fit.
func TestSpace_AnUploadThatDoesNotFit(t *testing.T) {
	inQuota(t, 1<<30, func(t *testing.T, q *quota) {
		a := uploadOf(q.longArchive())
		q.limit.Store(3 << 20)
		require.ErrorIs(t, q.importArchive(a, func(int64) error {
			time.Sleep(time.Second)
			return nil
		}), broker.ErrDiskFull)
		q.requireEmpty()
		q.newWorkload().awaitSpace()
	})
}

// A replica that has applied a request logs its repetition, but a recovery treats the first entry as lost.
func TestSpace_ARepetitionMayCountAsTheFirstRequest(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.connectRoomy()
		h := protocol.Hello{System: "event", Lease: defaultLease, Existing: true}
		sender := &requestSender{transport: &fakeTransport{world: w}, level: codec.Latest, hello: h}
		require.NoError(t, sender.open(t.Context()))
		q := sender.next(protocol.CallsRequest, nil)
		ahead := state.New()
		ahead.Sessions[q.Client] = &state.Session{ID: q.Session, Number: q.Number}
		cut := protocol.Batch{Requests: []protocol.Request{ahead.WithoutSends(codec.Latest, q)}}
		w.store(Entry{Data: protocol.Encode(codec.Latest, cut)})
		results, err := sender.send(t.Context(), [][]byte{{1}})
		require.NoError(t, err)
		assert.Empty(t, results, "so the client makes its calls again")
	})
}

// A change that follows an outdated FullAt would never count. So it would stay pending, and the replica would go on
// refusing sends.
func TestSpace_AnAttemptToResumeYieldsToAnotherReplicasChange(t *testing.T) {
	for _, isOvertaken := range []bool{false, true} {
		r, store := newIdleReplica()
		applyNext(t, r, protocol.Batch{Space: &protocol.SpaceChange{IsFull: true}})
		fullAt := r.state.FullAt
		resume := &protocol.SpaceChange{After: fullAt}
		if isOvertaken { // while the replica tests for room, without its lock
			store.beforeEach("put", sync.OnceFunc(func() { applyNext(t, r, protocol.Batch{Space: resume}) }))
		}
		must(r.space.reserve.list(t.Context()))
		require.NoError(t, r.space.tryToResume(t.Context(), fullAt, 1000))
		if isOvertaken {
			assert.False(t, r.space.refusesSends())
		} else {
			assert.Equal(t, resume, r.space.nextChange)
		}
	}
}

// Otherwise each refusal would make the next entry larger, although the servers are full.
func TestSpace_ARefusedRequestYieldsToItsClientsNewerRequest(t *testing.T) {
	r, _ := newIdleReplica()
	applyNext(t, r, protocol.Batch{})
	handle := func(client uint64, data string) {
		request := protocol.Request{Kind: protocol.OpenRequest, Client: client, Number: 1, Data: []byte(data)}
		r.Handle(protocol.Encode(codec.Latest, request), func([]byte) {})
	}
	handle(1, "refused, and then repeated")
	handle(2, "refused")
	r.nextBatch(1)
	handle(1, "newer")
	require.True(t, r.requeue(1))

	entry, _ := r.nextBatch(2)
	var logged []string
	for _, request := range must(protocol.DecodeBatch(codec.Latest, entry)).Requests {
		logged = append(logged, string(request.Data))
	}
	assert.Equal(t, []string{"refused", "newer"}, logged)
}
