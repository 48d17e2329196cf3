package cluster

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

func TestPages_AgreeWithTheModel(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	inWorld(t, func(t *testing.T, w *world) {
		compareWithModel(t, w, func() error {
			if roll(w.dice, 3) == 0 {
				w.checkpoint(64 << roll(w.dice, 6))
			}
			if roll(w.dice, 20) == 0 {
				w.restart(roll(w.dice, 2))
			}
			return w.compareReplicas()
		}, "event")
		assert.Positive(t, w.pages.fetched.Load())
	})
}

// connectRoomy returns a broker with room for many records.
func (w *world) connectRoomy() *event.Broker {
	o := Options{Options: broker.Options{KafkaLimits: true}, Timeout: time.Minute}
	b := must(Connect(w.t.Context(), &fakeTransport{world: w}, 1<<20, o))
	w.t.Cleanup(func() { _ = b.Close() })
	return b
}

// restartAll leaves no page in a cache.
func (w *world) restartAll() {
	for i := range w.replicas {
		w.restart(i)
	}
	synctest.Wait()
}

func numbered(i int) string { return fmt.Sprintf("%0100d", i) }

// publishNumbered creates the topic t with one partition, and the member m of its group g.
func publishNumbered(b *event.Broker, count int) {
	must(b.Create("t", 1))
	must(b.Join("t", "g", "m"))
	for i := range count {
		must(b.Publish("t", 0, numbered(i)))
		synctest.Wait()
	}
}

func drainNumbered(t *testing.T, b *event.Broker, first, end int) {
	for i := first; i < end; i++ {
		want := []event.Record{{Topic: "t", Offset: int64(i), Payload: numbered(i)}}
		require.Equal(t, want, must(b.Poll("t", "g", "m", 1)))
		require.True(t, must(b.Ack("t", "g", "m", 0, int64(i))))
		synctest.Wait()
	}
}

func (s *pageStore) size() (bytes int) {
	for _, data := range s.all() {
		bytes += len(data)
	}
	return bytes
}

func TestPages_LeaveTheReplicasAndThenTheStore(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.snapshotBytes = 64 << 10
		w.restartAll()
		b := w.connectRoomy()
		publishNumbered(b, 3000)
		time.Sleep(time.Second)
		assert.Greater(t, w.pages.size(), 250_000)
		for i := range w.replicas {
			r := w.replicas[i].Load()
			r.mu.Lock()
			assert.Empty(t, r.state.Reader.Pinned())
			assert.Less(t, len(written(t, r.state.Snapshot())), 50_000)
			r.mu.Unlock()
		}
		w.pages.before.Store(new(func(request string) error {
			if request == "delete" {
				return errors.New("refused")
			}
			return nil
		}))
		must(b.DeleteTopic("t"))
		require.NoError(t, b.Close())
		time.Sleep(20 * time.Second)
		assert.Zero(t, must(w.pages.Snapshots(t.Context())).Older.Bytes)
		w.restartAll() // so the new replicas must find what is left
		w.pages.before.Store(nil)
		time.Sleep(20 * time.Second)
		assert.Empty(t, w.pages.all())
		position := w.replicas[0].Load().position()
		time.Sleep(time.Minute)
		assert.Equal(t, position, w.replicas[0].Load().position(), "an idle cluster makes no checkpoints")
	})
}

func TestPages_SurviveAKillAtEachStep(t *testing.T) {
	for step, isReached := int64(1), true; isReached; step += 1 + step/20 {
		inWorld(t, func(t *testing.T, w *world) {
			var steps atomic.Int64
			var isDead atomic.Bool
			w.pages.before.Store(new(func(request string) error {
				if request == "get" || request == "index" {
					return nil
				}
				if steps.Add(1) == step {
					isDead.Store(true)
					go func() {
						w.restart(0)
						w.restart(int(step % 2))
						isDead.Store(false)
					}()
				}
				if isDead.Load() {
					return errors.New("killed")
				}
				return nil
			}))
			b := w.connectRoomy()
			publishNumbered(b, 60)
			drainNumbered(t, b, 0, 60)
			for range 4 {
				time.Sleep(collectInterval)
				must(b.Topics())
				w.checkpoint(64)
			}
			assert.Empty(t, w.pages.all(), "step %d", step)
			require.NoError(t, w.compareReplicas())
			assert.NotContains(t, w.logged.String(), "lost a page")
			isReached = steps.Load() > step
		})
	}
}

// spoil changes a payload of publishNumbered that is in no page yet.
func (p *process) spoil() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	m := p.state.Paged()
	spoiled := strings.Replace(string(m.State(codec.Latest)), numbered(1), numbered(7), 1)
	return m.Resume(codec.Latest, p.state.Reader, []byte(spoiled))
}

func TestPages_AReplicaThatDiffersLoadsTheStoredState(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.mustDiffer = true
		b := w.connectRoomy()
		publishNumbered(b, 3)
		require.NoError(t, w.replicas[1].Load().spoil())
		w.checkpoint(64)
		time.Sleep(5 * time.Second)
		require.NoError(t, w.compareReplicas())
		w.replicas[0].Load().kill()
		drainNumbered(t, b, 0, 3)
	})
}

func TestPages_TheCacheGrowsForManyReaders(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		const partitions, groups, apart = 8, 10, 40
		w.snapshotBytes = 1 << 20
		w.restartAll()
		b := w.connectRoomy()
		must(b.Create("t", partitions))
		var messages []event.Message
		for i := range partitions * apart {
			messages = append(messages, event.Message{Partition: i % partitions, Payload: numbered(i)})
		}
		for g := range groups {
			must(b.Join("t", fmt.Sprint(g), "m"))
			must(b.PublishMany("t", messages))
			for p := range partitions {
				must(b.Seek("t", fmt.Sprint(g), p, int64(g*apart)))
			}
		}
		w.checkpoint(2 << 10)
		w.snapshotBytes = 16 << 10 // a fifth of what the readers need
		w.restartAll()
		delivered := 0
		for turn := range groups * apart {
			g := fmt.Sprint(turn % groups)
			for _, r := range must(b.Poll("t", g, "m", partitions)) {
				delivered += len(r.Payload)
				must(b.Ack("t", g, "m", r.Partition, r.Offset))
			}
		}
		assert.Less(t, int(w.pages.fetched.Load())/len(w.replicas), 2*delivered)
	})
}

// A slowLog gives a replica at most one checkpoint a second.
type slowLog struct{ *pageStore }

func (l slowLog) Tail(ctx context.Context, from uint64, each func(Entry) error) error {
	return l.pageStore.Tail(ctx, from, func(e Entry) error {
		if decoded(e).BlockSize != 0 {
			sleep(ctx, time.Second)
		}
		return each(e)
	})
}

// The stored snapshots never show such a replica that its pages are stored, so it would keep all of them in memory.
func TestPages_AReplicaThatFallsBehindLoadsASnapshot(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.snapshotBytes = 1 << 20
		w.restart(0)
		w.wrapLog = func() Log { return slowLog{w.pages} }
		w.restart(1)
		slow := w.replicas[1].Load()
		b := w.connectRoomy()
		publishNumbered(b, 0)
		w.checkpoint(64)
		time.Sleep(time.Minute)
		began := time.Now()
		w.pages.before.Store(new(func(request string) error {
			if request == "save" && time.Since(began) < 2*time.Second {
				return errors.New("the slow replica must get the entries before the log is cut")
			}
			return nil
		}))
		w.mu.Lock()
		for range 100 {
			w.entries = append(w.entries, Entry{
				Position: uint64(len(w.entries) + 1),
				Time:     time.Now(),
				Data:     protocol.Encode(codec.OldestClient, protocol.Batch{BlockSize: 64}),
			})
		}
		w.mu.Unlock()
		most := 0
		for range 120 {
			time.Sleep(time.Second)
			slow.mu.Lock()
			most = max(most, len(slow.pager.tables))
			slow.mu.Unlock()
		}
		assert.Greater(t, most, 2)
		assert.LessOrEqual(t, most, 3+maxUnconfirmed)
	})
}

func TestPages_SlowStorageSlowsOnlyLongEntries(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(largePayloads)
		publishTime := func(size int) time.Duration {
			began := time.Now()
			must(b.Publish("t", 0, strings.Repeat("x", size)))
			must(b.DeleteTopic("t"))
			must(b.Create("t", 1))
			synctest.Wait()
			return time.Since(began)
		}
		assert.Zero(t, publishTime(protocol.MaxPart-100)+publishTime(protocol.MaxPart-100))
		w.pages.before.Store(new(func(request string) error {
			if request == "save" {
				return errors.New("too slow")
			}
			return nil
		}))
		publishTime(protocol.MaxPart - 100)
		publishTime(protocol.MaxPart - 100)
		assert.InDelta(t, attemptTime/2, publishTime(protocol.MaxPart-100), float64(retryPause))
		assert.Zero(t, publishTime(100))
	})
}

// The replica runs outside the bubble, because it waits under its lock, which would stop the fake clock.
func TestPages_AFailedReadIsRepeatedWhileAnotherReplicaMayTakeOver(t *testing.T) {
	w := &world{t: t, grown: make(chan struct{}), snapshotBytes: 1 << 20}
	var poll Entry
	inPagedTopic(t, func(_ *testing.T, first *world, b *event.Broker) {
		must(b.Poll("t", "g", "m", 1))
		synctest.Wait()
		last := len(first.entries) - 1
		for len(decoded(first.entries[last]).Requests) == 0 {
			last--
		}
		poll = first.entries[last]
		w.entries = slices.Clone(first.entries[:last])
		w.snapshots = maps.Clone(first.snapshots)
		w.pages = first.pages.clone()
		w.pages.world = w
	})
	r := w.start()
	defer r.kill()
	<-r.Ready()
	var gets atomic.Int64
	repeated := make(chan struct{})
	w.pages.before.Store(new(func(request string) error {
		if request == "get" && gets.Add(1) == 1 {
			return errors.New("no leader")
		}
		if request == "get" { // the replica holds its lock
			assert.False(t, r.Vitals().Healthy)
			assert.Empty(t, r.Status().Digest)
			assert.ErrorIs(t, errorOf(r.InspectAll()), broker.ErrUnreachable)
			close(repeated)
		}
		return nil
	}))
	w.store(poll)
	<-repeated
	r.position() // waits for the entry
	assert.NotEmpty(t, r.Status().Digest)
	assert.Contains(t, w.logged.String(), "cannot read a page")
	assert.NotContains(t, w.logged.String(), "lost a page")
}
